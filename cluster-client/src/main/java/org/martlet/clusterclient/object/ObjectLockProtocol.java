package org.martlet.clusterclient.object;

import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.ExclusiveWrites;
import org.martlet.clusterclient.backend.ExclusiveWrites.Claim;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Refusal.Reason;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Decide;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.VersionStanding;
import org.martlet.common.protocol.VersionStanding.State;
import org.martlet.common.runtime.TimestampSource;

/// The protocol behind Object Lock: locks versions, and removes those that can be locked. A
/// majority of the primaries decides on each change, one at a time, so that a version is never
/// removed after a client was told that it is locked.
///
/// The last decision is binding: if a removal was interrupted, the next request for that version
/// completes it.
///
/// - Source: `docs/adr/0016-object-lock.md`.
/// - Errors: a [Refusal]: `LOCKED` if a lock forbids it, `MISSING` if there is no such version,
///   `UNAVAILABLE` if too few primaries agree.
/// - Threads: any; blocks.
public final class ObjectLockProtocol {
  private static final int ATTEMPTS = 16;

  private final StorageCluster cluster;
  private final ExclusiveWrites writes;
  private final TimestampSource timestamps;
  private final Pause pause;
  private final int attempts;

  public ObjectLockProtocol(StorageCluster cluster, TimestampSource timestamps, Pause pause) {
    this(cluster, timestamps, pause, ATTEMPTS);
  }

  /// @param attempts how often to claim a version before giving up
  public ObjectLockProtocol(
      StorageCluster cluster, TimestampSource timestamps, Pause pause, int attempts) {
    this.cluster = cluster;
    this.writes = cluster.exclusiveWrites();
    this.timestamps = timestamps;
    this.pause = pause;
    this.attempts = attempts;
  }

  /// Removes a version for good.
  ///
  /// @param bypass whether to ignore a retention in governance mode
  /// @param event what devices store with the tombstone
  public void remove(Target target, VersionId version, boolean bypass, Optional<String> event)
      throws InterruptedException, Refusal {
    remove(new Subject(target, version, bypass, event), false, plainly(target));
  }

  /// Sends a decision to the primaries.
  @FunctionalInterface
  interface Courier {
    Outcome send(Claim claim, DeviceChange decision) throws InterruptedException, Refusal;
  }

  private Courier plainly(Target target) {
    return (claim, decision) -> writes.change(claim, target.request(decision));
  }

  /// The same for a service, which has conditions of its own. With [DeleteVersion#ifOlder], it is
  /// `RIVAL` if a primary has the version as the current one.
  void remove(
      Target target, DeleteVersion command, Optional<String> event, Optional<Courier> courier)
      throws InterruptedException, Refusal {
    remove(
        new Subject(target, command.version(), false, event),
        command.ifOlder(),
        courier.orElse(plainly(target)));
  }

  private void remove(Subject subject, boolean ifOlder, Courier courier)
      throws InterruptedException, Refusal {
    for (int attempt = 1; attempt <= attempts; attempt++) {
      Optional<Claim> claim = subject.claim();
      if (claim.isPresent()) {
        if (ifOlder && subject.isCurrent(claim.get())) {
          throw new Refusal(Reason.RIVAL);
        }
        VersionStanding standing = standing(claim.get());
        if (standing.state() == State.LOCKED) {
          throw new Refusal(Reason.LOCKED);
        }
        if (subject.end(claim.get(), standing, courier)) {
          return;
        }
      }
      pause.after(attempt);
    }
    throw Refusal.unavailable("no attempt got a majority for the lockable version");
  }

  /// Sets registers that lock a version.
  ///
  /// @param bypass whether a retention in governance mode may be shortened
  /// @param event what devices store with the tombstone, if this completes a removal
  public void set(
      Target target,
      VersionId version,
      Map<Register, String> registers,
      boolean bypass,
      Optional<String> event)
      throws InterruptedException, Refusal {
    set(target, version, () -> registers, bypass, event);
  }

  /// Chooses registers after each claim. They are set only if no other decision has come since.
  @FunctionalInterface
  public interface Change {
    /// @return none to leave the version as it is
    Map<Register, String> registers() throws InterruptedException;
  }

