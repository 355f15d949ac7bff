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
/// @param isOnPrimary whether a primary with a vote has taken it from one of these requests
/// @param keepers the devices that may have it as a version: all that were asked, except those
///     whose last answer was a refusal without that version
public record Attempt(
    BackendAnswer answer,
    Set<Vote.Voter> refusers,
    long began,
    boolean isOnPrimary,
    Set<Vote.Voter> keepers) {
  /// Whether a promise has kept it from a majority, while some device may have it.
  public boolean isOpen() {
    return answer.headers().contains(BackendHeaders.PROMISED);
  }

  /// Whether every device that was asked has refused a new version, so that it may get another id.
  public boolean isNowhere() {
    return keepers.isEmpty();
  }

  /// The clock of that promise.
  public Timestamp promised() {
    return Timestamp.parse(answer.headers().getOr(BackendHeaders.PROMISED, "0"));
  }

  /// The same if a client may have read the change, whatever devices say from now on.
  public Attempt perhapsRead() {
    return new Attempt(answer, Set.of(), began, isOnPrimary, keepers);
  }
}
