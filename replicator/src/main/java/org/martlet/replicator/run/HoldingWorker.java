package org.martlet.replicator.run;

import com.google.common.collect.Maps;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Horizon;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.replicator.plan.MissingRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes passes over the data of one space on one local device: in each of the [Rounds], and at
/// once after a new ring. A device that needs a complete pass before it may vote gets one as soon
/// as all its peers answer.
///
/// - Threads: one calls [#step]; others may ask for the status and for a pass.
final class HoldingWorker {
  private static final Logger LOG = LoggerFactory.getLogger(HoldingWorker.class);

  private static final int RECLAIM_PLACES = 59;

  /// How often to look for a new ring, or for a requested pass.
  private static final Duration LOOK = Duration.ofSeconds(1);

  /// How soon another pass follows if the first with a ring has left work: a peer was away or had
  /// another ring, or a copy could not leave yet. The pause doubles each time, up to the interval.
  private static final Duration NEW_RING_PAUSE = Duration.ofSeconds(2);

  /// How soon a pass is repeated if the device does not vote yet. The pause doubles each time, up
  /// to the interval, and begins again when a peer is back.
  private static final Duration VOTE_PAUSE = Duration.ofMillis(250);

  private final ReplicatorConfig config;
  private final Holding holding;
  private final PeerHealth health;
  private final Progress progress;
  private final NodeWorkers nodeWorkers;
  private final Rounds rounds;
  private final Routine routine;
  private final InstantSource clock;
  private final BooleanSupplier stopped;

  private final DevicePass.Shared shared = new DevicePass.Shared();

  private @Nullable Ring lastRing;
  private @Nullable Instant lastPass;
  private @Nullable Instant lastReclaim;
  private Duration pause;
  private Duration votePause = VOTE_PAUSE;
  private boolean complete;
  private long seenRecoveries;
  private String lastFault = "";
  private volatile boolean wanted;

  /// @param stopped whether to do nothing more
  HoldingWorker(
      ReplicatorConfig config,
      Holding holding,
      PeerHealth health,
      NodeWorkers nodeWorkers,
      Rounds rounds,
      InstantSource clock,
      BooleanSupplier stopped) {
    this.config = config;
    this.pause = config.interval();
    this.holding = holding;
    this.health = health;
    this.progress = new Progress(holding.space(), holding.device(), clock);
    this.nodeWorkers = nodeWorkers;
    this.clock = clock;
    this.stopped = stopped;
    this.rounds = rounds;
    this.routine =
        rounds.join(
            new Rounds.Member(
                holding.space(),
                holding.device(),
                holding.ring(),
                holding.isThis(),
                health::isUp,
                stopped));
  }

  Holding holding() {
    return holding;
  }

  /// The exchange of a space of objects.
  ObjectExchange objects() {
    if (holding.exchange() instanceof ObjectExchange exchange) {
      return exchange;
    }
    throw new IllegalStateException(holding.space() + " has no objects");
  }

  Progress progress() {
    return progress;
  }

  PeerHealth health() {
    return health;
  }

  /// Requests a pass as soon as the current one has ended.
  void passNow() {
    health.probeAll();
    wanted = true;
  }

  /// Does what is due now.
  ///
  /// @return when to call again at the latest
  Duration step() {
    Ring ring = holding.ring().get();
    if (awaitsVote()) {
      watchPeers();
    }
    try {
      if (isDue(ring)) {
        pass(ring);
      }
    } catch (LocalFault e) {
      failed(e);
    } finally {
      progress.idle();
    }
    return awaitsVote() ? VOTE_PAUSE : LOOK;
  }

  boolean hasWork() {
    return awaitsVote() || isDue(holding.ring().get());
  }

  private boolean mayLackSome() {
    return !progress.knowsAll();
  }

  /// Whether the device does not vote, and its last pass missed a peer.
  private boolean awaitsVote() {
    return mayLackSome() && !complete;
  }

  private void watchPeers() {
    health.probeNow();
    long recoveries = health.recoveredSince(seenRecoveries).mark();
    if (recoveries != seenRecoveries) {
      seenRecoveries = recoveries;
      votePause = VOTE_PAUSE;
    }
  }

  private boolean isDue(Ring ring) {
    Instant last = lastPass;
    if (wanted || ring != lastRing || last == null) {
      return true;
    }
    Duration passed = Duration.between(last, clock.instant());
    return rounds.haveTurnedSince(last)
        || (isHurried() && passed.compareTo(pause) >= 0)
        || (mayLackSome() && passed.compareTo(votePause) >= 0);
  }

