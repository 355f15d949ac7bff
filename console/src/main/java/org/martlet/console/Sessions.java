package org.martlet.console;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import org.martlet.common.model.ClusterSecret;

/// Knows who is signed in. A session is a text in a cookie, which every proxy of the cluster
/// accepts. It is valid for twelve hours, until the user signs out, and as long as the user's key
/// does not change. It is only good for getting page tokens.
///
/// A page token lives for an hour, and ends with its session. Only the console accepts it: for each
/// request, it makes a token of the API, which stays on the server.
///
/// - Errors: [Users.Unavailable] if the cluster does not answer.
/// - Threads: any; blocks.
final class Sessions {
  static final Duration LIFE = Duration.ofHours(12);

  private static final String PAGE_TOKEN = "session.";

  private final SessionSeals cookies;
  private final SessionSeals tokens;

  /// A renewal keeps the id, so signing out also ends the copies of a cookie that were renewed
  /// elsewhere.
  record SignIn(String id, Users.User user) {
    static final int ID_LENGTH = 36;

    static SignIn of(Users.User user) {
      return new SignIn(UUID.randomUUID().toString(), user);
    }
  }

  Sessions(Users users, ClusterSecret secret, InstantSource clock) {
    this.cookies =
        new SessionSeals(new UserSeals("martlet console sessions", LIFE, users, secret, clock));
    this.tokens =
        new SessionSeals(
            new UserSeals("martlet console page tokens", Users.TOKEN_LIFE, users, secret, clock));
  }

  String cookie(SignIn session) {
    return cookies.issue(session, "");
  }

  /// The session of a cookie, if it is valid.
  Optional<SignIn> resume(String cookie) {
    return cookies.session(cookie, "");
  }

  String pageToken(SignIn session) {
    return PAGE_TOKEN + tokens.issue(session, "");
  }

  static boolean isPageToken(String token) {
    return token.startsWith(PAGE_TOKEN);
  }

  /// The session of a page token, if it is valid.
  Optional<SignIn> ofPageToken(String token) {
    return isPageToken(token)
        ? tokens.session(token.substring(PAGE_TOKEN.length()), "")
        : Optional.empty();
  }

  /// The session of a page token for a look at the cluster's state. Operators need that look most
  /// while the cluster cannot tell who has signed out, so the token counts as valid then.
  Optional<SignIn> ofPageTokenInOutage(String token) {
    try {
      return ofPageToken(token);
    } catch (Users.Unavailable e) {
      return tokens.evenIfSignedOut(token.substring(PAGE_TOKEN.length()), "");
    }
  }
}
