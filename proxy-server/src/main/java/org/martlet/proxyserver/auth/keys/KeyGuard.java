package org.martlet.proxyserver.auth.keys;

import java.util.Optional;
import java.util.function.BiPredicate;
import org.martlet.proxyserver.auth.keys.KeyDocument.Opened;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.OwnUsers;

/// Refuses to end a key or a user in vain: if the next start of `martlet serve` would bring it
/// back, or if the key's secret would still log in. Requests can override that by force.
///
/// - Errors: an [ApiException] that says what to do instead.
/// - Threads: any; blocks.
public final class KeyGuard {
  /// The description by which the key of the server's variables is known.
  public static final String OF_VARIABLES = "from MARTLET_ACCESS_KEY";

  private static final String CHANGE =
      " Change MARTLET_ACCESS_KEY and MARTLET_SECRET_KEY, and restart the server.";
  private static final String OR_FORCE =
      " If no server has these variables any more, use the command with --force.";

  private final AccessKeys keys;
  private final BiPredicate<String, String> isPassword;

  /// @param isPassword whether the stored user with a login has a text as password
  public KeyGuard(AccessKeys keys, BiPredicate<String, String> isPassword) {
    this.keys = keys;
    this.isPassword = isPassword;
  }

  /// Runs before a key is revoked or disabled.
  public void mayEnd(Principal by, String id) throws InterruptedException {
    Opened found = keys.managed(by, id);
    String user = found.key().user();
    if (isOfVariables(found.key())) {
      throw new ApiException(409, appliedAgain(found.key()) + OR_FORCE);
    }
    if (found.secret().filter(secret -> isPassword.test(user, secret)).isPresent()) {
      throw new ApiException(
          409,
          logsIn(
              found.key(),
              "Change that password first, or use the command with --force.",
              "Disable the user, or use the command with --force and then change the password."));
    }
  }

  /// Runs before a key gets another secret or other properties.
  public void mayChange(AccessKey key) {
    if (isOfVariables(key)) {
      throw new ApiException(409, appliedAgain(key));
    }
  }

  /// Runs before a key gets a limit or a secret.
  public void mayRestrict(Principal by, String id, boolean getsLimit, Optional<String> secret)
      throws InterruptedException {
    Opened found = keys.managed(by, id);
    String user = found.key().user();
    if (found
        .secret()
        .filter(old -> (getsLimit || !secret.orElse(old).equals(old)) && isPassword.test(user, old))
        .isPresent()) {
      throw new ApiException(
          409,
          logsIn(
              found.key(),
              "Change that password first.",
              "The key follows that password: change the password, or make another key."));
    }
  }

  /// @param adviceIfNamed for the key with its user's name, whose secret follows the password
  private static String logsIn(AccessKey key, String advice, String adviceIfNamed) {
    return "The secret of %s is also the password of %s, and would still log in. %s"
        .formatted(
            key.id(),
            key.user(),
            key.id().equals(OwnUsers.nameOf(key.user())) ? adviceIfNamed : advice);
  }

  private static String appliedAgain(AccessKey key) {
    return "Every start of the server applies the key %s again, and its secret as the password of %s."
            .formatted(key.id(), key.user())
        + CHANGE;
  }

  /// Runs before a user is removed.
  public void mayRemove(String login) throws InterruptedException {
    if (hasKeyOfVariables(login)) {
      throw new ApiException(
          409,
          "Every start of the server creates %s again, for the key of MARTLET_ACCESS_KEY."
                  .formatted(login)
              + " Disable the user, or change MARTLET_USER."
              + OR_FORCE);
    }
  }

  /// Why a new password would not last.
  public Optional<String> resetsPassword(String login) throws InterruptedException {
    return hasKeyOfVariables(login)
        ? Optional.of(
            "Every start of the server with MARTLET_SECRET_KEY makes that the password of %s again."
                    .formatted(login)
                + CHANGE)
        : Optional.empty();
  }

  private boolean hasKeyOfVariables(String login) throws InterruptedException {
    return keys.hasAny(login, this::isOfVariables);
  }

  /// Users choose descriptions, but only an operator's import gives this one to a chosen id.
  public boolean isOfVariables(AccessKey key) {
    return key.description().equals(OF_VARIABLES) && keys.isImported(key);
  }
}
