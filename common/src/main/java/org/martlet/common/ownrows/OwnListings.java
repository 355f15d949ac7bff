package org.martlet.common.ownrows;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Endpoint;

/// The listings on the devices of this process, for its object server.
///
/// - Threads: any; nothing blocks, and callbacks must not.
@FunctionalInterface
public interface OwnListings {
  OwnListings NONE = (server, device, row) -> CompletableFuture.completedFuture(Optional.empty());

  /// A row that a listing shows, and that counts as stored as long as its mark stays due.
  ///
  /// @param synced completes when the mark may be cleared, or fails; many rows share it
  record Taken(CompletableFuture<?> synced) {}

  /// Stores a row without waiting for a sync.
  ///
  /// @param server the container server that should get the row
  /// @param device of that server, and the one whose log has the row
  /// @return never fails; empty if the row must be sent as usual
  CompletableFuture<Optional<Taken>> store(Endpoint server, String device, LoggedRow row);
}
