package org.martlet.clusterclient.object;

import com.google.common.util.concurrent.Striped;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.martlet.clusterclient.backend.ExclusiveWrites;
import org.martlet.clusterclient.backend.ExclusiveWrites.Answer;
import org.martlet.clusterclient.backend.ExclusiveWrites.Claim;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Refusal.Reason;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.runtime.TimestampSource;

/// Writes and deletes on a [Condition]: first gets promises from the devices, then checks the
/// condition, sends the change, and repeats it if too few devices confirm it.
///
/// A rival's claim can leave a change half done: on too few devices. If the rival then wrote over
/// it, its writer could not know whether it had counted. So that writer hurries, and rivals only
/// look until it is done.
///
/// - Errors: a failed condition or a quicker rival is reported only if the change can never appear
///   later; otherwise `UNAVAILABLE`.
/// - Threads: any; blocks.
public final class ExclusiveWriter {
  private static final int ATTEMPTS = 16;
  private static final long TURN_SECONDS = 5;

  /// How often a writer whose change is half done tries again without a pause.
  private static final int HURRIED = 6;

  /// How often a writer finds a change half done before it copies it to the other devices, and
  /// before it writes over it.
  private static final int LOOKS_BEFORE_WRITE_BACK = 4;

  private static final int LOOKS_BEFORE_WRITE = 6;
  static final DeviceCommand.Claim CLAIM = new DeviceCommand.Claim(Optional.empty(), true, false);
  static final DeviceCommand.Claim LOOK = new DeviceCommand.Claim(Optional.empty(), false, false);

  private final StorageCluster cluster;
  private final ExclusiveWrites writes;
  private final TimestampSource timestamps;
  private final Pause pause;

  /// Writers of one object in this proxy take turns, because simultaneous promises undo each other.
  private final Striped<Lock> turns = Striped.lock(256);

  public ExclusiveWriter(StorageCluster cluster, TimestampSource timestamps, Pause pause) {
    this.cluster = cluster;
    this.writes = cluster.exclusiveWrites();
    this.timestamps = timestamps;
    this.pause = pause;
  }

  /// What must hold of the current object.
  public interface Condition {
    /// What the writer throws if the condition does not hold of an object; empty if it holds.
    ///
    /// @param current without an ETag if there is no object
    Optional<RuntimeException> objection(Headers current);
  }

  /// A change that can be sent once it was promised.
  public interface Change<T> {
    Sent<T> send(Claim claim) throws InterruptedException;
  }

  /// @param result the result for the caller if the devices accepted the change
  public record Sent<T>(T result, Outcome outcome) {}

  /// @param repeatable whether the change can be sent more than once
  public <T> T run(Target target, Condition condition, boolean repeatable, Change<T> change)
      throws InterruptedException, Refusal {
    return inTurn(new Run<>(target, condition, repeatable, change));
  }

  /// Claims a name in a settled state, and writes nothing.
  ///
  /// @return the clock of the promise
  public Timestamp barrier(Target target) throws InterruptedException, Refusal {
    Run<Timestamp> run =
        new Run<>(
            target,
            current -> Optional.empty(),
            true,
            claim -> new Sent<>(claim.at(), claim.isSettled() ? Outcome.TAKEN : Outcome.REFUSED));
    run.replaces = false;
    return inTurn(run);
  }

  private <T> T inTurn(Run<T> run) throws InterruptedException, Refusal {
    Lock turn = turns.get(run.target.path());
    boolean waits = run.repeatable && !turn.tryLock();
    boolean has = run.repeatable && (!waits || turn.tryLock(TURN_SECONDS, TimeUnit.SECONDS));
    try {
      // The writer that had the turn before has probably won.
      run.looksFirst = waits;
      return run.go();
    } finally {
      if (has) {
        turn.unlock();
      }
    }
  }

  /// The state of one operation.
  private final class Run<T> {
    private final Target target;
    private final Condition condition;
    private final boolean repeatable;
    private final Change<T> change;
    private final Claimant claimant;

    /// Set once a device may have the change, or may still get it. These are the timestamps that
    /// devices can show if there is no rival: that of the change, and that of the object before it.
    ///
    /// Replicas that show the change do not make it safe. A device that does not answer now may
    /// have a rival's change, which is newer and was made without knowing of this one: it would
    /// win. So this change is sent again.
    private final Set<Timestamp> known = new HashSet<>();

