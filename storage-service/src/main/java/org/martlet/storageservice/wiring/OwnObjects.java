package org.martlet.storageservice.wiring;

import java.time.InstantSource;
import java.util.Optional;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.AbsentContainers;
import org.martlet.storageservice.ContainerObjects;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.SurvivingReplica;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.object.Objects;

/// Opens the containers of the objects that the cluster stores for itself.
public record OwnObjects(
    Objects objects,
    Containers containers,
    InstantSource clock,
    StorageCluster storage,
    AbsentContainers absent) {
  public SmallObjects in(String account, String container) {
    return in(account, container, SmallObjects.MAX_BYTES);
  }

  /// @param maxBytes of one object
  public SmallObjects in(String account, String container, int maxBytes) {
    return new ContainerObjects(
        objects,
        containers,
        ObjectPath.container(account, container),
        clock,
        maxBytes,
        Optional.of(new SurvivingReplica(storage, clock)),
        absent);
  }
}
