package org.martlet.control.change;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.control.cluster.LayoutCopies;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.Progress;
import org.martlet.control.layout.Layout;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.ring.RingLook;

/// Tells how the data of one plan moves: a line every few seconds, if there is something new to
/// say, and the same to the consoles of all machines.
final class MoveReport {
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final int REASONS = 2;
  private static final int CHANGES = 20;
  private static final double MEASURABLE = 0.02;

  private final NodeClient client;
  private final LayoutCopies copies;
  private final PrintWriter out;
  private final Plan plan;
  private final String by;
  private final Instant started = Instant.now();

  /// What each device had sent for each ring when it was last asked.
  private final Map<String, Long> counters = new HashMap<>();

  private final Set<String> hindrances = new TreeSet<>();

  private long copied;
  private long partitions;
  private int taken;
  private long next = System.nanoTime();
  private String told = "";
  private List<String> waitsFor = List.of();

  /// @param by the operator
  MoveReport(NodeClient client, LayoutCopies copies, PrintWriter out, Plan plan, String by) {
    this.client = client;
    this.copies = copies;
    this.out = out;
    this.plan = plan;
    this.by = by;
  }

  /// @param layout the record after the step
  void stepped(Layout layout) {
    taken++;
    out.println("Step " + taken + " of " + steps() + ".");
    announce(layout, Progress.State.RUNNING, List.of());
  }

  private int steps() {
    return Math.max(taken, plan.steps());
  }

  void announce(Layout layout, Progress.State state, List<String> reasons) {
    Progress.Figures figures =
        new Progress.Figures(
            taken, steps(), copied, plan.forecast().bytes(), partitions, secondsLeft());
    copies.announce(
        layout, new Progress(by, started.toEpochMilli(), state, changes(), figures, reasons));
  }

  /// The first of them: every server hears them every few seconds.
  private List<String> changes() {
    List<String> all = plan.changes();
    return all.size() <= CHANGES
        ? all
        : Stream.concat(
                all.stream().limit(CHANGES),
                Stream.of(Words.count(all.size() - CHANGES, "more change", "more changes")))
            .toList();
  }

  /// By the plan at first, and then by the speed so far.
  private long secondsLeft() {
    double done = Math.min(1, (double) copied / Math.max(1, plan.forecast().bytes()));
    double all =
        done < MEASURABLE
            ? plan.seconds()
            : Duration.between(started, Instant.now()).toSeconds() / done;
    return Math.round(all * (1 - done));
  }

  /// Notes for the next line that a server has not taken the rings.
  void refused(Endpoint server, String why) {
    hindered(server + " lacks the new rings: " + why);
  }

  /// Notes for the next line what the data waits for.
  void hindered(String reason) {
    hindrances.add(reason);
  }

  void tell(Layout layout, RingLook look) {
    if (System.nanoTime() - next < 0) {
      return;
    }
    next = System.nanoTime() + PERIOD.toNanos();
    boolean first = counters.isEmpty();
    Set<String> reasons = new LinkedHashSet<>(look.silent().isEmpty() ? hindrances : Set.of());
    hindrances.clear();
    look.silent().keySet().forEach(server -> reasons.add(server + " does not answer"));
    partitions = count(look, reasons);
    waitsFor = reasons.stream().limit(REASONS).toList();
    announce(layout, Progress.State.RUNNING, waitsFor);
    long expected = plan.forecast().bytes();
    List<String> parts = new ArrayList<>();
    parts.add(
        Words.size(copied) + (expected > copied ? " of " + Words.size(expected) : "") + " copied");
    parts.add(Words.count(partitions, "partition", "partitions") + " to go through");
    waitsFor.stream().map(Sheet::shown).forEach(parts::add);
    String line = "  " + String.join("; ", parts);
    if (!first && !line.equals(told)) {
      out.println(line);
      told = line;
    }
  }

  /// What held the data up at the last line, as sentences that follow another; empty if nothing.
  String waitsFor() {
    return waitsFor.stream().map(why -> ". " + Sheet.shown(why)).collect(Collectors.joining());
  }

  /// Adds up what was copied since the last time, and collects what holds the servers up.
  ///
  /// @return the partitions that their passes have left
  private long count(RingLook look, Set<String> reasons) {
    long left = 0;
    for (Map.Entry<Endpoint, Optional<ReplicationReport>> report :
        Reports.of(client, look.processes(), ReplicationReport.PATH, ReplicationReport.class)
            .entrySet()) {
      for (ReplicationReport.Holding holding :
          report.getValue().map(ReplicationReport::holdings).orElse(List.of())) {
        String key = report.getKey() + " " + holding.space() + " " + holding.device();
        long bytes = holding.moved().bytes();
        // A restart sets the counter back.
        copied += Math.max(0, bytes - counters.getOrDefault(key, bytes));
        counters.put(key, bytes);
        left += Math.max(holding.pass().left(), holding.backlog().handoffPartitions());
        holding.pass().waiting().forEach(why -> reasons.add(report.getKey().host() + ": " + why));
      }
    }
    return left;
  }
}
