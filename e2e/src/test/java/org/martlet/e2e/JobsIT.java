package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.encryption.EncryptionCommand;
import org.martlet.cli.status.JobsCommand;
import org.martlet.cli.status.RepairCommand;
import org.martlet.cli.status.StatusCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.jobs.JobsPage;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.keymanager.KeyFile;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `martlet jobs` in a cluster with two proxies.
@Tag("features")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobsIT {
  private static final String CONFIG =
      """
      [encryption]
      key = "file/default"
      [encryption.managers.file]
      type = "file"
      path = "test.keys"
      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin"]
      """;

  private Path data;
  private UpMachine cluster;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    data = directory;
    KeyFile.create(Files.createDirectory(data.resolve("etc")).resolve("test.keys"));
    Files.writeString(data.resolve("etc/proxy-server.toml"), CONFIG);
    cluster =
        UpMachine.up(
            data, Map.of("MARTLET_CLUSTER__AUDIT__DIRECTORY", data.resolve("audit").toString()));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private String run(int exitCode, Object command, String arguments) {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    String line = (arguments + " --cluster " + data.resolve("etc/cluster.toml")).strip();
    int code =
        new CommandLine(command)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(out)
            .setErr(out)
            .execute(line.split(" "));
    assertThat(code).as("%s%n%s", line, printed).isEqualTo(exitCode);
    return printed.toString();
  }

  private String jobs(int exitCode, String arguments) {
    return run(exitCode, new JobsCommand(), arguments);
  }

  private JsonNode listed(String name) {
    return JsonMapper.shared()
        .readTree(jobs(0, "--json"))
        .path("jobs")
        .valueStream()
        .filter(job -> job.path("name").asString().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private String state(String name) {
    return listed(name).path("state").asString();
  }

  private void awaitAudit(String... words) {
    Waiting.await(
        "the entry of " + words[0],
        () ->
            Files.readAllLines(data.resolve("audit/changes.log")).stream()
                .anyMatch(line -> Arrays.stream(words).allMatch(line::contains)));
  }

  @Test
  void aJobOfAnotherProxyIsPausedLimitedAndResumed() throws IOException {
    cluster.client().createContainer("photos");
    for (int i = 0; i < 60; i++) {
      assertThat(cluster.client().put("/photos/" + i, new byte[1]).statusCode()).isEqualTo(201);
    }
    int port = FreePorts.find(1).getFirst();
    String name = "encrypt/test/photos";
    try (MartletProcess second = cluster.startProxy(port)) {
      String encrypt = "encrypt --auth http://127.0.0.1:" + port;
      String slowly = " --account test --bucket photos --objects-per-second 1";
      assertThat(run(0, new EncryptionCommand(), encrypt + slowly))
          .containsPattern("scope +bucket test/photos");
      assertThat(run(0, new StatusCommand(), "")).containsPattern(name + " +running");

      assertThat(jobs(0, "pause encrypt")).contains(name + " is paused", "across restarts");
      assertThat(run(0, new EncryptionCommand(), encrypt)).containsPattern("state +stopped");
      assertThat(run(0, new StatusCommand(), "")).contains("martlet jobs resume " + name);

      assertThat(jobs(1, "rate encrypt --requests-per-second 5")).contains("no limit of requests");
      jobs(0, "rate " + name + " --objects-per-second 5000");
      assertThat(jobs(0, "")).containsPattern(name + " +paused .* 32.0 MiB, 5,000 objects");

      jobs(0, "resume " + name);
      Waiting.await("the job's end", () -> state(name).equals("done"));
      assertThat(jobs(1, "pause encrypt")).contains("cannot be paused: it has ended");
    }
    awaitAudit("job:SetRate", name, "objects_per_second=5000");
  }

  @Test
  void aPausedServiceIsAWarningUntilItIsResumed() {
    for (String service : new String[] {"lifecycle", "sweeper", "scrubbing"}) {
      assertThat(jobs(0, "pause " + service)).contains("across restarts");
      assertThat(state(service)).isEqualTo("paused");
      assertThat(run(1, new StatusCommand(), "")).contains("martlet jobs resume " + service);
      jobs(0, "resume " + service);
    }
    run(0, new StatusCommand(), "");
    awaitAudit("job:Pause", "scrubbing");
  }

  @Test
  void replicationHasOnePauseAndOneRateForBothCommands() {
    run(0, new RepairCommand(), "pause");
    assertThat(state("replication")).isEqualTo("paused");
    assertThat(state("expirer")).isEqualTo("waiting");
    jobs(0, "resume repair");
    assertThat(state("replication")).isIn("running", "idle");

    for (String service : new String[] {"replication", "scrubbing"}) {
      jobs(0, "rate " + service + " --bytes-per-second 77MiB");
      assertThat(listed(service).at("/rate/bytes_per_second").asLong()).isEqualTo(77 << 20);
    }
  }

  @Test
  void whatIsNotPossibleIsRefusedWithItsReason() throws IOException {
    assertThat(jobs(1, "pause reconstruction")).contains("it is a part of repair");
    assertThat(jobs(1, "rate expirer --bytes-per-second 2MiB")).contains("shares that of");
    assertThat(jobs(1, "rate repair --bytes-per-second 5")).contains("1 MiB");
    assertThat(jobs(1, "pause move/test/none")).contains("no job or service has that name");
    assertThat(jobs(2, "pause")).contains("name a job or a service");
    assertThat(jobs(2, "rate repair")).contains("give a rate");
    assertThat(jobs(2, "pause expirer --objects-per-second 1")).contains("takes no rate");

    for (String signature : new String[] {"", "X-Backend-Signature: wrong\r\n"}) {
      String request = "GET " + JobsPage.PATH + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n";
      RawHttp.Answer answer = RawHttp.exchange(cluster.url(), request + signature + "\r\n");
      assertThat(answer.status()).isBetween(400, 499);
      assertThat(answer.body()).doesNotContain("replication");
    }
  }
}