  /// The same for registers that depend on the version's state.
  public void set(
      Target target, VersionId version, Change change, boolean bypass, Optional<String> event)
      throws InterruptedException, Refusal {
    Subject subject = new Subject(target, version, bypass, event);
    for (int attempt = 1; attempt <= attempts; attempt++) {
      Optional<Claim> claim = subject.claim();
      if (claim.isPresent()) {
        VersionStanding standing = standing(claim.get());
        if (standing.isToGo() && subject.end(claim.get(), standing, plainly(target))) {
          throw new Refusal(Reason.MISSING);
        }
        if (!standing.isToGo()) {
          Map<Register, String> registers = change.registers();
          if (registers.isEmpty()
              || subject.decide(claim.get(), registers, false, plainly(target))) {
            return;
          }
        }
      }
      pause.after(attempt);
    }
    throw Refusal.unavailable("no attempt got a majority for the lockable version");
  }

  /// Whether a version has a lock. A majority says so: a replica may have missed the lock.
  public boolean isLocked(Target target, VersionId version) throws InterruptedException, Refusal {
    Subject subject = new Subject(target, version, false, Optional.empty());
    for (int attempt = 1; attempt <= attempts; attempt++) {
      Optional<Claim> claim = subject.claim();
      if (claim.isPresent()) {
        return standing(claim.get()).state() == State.LOCKED;
      }
      pause.after(attempt);
    }
    throw Refusal.unavailable("no majority tells the version's lock");
  }

  /// The last decision about a version, according to the devices that gave a promise.
  ///
  /// @throws Refusal `MISSING` if no device has the version; `UNAVAILABLE` if one may have it
  private static VersionStanding standing(Claim claim) throws Refusal {
    VersionStanding standing =
        VersionStanding.latest(claim.told())
            .orElseThrow(
                () -> Refusal.unavailable("a promise lacks the state of the version's lock"));
    if (standing.state() == State.ABSENT) {
      throw claim.isOfAll()
          ? new Refusal(Reason.MISSING)
          : Refusal.unavailable("only a device that is away may have the version");
    }
    return standing;
  }

  /// The version that a request wants to change.
  private final class Subject {
    private final Target target;
    private final Placement placement;
    private final VersionId version;
    private final boolean bypass;
    private final Optional<String> event;
    private final Claimant claimant;

    Subject(Target target, VersionId version, boolean bypass, Optional<String> event) {
      this.target = target;
      this.placement = cluster.place(target.path(), target.policy());
      this.version = version;
      this.bypass = bypass;
      this.event = event;
      this.claimant = new Claimant(writes, timestamps, target);
    }

    /// The first step: gets promises from the devices. Empty if it must be repeated.
    Optional<Claim> claim() throws InterruptedException, Refusal {
      Optional<Claim> claim =
          claimant.claim(placement, new DeviceCommand.Claim(Optional.of(version), true, bypass));
      claim
          .filter(made -> !made.isSettled())
          .ifPresent(made -> writes.settle(made, target.policy()));
      return claim;
    }

    boolean isCurrent(Claim claim) {
      return claim.told().stream()
          .anyMatch(told -> version.toString().equals(told.get(BackendHeaders.OBJECT_VERSION)));
    }

    /// The second step: changes locks, or decides on the removal.
    ///
    /// @return whether it was accepted; if false, the result is unknown
    boolean decide(Claim claim, Map<Register, String> registers, boolean removes, Courier courier)
        throws InterruptedException, Refusal {
      DeviceChange decision = claim.change(new Decide(version, registers, removes, bypass));
      return isTaken(courier.send(claim, decision));
    }

    private static boolean isTaken(Outcome outcome) throws Refusal {
      return switch (outcome) {
        case TAKEN -> true;
        case UNLISTED -> throw Refusal.unavailable("no majority of the container has the row");
        case FULL -> throw new Refusal(Reason.FULL);
        case REFUSED, UNKNOWN -> false;
        case FORBIDDEN -> throw new Refusal(Reason.LOCKED);
      };
    }

    /// Lets the devices decide on the removal, and only then sends the tombstone.
    ///
    /// @param standing if a device already has a tombstone, the removal was decided before
    boolean end(Claim claim, VersionStanding standing, Courier courier)
        throws InterruptedException, Refusal {
      return (standing.state() == State.GONE && bury(claim))
          || (decide(claim, Map.of(), true, courier) && bury(claim));
    }

    private boolean bury(Claim claim) throws InterruptedException, Refusal {
      DeviceChange tombstone =
          new DeleteVersion(version, false, true, bypass)
              .at(claimant.after(claim))
              .withEvent(event);
      return isTaken(writes.tell(placement, target.request(tombstone), Subject::isGone));
    }

    /// Whether a device has the tombstone, no matter which request sent it.
    private static boolean isGone(BackendAnswer answer) {
      return answer.isSuccess()
          || (answer.status() == 404 && answer.headers().contains(BackendHeaders.DATA_TIMESTAMP));
    }
  }
}
