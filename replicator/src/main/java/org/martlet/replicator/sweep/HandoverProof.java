package org.martlet.replicator.sweep;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.sweep.HandoverReports.Report;

/// Collects the proof that all coded records are on their primaries by one ring, or on [#holders].
///
/// A node may never have seen the previous ring, or have lost it. So new primaries may deny a
/// record that is still on its way to them. Coded records never go to handoffs, so each device has
/// to report only once. The proof holds for a record as long as its primaries keep their ring.
final class HandoverProof {
  /// How long a silent server that has left the ring is waited for, as by proxies.
  private static final Duration GIVEN_UP = Duration.ofHours(1);

  private final Ring ring;
  private final int policy;
  private final HandoverReports reports;
  private final Duration retry;
  private final LongSupplier nanos;
  private final long began;

  /// The servers that have not reported yet, with their devices in the ring.
  private final Map<Endpoint, Set<String>> awaited = new LinkedHashMap<>();

  private final Set<Endpoint> done = new HashSet<>();
  private final Set<RingDevice> holders = new HashSet<>();

  /// When a server that has left the ring was first named, or last heard.
  private final Map<Endpoint, Long> former = new HashMap<>();

  private Optional<Long> lastTry = Optional.empty();

  HandoverProof(
      Ring ring, int policy, HandoverReports reports, Duration retry, LongSupplier nanos) {
    this.ring = ring;
    this.policy = policy;
    this.reports = reports;
    this.retry = retry;
    this.nanos = nanos;
    this.began = nanos.getAsLong();
    for (RingDevice device : ring.devices()) {
      awaited.computeIfAbsent(serverOf(device), server -> new HashSet<>()).add(device.device());
    }
  }

  boolean isOf(Ring other) {
    return ring.equals(other);
  }

  /// The devices of the ring that hold old records, and will not hand them over.
  Set<RingDevice> holders() {
    return holders;
  }

  /// No report is older.
  Duration age() {
    return Duration.ofNanos(nanos.getAsLong() - began);
  }

  /// Asks the servers that are still awaited, up to the first that is not done.
  boolean isComplete() {
    if (lastTry.filter(last -> nanos.getAsLong() - last < retry.toNanos()).isPresent()) {
      return false;
    }
    Optional<HandoverReports> source =
        new SharedReports(reports, ring, policy).since(age(), List.of());
    while (!awaited.isEmpty()) {
      Endpoint server = awaited.keySet().iterator().next();
      if (source.isEmpty() || !isDone(source.get(), server, nanos.getAsLong())) {
        lastTry = Optional.of(nanos.getAsLong());
        return false;
      }
      awaited.remove(server);
      done.add(server);
    }
    return true;
  }

  private boolean isDone(HandoverReports source, Endpoint server, long now) {
    Optional<Report> said = report(source, server, now);
    if (said.isEmpty()) {
      return now - former.getOrDefault(server, now) >= GIVEN_UP.toNanos();
    }
    former.replace(server, now);
    for (Endpoint other : said.get().formerServers()) {
      if (!done.contains(other) && awaited.putIfAbsent(other, Set.of()) == null) {
        former.put(other, now);
      }
    }
    Set<String> devices = awaited.getOrDefault(server, Set.of());
    Set<String> holding = Sets.intersection(said.get().holders(), devices);
    for (String name : holding) {
      ring.devices().stream()
          .filter(one -> one.device().equals(name) && serverOf(one).equals(server))
          .forEach(holders::add);
    }
    return holding.containsAll(said.get().unsettled())
        && Sets.union(said.get().settled(), holding).containsAll(devices);
  }

  private static Endpoint serverOf(RingDevice one) {
    return new Endpoint(one.replicationIp(), one.replicationPort());
  }

  private Optional<Report> report(HandoverReports source, Endpoint server, long now) {
    try {
      return Optional.of(source.of(server, policy))
          .filter(said -> said.version() == ring.version());
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.PROTOCOL) {
        // It runs, and may still have records.
        former.replace(server, now);
      }
      return Optional.empty();
    }
  }
}
