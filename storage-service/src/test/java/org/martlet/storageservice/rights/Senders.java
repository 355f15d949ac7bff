package org.martlet.storageservice.rights;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;

/// Senders of requests for tests.
public final class Senders {
  public static final Verdict OWNER = Verdict.Rule.OWNER.verdict();
  public static final Verdict DENIED = Verdict.Rule.NOTHING.verdict();

  /// The rights of a user who may read and write a whole account, but does not own it.
  public static final Authorizer WRITER =
      (who, effect, container, facts) ->
          switch (effect.action().need()) {
            case OWNER, OWNER_ALONE, OPERATOR, RESELLER -> DENIED;
            default -> Verdict.Rule.WHOLE_ACCOUNT.verdict();
          };

  private Senders() {}

  /// A user who owns nothing.
  public static Principal user(String login, String... groups) {
    String[] parts = login.split(":", 2);
    Set<String> all = new HashSet<>(List.of(groups));
    all.addAll(List.of(login, parts[0]));
    return new Principal(
        "test",
        login,
        parts[0],
        parts[1],
        all,
        Set.of("AUTH_" + parts[0]),
        Set.of(),
        Principal.Role.USER,
        Limit.NONE);
  }

  public static Principal owner(String login) {
    return OwnUsers.owner(login, "AUTH_" + OwnUsers.tenantOf(login));
  }
}
