package org.martlet.proxyserver.auth.users;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.martlet.proxyserver.auth.TempAuthUser;

/// The public part of a user that the cluster stores.
///
/// @param login `account:user`
/// @param groups as in the configuration, e.g. `.admin`; sorted, none twice
/// @param created in whole seconds
/// @param keyCreated when the user got the present key, in whole seconds
/// @param disabled whether every credential of the user is refused, until it is enabled
/// @param hasKeyFromOwner whether an owner of the account has set a key since an operator did, and
///     so may be able to log in
public record StoredUser(
    String login,
    List<String> groups,
    Instant created,
    Instant keyCreated,
    boolean disabled,
    boolean hasKeyFromOwner) {
  /// Percent-encoded, a longer login would not fit into the name of an object.
  private static final int MAX_LOGIN = 256;

  private static final int MAX_GROUPS = 100;
  private static final int MAX_GROUP = 100;

  /// @throws IllegalArgumentException with a text for the operator
  public StoredUser {
    groups = groups.stream().distinct().sorted().toList();
    if (!isLogin(login)) {
      throw new IllegalArgumentException(
          "a user must be named ACCOUNT:USER, in up to %d bytes, not \"%s\""
              .formatted(MAX_LOGIN, login));
    }
    int colon = login.indexOf(':');
    TempAuthUser.checkNames(login.substring(0, colon), login.substring(colon + 1), groups);
    if (groups.size() > MAX_GROUPS || groups.stream().anyMatch(name -> name.length() > MAX_GROUP)) {
      throw new IllegalArgumentException(
          "a user may be in %d groups, each with a name of up to %d characters"
              .formatted(MAX_GROUPS, MAX_GROUP));
    }
  }

  /// A user who is enabled.
  public StoredUser(String login, List<String> groups, Instant created, Instant keyCreated) {
    this(login, groups, created, keyCreated, false, false);
  }

  /// Whether a user can have that login.
  public static boolean isLogin(String login) {
    int colon = login.indexOf(':');
    return colon > 0
        && colon < login.length() - 1
        && login.length() <= MAX_LOGIN
        && login.getBytes(StandardCharsets.UTF_8).length <= MAX_LOGIN;
  }

  StoredUser withGroups(List<String> others) {
    return new StoredUser(login, others, created, keyCreated, disabled, hasKeyFromOwner);
  }

  StoredUser withKeyOf(Instant moment, boolean isFromOwner) {
    return new StoredUser(login, groups, created, moment, disabled, isFromOwner);
  }

  StoredUser withDisabled(boolean state) {
    return new StoredUser(login, groups, created, keyCreated, state, hasKeyFromOwner);
  }
}
