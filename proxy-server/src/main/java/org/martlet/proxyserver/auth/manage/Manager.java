package org.martlet.proxyserver.auth.manage;

import org.martlet.proxyserver.front.RequestAudit;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// The sender of a request that administers.
///
/// @param by under a `Deny`, it owns nothing
/// @param account whose groups and policies the request means, as in logins
/// @param isConfined whether it acts only in its own account, and changes no operator. That holds
///     for the APIs of MinIO and Amazon, whose users do not expect more
public record Manager(Principal by, String account, boolean isConfined, RequestAudit audit) {
  /// The sender of a request to Martlet's own API.
  public static Manager of(Principal by, RequestAudit audit) {
    return new Manager(by, by.tenant(), false, audit);
  }

  /// The same sender, who means another account.
  public Manager in(String other) {
    return new Manager(by, other, isConfined, audit);
  }

  /// The login of a user of the account.
  public String login(String name) {
    return account + ":" + name;
  }

  boolean isOperator() {
    return by.isResellerAdmin() && !isConfined;
  }

  boolean is(String login) {
    return by.id().equals(login);
  }

  /// @param whose a login or an account
  boolean reaches(String whose) {
    return !isConfined || OwnUsers.tenantOf(whose).equals(by.tenant());
  }

  RequestAudit changes(String action, String name) {
    return audit.changes(action, name).detail("account", account);
  }
}
