package org.martlet.launcher.role;

import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.InfoCache;

/// Every account exists, and so does every container, in policy 0.
class AllExist implements InfoCache {
  /// Of all containers.
  final SortedMap<String, String> settings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  @Override
  public AccountInfo accountInfo(String account) {
    return AccountInfo.absent(AccountInfo.State.PRESENT);
  }

  @Override
  public ContainerInfo containerInfo(String account, String container) {
    return new ContainerInfo(true, 0, 0, 0, settings);
  }

  @Override
  public void forgetAccount(String account) {}

  @Override
  public void forgetContainer(String account, String container) {}
}
