package org.martlet.cli.status;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.mirror.MirrorSheet;
import org.martlet.common.job.JobStatus;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus;
import org.martlet.control.status.Erasure;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.MachineRow;
import org.martlet.control.status.Rates;
import org.martlet.control.status.UsedSpace;
import org.martlet.ringbuilder.cli.Paint;

/// A cluster's status for people: the verdict, the problems, the space and the machines.
///
/// @param rates null if there was no earlier sample
record StatusSheet(ClusterStatus status, @Nullable Rates rates, Paint paint) {
  /// Of a larger cluster, the machines with a problem come first.
  private static final int MACHINES = 8;

  private static final int JOBS = 5;

  /// About 20 lines for a healthy cluster of any size.
  String text() {
    Sheet sheet = overview();
    sheet.section("More: martlet status --all");
    return verdict() + '\n' + sheet;
  }

  /// The same with all details.
  String all() {
    Sheet sheet = overview();
    new DetailSheet(status).addTo(sheet);
    return verdict() + '\n' + sheet;
  }

  private String verdict() {
    return headline()
        + '\n'
        + copies()
        + status.warnings().stream().map(this::warning).collect(Collectors.joining());
  }

  private Sheet overview() {
    Sheet sheet = new Sheet();
    sheet.section("Capacity").rows(capacity());
    coded().forEach(policy -> new ErasureSheet(policy).addTo(sheet));
    jobs(sheet);
    mirrors(sheet);
    List<MachineRow> machines = MachineRow.of(status);
    Stream<MachineRow> shown =
        machines.size() <= MACHINES
            ? machines.stream()
            : machines.stream().sorted(Comparator.comparing(MachineRow::isWell)).limit(MACHINES);
    sheet
        .section("Machines")
        .table(
            Stream.concat(Stream.of(MachineRow.HEADINGS), shown.map(MachineRow::cells)).toList());
    return machines.size() <= MACHINES
        ? sheet
        : sheet.line("and " + (machines.size() - MACHINES) + " more");
  }

  private void mirrors(Sheet sheet) {
    MirrorOverview mirrors = status.mirrors();
    MirrorSheet.addSending(sheet, mirrors.sending().stream().limit(JOBS).toList());
    MirrorSheet.addReceiving(sheet, mirrors.receiving().stream().limit(JOBS).toList());
    if (Math.max(mirrors.sending().size(), mirrors.receiving().size()) > JOBS) {
      sheet.line("and more: martlet mirror status");
    }
  }

  private void jobs(Sheet sheet) {
    List<JobSurvey.Line> jobs =
        status.jobs().stream()
            .filter(one -> one.servers().isEmpty() || one.job().state() != JobStatus.State.PAUSED)
            .toList();
    if (!jobs.isEmpty()) {
      JobSheet.addTo(sheet.section("Jobs"), jobs.stream().limit(JOBS).toList());
    }
    if (jobs.size() > JOBS) {
      sheet.line("and more: martlet jobs");
    }
  }

  private Stream<Erasure> coded() {
    return status.erasure().stream().filter(policy -> policy.scheme() != null);
  }

  private String headline() {
    String time = "  (" + status.time() + ")";
    if (status.healthy()) {
      return paint.green("The cluster is healthy.") + time;
    }
    long count =
        status.warnings().stream()
            .filter(warning -> warning.level() != ClusterStatus.Level.NOTE)
            .count();
    return paint.red(
            "The cluster is NOT healthy: " + (count == 1 ? "1 problem." : count + " problems."))
        + time;
  }

  private String copies() {
    ClusterStatus.Copies copies = status.copies();
    return Sheet.wrapped("", copies.now() + " " + copies.later(), "").stripTrailing()
        + '\n'
        + coded().map(policy -> Sheet.wrapped("", policy.text(), "")).collect(Collectors.joining());
  }

