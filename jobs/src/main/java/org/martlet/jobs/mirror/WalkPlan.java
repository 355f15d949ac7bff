package org.martlet.jobs.mirror;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.mirror.Mirror;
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
    List<Timestamp> upstream =
        Stream.concat(
                bucket.mirrors().inflows().stream()
                    .filter(inflow -> !inflow.bucketId().equals(mirror.targetId()))
                    .map(inflow -> inflow.completeUntil(bucket::header)),
                BucketImport.of(bucket)
                    .filter(BucketImport::needsTombstones)
                    .map(open -> Timestamp.ZERO)
                    .stream())
            .toList();
    Timestamp latest =
        mirror.rules().stream().anyMatch(rule -> rule.awaitsRemovals(now))
            ? Timestamp.ZERO
            : Timestamp.of(now.minus(LATE_CLOCKS));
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
        upstream.stream().reduce(latest, Comparators::min));
  }

  /// What the destination is told. With [#until], mirrors that form a circle would wait for each
  /// other.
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
