package org.martlet.cli.user;

import org.martlet.control.cluster.AccountNames;
import org.martlet.proxyserver.auth.federation.IdentityRequests;
import tools.jackson.databind.JsonNode;

/// Asks a proxy for the [AccountNames]. That of an earlier release tells none.
public final class StorageAccounts {
  private StorageAccounts() {}

  /// The name in URLs, for either name of an account.
  public static String named(UserApi proxy, String name) throws UserApi.Refused {
    if (AccountNames.looksStored(name)) {
      return name;
    }
    JsonNode told = proxy.json(proxy.ask("GET", IdentityRequests.PATH, ""));
    return new AccountNames(
            told.path("account_prefixes").valueStream().map(one -> one.asString("")).toList())
        .stored(name);
  }
}