  /// Whether the next pass does not wait for a round.
  private boolean isHurried() {
    return pause.compareTo(config.interval()) < 0;
  }

  private void pass(Ring ring) throws LocalFault {
    boolean isNew = ring != lastRing;
    boolean isRoutine = !wanted && !isNew && !isHurried() && !mayLackSome() && lastFault.isEmpty();
    if (!isRoutine) {
      wanted = false;
    }
    lastRing = ring;
    lastPass = clock.instant();
    boolean reclaim = isReclaimDue(lastPass);
    progress.begin(ring);
    if (votePause.compareTo(config.interval()) < 0) {
      votePause = votePause.multipliedBy(2);
    }
    // With two primaries, a device votes without fetching what it lacks: see DevicePass.
    MissingRecords missing = new MissingRecords(mayLackSome() && ring.rows() > 2);
    complete =
        newPass(newContext(ring, missing), progress, nodeWorkers)
            .run(reclaim, isRoutine ? routine : Routine.NONE);
    progress.end(complete);
    pause = pause(isNew);
    lastFault = "";
    if (reclaim && holding.exchange().hasMoreToReclaim()) {
      wanted = true;
    } else if (reclaim) {
      lastReclaim = lastReclaim == null ? lastPass.minus(headStart()) : lastPass;
    }
  }

  private Duration pause(boolean isNew) {
    Duration longest = config.interval();
    if (progress.isDoneWithRing()) {
      return longest;
    }
    ExponentialBackoff backoff = new ExponentialBackoff(NEW_RING_PAUSE, longest);
    return isNew ? backoff.pause(0) : backoff.longer(pause);
  }

  private boolean isReclaimDue(Instant now) {
    Instant last = lastReclaim;
    if (last == null) {
      return !holding.horizon().get().equals(Horizon.UNKNOWN);
    }
    Duration passed = Duration.between(last, now);
    return passed.isNegative() || passed.compareTo(config.reclaimPause()) >= 0;
  }

  /// Up to half of the pause, so that the workers of a node do not all reclaim in the same round.
  private Duration headStart() {
    int place = Math.floorMod((holding.device() + holding.space()).hashCode(), RECLAIM_PLACES);
    return config.reclaimPause().multipliedBy(place).dividedBy(2L * RECLAIM_PLACES);
  }

  /// A pass that may run beside the regular one, with the present ring. Only one of the two
  /// compares with a peer at a time; the other counts that peer as not reached.
  DevicePass passBeside(PassWorkers workers) {
    NodeWorkers all = new NodeWorkers(workers, workers, workers, workers, workers);
    return newPass(newContext(holding.ring().get()), DevicePass.Report.NONE, all);
  }

  private DevicePass newPass(Pass pass, DevicePass.Report report, NodeWorkers who) {
    return new DevicePass(pass, report, holding.exchange(), shared, who, clock);
  }

  /// The same for work outside of a pass.
  Pass newContext(Ring ring) {
    return newContext(ring, new MissingRecords(false));
  }

  private Pass.Ages ages() {
    Duration age = config.reclaimAge();
    Horizon horizon = holding.horizon().get();
    Instant proven = WitnessedClock.proven(clock);
    return new Pass.Ages(
        age,
        Timestamp.of(clock.instant().minus(age)),
        horizon.lapsedBefore(proven, age, horizon.heldSince()),
        horizon.lapsedBefore(proven, age, Optional.empty()),
        Maps.transformValues(
            horizon.holds(), since -> horizon.lapsedBefore(proven, age, Optional.of(since))));
  }

  private Pass newContext(Ring ring, MissingRecords missing) {
    return new Pass(
        ring,
        holding.idIn(ring),
        ages(),
        holding.movedByRing(),
        health,
        progress,
        missing,
        holding.fullPeers(ring),
        () -> !stopped.getAsBoolean() && holding.ring().get() == ring);
  }

  private void failed(LocalFault fault) {
    if (fault.fault().kind() != ReplicaFault.Kind.STOPPED) {
      progress.failedLocally(fault);
      String message = String.valueOf(fault.getMessage());
      if (!message.equals(lastFault)) {
        LOG.warn(
            "replication passes over {} of {} end early: {}",
            holding.space(),
            holding.device(),
            message);
      }
      lastFault = message;
    }
  }
}