  private String warning(ClusterStatus.Warning warning) {
    String level =
        switch (warning.level()) {
          case CRITICAL -> paint.red("CRITICAL");
          case WARNING -> paint.yellow("WARNING ");
          case NOTE -> "note    ";
        };
    String indent = " ".repeat(11);
    String command = warning.command() == null ? warning.localCommand() : warning.command();
    boolean follows = command != null && !command.equals(warning.advice());
    return Sheet.wrapped("  " + level + " ", warning.about() + ": " + warning.problem(), indent)
        + Sheet.wrapped(indent + "-> ", warning.advice() + (follows ? ":" : ""), indent + "   ")
        + (follows ? indent + "     " + Sheet.shown(String.valueOf(command)) + '\n' : "");
  }

  private Map<String, String> capacity() {
    ClusterStatus.Capacity capacity = status.capacity();
    Map<String, String> rows = new LinkedHashMap<>();
    for (ClusterStatus.PolicyCapacity policy : capacity.policies()) {
      Long usable = policy.usableBytes();
      rows.put(
          capacity.policies().size() == 1 ? "stored" : policy.name(),
          "%s, with %s; %s"
              .formatted(
                  Words.size(policy.storedBytes()),
                  policy.erasure() == null
                      ? replicas(policy.replicas())
                      : "erasure coding " + policy.erasure(),
                  usable == null
                      ? "the room for more is unknown"
                      : "room for " + Words.size(usable) + " more"));
    }
    rows.put("objects", objects(capacity.objects()));
    double fill =
        capacity.rawBytes() == 0 ? 0 : (double) capacity.usedBytes() / capacity.rawBytes();
    rows.put(
        "disks",
        "%s of %s used (%s)%s"
            .formatted(
                Words.size(capacity.usedBytes()),
                Words.size(capacity.rawBytes()),
                Words.percent(fill),
                capacity.complete() ? "" : ", counting only those that answer"));
    UsedSpace used = capacity.used();
    rows.put("used", used == null ? "" : used.text());
    rows.put(
        "parts",
        used == null || used.waitingPartsBytes() == 0
            ? ""
            : "to free the waiting ones now: martlet segments --parts --delete");
    rows.put("now", rates == null ? "" : rates.text());
    return rows;
  }

  private static String objects(ClusterStatus.ObjectCounts counts) {
    Long current = counts.current();
    return "%s%s with earlier versions and parts; %s internal %s"
        .formatted(
            current == null ? "" : Words.count(current) + " current; ",
            Words.count(counts.stored()),
            Words.count(counts.internal()),
            counts.internal() == 1 ? "record" : "records");
  }

  private static String replicas(double replicas) {
    String number =
        replicas == Math.rint(replicas)
            ? Long.toString((long) replicas)
            : "%.2f".formatted(replicas);
    return number + (replicas == 1 ? " replica" : " replicas");
  }

  /// One line for a log.
  String line() {
    long up = status.nodes().stream().filter(ClusterStatus.Node::reachable).count();
    long online =
        status.devices().stream().filter(device -> device.state().equals("online")).count();
    long left = status.replication().stream().mapToLong(ClusterStatus.Pass::left).sum();
    long handoffs =
        status.replication().stream().mapToLong(ClusterStatus.Pass::handoffPartitions).sum();
    ClusterStatus.Capacity capacity = status.capacity();
    return "%s %s nodes=%d/%d devices=%d/%d used=%s/%s left=%d handoffs=%d outbox=%d warnings=%d%s"
        .formatted(
            status.time(),
            status.healthy() ? "healthy" : "NOT-HEALTHY",
            up,
            status.nodes().size(),
            online,
            status.devices().size(),
            Words.size(capacity.usedBytes()).replace(" ", ""),
            Words.size(capacity.rawBytes()).replace(" ", ""),
            left,
            handoffs,
            status.outbox().due(),
            status.warnings().stream()
                .filter(warning -> warning.level() != ClusterStatus.Level.NOTE)
                .count(),
            rates == null ? "" : " " + rates.text());
  }
}
