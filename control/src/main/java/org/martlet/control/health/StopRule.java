package org.martlet.control.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Decides from the servers' reports whether every partition keeps its quorum without a machine.
final class StopRule {
  private final Candidate machine;
  private final List<Quorum> quorums;
  private final Map<Endpoint, Report> reports;

  /// The servers and proxies of other machines that will go on serving.
  private final Map<Endpoint, Report> witnesses = new LinkedHashMap<>();

  /// @param reports of all servers of the rings, with all pages, and of proxies
  StopRule(Candidate machine, List<Quorum> quorums, Map<Endpoint, Report> reports) {
    this.machine = machine;
    this.quorums = quorums;
    this.reports = reports;
    reports.forEach(
        (server, report) -> {
          if (!machine.servers().contains(server) && report.whyAway().isEmpty()) {
            witnesses.put(server, report);
          }
        });
  }

  Verdict verdict() {
    if (reports.values().stream().allMatch(Report::isSilent)) {
      return new Verdict(Verdict.Answer.UNKNOWN, List.of("no server answers"));
    }
    Set<String> obstacles = new TreeSet<>();
    List<String> dependent = new ArrayList<>();
    for (Quorum quorum : quorums) {
      unknownVersion(quorum).ifPresent(obstacles::add);
      if (quorum.devices().filter(machine::has).noneMatch(this::mayServe)) {
        continue;
      }
      Shortfall present = shortfall(quorum, quorum.ring());
      obstacles.addAll(present.absences());
      if (present.dependsOnLeavers()) {
        dependent.add(quorum.name());
        continue;
      }
      for (Ring before : previousInForce(quorum)) {
        Shortfall earlier = shortfall(quorum, before);
        obstacles.addAll(earlier.absences());
        if (earlier.dependsOnLeavers()) {
          obstacles.add("its data is still on the way to the other machines");
        }
      }
    }
    if (!obstacles.isEmpty()) {
      return new Verdict(Verdict.Answer.NOT_NOW, List.copyOf(obstacles));
    }
    return dependent.isEmpty()
        ? Verdict.YES
        : new Verdict(
            Verdict.Answer.NEVER,
            List.of(
                "the other machines have too few replicas or fragments of the rings "
                    + String.join(", ", dependent)));
  }

  /// A server that is silent here may still serve the others.
  private boolean mayServe(RingDevice device) {
    Endpoint server = Quorum.server(device);
    Report report = report(server);
    if (report.tellsDevices()) {
      return report.serves(device);
    }
    return !report.isSilent()
        || witnesses.isEmpty()
        || witnesses.values().stream().anyMatch(other -> other.misses(server).isEmpty());
  }

  private Shortfall shortfall(Quorum quorum, Ring ring) {
    Set<String> online = Report.serving(ring.devices().stream(), reports);
    return Shortfall.of(
        quorum,
        ring,
        IntStream.range(0, ring.partitionCount()),
        machine::has,
        device -> whyAbsent(device, quorum, online));
  }

  /// In words that are the same for all rings and ports that have this cause.
  private Optional<String> whyAbsent(RingDevice device, Quorum quorum, Set<String> online) {
    Endpoint server = Quorum.server(device);
    Report report = report(server);
    String disk = "disk " + device.device() + " of " + device.ip() + " ";
    boolean lacksFragments =
        quorum.of() instanceof Quorum.Of.Fragments
            && !report.hasFragments(device, quorum, online::contains);
    return report
        .whyAway()
        .map(why -> device.ip() + " " + withoutPort(why, server))
        .or(() -> report.whyNoVote(device, quorum).map(disk::concat))
        .or(() -> whoMisses(server))
        .or(() -> Optional.of(disk + "may still lack fragments").filter(why -> lacksFragments));
  }

  private Optional<String> whoMisses(Endpoint server) {
    return witnesses.entrySet().stream()
        .flatMap(
            other ->
                other.getValue().misses(server).stream()
                    .map(
                        why ->
                            "%s does not reach %s: %s"
                                .formatted(
                                    other.getKey().host(),
                                    server.host(),
                                    withoutPort(why, server))))
        .min(Comparator.naturalOrder());
  }

  private static String withoutPort(String text, Endpoint server) {
    return text.replace(":" + server.port(), "");
  }

  /// The files of previous rings can outlast their use. A fragment counts only in its new place.
  private List<Ring> previousInForce(Quorum quorum) {
    if (quorum.of() instanceof Quorum.Of.Fragments) {
      return List.of();
    }
    return quorum.previous().stream()
        .filter(
            ring ->
                reports.values().stream()
                    .anyMatch(report -> report.versions(quorum).contains(ring.version())))
        .toList();
  }

  /// Nothing can be said about a ring that this machine does not have.
  private Optional<String> unknownVersion(Quorum quorum) {
    List<Long> known = quorum.versions().map(Ring::version).toList();
    return witnesses.entrySet().stream()
        .filter(other -> !known.containsAll(other.getValue().versions(quorum)))
        .map(other -> other.getKey().host())
        .min(Comparator.naturalOrder())
        .map(host -> host + " uses other rings than are known here: a change is under way");
  }

  private Report report(Endpoint server) {
    return Objects.requireNonNull(reports.get(server), "a server that was asked");
  }
}
