package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.status.JobsCommand;
import org.martlet.common.model.Timestamp;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.storageservice.container.FewAtOnce;
import picocli.CommandLine;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/// Restores while proxies die, and while days pass.
@Tag("features")
class BucketRestoreProbeIT {

  static final LifecycleRule DAILY =
      LifecycleRule.builder()
          .id("daily")
          .status("Enabled")
          .filter(all -> all.prefix(""))
          .expiration(after -> after.days(1))
          .noncurrentVersionExpiration(after -> after.noncurrentDays(2))
          .build();

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path data;

  private static RestoredBucket bucket(UpMachine cluster, String url, String name)
      throws IOException {
    return RestoredBucket.create(
        "--cluster=" + cluster.home().resolve("etc/cluster.toml"), new Tenant(url, "test"), name);
  }

  @Test
  void anotherProxyGoesOnAfterAKill() throws Exception {
    int port = FreePorts.find(1).getFirst();
    try (UpMachine cluster = UpMachine.up(data);
        MartletProcess proxy = cluster.startProxy(port)) {
      RestoredBucket here = bucket(cluster, cluster.url(), "many");
      RestoredBucket there = bucket(cluster, "http://127.0.0.1:" + port, "many");
      List<String> names = IntStream.range(1000, 1600).mapToObj(n -> "folder/" + n).toList();
      FewAtOnce.each(
          IntStream.range(0, 600).filter(n -> n % 6 != 1).mapToObj(names::get).toList(),
          16,
          name -> here.put(name, "good"));
      here.put("last", "good");
      Instant time = Instant.now();
      byte[] good = here.swift().get("/many?format=json").body();
      FewAtOnce.each(names, 16, name -> here.put(name, "bad"));
      byte[] bad = here.swift().get("/many?format=json").body();
      assertThat(there.api(there.swift(), "GET", "past?delimiter=/&at=" + time, ""))
          .contains("[\"folder/\"]", "\"last\"", "\"next\":null");

      there.restore(0, "--yes --no-wait --to " + time);
      Waiting.await("the first changes", PATIENCE, () -> here.get(names.get(30)).equals("good"));
      proxy.kill();
      assertThat(here.restore(1, "--yes --to 1h")).contains("has not ended");
      String limit =
          "rate restore/test/many --objects-per-second 400 --cluster "
              + data.resolve("etc/cluster.toml");
      assertThat(
              new CommandLine(new JobsCommand())
                  .setCaseInsensitiveEnumValuesAllowed(true)
                  .execute(limit.split(" ")))
          .isZero();

      assertThat(here.awaitEnd()).contains("done: 500 reverted, 100 hidden, of 601 names.");
      assertThat(here.swift().get("/many?format=json").body()).isEqualTo(good);
      assertThat(here.swift().get("/many?versions").body())
          .asString()
          .satisfies(rows -> assertThat(rows.split("application/x-deleted")).hasSize(101));
      try (MartletProcess undo =
          MartletProcess.start(
              Map.of("ST_USER", "test:tester", "ST_KEY", Tenant.KEY),
              "restore",
              "many",
              "--undo",
              "--yes",
              "--auth",
              cluster.url() + "/auth/v1.0")) {
        assertThat(undo.exitCode()).as(undo.output()).isZero();
      }
      assertThat(here.swift().get("/many?format=json").body()).isEqualTo(bad);
    }
  }

  @Test
  void lifecycleRulesLeaveARestoredBucketAloneUntilTheOwnerAgrees() throws Exception {
    assumeTrue(FakeClock.isPossible(), "faketime is not installed");
    try (UpMachine cluster = UpMachine.up(data, FakeClock.environment("-5d"))) {
      RestoredBucket bucket = bucket(cluster, cluster.url(), "restored");
      bucket.put("a", "good");
      String good = Timestamp.parse(bucket.put("b", "good")).toInstant().toString();
      bucket.put("a", "bad");
      bucket(cluster, cluster.url(), "witness").put("a", "good");
      setRule(bucket);
      assertThat(bucket.api(bucket.swift(), "POST", "restores", "{\"to\": \"" + good + "\"}"))
          .startsWith("202");
      Waiting.await(
          "the end",
          PATIENCE,
          () -> bucket.api(bucket.swift(), "GET", "restores/1", "").contains("done"));
    }
    FakeClock.forgetLastRun(data);
    try (UpMachine cluster =
        UpMachine.up(data, Map.of("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "1 s"))) {
      RestoredBucket bucket = bucket(cluster, cluster.url(), "restored");
      RestoredBucket witness = bucket(cluster, cluster.url(), "witness");
      Instant beforeRule = Instant.now();
      setRule(witness);
      Waiting.await("a pass", PATIENCE, () -> witness.get("a").equals("404"));

      assertThat(witness.restore(0, "--yes --to " + beforeRule))
          .contains("1 undeleted", "are paused");
      setRule(witness);
      assertThat(witness.restore(0, "--status")).doesNotContain("are paused");

      assertThat(bucket.get("a")).isEqualTo("good");
      assertThat(bucket.restore(0, "--undo --dry-run")).startsWith("reverted a");
      bucket.restore(0, "--resume-lifecycle");
      Waiting.await("the rule", PATIENCE, () -> bucket.get("a").equals("404"));
    }
  }

  @Test
  void onlyAnExpiryThatHasComeEnds() throws Exception {
    Map<String, String> quick =
        Map.of(
            "MARTLET_REPLICATOR__EXPIRER__INTERVAL",
            "1 s",
            "MARTLET_REPLICATOR__EXPIRER__GRACE",
            "0 s");
    try (UpMachine cluster = UpMachine.up(data, quick)) {
      RestoredBucket bucket = bucket(cluster, cluster.url(), "expired");
      bucket.put("a", "good");
      bucket.put("b", "good", "X-Delete-After", "9000");
      Instant good = Instant.now();
      bucket.put("b", "bad");
      bucket.swift().post(bucket.path("a"), "X-Delete-After", "2");
      Waiting.await("the marker", PATIENCE, () -> bucket.swift().list("expired").size() == 1);

      bucket.restore(0, "--yes --to " + good);
      assertThat(bucket.get("a")).isEqualTo("good");
      assertThat(bucket.swift().head(bucket.path("b")).headers().firstValue("X-Delete-At"))
          .isPresent();
    }
  }

  private static void setRule(RestoredBucket bucket) {
    try (S3Client s3 =
        bucket
            .tenant()
            .s3Builder(bucket.tenant().owner(), Tenant.KEY)
            // The first refusal tells the SDK the server's time.
            .overrideConfiguration(with -> with.retryStrategy(RetryMode.STANDARD))
            .build()) {
      s3.putBucketLifecycleConfiguration(
          of -> of.bucket(bucket.name()).lifecycleConfiguration(rules -> rules.rules(DAILY)));
    }
  }
}
