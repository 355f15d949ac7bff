package org.martlet.clusterclient.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.ExclusiveWrites;
import org.martlet.clusterclient.backend.ExclusiveWrites.Answer;
import org.martlet.clusterclient.backend.ExclusiveWrites.Claim;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.runtime.TimestampSource;

/// Gets promises for one operation, each time with a clock above those that have outbid it.
public final class Claimant {
  private final ExclusiveWrites writes;
  private final TimestampSource timestamps;
  private final Target target;
  private Timestamp above;

  public Claimant(ExclusiveWrites writes, TimestampSource timestamps, Target target) {
    this.writes = writes;
    this.timestamps = timestamps;
    this.target = target;
    this.above = target.floor();
  }

  /// The promise of most primaries; empty if the claim must be repeated.
  public Optional<Claim> claim(Placement placement) throws InterruptedException, Refusal {
    return claim(placement, ExclusiveWriter.CLAIM);
  }

  /// The same with a claim of the caller's choice.
  Optional<Claim> claim(Placement placement, DeviceCommand.Claim command)
      throws InterruptedException, Refusal {
    Timestamp at = target.unique(timestamps.nextAfter(above));
    return ask(placement, command, at);
  }

  /// Keeps clients from reading a write that the claim has not seen: see [Fence].
  ///
  /// @return false if the claim must be repeated
  boolean fence(Placement placement, Claim claim) throws InterruptedException, Refusal {
    return ask(placement, DeviceCommand.Claim.storing(claim.fence()), claim.at())
        .filter(claim::hasSeenAllOf)
        .isPresent();
  }

  /// Puts the earlier fence back, once it is certain that no device gets the change. If that fails,
  /// more stays excluded than necessary.
  void withdrawFence(Placement placement, Claim claim) throws InterruptedException {
    Timestamp next = new Timestamp(claim.at().ticks(), claim.at().offset() + 1);
    writes.claim(
        placement,
        target.request(DeviceCommand.Claim.storing(claim.earlierFence()).at(next)),
        next);
  }

  private Optional<Claim> ask(Placement placement, DeviceCommand.Claim command, Timestamp at)
      throws InterruptedException, Refusal {
    return switch (writes.claim(placement, target.request(command.at(at)), at)) {
      case Answer.Outbid outbid -> {
        above = outbid.by();
        yield Optional.empty();
      }
      case Answer.Refused refused -> {
        if (refused.status() == 507) {
          throw new Refusal(Refusal.Reason.FULL);
        }
        yield Optional.empty();
      }
      case Answer.Promised promised ->
          isComplete(placement, promised.claim())
              ? Optional.of(promised.claim())
              : Optional.empty();
    };
  }

  /// A handover between the answers of a new and a former primary hides the object from both. If
  /// that is possible, this looks again: by then the new one has it.
  boolean isComplete(Placement placement, Claim claim) throws InterruptedException {
    return !claim.needsFormerPrimaries()
        || (writes.claim(placement, target.request(ExclusiveWriter.LOOK.at(claim.at())), claim.at())
                instanceof Answer.Promised again
            && again.claim().seen().equals(claim.seen()));
  }

  /// Makes the next claim later than this clock.
  void exceed(Timestamp clock) {
    above = Timestamp.max(above, clock);
  }

  /// A clock for a step that follows a claim.
  Timestamp after(Claim claim) {
    return timestamps.nextAfter(Timestamp.max(claim.at(), above));
  }
}
