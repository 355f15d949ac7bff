package org.martlet.launcher.change;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.http.Endpoint;
import org.martlet.launcher.cluster.NodeClient;
import org.martlet.launcher.ring.RingLook;
import org.martlet.launcher.terminal.Sheet;
import org.martlet.launcher.terminal.Words;
import tools.jackson.databind.JsonNode;

/// Tells how the data moves: a line every few seconds, if there is something new to say.
final class MoveReport {
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final int REASONS = 2;

  private final NodeClient client;
  private final PrintWriter out;

  /// What each device had sent for each ring when it was last asked.
  private final Map<String, Long> counters = new HashMap<>();

  private final Set<String> hindrances = new TreeSet<>();

  private long copied;
  private long next = System.nanoTime();
  private String told = "";

  MoveReport(NodeClient client, PrintWriter out) {
    this.client = client;
    this.out = out;
  }

  /// Notes for the next line that a server has not taken the rings.
  void refused(Endpoint server, String why) {
    hindered(server + " lacks the new rings: " + why);
  }

  /// Notes for the next line what the data waits for.
  void hindered(String reason) {
    hindrances.add(reason);
  }

  /// @param expected the bytes that the plan copies
  void tell(RingLook look, long expected) {
    if (System.nanoTime() - next < 0) {
      return;
    }
    next = System.nanoTime() + PERIOD.toNanos();
    boolean first = counters.isEmpty();
    Set<String> reasons = new LinkedHashSet<>(look.silent().isEmpty() ? hindrances : Set.of());
    hindrances.clear();
    look.silent().keySet().forEach(server -> reasons.add(server + " does not answer"));
    long left = count(look, reasons);
    List<String> parts = new ArrayList<>();
    parts.add(
        Words.size(copied) + (expected > copied ? " of " + Words.size(expected) : "") + " copied");
    parts.add(Words.count(left) + " partitions to go through");
    reasons.stream().limit(REASONS).map(Sheet::shown).forEach(parts::add);
    String line = "  " + String.join("; ", parts);
    if (!first && !line.equals(told)) {
      out.println(line);
      told = line;
    }
  }

  /// Adds up what was copied since the last time, and collects what holds the servers up.
  ///
  /// @return the partitions that their passes have left
  private long count(RingLook look, Set<String> reasons) {
    long left = 0;
    for (Map.Entry<Endpoint, JsonNode> report :
        Reports.of(client, look.processes(), "martlet/replication").entrySet()) {
      for (JsonNode holding : report.getValue().path("holdings")) {
        String key = report.getKey() + " " + holding.path("space") + holding.path("device");
        long bytes = holding.path("moved").path("bytes").asLong(0);
        // A restart sets the counter back.
        copied += Math.max(0, bytes - counters.getOrDefault(key, bytes));
        counters.put(key, bytes);
        left +=
            Math.max(
                holding.path("pass").path("left").asLong(0),
                holding.path("backlog").path("handoff_partitions").asLong(0));
        for (JsonNode reason : holding.path("pass").path("waiting")) {
          reasons.add(report.getKey().host() + ": " + reason.asString(""));
        }
      }
    }
    return left;
  }
}
