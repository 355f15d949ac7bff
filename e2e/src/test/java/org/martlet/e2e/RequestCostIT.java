package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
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
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.SdkResponse;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/// What one small request costs all servers together, in figures that do not depend on the machine:
/// memory that is allocated, system calls that read or write, and hops from thread to thread. A
/// feature that makes every request dearer is seen here first.
///
/// Servers also work when nobody asks, and on a slow machine more of that falls between two
/// requests. So what they spend when idle is subtracted, and the median of some rounds counts. The
/// verbs take turns: after a minute, each process allocates megabytes at once, which must not fall
/// into most rounds of one verb. Rounds are short and many for the same reason: smaller bursts come
/// about once a second.
///
/// The limits are a third above what was measured with the JVM's first compiler, which removes no
/// allocations; small counts have some more room. A change that needs more raises them, and says in
/// its commit what for.
@Tag("resources")
class RequestCostIT {
  private static final String BUCKET = "costs";
  private static final int WARM_UP = 100;
  private static final int ROUNDS = 15;
  private static final int REQUESTS = 20;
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

  private record Clients(SwiftClient swift, S3Client s3) {}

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
    try (UpMachine cluster = UpMachine.up(work, QUIET)) {
      check(
          cluster.url(),
          List.of(cluster.server()),
          List.of(
              new Budget("PUT", 270, 11, 18),
              new Budget("GET", 68, 5, 9),
              new Budget("HEAD", 68, 4, 9),
              new Budget("LIST", 240, 3, 11),
              new Budget("PutObject", 365, 11, 18),
              new Budget("GetObject", 97, 5, 9),
              new Budget("HeadObject", 99, 4, 9),
              new Budget("ListObjectsV2", 272, 4, 11)));
    }
  }

  @Test
  void smallRequestsToSeparateProcessesStayWithinTheirBudgets() throws Exception {
    try (NodeCluster cluster = NodeCluster.start(work, 4, QUIET)) {
      check(
          cluster.url(),
          cluster.processes(),
          List.of(
              new Budget("PUT", 345, 22, 54),
              new Budget("GET", 111, 8, 17),
              new Budget("HEAD", 80, 7, 17),
              new Budget("LIST", 252, 8, 22),
              new Budget("PutObject", 435, 22, 54),
              new Budget("GetObject", 135, 8, 17),
              new Budget("HeadObject", 106, 7, 17),
              new Budget("ListObjectsV2", 285, 9, 22)));
    }
  }

  private void check(String url, List<MartletProcess> processes, List<Budget> budgets)
      throws Exception {
    Tenant tenant = new Tenant(url, "test");
    SoftAssertions softly = new SoftAssertions();
    try (Closer closer = Closer.create();
        S3Client s3 = tenant.s3()) {
      Clients client = new Clients(tenant.client(), s3);
      client.swift().createContainer(BUCKET);
      List<ProcessCosts> counters = new ArrayList<>();
      for (MartletProcess process : processes) {
        counters.add(closer.register(new ProcessCosts(process)));
      }
      send(client, "PUT", WARM_UP);
      Spent idle = measure(counters, () -> Thread.sleep(IDLE));
      for (Budget budget : budgets) {
        send(client, budget.verb(), REQUESTS);
      }
      ListMultimap<Budget, Spent> spent = ArrayListMultimap.create();
      for (int round = 0; round < ROUNDS; round++) {
        for (Budget budget : budgets) {
          spent.put(budget, measure(counters, () -> send(client, budget.verb(), REQUESTS)));
        }
      }
      for (Budget budget : budgets) {
        List<Spent> rounds = spent.get(budget);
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

  /// @param verb of the Swift API, or an operation of the S3 API
  private void send(Clients clients, String verb, int requests) throws IOException {
    byte[] body = new byte[4096];
    SwiftClient swift = clients.swift();
    S3Client s3 = clients.s3();
    for (int i = 0; i < requests; i++) {
      String key =
          String.valueOf(verb.equals("PUT") || verb.equals("PutObject") ? stored++ : i % WARM_UP);
      String path = "/" + BUCKET + "/" + key;
      int status =
          switch (verb) {
            case "PUT" -> swift.put(path, body).statusCode();
            case "GET" -> swift.get(path).statusCode();
            case "HEAD" -> swift.head(path).statusCode();
            case "LIST" -> swift.get("/" + BUCKET + "?limit=10").statusCode();
            case "PutObject" ->
                status(
                    s3.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(body)));
            case "GetObject" ->
                status(s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).response());
            case "HeadObject" -> status(s3.headObject(head -> head.bucket(BUCKET).key(key)));
            case "ListObjectsV2" ->
                status(s3.listObjectsV2(list -> list.bucket(BUCKET).maxKeys(10)));
            default -> throw new IllegalArgumentException(verb);
          };
      assertThat(status).isBetween(200, 299);
    }
  }

  private static int status(SdkResponse response) {
    return response.sdkHttpResponse().statusCode();
  }
}
