package org.martlet.replicator.sweep;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.replicator.sweep.HandoverReports.Report;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out, once for each placement, that a ring of records has *rested*: the devices that may
/// still have records to hand over were the majority of no partition. So the primaries have every
/// acknowledged record. Until then, this server neither asks about bodies nor denies them.
///
/// - Source: `docs/internals/erasure-removal.md`, "Records that move".
/// - Threads: one; blocks.
final class RestCheck {
  private static final Logger LOG = LoggerFactory.getLogger(RestCheck.class);

  private final SweptCluster cluster;
  private final SweepPace pace;
  private final int policy;
  private final InstantSource clock;
  private final LongSupplier nanos;
  private Optional<Ring> tried = Optional.empty();
  private long firstTry;
  private long nextTry;
  private boolean hasWarned;

  /// Coded records never go to handoffs, so each device has to report only once for a ring.
  private final SetMultimap<Endpoint, String> done = HashMultimap.create();

  private final Set<Endpoint> complete = new HashSet<>();

  RestCheck(SweptCluster cluster, int policy, InstantSource clock, LongSupplier nanos) {
    this.cluster = cluster;
    this.pace = new SweepPace(cluster.times());
    this.policy = policy;
    this.clock = clock;
    this.nanos = nanos;
  }

  void runIfDue() {
    cluster
        .recordRings()
        .apply(policy)
        .filter(rings -> !rings.hasRested() || !rings.awaited().isEmpty())
        .ifPresent(this::runIfDue);
  }

  private void runIfDue(RingHolder rings) {
    Ring ring = rings.current();
    long now = nanos.getAsLong();
    if (!tried.equals(Optional.of(ring))) {
      tried = Optional.of(ring);
      firstTry = now;
      hasWarned = false;
      done.clear();
      complete.clear();
    } else if (now - nextTry < 0) {
      return;
    }
    // A move takes seconds or days.
    nextTry = now + Math.min((now - firstTry) / 2, pace.retry().toNanos());
    Poll poll = new Poll(ring);
    if (poll.isAtRest(rings.awaited())) {
      rings.rested(ring, poll.isComplete);
    } else if (!hasWarned && !rings.hasRested() && now - firstTry > pace.patience().toNanos()) {
      hasWarned = true;
      LOG.warn(
          "deleted bodies of policy {} keep their space until these servers have handed over their"
              + " records by ring version {}: {}",
          policy,
          ring.version(),
          poll.behind);
    }
  }

  /// Asks each server at most once, and none after the result is clear.
  private final class Poll {
    private final Ring ring;
    private final Map<Endpoint, Optional<Report>> reports = new HashMap<>();
    private final List<Endpoint> behind = new ArrayList<>();
    private boolean isComplete = true;

    /// No less than the part of any partition's replicas that devices have which are not done.
    private double share;

    Poll(Ring ring) {
      this.ring = ring;
    }

    boolean isAtRest(List<Departure> departures) {
      return departures.stream().allMatch(this::allows)
          && ring.devices().stream()
              .collect(Collectors.groupingBy(RingDevice::replicationAddress))
              .values()
              .stream()
              .allMatch(this::allows);
    }

    /// A device that is away for `reclaim_age` cannot come back. One that runs may take any time.
    private boolean allows(Departure left) {
      Endpoint server = new Endpoint(left.ip(), left.port());
      Set<String> open = new HashSet<>(left.devices());
      open.removeIf(name -> isDone(server, name));
      if (left.at().plus(cluster.reclaimAge()).isBefore(clock.instant())) {
        open.removeIf(name -> report(server).filter(said -> has(said, name)).isEmpty());
      }
      return open.isEmpty() || allows(server, left.share());
    }

    private boolean allows(List<RingDevice> devices) {
      RingDevice any = devices.getFirst();
      Endpoint server = new Endpoint(any.replicationIp(), any.replicationPort());
      Set<RingDevice> open =
          devices.stream()
              .filter(device -> !isDone(server, device.device()))
              .collect(Collectors.toSet());
      if (!complete.contains(server) && current(server).filter(Report::isComplete).isPresent()) {
        complete.add(server);
      }
      isComplete &= open.isEmpty() && complete.contains(server);
      // Of a server that runs, each device counts: an earlier ring may have given it several.
      return open.isEmpty()
          || allows(
              server,
              report(server).isEmpty() ? ring.shareOf(open) : (double) open.size() / ring.rows());
    }

    private boolean allows(Endpoint notDone, double itsShare) {
      behind.add(notDone);
      share += itsShare;
      return share <= 0.5;
    }

    private static boolean has(Report report, String device) {
      return report.settled().contains(device) || report.unsettled().contains(device);
    }

    private boolean isDone(Endpoint server, String device) {
      if (!done.containsEntry(server, device)) {
        current(server).ifPresent(said -> done.putAll(server, said.settled()));
      }
      return done.containsEntry(server, device);
    }

    private Optional<Report> current(Endpoint server) {
      return report(server).filter(said -> said.version() == ring.version());
    }

    private Optional<Report> report(Endpoint server) {
      return reports.computeIfAbsent(server, this::ask);
    }

    private Optional<Report> ask(Endpoint server) {
      try {
        return Optional.of(cluster.handovers().of(server, policy));
      } catch (ReplicaFault e) {
        return Optional.empty();
      }
    }
  }
}
