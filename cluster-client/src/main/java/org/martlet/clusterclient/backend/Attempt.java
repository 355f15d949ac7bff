package org.martlet.clusterclient.backend;

import java.util.Set;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;

/// The result of sending a plain change, and what a further request with the same clock must know.
/// A device does not remember a change that it took from the proxy itself and has replaced since.
///
/// @param refusers the devices that have refused each request with that clock
/// @param began when the first of them was sent, by the [WaitClock]
/// @param isOnPrimary whether a primary with a vote has taken it from this very request
public record Attempt(
    BackendAnswer answer, Set<Vote.Voter> refusers, long began, boolean isOnPrimary) {
  /// Whether a promise has kept it from a majority, while some device may have it.
  public boolean isOpen() {
    return answer.headers().contains(BackendHeaders.PROMISED);
  }

  /// The clock of that promise.
  public Timestamp promised() {
    return Timestamp.parse(answer.headers().getOr(BackendHeaders.PROMISED, "0"));
  }

  /// The same if a client may have read the change, whatever devices say from now on.
  public Attempt perhapsRead() {
    return new Attempt(answer, Set.of(), began, isOnPrimary);
  }
}
