package org.martlet.console;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.martlet.common.model.ClusterSecret;

/// Signed texts that stand for a user at every proxy of the cluster, for a while, and only as long
/// as the user's key does not change. So a new user of the same name inherits none. An external
/// user's text is the session's token, encrypted for the scope, and ends with that token.
///
/// - Shape: in URL-safe Base64 the seconds of its start, a line feed, the login, and HMAC-SHA256
///   over both, the mark of the user's key and the scope (32 bytes).
/// - Threads: any.
///
/// @param purpose keeps the kinds of such texts apart
record UserSeals(
    String purpose, Duration life, Users users, ClusterSecret secret, InstantSource clock) {
  private static final int MAC = 32;
  private static final int LONGEST = 4096;

  /// @param scope what the text is good for; it is signed, but not contained
  String issue(Users.User user, String scope) {
    if (user.pass().isPresent()) {
      return users.external().seal(user.pass().get().token().reveal(), purpose + scope);
    }
    byte[] text =
        (clock.instant().getEpochSecond() + "\n" + user.login()).getBytes(StandardCharsets.UTF_8);
    byte[] sealed = joined(text, secret.sign(purpose, message(text, user, scope)));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(sealed);
  }

  /// The user of a text, if it is valid for this scope.
  ///
  /// @throws Users.Unavailable if the user cannot be looked up now
  Optional<Users.User> user(String sealed, String scope) {
    Optional<String> token = users.external().open(sealed, purpose + scope);
    if (token.isPresent()) {
      return users.external().holder(token.get());
    }
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(sealed.length() > LONGEST ? "" : sealed);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    if (bytes.length <= MAC) {
      return Optional.empty();
    }
    byte[] text = Arrays.copyOf(bytes, bytes.length - MAC);
    byte[] mac = Arrays.copyOfRange(bytes, text.length, bytes.length);
    String[] parts = new String(text, StandardCharsets.UTF_8).split("\n", 2);
    return parts.length < 2
        ? Optional.empty()
        : users
            .find(parts[1])
            .filter(user -> secret.signed(purpose, message(text, user, scope), mac))
            .filter(user -> isCurrent(Long.parseLong(parts[0])));
  }

  private boolean isCurrent(long begin) {
    return clock.instant().isBefore(Instant.ofEpochSecond(begin).plus(life));
  }

  private static byte[] message(byte[] text, Users.User user, String scope) {
    String rest = "\n" + user.mark() + "\n" + scope;
    return joined(text, rest.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] joined(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
