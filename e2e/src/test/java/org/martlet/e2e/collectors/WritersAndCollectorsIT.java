package org.martlet.e2e.collectors;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.FakeClock;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.collectors.Bucket.Policy;
import org.martlet.e2e.collectors.Collector.Decoy;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.keymanager.KeyFile;

/// No [Collector] removes bytes that a [Writer] has stored. A test that reads back at once cannot
/// show that: with the shipped settings, collectors come minutes or weeks later.
///
/// 1. All writers store their objects, and the second site ends.
/// 2. The services are paused, and each collector gets a decoy.
/// 3. The cluster starts three days later, with short intervals. The decoys go, the services come
///    to rest, and all bytes are read. The decoys of scans must stay.
/// 4. The same follows two weeks later, when no ended import or mirror holds the tombstones.
///    Scans now keep nothing, so that whatever they would ever remove is gone before the reading.
@Tag("gate")
class WritersAndCollectorsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final String PROXY =
      """
      [client_api]
      allow_account_management = true
      [encryption]
      key = "file/default"
      [encryption.managers.file]
      type = "file"
      path = "test.keys"
      """;

  /// Is an operator, too: to replicate, and to delete an account.
  private static final String OWNER =
      """
      [[tempauth.user]]
      account = "%s"
      user = "tester"
      key = "testing"
      groups = [".admin", ".reseller_admin"]
      """;

  private static final Map<String, String> QUICK_TRANSITIONS =
      Map.of("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "2 s");

  private static final Map<String, String> QUICK_COLLECTORS =
      Map.ofEntries(
          Map.entry("MARTLET_CLUSTER__ERASURE__GRACE", "2 s"),
          Map.entry("MARTLET_CLUSTER__ERASURE__SWEEP_INTERVAL", "5 s"),
          Map.entry("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "2 s"),
          Map.entry("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100"),
          Map.entry("MARTLET_REPLICATOR__EXPIRER__INTERVAL", "1 s"),
          Map.entry("MARTLET_REPLICATOR__ACCOUNT_REAPER__INTERVAL", "1 s"),
          Map.entry("MARTLET_REPLICATOR__RECONCILER__INTERVAL", "1 s"),
          Map.entry("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "2 s"),
          Map.entry("MARTLET_REPLICATOR__SEGMENT_REMOVER__INTERVAL", "2 s"),
          Map.entry("MARTLET_REPLICATOR__SEGMENT_REMOVER__UNREFERENCED_FOR", "0 s"),
          Map.entry("MARTLET_OBJECT_SERVER__STORE__VOLUME_LIMIT", "2 MiB"),
          Map.entry("MARTLET_OBJECT_SERVER__STORE__GARBAGE_PERCENT", "1"),
          Map.entry("MARTLET_OBJECT_SERVER__STORE__COMPACTION_INTERVAL", "2 s"),
          Map.entry("MARTLET_OBJECT_SERVER__STORE__AUDIT_INTERVAL", "10 s"));

  /// A process reads the holds, and looks for tombstones, a hundred times in this age.
  private static final Map<String, String> QUICK_RECLAIM =
      Map.of(
          "MARTLET_CLUSTER__DELETIONS__RECLAIM_AGE",
          "1 min",
          "MARTLET_CLUSTER__ERASURE__KEEP_UNREFERENCED",
          "0 s");

  private record Planted(Collector collector, Policy policy, Decoy decoy) {
    @Override
    public String toString() {
      return collector + " in " + policy;
    }
  }

  private final Map<Writer, List<Stored>> stored = new EnumMap<>(Writer.class);
  private final List<Planted> planted = new ArrayList<>();

  @TempDir private Path root;

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void everyByteOfEveryWriterOutlastsEveryCollector() throws Exception {
    assumeTrue(FakeClock.isPossible(), "needs faketime");
    Path data = configure("here");
    try (UpMachine cluster =
        UpMachine.up(data, QUICK_TRANSITIONS, "--erasure=2+1", "--devices=4")) {
      try (UpMachine second = UpMachine.up(configure("there"), "--replicas=1", "--devices=1")) {
        write(cluster, second);
      }
      plantDecoys(cluster);
    }
    Predicate<Collector> late = each -> each.awaitsHorizon() || each.keepsForAWeek();
    Rest first = collectAndRead(data, 3, Map.of(), not(late));
    assertThat(first.unused())
        .as("services that have removed nothing")
        .containsExactly(Collector.SEGMENTS.service);
    assertThat(collectAndRead(data, 17, QUICK_RECLAIM, late).unused())
        .doesNotContain(Collector.SEGMENTS.service, Collector.FRAGMENTS_BY_SCAN.service);
  }

  private Path configure(String site) throws IOException {
    Path etc = Files.createDirectories(root.resolve(site).resolve("etc"));
    KeyFile.create(etc.resolve("test.keys"));
    StringBuilder config = new StringBuilder(PROXY).append(OWNER.formatted(Decoys.ACCOUNT));
    Stream.of(Writer.values()).forEach(writer -> config.append(OWNER.formatted(writer.account())));
    Files.writeString(etc.resolve("proxy-server.toml"), config);
    return etc.getParent();
  }

  /// Several at once. The last ones begin, since they wait for jobs.
  private void write(UpMachine cluster, UpMachine second) {
    Map<Writer, Future<List<Stored>>> running = new EnumMap<>(Writer.class);
    try (ExecutorService threads = Executors.newFixedThreadPool(10)) {
      for (Writer writer : List.of(Writer.values()).reversed()) {
        running.put(writer, threads.submit(() -> writer.write(cluster, second)));
      }
    }
    assertAll(
        running.keySet().stream()
            .map(writer -> () -> stored.put(writer, running.get(writer).get())));
  }

  private void plantDecoys(UpMachine cluster) throws IOException {
    try (Backend backend = new Backend(cluster, Duration.ZERO);
        Account account = Account.of(cluster, Decoys.ACCOUNT)) {
      assertThat(backend.report("jobs").required("jobs").findValuesAsString("name"))
          .isNotEmpty()
          .filteredOn(not(Collector::isService))
          .as("services without a decoy: each needs a line in Collector")
          .containsExactlyInAnyOrderElementsOf(Collector.HARMLESS);
      backend.post("/replication/pause");
      for (Collector collector : Collector.values()) {
        for (Policy policy : Policy.values()) {
          String name = (collector + "-" + policy).toLowerCase(Locale.ROOT).replace('_', '-');
          Bucket bucket = new Bucket(account, name, policy, false).create();
          Decoy decoy = collector.plant(new Decoys(backend, bucket));
          planted.add(new Planted(collector, policy, decoy));
        }
      }
      for (Planted each : planted) {
        assertThat(each.decoy().isThere(backend)).as("the decoy of %s is there", each).isTrue();
      }
    }
  }

  /// Reads all bytes even if the collectors do not finish, so that a failure tells both.
  private Rest collectAndRead(
      Path data, int daysLater, Map<String, String> settings, Predicate<Collector> due)
      throws IOException {
    FakeClock.forgetLastRun(data);
    Map<String, String> variables = new HashMap<>(FakeClock.environment("+" + daysLater + "d"));
    variables.putAll(QUICK_COLLECTORS);
    variables.putAll(settings);
    Duration ahead = Duration.ofDays(daysLater);
    Instant start = Instant.now().plus(ahead);
    try (UpMachine cluster = UpMachine.up(data, variables);
        Backend backend = new Backend(cluster, ahead)) {
      backend.post("/replication/resume");
      Rest rest = new Rest(backend, start);
      assertAll(
          daysLater + " days later",
          () -> awaitRemoval(backend, due),
          () -> awaitNone("work that does not come to rest", rest::unrest),
          () -> assertThat(damage(cluster)).as("damaged objects, by writer").isEmpty());
      for (Planted each : planted) {
        if (each.collector().keepsForAWeek() && !due.test(each.collector())) {
          assertThat(each.decoy().isThere(backend)).as("the decoy of %s waits", each).isTrue();
        }
      }
      return rest;
    }
  }

  /// The first pass of lifecycle rules visits all buckets in turn, for as long as the machine
  // needs.
  /// So a decoy stays only if the services have removed nothing during a whole wait.
  private void awaitRemoval(Backend backend, Predicate<Collector> due) throws Exception {
    while (true) {
      long before = removals(backend);
      try {
        awaitNone("decoys that stay", () -> decoysLeft(backend, due));
        return;
      } catch (AssertionError e) {
        if (removals(backend) == before) {
          throw new AssertionError(e.getMessage() + "; " + services(backend), e);
        }
      }
    }
  }

  private static long removals(Backend backend) throws IOException {
    return services(backend).stream().mapToLong(ReplicationReport.Service::done).sum();
  }

  private static List<ReplicationReport.Service> services(Backend backend) throws IOException {
    return backend.replication().services();
  }

  private List<String> decoysLeft(Backend backend, Predicate<Collector> due) throws IOException {
    List<String> left = new ArrayList<>();
    for (Planted each : planted) {
      if (due.test(each.collector()) && each.decoy().isThere(backend)) {
        left.add(each.toString());
      }
    }
    return left;
  }

  private static void awaitNone(String what, Callable<List<String>> search) throws Exception {
    AtomicReference<List<String>> last = new AtomicReference<>();
    try {
      Waiting.await(
          what,
          PATIENCE,
          () -> {
            last.set(search.call());
            return last.get().isEmpty();
          });
    } catch (AssertionError e) {
      throw new AssertionError(what + ": " + last.get(), e);
    }
  }

  /// A line for each object that does not read as it was written.
  private String damage(UpMachine cluster) {
    StringBuilder lines = new StringBuilder();
    stored.forEach(
        (writer, objects) -> {
          SwiftClient client = new Tenant(cluster.url(), writer.account()).client();
          for (Stored object : objects) {
            object.damage(client).ifPresent(fault -> lines.append("\n" + writer + " " + fault));
          }
        });
    return lines.toString();
  }
}
