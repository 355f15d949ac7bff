package org.martlet.storageservice.container;

import org.martlet.common.model.ObjectPath;

/// Caches facts about accounts and containers for a short time.
///
/// - Errors: a [Failure] if too few servers answered.
/// - Threads: any; blocks on a miss.
public interface InfoCache {
  AccountInfo accountInfo(String account);

  ContainerInfo containerInfo(String account, String container);

  /// The facts about the container of an object.
  default ContainerInfo containerOf(ObjectPath object) {
    String container = object.container();
    if (container == null) {
      throw new IllegalArgumentException("not an object: " + object);
    }
    return containerInfo(object.account(), container);
  }

  /// Drops an account from the cache; its containers stay.
  void forgetAccount(String account);

  void forgetContainer(String account, String container);

  /// The same for somebody who creates the container if it is missing.
  default ContainerLookup lookUp(ObjectPath container) {
    return new ContainerLookup(
        containerInfo(container.account(), String.valueOf(container.container())), false);
  }
}
