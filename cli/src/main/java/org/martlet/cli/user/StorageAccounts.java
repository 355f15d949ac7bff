package org.martlet.cli.user;

import java.util.List;
import org.martlet.control.cluster.AccountNames;

/// Asks a proxy for the [AccountNames].
public final class StorageAccounts {
  private StorageAccounts() {}

  /// For showing accounts: if the proxy refuses, names stay as they are.
  public static AccountNames ifTold(UserApi proxy) {
    try {
      return new AccountNames(proxy.identity().accountPrefixes());
    } catch (UserApi.Refused e) {
      return new AccountNames(List.of());
    }
  }

  /// The name in URLs, for either name of an account.
  public static String named(UserApi proxy, String name) throws UserApi.Refused {
    if (AccountNames.looksStored(name)) {
      return name;
    }
    return new AccountNames(proxy.identity().accountPrefixes()).stored(name);
  }
}
