package org.martlet.jobs.mirror;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorStatus.MirrorState;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.mirror.MirrorRefusals.Refusals;
import org.martlet.storageservice.mirror.Mirrors.Listed;

/// All that is stored about one mirror, as it was read.
record MirrorView(
    Listed listed,
    Mirror mirror,
    ContainerInfo bucket,
    Optional<MirrorWalk> walk,
    Optional<MirrorWalk> comparison,
    String gaps,
    Refusals refusals) {
  /// After so long without a complete walk, a tenant's stuck mirror no longer holds everybody's
  /// tombstones.
  private static final Duration PATIENCE = Duration.ofDays(30);

  /// Empty if the bucket does not have it.
  static Optional<MirrorView> read(Listed listed, Sides sides, WalkStore store)
      throws InterruptedException {
    ContainerInfo bucket = sides.settings(listed.bucket());
    Mirror mirror = bucket.mirrors().find(listed.id()).orElse(null);
    return mirror == null
        ? Optional.empty()
        : Optional.of(
            new MirrorView(
                listed,
                mirror,
                bucket,
                store.walk(listed, WalkStore.Purpose.SEND).read(),
                store.walk(listed, WalkStore.Purpose.VERIFY).read(),
                store.gaps().marks(mirror),
                store.refusals().of(mirror)));
  }

  /// The walk that has to run now: the stored one, or a new one.
  Optional<MirrorWalk> due(Instant now) {
    WalkPlan next = WalkPlan.of(mirror, bucket, now, gaps, lacksWalk(), refusals.more());
    return Optional.of(
            walk.map(last -> isOutdated(last, now) ? last.followedBy(next) : last)
                .orElseGet(() -> MirrorWalk.of(next)))
        .filter(found -> found.isRunning() && !mirror.broken());
  }

  private boolean isOutdated(MirrorWalk last, Instant now) {
    boolean isListed = last.progress().phase().compareTo(WalkProgress.Phase.LISTED) >= 0;
    return !last.plan().isFor(mirror)
        || (lacksWalk() && !last.isMidway())
        || (isListed
            && Duration.between(last.plan().started(), now).abs().compareTo(WalkPlan.INTERVAL) >= 0
            && (last.isDone() || last.progress().problems() > 0));
  }

  private boolean lacksWalk() {
    return walk.filter(last -> last.plan().isFor(mirror) && last.plan().gaps().equals(gaps))
        .isEmpty();
  }

  /// Empty if a tenant has chosen the destination.
  String remote() {
    return mirror.target().kind() == MirrorTarget.Kind.SWIFT ? "" : mirror.target().remote();
  }

  boolean isHopeless(Instant now) {
    return remote().isEmpty()
        && open()
            .filter(
                stuck ->
                    stuck.waiting().isPresent() && stuck.openSince().plus(PATIENCE).isBefore(now))
            .isPresent();
  }

  /// Whether its own trouble, or a pause, has kept it from a complete walk since that moment. One
  /// that only waits for its bucket's sources does complete its walks.
  boolean isHeldUpSince(Instant moment) {
    return open()
        .map(MirrorWalk::openSince)
        .or(() -> walk.filter(last -> last.pace().paused()).map(last -> last.plan().started()))
        .filter(since -> !mirror.broken() && since.isBefore(moment))
        .isPresent();
  }

  Optional<MirrorWalk> open() {
    return walk.filter(
        last ->
            !last.isDone() && !mirror.broken() && last.plan().mirror().round() == mirror.round());
  }

  /// What the last comparison has found. No walk mends what the destination has lost, but a resync
  /// does.
  long differences() {
    return comparison
        .filter(last -> last.isDone() && last.plan().mirror().round() == mirror.round())
        .map(last -> last.progress().problems())
        .orElse(0L);
  }

  /// Whether a change from before that moment may still arrive by itself.
  boolean isBehind(Instant moment, MirrorBacklogs.Backlog queued) {
    return state(queued) == MirrorState.CATCHING_UP
        || (!mirror.broken()
            && queued.oldest().filter(since -> !since.isAfter(moment)).isPresent());
  }

  MirrorState state(MirrorBacklogs.Backlog queued) {
    if (mirror.broken()) {
      return MirrorState.BROKEN;
    }
    if (walk.filter(last -> last.pace().paused()).isPresent()) {
      return MirrorState.PAUSED;
    }
    if (open().flatMap(MirrorWalk::waiting).isPresent()) {
      return MirrorState.STUCK;
    }
    if (lacksWalk()
        || queued.hasDropped()
        || open().filter(last -> last.plan().repairs()).isPresent()) {
      return MirrorState.CATCHING_UP;
    }
    if (queued.changes() > 0) {
      return MirrorState.SENDING;
    }
    if (refusals.more() || !refusals.listed().isEmpty() || differences() > 0) {
      return MirrorState.INCOMPLETE;
    }
    return mirror.rules().stream().anyMatch(MirrorRule::isSuspended)
        ? MirrorState.PAUSED
        : MirrorState.IN_SYNC;
  }
}