    /// Whether to look before the next claim. That costs devices less, and disturbs no rival.
    private boolean looksFirst;

    private boolean replaces = true;
    private int foundHalfDone;
    private int hurried;

    Run(Target target, Condition condition, boolean repeatable, Change<T> change) {
      this.target = target;
      this.condition = condition;
      this.repeatable = repeatable;
      this.change = change;
      this.claimant = new Claimant(writes, timestamps, target);
    }

    T go() throws InterruptedException, Refusal {
      for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
        Optional<T> done = attempt();
        if (done.isPresent()) {
          return done.get();
        }
        if (known.isEmpty() || ++hurried > HURRIED) {
          pause.after(attempt);
        }
      }
      throw Refusal.unavailable("no attempt to claim and write the name got a majority");
    }

    private Optional<T> attempt() throws InterruptedException, Refusal {
      Placement placement = cluster.place(target.path(), target.policy());
      if (looksFirst) {
        Timestamp at = timestamps.next();
        if (writes.claim(placement, target.request(LOOK.at(at)), at) instanceof Answer.Promised seen
            && (!claimant.isComplete(placement, seen.claim()) || !mayReplace(seen.claim()))) {
          return Optional.empty();
        }
      }
      Optional<Claim> claim = claimant.claim(placement, CLAIM);
      return claim.isPresent() ? decide(placement, claim.get()) : Optional.empty();
    }

    /// Whether to write over what the devices have. Ends the operation if the condition does not
    /// hold of a settled state.
    private boolean mayReplace(Claim seen) throws InterruptedException {
      Optional<RuntimeException> objection = condition.objection(seen.current());
      if (seen.isSettled() && objection.isPresent()) {
        throw objection.get();
      }
      foundHalfDone = seen.isSettled() ? 0 : foundHalfDone + 1;
      if (foundHalfDone >= LOOKS_BEFORE_WRITE_BACK) {
        writes.writeBack(seen, target.request(LOOK.at(seen.at())));
      }
      looksFirst =
          !seen.isSettled() && (objection.isPresent() || foundHalfDone < LOOKS_BEFORE_WRITE);
      return !looksFirst;
    }

    private Optional<T> decide(Placement placement, Claim claim)
        throws InterruptedException, Refusal {
      if (!known.isEmpty() && !known.contains(claim.seen())) {
        // The change may have been stored and replaced since, or may still appear.
        throw Refusal.unavailable("the name has changed after a write with an unknown outcome");
      }
      boolean mayHaveVersion = !known.isEmpty() && target.keepsVersions();
      boolean completes = mayHaveVersion && claim.seen().equals(Collections.max(known));
      if (mayHaveVersion && !completes) {
        // Another clock would be a second version, unless the first one is certainly nowhere.
        if (!claim.rulesOutOthers()) {
          return Optional.empty();
        }
        known.clear();
      }
      // A rival that has not seen the version has left a fence, which it may yet withdraw.
      if ((completes && claim.earlierFence().excludes(claim.seen()))
          || (known.isEmpty() && !mayReplace(claim))) {
        return Optional.empty();
      }
      boolean fences = replaces && !completes && claim.needsFence();
      if (fences && !claimant.fence(placement, claim)) {
        claimant.withdrawFence(placement, claim);
        return Optional.empty();
      }
      Sent<T> sent = change.send(completes ? claim.completing() : claim);
      if (fences && sent.outcome == Outcome.REFUSED) {
        claimant.withdrawFence(placement, claim);
      }
      if (sent.outcome == Outcome.TAKEN) {
        return Optional.of(sent.result);
      }
      if (sent.outcome == Outcome.UNLISTED) {
        throw Refusal.unavailable("no majority of the container has the row");
      }
      if (sent.outcome == Outcome.FULL) {
        throw new Refusal(Reason.FULL);
      }
      if (sent.outcome == Outcome.UNKNOWN) {
        if (!repeatable) {
          throw Refusal.unavailable("the write has an unknown outcome, and cannot be repeated");
        }
        known.add(claim.seen());
        known.add(completes ? claim.seen() : claim.at());
      } else if (!repeatable) {
        throw new Refusal(Reason.RIVAL);
      }
      return Optional.empty();
    }
  }
}
