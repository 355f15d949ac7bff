package org.martlet.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;

/// The third year of a machine with four disks that are 80 % full: clients write, overwrite and
/// delete ten times their capacity, through both APIs, and do not retry.
///
/// Sizes and times are scaled down together: volumes have 2 MiB, and what waits for days waits for
/// seconds. Clients still outrun that, so they pause while a disk is over [#PAUSE] full.
@Tag("scale")
class AgeingIT {
  private static final String ADDRESS = "127.0.1.55";
  private static final String URL = "http://" + ADDRESS + ":18064";
  private static final String SECRET = "a secret of the app";
  private static final long DISK_BYTES = Long.getLong("ageing.mib", 256) << 20;
  private static final int ROUNDS = Integer.getInteger("ageing.rounds", 10);
  private static final int CLIENTS = 4;
  private static final double FULL = 0.8;

  /// Above this, `status` warns.
  private static final double PAUSE = 0.95;

  @TempDir Path work;
  private final List<Ext4Image> images = new ArrayList<>();
  private final List<Path> disks = new ArrayList<>();
  private final List<Churn> clients = new ArrayList<>();
  private final List<Wear> wear = new ArrayList<>();

  private interface Work {
    void of(Churn client) throws IOException;
  }

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void spaceMemoryFilesAndCostsLevelOff() throws Exception {
    assumeTrue(Ext4Image.missing().isEmpty(), () -> Ext4Image.missing().orElse(""));
    try (MartletProcess server = serve();
        S3Client s3 =
            new Tenant(URL, "main")
                .s3Builder("app", SECRET)
                .overrideConfiguration(sdk -> sdk.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build()) {
      server.await(Pattern.compile("main:admin has its key and buckets"));
      s3.putBucketVersioning(
          put -> put.bucket(Churn.VERSIONED).versioningConfiguration(to -> to.status("Enabled")));
      SwiftClient swift = SwiftClient.login(URL, "main:admin", SECRET);
      IntStream.range(0, CLIENTS).forEach(seed -> clients.add(new Churn(swift, s3, seed)));
      together(this::fill);
      wear.add(Wear.of(server, disks));
      for (int round = 1; round <= ROUNDS; round++) {
        AtomicLong left = new AtomicLong(capacity());
        together(client -> churn(client, left));
        wear.add(Wear.of(server, disks));
        System.out.printf("round %d: %s%n", round, wear.getLast());
      }
      together(Churn::readAll);
      for (String bucket : List.of(Churn.PLAIN, Churn.VERSIONED)) {
        assertThat(swift.list(bucket))
            .isEqualTo(
                clients.stream().flatMap(one -> one.names(bucket).stream()).sorted().toList());
      }
      assertThat(server.output()).doesNotContain(" ERROR ");
    }
    allHasLevelledOff();
  }

  private MartletProcess serve() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("serve", "--address", ADDRESS));
    arguments.addAll(List.of("--port=18064", "--console-port=18065", "--storage-port=18066"));
    arguments.addAll(List.of("--erasure=2+2", "--home=" + work.resolve("home")));
    for (String name : List.of("d1", "d2", "d3", "d4")) {
      disks.add(work.resolve(name));
      images.add(
          Ext4Image.create(work.resolve(name + ".img"), disks.getLast(), DISK_BYTES, "noatime"));
      arguments.add(disks.getLast().toString());
    }
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.put("MARTLET_OBJECT_SERVER__STORE__VOLUME_LIMIT", "2 MiB");
    variables.put("MARTLET_OBJECT_SERVER__STORE__COMPACTION_INTERVAL", "200 ms");
    variables.put("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "5 s");
    variables.put("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100");
    variables.put("MARTLET_CLUSTER__DELETIONS__RECLAIM_AGE", "20 s");
    variables.put("MARTLET_CLUSTER__ERASURE__GRACE", "1 s");
    variables.put("MARTLET_CLUSTER__ERASURE__COMMIT_WINDOW", "20 s");
    variables.put("MARTLET_CACHE", "32MiB");
    variables.put("MARTLET_JVM_OPTS", "-XX:+UseSerialGC");
    variables.put("MARTLET_ACCESS_KEY", "app");
    variables.put("MARTLET_SECRET_KEY", SECRET);
    variables.put("MARTLET_BUCKETS", Churn.PLAIN + "," + Churn.VERSIONED);
    return MartletProcess.start(variables, arguments.toArray(String[]::new));
  }

  private long capacity() {
    return disks.stream().mapToLong(disk -> disk.toFile().getTotalSpace()).sum();
  }

  private void fill(Churn client) throws IOException {
    while (disks.stream().mapToDouble(Wear::fill).average().orElseThrow() < FULL) {
      client.grow();
    }
  }

  private void churn(Churn client, AtomicLong left) throws IOException {
    while (left.get() > 0) {
      Waiting.until(Duration.ofMinutes(3), () -> Wear.fullest(disks) < PAUSE);
      assertThat(Wear.fullest(disks)).as("garbage stays on a disk").isLessThan(PAUSE + 0.03);
      left.addAndGet(-client.replaceOne());
    }
  }

  private void together(Work work) throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      List<Callable<Churn>> all = new ArrayList<>();
      for (Churn client : clients) {
        all.add(
            () -> {
              work.of(client);
              return client;
            });
      }
      for (Future<Churn> done : threads.invokeAll(all)) {
        done.get();
      }
    }
  }

  /// Compares the last three rounds with the third to fifth. What grew by the same amount in each
  /// round would have doubled.
  private void allHasLevelledOff() {
    SoftAssertions all = new SoftAssertions();
    Map<String, IntToDoubleFunction> figures =
        Map.of(
            "files",
            round -> wear.get(round).files(),
            "indexes",
            round -> wear.get(round).entries().indexes(),
            "listings",
            round -> wear.get(round).entries().listings(),
            "heap",
            round -> wear.get(round).heap(),
            "resident memory",
            round -> wear.get(round).resident(),
            "open files",
            round -> wear.get(round).handles(),
            "threads",
            round -> wear.get(round).threads(),
            "bytes written",
            round -> wear.get(round).written() - wear.get(round - 1).written(),
            "CPU time",
            round -> wear.get(round).cpuSeconds() - wear.get(round - 1).cpuSeconds());
    figures.forEach(
        (name, figure) ->
            all.assertThat(mean(figure, ROUNDS - 2)).as(name).isLessThan(1.25 * mean(figure, 3)));
    Wear last = wear.getLast();
    all.assertThat(last.databases())
        .as("tables")
        .isLessThan(3 * (last.entries().indexes() + last.entries().listings()));
    all.assertAll();
  }

  private static double mean(IntToDoubleFunction figure, int first) {
    return IntStream.range(first, first + 3).mapToDouble(figure).average().orElseThrow();
  }

  @AfterEach
  void unmount() {
    images.forEach(Ext4Image::close);
  }
}
