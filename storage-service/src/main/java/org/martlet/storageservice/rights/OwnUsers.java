package org.martlet.storageservice.rights;

import java.util.List;
import java.util.Set;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;

/// Configured and stored users, whose logins are `account:user`.
public final class OwnUsers {
  public static final String PROVIDER = "tempauth";

  private OwnUsers() {}

  /// Whether a principal is a configured or stored user.
  public static boolean isOwn(Principal who) {
    return who.provider().equals(PROVIDER);
  }

  /// What stands before the colon of a login.
  public static String tenantOf(String login) {
    int colon = login.indexOf(':');
    return colon < 0 ? login : login.substring(0, colon);
  }

  public static String nameOf(String login) {
    return login.substring(Math.min(login.length(), tenantOf(login).length() + 1));
  }

  /// An owner of an account, without further groups.
  ///
  /// @param login `account:user`, or the account alone
  public static Principal owner(String login, String account) {
    String tenant = tenantOf(login);
    return new Principal(
        PROVIDER,
        login,
        tenant,
        nameOf(login),
        Set.copyOf(List.of(login, tenant, account)),
        Set.of(account),
        Set.of(account),
        Principal.Role.USER,
        Limit.NONE);
  }
}
