package org.martlet.background.mirror;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.clusterclient.backend.MirrorBacklogs.Survey;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;

/// The devices whose queues the cluster relies on. Replication does not copy entries, so they end
/// with a device that is wiped, replaced or removed. Pure.
///
/// One lost device takes no acknowledged change with it, since others have the same entries. Only
/// mirrors that do not send those soon get a gap, before the next device is lost.
///
/// - Shape: `docs/internals/disk-format.md`, "Queues of mirrors".
///
/// @param devices since when each has lost nothing
/// @param lost how many were lost while entries from before may still wait
/// @param lostAt when the last loss was noticed
record Census(Map<String, Timestamp> devices, int lost, Timestamp lostAt) {
  /// How long mirrors have to send what they had queued before a loss.
  static final Duration GRACE = Duration.ofMinutes(5);

  /// How much the clocks of devices may be ahead.
  private static final Duration SKEW = Duration.ofMinutes(1);

  /// Report the gaps before the census is stored.
  record Step(Census next, boolean isGapForAll, List<QueueId> gaps) {}

  /// For a cluster without a census. A device that is younger than the first mirror may have
  /// replaced another.
  static Census first(Survey survey, Timestamp firstMirror) {
    return new Census(
        Maps.transformValues(survey.wholeSince(), since -> Comparators.min(since, firstMirror)),
        0,
        Timestamp.ZERO);
  }

  /// @param copies the fewest devices that have the entry of an acknowledged change
  Step after(Survey survey, int copies, Instant now) {
    Map<String, Timestamp> present = new TreeMap<>(survey.wholeSince());
    present.putAll(Maps.filterKeys(devices, Set.copyOf(survey.silent())::contains));
    int losses = Sets.difference(devices.entrySet(), present.entrySet()).size();
    Census settled = new Census(present, 0, Timestamp.ZERO);
    if (lost + losses >= copies) {
      return new Step(settled, true, List.of());
    }
    if (losses > 0) {
      return new Step(new Census(present, lost + losses, Timestamp.of(now)), false, List.of());
    }
    if (lost == 0 || !survey.silent().isEmpty() || now.isBefore(lostAt.toInstant().plus(GRACE))) {
      return new Step(new Census(present, lost, lostAt), false, List.of());
    }
    Instant safe = lostAt.toInstant().plus(SKEW);
    return new Step(
        settled,
        false,
        List.copyOf(
            Maps.filterValues(
                    survey.backlogs(),
                    one -> one.hasDropped() || one.oldest().filter(safe::isAfter).isPresent())
                .keySet()));
  }
}
