package org.martlet.replicator.sweep;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.Sha256;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.sweep.HandoverReports.Report;

/// What all servers of a ring have reported about their handover, in a letter for each. A report
/// that is made from it never says more than the server did.
///
/// - Source: `docs/internals/protocol/monitoring.md`.
///
/// @param ring see [#fingerprint]
/// @param ageMillis no report is older
/// @param servers in the order of their first devices
/// @param departed of all reports
/// @param formerServers likewise
public record HandoverSummary(
    String ring,
    long ageMillis,
    String servers,
    List<ReplicationReport.Departed> departed,
    List<ReplicationReport.Server> formerServers) {
  /// Of a server that has not heard the others yet.
  static final HandoverSummary NONE = new HandoverSummary("", 0, "", List.of(), List.of());

  private static final char COMPLETE = 'c';
  private static final char SETTLED = 's';
  private static final char DELIVERED = 'd';
  private static final char MOVING = 'm';
  private static final char OTHER_RING = 'o';
  private static final char ASK = '?';

  /// A ring may rest with a few devices that are not done, so their servers' details matter.
  private static final int MOVING_IN_DETAIL = 8;

  /// The names of the devices by server, in the order of the ring.
  static SetMultimap<Endpoint, String> devices(Ring ring) {
    SetMultimap<Endpoint, String> devices = LinkedHashMultimap.create();
    ring.devices()
        .forEach(
            one ->
                devices.put(
                    new Endpoint(one.replicationIp(), one.replicationPort()), one.device()));
    return devices;
  }

  private static String fingerprint(Ring ring) {
    return Sha256.hex(
        ring.devices().stream()
            .map(one -> one.replicationAddress() + "/" + one.device())
            .collect(Collectors.joining("\n", ring.version() + "\n", ""))
            .getBytes(StandardCharsets.UTF_8));
  }

  /// Asks each server once; blocks.
  static HandoverSummary collect(Ring ring, int policy, HandoverReports reports) {
    StringBuilder letters = new StringBuilder();
    List<Departure> departed = new ArrayList<>();
    Set<Endpoint> former = new LinkedHashSet<>();
    SetMultimap<Endpoint, String> devices = devices(ring);
    int moving = 0;
    for (Endpoint server : devices.keySet()) {
      char letter = OTHER_RING;
      try {
        Report said = reports.of(server, policy);
        if (said.version() == ring.version()) {
          letter = letterOf(said, devices.get(server));
          former.addAll(said.formerServers());
          for (Departure left : said.departed()) {
            if (departed.stream().noneMatch(left::isPartOf)) {
              departed.add(left);
            }
          }
        }
      } catch (ReplicaFault e) {
        // Others may reach it.
        letter = ASK;
      }
      boolean isBehind = letter == MOVING || letter == OTHER_RING;
      letters.append(isBehind && ++moving <= MOVING_IN_DETAIL ? ASK : letter);
    }
    return new HandoverSummary(
        fingerprint(ring),
        0,
        letters.toString(),
        departed.stream().map(ReplicationReport.Departed::of).toList(),
        former.stream().map(one -> new ReplicationReport.Server(one.host(), one.port())).toList());
  }

  private static char letterOf(Report said, Set<String> devices) {
    if (!said.holders().isEmpty()) {
      return ASK;
    }
    if (said.unsettled().isEmpty() && said.settled().containsAll(devices)) {
      return said.isComplete() ? COMPLETE : SETTLED;
    }
    if (Sets.union(said.settled(), said.delivered()).containsAll(devices)) {
      return said.isComplete() ? ASK : DELIVERED;
    }
    return MOVING;
  }

  HandoverSummary aged(Duration age) {
    return new HandoverSummary(ring, age.toMillis() + 1, servers, departed, formerServers);
  }

  boolean isOf(Ring other) {
    return ring.equals(fingerprint(other)) && servers.length() == devices(other).keySet().size();
  }

  /// The reports that it stands for. It says nothing about devices outside the ring, so it leaves
  /// out the servers of all departures.
  ///
  /// @param of see [#isOf]
  /// @param awaited the departures that the reader knows
  Map<Endpoint, Report> reports(Ring of, List<Departure> awaited) {
    List<Departure> told = departures();
    Set<Endpoint> former =
        formerServers.stream()
            .map(one -> new Endpoint(one.ip(), one.port()))
            .collect(Collectors.toSet());
    SetMultimap<Endpoint, String> devices = devices(of);
    Map<Endpoint, Report> reports = new HashMap<>();
    int index = 0;
    for (Endpoint server : devices.keySet()) {
      char letter = servers.charAt(index++);
      Set<String> all = devices.get(server);
      switch (letter) {
        case COMPLETE, SETTLED ->
            reports.put(
                server,
                new Report(
                    of.version(), all, Set.of(), former, letter == COMPLETE, Set.of(), told));
        case OTHER_RING -> reports.put(server, new Report(-1, Set.of(), all, Set.of(), false));
        case DELIVERED, MOVING -> {
          Set<String> delivered = letter == DELIVERED ? all : Set.of();
          reports.put(
              server, new Report(of.version(), Set.of(), all, former, false, delivered, told));
        }
        default -> {}
      }
    }
    Iterables.concat(told, awaited)
        .forEach(left -> reports.remove(new Endpoint(left.ip(), left.port())));
    return reports;
  }

  private List<Departure> departures() {
    return departed.stream().map(ReplicationReport.Departed::departure).toList();
  }
}
