package org.martlet.storageservice.mirror.martlet;

import java.time.InstantSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.EarlierChoices;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.copy.Pins;

/// What a [Receiver] needs of its cluster.
public record ReplicaStore(
    Containers containers,
    ObjectLayers layers,
    Uploads uploads,
    Pins pins,
    ForeignIds ids,
    SmallObjects restores,
    InstantSource clock) {
  EarlierChoices choicesOf(ObjectPath path) {
    return new EarlierChoices(restores, EarlierChoices.keyOf(path), clock);
  }
}
