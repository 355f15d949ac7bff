package org.martlet.console;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.model.ClusterSecret;

/// Tickets let a browser read one object by itself, because it cannot send a token then. A ticket
/// is a text in the URL, which every proxy accepts for reading this object as this user, as long
/// as the user's key does not change.
///
/// - Threads: any.
final class Tickets {
  /// A browser requests a film piece by piece, and may resume a download.
  static final Duration LIFE = Duration.ofHours(6);

  /// Stands behind the path of a folder in a ticket for its files in a ZIP.
  static final String ZIP = "?zip";

  private final UserSeals seals;

  Tickets(Users users, ClusterSecret secret, InstantSource clock) {
    this.seals = new UserSeals("martlet console tickets", LIFE, users, secret, clock);
  }

  /// @param path of the object, as in the URL
  String issue(Users.User user, String path) {
    return seals.issue(user, path);
  }

  /// The ticket's user; empty if the ticket is for another path, or is not valid any more.
  Optional<Users.User> user(String ticket, String path) {
    return seals.user(ticket, path);
  }
}
