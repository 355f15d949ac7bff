package org.martlet.console;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.model.ClusterSecret;

/// Knows who is signed in. A session is a text in a cookie, which every proxy of the cluster
/// accepts. It is valid for twelve hours, until the user signs out, and as long as the user's key
/// does not change. It is only good for getting tokens, which live for an hour.
///
/// - Shape: a random id, a dot, and the user's seal for that id. A renewal keeps the id, so signing
///   out also ends the copies of a cookie that were renewed elsewhere.
/// - Errors: [Users.Unavailable] if the cluster does not answer.
/// - Threads: any; blocks.
final class Sessions {
  static final Duration LIFE = Duration.ofHours(12);

  private final UserSeals seals;
  private final Users users;

  record SignIn(String id, Users.User user) {
    static SignIn of(Users.User user) {
      return new SignIn(UUID.randomUUID().toString(), user);
    }
  }

  Sessions(Users users, ClusterSecret secret, InstantSource clock) {
    this.seals = new UserSeals("martlet console sessions", LIFE, users, secret, clock);
    this.users = users;
  }

  String cookie(SignIn session) {
    return session.id + "." + seals.issue(session.user, session.id);
  }

  /// The session of a cookie, if it is valid.
  Optional<SignIn> resume(String cookie) {
    String[] parts = cookie.split("\\.", 2);
    return parts.length < 2 || parts[0].isEmpty()
        ? Optional.empty()
        : seals
            .user(parts[1], parts[0])
            .filter(user -> !users.hasSignedOut(parts[0]))
            .map(user -> new SignIn(parts[0], user));
  }
}
