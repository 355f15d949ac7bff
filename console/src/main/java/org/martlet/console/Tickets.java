package org.martlet.console;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.model.ClusterSecret;

/// Tickets let a browser read one object by itself, because it cannot send a token then. A ticket
/// is a text in the URL, which every proxy accepts for reading this object as this user, until
/// the user signs out or gets another key.
///
/// - Threads: any.
final class Tickets {
  /// A browser requests a film piece by piece, and may resume a download.
  static final Duration LIFE = Duration.ofHours(6);

  /// Stands behind the path of a folder in a ticket for its files in a ZIP.
  static final String ZIP = "?zip";

  private final SessionSeals seals;

  Tickets(Users users, ClusterSecret secret, InstantSource clock) {
    this.seals =
        new SessionSeals(new UserSeals("martlet console tickets", LIFE, users, secret, clock));
  }

  /// @param path of the object, as in the URL
  String issue(Sessions.SignIn session, String path) {
    return seals.issue(session, path);
  }

  /// The ticket's user; empty if the ticket is for another path, or is not valid any more.
  Optional<Users.User> user(String ticket, String path) {
    return seals.session(ticket, path).map(Sessions.SignIn::user);
  }
}
