package org.martlet.clusterclient.object;

import com.google.common.base.Joiner;
import com.google.common.base.Ticker;
import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Striped;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites;
import org.martlet.clusterclient.backend.PrimaryRounds;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.JudgedState;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.RemovalIntent;
import org.martlet.common.protocol.ServerTime;
import org.martlet.common.runtime.TimestampSource;

/// Removes or hides a version for a service, if it still has the state that the service has judged.
///
/// First a majority stores a [RemovalIntent]. From then on, no change of the version is
/// acknowledged until all primaries refuse the removal. So a tombstone that reaches a single device
/// may spread at any time.
///
/// - Source: `docs/adr/0070-services-remove-what-they-judged.md`.
/// - Threads: any; blocks.
public final class JudgedRemovals {
  /// A claim may be outbid by the object, a lock and a promise.
  private static final int ATTEMPTS = 6;

  /// Enough for the widest [DeadlineWindow] to shrink to its least.
  private static final int DEADLINES = 12;

  private final StorageCluster cluster;
  private final StorageCluster prompt;
  private final ServerClocks clocks;
  private final Pause pause;
  private final DeadlineWindow window = new DeadlineWindow();

  /// Versions share the promise of their name. Removals that outbid each other would leave
  /// decisions on single devices, which take effect whatever the rules say later.
  private final Striped<Lock> turns = Striped.lazyWeakLock(1 << 16);

  /// What came of a removal.
  public enum Result {
    REMOVED,
    /// The version is not as it was judged.
    CHANGED,
    LOCKED,
    /// An upload is under way, the settings have changed, or too few primaries answer. In the last
    /// case, it may still take effect.
    POSTPONED
  }

  /// @param version as a majority has shown it
  /// @param change a `Delete` or a `DeleteVersion`. Devices judge locks by its clock
  /// @param lease tells how much longer the settings hold by which the version is due; it may
  ///     block. Empty if the version is due whatever they are
  /// @param replaced the noncurrent version `null`, if the change is a marker that takes its place
  public record Removal(
      ObjectHead version,
      JudgedState judged,
      DeviceChange change,
      Optional<Supplier<Duration>> lease,
      Optional<ObjectHead> replaced) {
    public Removal(
        ObjectHead version,
        JudgedState judged,
        DeviceChange change,
        Optional<Supplier<Duration>> lease) {
      this(version, judged, change, lease, Optional.empty());
    }

    public Removal replacing(ObjectHead older) {
      return new Removal(version, judged, change, lease, Optional.of(older));
    }
  }

  /// @param prompt the same cluster, for the steps that have a deadline
  public JudgedRemovals(StorageCluster cluster, StorageCluster prompt, Ticker ticker, Pause pause) {
    this.cluster = cluster;
    this.prompt = prompt;
    this.pause = pause;
    this.clocks = new ServerClocks(ticker);
  }

  public Result remove(Target target, Removal removal) throws InterruptedException {
    return new Run(target, removal).run();
  }

  /// Removes a version that can be locked, whatever its state. It bypasses no retention.
  ///
  /// @param change gives the event, and the clock by which devices judge locks
  public Result removeLockable(Target target, DeleteVersion command, DeviceChange change)
      throws InterruptedException {
    return removeLockable(target, command, change, Optional.empty());
  }

  private Result removeLockable(
      Target target,
      DeleteVersion command,
      DeviceChange change,
      Optional<ObjectLockProtocol.Courier> courier)
      throws InterruptedException {
    TimestampSource late = new TimestampSource(InstantSource.fixed(change.at().toInstant()));
    ObjectLockProtocol protocol = new ObjectLockProtocol(cluster, late, pause, ATTEMPTS);
    Lock turn = turns.get(target.path());
    turn.lockInterruptibly();
    try {
      protocol.remove(target, command, change.event(), courier);
      return Result.REMOVED;
    } catch (Refusal refusal) {
      return switch (refusal.reason()) {
        case MISSING -> Result.REMOVED;
        case LOCKED -> Result.LOCKED;
        case RIVAL -> Result.CHANGED;
        case UNAVAILABLE, FULL -> Result.POSTPONED;
      };
    } finally {
      turn.unlock();
    }
  }

  /// Whether a device has a deletion with this clock, or something later in its record.
  public static boolean has(BackendAnswer answer, Timestamp at) {
    return answer.isSuccess()
        || ((answer.status() == 404 || answer.status() == 409)
            && !at.isAfter(answer.head().stored()));
  }

  /// One removal.
  private final class Run {
    private final Target target;
    private final Removal removal;
    private final RemovalIntent intent;
    private final Optional<RemovalIntent> ofReplaced;
    private final List<RemovalIntent> announced = new ArrayList<>();
    private final PrimaryRounds rounds;
    private final BackendRequest unconditional;
    private List<BackendAnswer> answers = List.of();

    Run(Target target, Removal removal) {
      this.target = target;
      this.removal = removal;
      DeviceCommand command = removal.change.command();
      boolean hides =
          command instanceof DeviceCommand.Delete
              && (command.addsVersion() || !removal.version.version().isNull());
      this.intent =
          RemovalIntent.of(
              removal.version, hides ? RemovalIntent.Kind.HIDE : RemovalIntent.Kind.END);
      this.ofReplaced =
          removal.replaced.map(older -> RemovalIntent.of(older, RemovalIntent.Kind.END));
      this.rounds = new PrimaryRounds(cluster, cluster.place(target.path(), target.policy()));
      this.unconditional = target.request(removal.change);
    }

