package org.martlet.jobs.mirror;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.ContainerInfo;

/// What a walk covers, as it was decided at its beginning.
///
/// @param mirror without its rules. The destination can still be told when the setting is gone
/// @param gaps the marks of the gaps that it closes
/// @param repairs false for the weekly one, which expects to find nothing
/// @param since it skips rows with earlier clocks; zero for a *deep* walk
/// @param until the [Mirror#completeUntil] that it proves
record WalkPlan(
    Mirror mirror,
    Instant started,
    String gaps,
    boolean repairs,
    Timestamp since,
    Timestamp until) {
  static final Duration INTERVAL = Duration.ofDays(7);

  /// Uploads and lifecycle rules write with clocks from before the present.
  private static final Duration LATE_CLOCKS = Duration.ofDays(2);

  /// Rows show no tags or locks, so a repair is deep. Copies from a third place come with old
  /// clocks: while they may, every walk is deep, and proves no more than their source has.
  static WalkPlan of(
      Mirror mirror,
      ContainerInfo bucket,
      Instant now,
      String gaps,
      boolean repairs,
      boolean hasUnlistedRefusals) {
    List<Upstream> upstream = upstream(mirror, bucket);
    // Counted from the present, since rules can be disabled in turns for ever.
    Duration awaited =
        mirror.rules().stream().anyMatch(rule -> rule.awaitsRemovals(now))
            ? MirrorRule.LONGEST_SUSPENSION
            : Duration.ZERO;
    Timestamp latest = Timestamp.of(now.minus(awaited).minus(LATE_CLOCKS));
    boolean isDeep =
        repairs
            || hasUnlistedRefusals
            || !upstream.isEmpty()
            || BucketImport.of(bucket).isPresent();
    return new WalkPlan(
        mirror.withRules(List.of(), mirror.revised()),
        now,
        gaps,
        repairs,
        isDeep ? Timestamp.ZERO : mirror.completeUntil(),
        upstream.stream().map(Upstream::completeUntil).reduce(latest, Comparators::min));
  }

  /// What comes from the destination, or through it, need not go there.
  private static List<Upstream> upstream(Mirror mirror, ContainerInfo bucket) {
    return Stream.concat(
            bucket.mirrors().inflows().stream()
                .filter(inflow -> !inflow.bucketId().equals(mirror.targetId()))
                .flatMap(inflow -> inflow.upstream(bucket::header))
                .filter(before -> !before.buckets().contains(mirror.targetId())),
            BucketImport.of(bucket)
                .filter(BucketImport::needsTombstones)
                .map(open -> new Upstream(Timestamp.ZERO, List.of()))
                .stream())
        .toList();
  }

  /// What the next mirror of a chain has to wait for.
  Optional<Upstream> chain(ContainerInfo bucket) {
    List<Upstream> upstream = upstream(mirror, bucket);
    List<String> ids =
        upstream.stream().flatMap(before -> before.buckets().stream()).distinct().toList();
    return upstream.isEmpty() || ids.size() > Upstream.MAX_BUCKETS
        ? Optional.empty()
        : Optional.of(new Upstream(until, ids));
  }

  /// From where the destination keeps its tombstones. With [#until], mirrors that form a circle
  /// would wait for each other.
  Timestamp ownUntil() {
    return Timestamp.of(started.minus(LATE_CLOCKS));
  }

  /// False after a resync or a change of the rules.
  boolean isFor(Mirror present) {
    return present.round() == mirror.round() && present.revised().equals(mirror.revised());
  }

  boolean covers(RowClocks row) {
    return !since.isAfter(Timestamp.max(row.data(), row.metadata()));
  }
}
