package org.martlet.storageservice.container;

/// The one whose share of a proxy's memory a request uses. It is the sender, not the bucket's
/// owner: else strangers could use up the owner's share.
///
/// @param tenant the account in the sender's login; anonymous senders are one tenant together
/// @param user the sender; for anonymous senders, the account that they ask for
public record Payer(String tenant, String user) {
  private static final String ANONYMOUS = "";

  /// @param user such as `test:tester`; empty for an anonymous request
  /// @param account the account that the request is about
  public static Payer of(String user, String account) {
    return user.isEmpty() ? new Payer(ANONYMOUS, account) : new Payer(tenantOf(user), user);
  }

  /// @param login such as `test:tester`
  public static String tenantOf(String login) {
    return login.split(":", 2)[0];
  }

  public static Payer of(Caller caller, String account) {
    return of(caller.origin().user(), account);
  }

  /// All writers of an account together, for memory that requests can do without.
  public static Payer writersOf(String account) {
    return new Payer(account, account);
  }
}
