package org.martlet.cli.user;

import org.martlet.control.cluster.AccountNames;

/// Asks a proxy for the [AccountNames]. That of an earlier release tells none.
public final class StorageAccounts {
  private StorageAccounts() {}

  /// The name in URLs, for either name of an account.
  public static String named(UserApi proxy, String name) throws UserApi.Refused {
    if (AccountNames.looksStored(name)) {
      return name;
    }
    return new AccountNames(proxy.identity().accountPrefixes()).stored(name);
  }
}
