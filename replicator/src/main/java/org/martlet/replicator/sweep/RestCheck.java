package org.martlet.replicator.sweep;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.WitnessedClock;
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

  /// The departures that each server has last told of. This one may never have seen their ring.
  private final Map<Endpoint, List<Departure>> told = new HashMap<>();

  private Optional<String> holdUp = Optional.empty();

  RestCheck(SweptCluster cluster, int policy, InstantSource clock, LongSupplier nanos) {
    this.cluster = cluster;
    this.pace = new SweepPace(cluster.times());
    this.policy = policy;
    this.clock = clock;
    this.nanos = nanos;
  }

  /// Why no body of the policy goes, if devices have long been silent that may have its records.
  Optional<String> holdUp() {
    return holdUp;
  }

  void runIfDue() {
    if (cluster.recordRings().apply(policy).filter(RingHolder::hasRested).isPresent()) {
      holdUp = Optional.empty();
    }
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
      told.clear();
    } else if (now - nextTry < 0) {
      return;
    }
    // A move takes seconds or days.
    nextTry = now + Math.min((now - firstTry) / 2, pace.retry().toNanos());
    Optional<HandoverReports> source =
        new SharedReports(cluster.handovers(), ring, policy)
            .since(Duration.ofNanos(now - firstTry), rings.awaited());
    if (source.isEmpty()) {
      return;
    }
    Poll poll = new Poll(ring, source.get(), rings.previous().isEmpty());
    holdUp = Optional.empty();
    if (rings.hasRested() && !poll.haveAllCompared()) {
      return;
    }
    if (poll.isAtRest(rings.awaited())) {
      rings.rested(ring, poll.isComplete);
    } else if (!rings.hasRested() && now - firstTry > pace.patience().toNanos()) {
      warn(ring, poll);
    }
  }

  private void warn(Ring ring, Poll poll) {
    if (!poll.silent.isEmpty()) {
      holdUp =
          Optional.of(
              "deleted bodies of policy %d keep their space: devices of %s are away, and may have records that the ring has moved"
                  .formatted(policy, poll.silent));
    }
    if (!hasWarned) {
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
    private final HandoverReports source;
    private final boolean hasMoveEnded;
    private final Map<Endpoint, Optional<Report>> reports = new HashMap<>();
    private final List<Endpoint> behind = new ArrayList<>();
    private final Set<Endpoint> silent = new LinkedHashSet<>();

    /// Servers that answer with something else than a whole report. They run, unlike silent ones.
    private final Set<Endpoint> unreadable = new HashSet<>();

    private boolean isComplete = true;

    /// No less than the part of any partition's replicas that devices have which are not done.
    private double share;

    Poll(Ring ring, HandoverReports source, boolean hasMoveEnded) {
      this.hasMoveEnded = hasMoveEnded;
      this.source = source;
      this.ring = ring;
    }

    /// After the rest, nothing changes before that. It takes days, and every server waits for it.
    /// So this stays with the first server that is not done.
    boolean haveAllCompared() {
      return ring.devices().stream()
          .map(device -> new Endpoint(device.replicationIp(), device.replicationPort()))
          .allMatch(this::hasCompared);
    }

    private boolean hasCompared(Endpoint server) {
      if (!complete.contains(server) && current(server).filter(Report::isComplete).isPresent()) {
        complete.add(server);
        noteDepartures(server);
      }
      return complete.contains(server);
    }

    private void noteDepartures(Endpoint server) {
      current(server).ifPresent(said -> told.put(server, said.departed()));
    }

    boolean isAtRest(List<Departure> departures) {
      return departures.stream().allMatch(this::allows)
          && ring.devices().stream()
              .collect(Collectors.groupingBy(RingDevice::replicationAddress))
              .values()
              .stream()
              .allMatch(this::allows)
          && toldBeside(departures).stream().allMatch(this::allows);
    }

    /// The other departures that servers of the ring know, each once.
    private List<Departure> toldBeside(List<Departure> own) {
      for (RingDevice device : ring.devices()) {
        noteDepartures(new Endpoint(device.replicationIp(), device.replicationPort()));
      }
      List<Departure> all = new ArrayList<>(own);
      for (Departure left : Iterables.concat(told.values())) {
        if (Stream.concat(all.stream(), ring.departures().stream()).noneMatch(left::isPartOf)) {
          all.add(left);
        }
      }
      return all.subList(own.size(), all.size());
    }

    /// A device that is away for `reclaim_age` cannot come back. One that runs may take any time.
    private boolean allows(Departure left) {
      Endpoint server = new Endpoint(left.ip(), left.port());
      Set<String> open = new HashSet<>(left.devices());
      open.removeIf(name -> isDone(server, name));
      if (left.at().plus(cluster.reclaimAge()).isBefore(WitnessedClock.proven(clock))) {
        open.removeIf(name -> isAway(server, name));
      }
      noteIfSilent(server, open);
      return open.isEmpty() || allows(server, left.share());
    }

    private boolean allows(List<RingDevice> devices) {
      RingDevice any = devices.getFirst();
      Endpoint server = new Endpoint(any.replicationIp(), any.replicationPort());
      Set<RingDevice> open =
          devices.stream()
              .filter(
                  device -> !isDone(server, device.device()) && !onlyHolds(server, device.device()))
              .collect(Collectors.toSet());
      isComplete &= hasCompared(server) && open.isEmpty();
      noteIfSilent(server, open.stream().map(RingDevice::device).toList());
      // Of a server that runs, each device counts: an earlier ring may have given it several.
      return open.isEmpty()
          || allows(
              server,
              report(server).isEmpty() && !unreadable.contains(server)
                  ? ring.shareOf(open)
                  : (double) open.size() / ring.rows());
    }

    private boolean allows(Endpoint notDone, double itsShare) {
      behind.add(notDone);
      share += itsShare;
      return share <= 0.5;
    }

    private void noteIfSilent(Endpoint server, Collection<String> open) {
      if (open.stream()
          .anyMatch(name -> report(server).filter(said -> has(said, name)).isEmpty())) {
        silent.add(server);
      }
    }

    private boolean isAway(Endpoint server, String device) {
      return report(server).filter(said -> has(said, device)).isEmpty()
          && !unreadable.contains(server);
    }

    private static boolean has(Report report, String device) {
      return report.settled().contains(device) || report.unsettled().contains(device);
    }

    private boolean isDone(Endpoint server, String device) {
      if (!done.containsEntry(server, device)) {
        current(server)
            .ifPresent(said -> done.putAll(server, Sets.union(said.settled(), said.delivered())));
      }
      return done.containsEntry(server, device);
    }

    /// A [Hearing] asks such a device itself.
    private boolean onlyHolds(Endpoint server, String device) {
      return hasMoveEnded
          && current(server).filter(said -> said.holders().contains(device)).isPresent();
    }

    private Optional<Report> current(Endpoint server) {
      return report(server).filter(said -> said.version() == ring.version());
    }

    private Optional<Report> report(Endpoint server) {
      return reports.computeIfAbsent(server, this::ask);
    }

    private Optional<Report> ask(Endpoint server) {
      try {
        return Optional.of(source.of(server, policy));
      } catch (ReplicaFault e) {
        if (e.kind() == ReplicaFault.Kind.PROTOCOL) {
          unreadable.add(server);
        }
        return Optional.empty();
      }
    }
  }
}
