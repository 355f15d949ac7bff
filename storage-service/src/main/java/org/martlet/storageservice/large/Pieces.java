package org.martlet.storageservice.large;

import java.util.Optional;
import org.martlet.common.http.HttpFault;

/// The pieces of a large object, in order.
@FunctionalInterface
interface Pieces {
  /// The next piece; empty after the last. May block.
  ///
  /// @throws HttpFault if the pieces cannot be read, or have changed since the start
  Optional<Piece> next() throws HttpFault, InterruptedException;
}
