package org.martlet.clusterclient.backend;

import java.util.Collection;
import org.martlet.common.http.Headers;

/// The last step of every change of an object that enough devices have taken.
///
/// - Threads: that of the change; may block.
@FunctionalInterface
interface Confirmation {
  /// Whether the change may be acknowledged. If not, its result is unknown.
  ///
  /// @param request as it was last sent
  /// @param answers those of all devices that had answered it at the decision, refusals included
  Result confirm(BackendRequest request, Collection<Headers> answers) throws InterruptedException;

  /// Whether the change may be acknowledged.
  enum Result {
    CONFIRMED,
    UNCONFIRMED,

    /// No, because too many devices have no room.
    FULL
  }
}
