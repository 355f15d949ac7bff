package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.common.io.Closer;
import com.google.common.math.Quantiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.ProcessCosts.Cost;

/// What one small request costs all servers together, in figures that do not depend on the machine:
/// memory that is allocated, system calls that read or write, and hops from thread to thread. A
/// feature that makes every request dearer is seen here first.
///
/// Servers also work when nobody asks, and on a slow machine more of that falls between two
/// requests. So what they spend when idle is subtracted, and the median of some rounds counts.
///
/// The limits are a third above what was measured with the JVM's first compiler, which removes no
/// allocations. A change that needs more raises them, and says in its commit what for.
@Tag("long")
class RequestCostIT {
  private static final int WARM_UP = 100;
  private static final int ROUNDS = 5;
  private static final int REQUESTS = 40;
  private static final Duration IDLE = Duration.ofSeconds(2);

  private static final Map<String, String> QUIET =
      Map.of(
          // A pass of replication would count as what requests cost.
          "MARTLET_REPLICATOR__REPLICATION__INTERVAL",
          "1 d",
          // More processors would wake more carriers of virtual threads.
          "MARTLET_JVM_OPTS",
          MartletProcess.QUICK_START + " -XX:ActiveProcessorCount=2");

  private record Budget(String verb, double kilobytes, double calls, double hops) {}

  private record Spent(Cost cost, long nanos) {}

  private interface Work {
    void run() throws Exception;
  }

  @TempDir Path work;

  private int stored;

  @BeforeAll
  static void needsLinux() {
    assumeThat(ProcessCosts.canBeCounted()).as("system calls are counted in /proc").isTrue();
  }

  @Test
  void smallRequestsToOneProcessStayWithinTheirBudgets() throws Exception {
    try (LocalCluster cluster = LocalCluster.up(work, QUIET)) {
      check(
          cluster.client(),
          List.of(cluster.process()),
          List.of(
              new Budget("PUT", 360, 11, 26),
              new Budget("GET", 87, 5, 9),
              new Budget("HEAD", 80, 4, 9),
              new Budget("LIST", 245, 3, 11)));
    }
  }

  @Test
  void smallRequestsToSeparateProcessesStayWithinTheirBudgets() throws Exception {
    try (NodeCluster cluster = NodeCluster.start(work, 4, QUIET)) {
      check(
          cluster.client(),
          cluster.processes(),
          List.of(
              new Budget("PUT", 380, 29, 60),
              new Budget("GET", 101, 11, 21),
              new Budget("HEAD", 94, 8, 19),
              new Budget("LIST", 260, 9, 24)));
    }
  }

  private void check(SwiftClient client, List<MartletProcess> processes, List<Budget> budgets)
      throws Exception {
    client.createContainer("c");
    SoftAssertions softly = new SoftAssertions();
    try (Closer closer = Closer.create()) {
      List<ProcessCosts> counters = new ArrayList<>();
      for (MartletProcess process : processes) {
        counters.add(closer.register(new ProcessCosts(process)));
      }
      send(client, "PUT", WARM_UP);
      Spent idle = measure(counters, () -> Thread.sleep(IDLE));
      for (Budget budget : budgets) {
        send(client, budget.verb(), REQUESTS);
        List<Spent> rounds = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
          rounds.add(measure(counters, () -> send(client, budget.verb(), REQUESTS)));
        }
        double kilobytes = perRequest(rounds, idle, Cost::bytes) / 1000;
        double calls = perRequest(rounds, idle, Cost::calls);
        double hops = perRequest(rounds, idle, Cost::hops);
        System.out.printf(
            "%s, processes: %d, %.0f kB, %.1f reads and writes, %.1f hops%n",
            budget.verb(), processes.size(), kilobytes, calls, hops);
        softly.assertThat(kilobytes).as("kB in %s", budget).isLessThan(budget.kilobytes());
        softly.assertThat(calls).as("calls in %s", budget).isLessThan(budget.calls());
        softly.assertThat(hops).as("hops in %s", budget).isLessThan(budget.hops());
      }
    }
    softly.assertAll();
  }

  private static double perRequest(List<Spent> rounds, Spent idle, ToLongFunction<Cost> figure) {
    double perNano = (double) figure.applyAsLong(idle.cost()) / idle.nanos();
    return Quantiles.median()
            .compute(
                rounds.stream()
                    .map(round -> figure.applyAsLong(round.cost()) - perNano * round.nanos())
                    .toList())
        / REQUESTS;
  }

  private static Spent measure(List<ProcessCosts> counters, Work work) throws Exception {
    long start = System.nanoTime();
    for (ProcessCosts counter : counters) {
      counter.begin();
    }
    work.run();
    Cost all = Cost.NONE;
    for (ProcessCosts counter : counters) {
      all = all.plus(counter.end());
    }
    return new Spent(all, System.nanoTime() - start);
  }

  private void send(SwiftClient client, String verb, int requests) throws IOException {
    byte[] body = new byte[4096];
    for (int i = 0; i < requests; i++) {
      int status =
          switch (verb) {
            case "PUT" -> client.put("/c/" + stored++, body).statusCode();
            case "GET" -> client.get("/c/" + i % WARM_UP).statusCode();
            case "LIST" -> client.get("/c?limit=10").statusCode();
            default -> client.head("/c/" + i % WARM_UP).statusCode();
          };
      assertThat(status).isBetween(200, 299);
    }
  }
}