    Result run() throws InterruptedException {
      Result result =
          announce(intent, removal.judged) && announceReplacement() ? carryOut() : refusal();
      if (result != Result.REMOVED) {
        for (RemovalIntent each : announced) {
          rounds.withdraw(each, unconditional);
        }
      } else if (intent.kind() == RemovalIntent.Kind.HIDE) {
        rounds.clear(intent, unconditional);
      }
      return result;
    }

    private boolean announceReplacement() throws InterruptedException {
      return ofReplaced.isEmpty()
          || announce(
              ofReplaced.get(), JudgedState.of(removal.replaced.orElseThrow(), removal.version, 0));
    }

    /// @return whether a majority has stored the intent
    private boolean announce(RemovalIntent which, JudgedState judged) throws InterruptedException {
      BackendRequest announcement = rounds.storing(which, unconditional);
      judged.write(announcement.headers());
      answers = rounds.send(announcement, List.of(), BackendAnswer::isSuccess);
      clocks.now(answers);
      if (!any(202)) {
        return false;
      }
      announced.add(which);
      return rounds.isMajority(answers, BackendAnswer::isSuccess);
    }

    private Result carryOut() throws InterruptedException {
      if (removal.change.command() instanceof DeleteVersion command
          && command.version().isLockable()) {
        return removeLockable(target, command, removal.change, Optional.of(this::decide));
      }
      if (!reachesAny(removal.change, this::hasIt)) {
        return refusal();
      }
      List<BackendAnswer> took = answers.stream().filter(this::hasIt).toList();
      if ((any(408) || any(412)) && took.stream().anyMatch(answer -> answer.status() != 409)) {
        // Replication would bring it to the others anyway.
        answers = rounds.send(unconditional, took, this::hasIt);
      }
      return rounds.isMajority(answers, this::hasIt) ? Result.REMOVED : Result.POSTPONED;
    }

    /// For a lockable version, the decision is the step that cannot be taken back.
    private ExclusiveWrites.Outcome decide(ExclusiveWrites.Claim claim, DeviceChange decision)
        throws InterruptedException, Refusal {
      if (reachesAny(decision, BackendAnswer::isSuccess)) {
        return answers.stream().allMatch(BackendAnswer::isSuccess)
            ? ExclusiveWrites.Outcome.TAKEN
            : cluster.exclusiveWrites().change(claim, target.request(decision));
      }
      if (any(409)) {
        return ExclusiveWrites.Outcome.UNKNOWN;
      }
      throw new Refusal(any(403) ? Refusal.Reason.LOCKED : Refusal.Reason.RIVAL);
    }

    /// Sends a step with the conditions, and says whether a device has taken it.
    private boolean reachesAny(DeviceChange step, Predicate<BackendAnswer> took)
        throws InterruptedException {
      BackendRequest request = target.request(step);
      intent.write(request.headers());
      ofReplaced.ifPresent(other -> other.write(request.headers(), BackendHeaders.REPLACED_INTENT));
      removal.judged.write(request.headers());
      if (removal.lease.isEmpty()) {
        answers = rounds.send(request, List.of(), took);
        return answers.stream().anyMatch(took);
      }
      for (int attempt = 1; attempt <= DEADLINES; attempt++) {
        if (sendLeased(request, took) && !isLate(took)) {
          return answers.stream().anyMatch(took);
        }
      }
      return false;
    }

    private boolean isLate(Predicate<BackendAnswer> took) {
      return any(408) && answers.stream().noneMatch(took);
    }

    /// The clocks are read before the lease, so a stall in between only makes the deadlines
    /// earlier.
    ///
    /// @return false if nothing was sent: the lease has ended, or its renewal was too slow
    private boolean sendLeased(BackendRequest request, Predicate<BackendAnswer> took)
        throws InterruptedException {
      DeadlineWindow.Outcome outcome = DeadlineWindow.Outcome.NOT_SENT;
      window.enter();
      try {
        List<ServerTime> now = clocks.now(answers);
        long left = removal.lease.orElseThrow().get().toNanos();
        if (left <= 0) {
          return false;
        }
        request
            .headers()
            .set(
                BackendHeaders.DEADLINES,
                Joiner.on(',').join(Lists.transform(now, time -> time.plusNanos(left))));
        answers = new PrimaryRounds(prompt, rounds.placement()).send(request, List.of(), took);
        clocks.now(answers);
        outcome = isLate(took) ? DeadlineWindow.Outcome.LATE : DeadlineWindow.Outcome.IN_TIME;
        return true;
      } finally {
        window.leave(outcome);
      }
    }

    private boolean hasIt(BackendAnswer answer) {
      return has(answer, removal.change.at());
    }

    private boolean any(int status) {
      return answers.stream().anyMatch(answer -> answer.status() == status);
    }

    private Result refusal() {
      if (any(403)) {
        return Result.LOCKED;
      }
      return any(412) ? Result.CHANGED : Result.POSTPONED;
    }
  }
}
