package org.martlet.common.http.server;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.martlet.common.http.Request;

/// Accepts requests without a connection of their own: from the server's own process, or over a
/// link. The server counts and measures them like all others, and waits for them when it stops.
///
/// - Threads: any.
public final class LocalDoor {
  private final ServerState server;
  private final BooleanSupplier isShut;

  /// @param isShut whether the server's stop has come so far that nothing is let in
  LocalDoor(ServerState server, BooleanSupplier isShut) {
    this.isShut = isShut;
    this.server = server;
  }

  /// Whether the server accepts such requests. It does not once it has begun to stop.
  public boolean isOpen() {
    return !isShut.getAsBoolean();
  }

  /// Admits a request. It counts as a connection.
  ///
  /// @param cut ends the request at once; the server calls this if it stops and can wait no longer
  /// @return empty if the server stops, or has as many connections as it may have
  public Optional<LocalVisit> enter(Request request, InetSocketAddress from, Runnable cut) {
    LocalVisit visit = new LocalVisit(server, request, from, cut);
    if (!server.admit(visit)) {
      return Optional.empty();
    }
    if (!isOpen()) {
      // It may have closed in between, and would not wait for this.
      server.left(visit);
      return Optional.empty();
    }
    return Optional.of(visit);
  }
}
