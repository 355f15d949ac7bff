package org.martlet.replicator.sweep;

import com.google.common.collect.Comparators;
import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.sweep.HandoverReports.Report;

/// Takes the reports of a large ring from a [HandoverCollector]. Every server needs those of all
/// others, which would cost the square of their number.
///
/// A summary counts only if its reports are no older than the question. So it tells nothing that
/// this server could not have heard by itself.
///
/// - Threads: one; blocks.
record SharedReports(HandoverReports direct, Ring ring, int policy) {
  /// Up to so many servers ask each other.
  private static final int FEW = 16;

  /// The first servers of the ring. The next one stands in for one that does not answer.
  private static final int COLLECTORS = 3;

  /// A collector may be paused, or have another ring. After this time the next is asked, too.
  private static final Duration ONE_LAP = Duration.ofMinutes(2);

  /// After this time without a summary, all are asked.
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  /// Empty if the caller should try again later.
  ///
  /// @param age of the question
  /// @param awaited the departures that this server knows
  Optional<HandoverReports> since(Duration age, List<Departure> awaited) {
    Set<Endpoint> servers = HandoverSummary.devices(ring).keySet();
    if (servers.size() <= FEW) {
      return Optional.of(direct);
    }
    boolean mayCome = false;
    for (Endpoint collector : Iterables.limit(servers, COLLECTORS)) {
      try {
        HandoverSummary summary = direct.summary(collector, policy);
        if (summary.isOf(ring)
            && summary.ageMillis() <= Comparators.min(age, PATIENCE).toMillis()) {
          return Optional.of(beforeDirect(summary.reports(ring, awaited)));
        }
        mayCome = age.compareTo(PATIENCE) < 0;
        if (age.compareTo(ONE_LAP) < 0) {
          break;
        }
      } catch (ReplicaFault | IllegalArgumentException e) {
        // It is away, or its summary is unusable. The next collector stands in.
      }
    }
    return mayCome ? Optional.empty() : Optional.of(direct);
  }

  private HandoverReports beforeDirect(Map<Endpoint, Report> known) {
    return (server, index) -> {
      Report report = known.get(server);
      return report == null ? direct.of(server, index) : report;
    };
  }
}
