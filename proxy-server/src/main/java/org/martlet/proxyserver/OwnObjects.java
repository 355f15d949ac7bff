package org.martlet.proxyserver;

import java.time.InstantSource;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.service.ContainerObjects;
import org.martlet.proxyserver.service.SmallObjects;
import org.martlet.proxyserver.service.container.Containers;
import org.martlet.proxyserver.service.object.Objects;

/// Opens the containers of the objects that the cluster stores for itself.
record OwnObjects(Objects objects, Containers containers, InstantSource clock)
    implements AccessKeys.Place {
  @Override
  public SmallObjects in(String account, String container) {
    return in(account, container, SmallObjects.MAX_BYTES);
  }

  /// @param maxBytes of one object
  SmallObjects in(String account, String container, int maxBytes) {
    return new ContainerObjects(objects, containers, account, container, clock, maxBytes);
  }
}
