package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `martlet status` and `martlet where` on a running cluster of one node.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("operations")
class StatusIT {
  private static final int LOOKS = 30;

  private Path data;
  private UpMachine cluster;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    data = directory.resolve("data");
    cluster = UpMachine.up(data);
    SwiftClient client = cluster.client();
    client.createContainer("c");
    byte[] large = new byte[700_000];
    new Random(1).nextBytes(large);
    assertThat(client.put("/c/small", new byte[100]).statusCode()).isEqualTo(201);
    assertThat(client.put("/c/large", large).statusCode()).isEqualTo(201);
    well("where", "/AUTH_test/c/small");
    well("where", "/AUTH_test/c/large");
  }

  /// What a command prints when it finds all well. A server that needs more than some seconds for
  /// an answer, as on a busy machine, is not well until the next look.
  private MartletProcess.Finished well(String... arguments) {
    MartletProcess.Finished found = await(look -> look.exitCode() == 0, arguments);
    assertThat(found.exitCode()).as(found.output()).isZero();
    return found;
  }

  /// What a command prints when it finds what is wanted, or at last.
  private MartletProcess.Finished await(
      Predicate<MartletProcess.Finished> wanted, String... arguments) {
    MartletProcess.Finished found = run(arguments);
    for (int look = 1; !wanted.test(found) && look < LOOKS; look++) {
      found = run(arguments);
    }
    return found;
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private MartletProcess.Finished run(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addAll(List.of("--cluster", data.resolve("etc").resolve("cluster.toml").toString()));
    try (MartletProcess process = MartletProcess.start(command.toArray(String[]::new))) {
      int code = process.exitCode();
      return new MartletProcess.Finished(code, process.output());
    }
  }

  private static JsonNode json(MartletProcess.Finished finished) {
    return JsonMapper.shared().readTree(finished.output());
  }

  @Test
  void aClusterThatIsWellSaysSoInWordsAndInJson() {
    assertThat(well("status").output())
        .startsWith("The cluster is healthy.")
        .contains("Capacity", "; 2 with earlier versions and parts;", "4 online")
        .doesNotContain("Replication\n");
    assertThat(well("status", "--all").output())
        .contains("Capacity", "Nodes", "Devices", "Rings", "Repair")
        .doesNotContain("\u001b");
    JsonNode status = json(well("status", "--json"));
    assertThat(status.path("format").asInt(0)).isEqualTo(1);
    assertThat(status.path("healthy").asBoolean(false)).isTrue();
    assertThat(status.path("nodes")).hasSize(1);
    assertThat(status.path("nodes").path(0).path("services")).hasSize(3);
    assertThat(status.path("devices")).hasSize(4);
    long copies = 0;
    for (JsonNode device : status.path("devices")) {
      assertThat(device.path("state").asString("")).isEqualTo("online");
      assertThat(device.path("disk").path("size_bytes").asLong(0)).isPositive();
      copies += device.path("objects").asLong(0);
    }
    assertThat(copies).isEqualTo(6);
    JsonNode policy = status.path("capacity").path("policies").path(0);
    assertThat(policy.path("objects").asLong(0)).isEqualTo(2);
    assertThat(policy.path("stored_bytes").asLong(0)).isEqualTo(700_100);
    assertThat(policy.path("usable_bytes").asLong(0)).isPositive();
  }

  @Test
  void watchingInAPipeAddsALineALook() {
    MartletProcess.Finished finished =
        await(
            looks -> looks.output().lines().allMatch(line -> line.contains(" healthy ")),
            "status",
            "--watch",
            "0.2",
            "--looks",
            "3");
    assertThat(finished.exitCode()).as(finished.output()).isZero();
    assertThat(finished.output().lines())
        .hasSize(3)
        .allMatch(line -> line.matches("20\\S+Z healthy nodes=1/1 devices=4/4 .*"));
    assertThat(finished.output().lines().skip(1)).allMatch(line -> line.contains("replicas/s"));
  }

  @Test
  void anObjectIsFoundOnAllItsReplicasAndInItsListing() {
    assertThat(well("where", "/AUTH_test/c/small").output())
        .startsWith("3 of 3 primaries have the newest state; nothing to do.")
        .contains("3 of 3 replicas of its listing list it.");
    well("where", "/AUTH_test/c");
    well("where", "AUTH_test");
    assertThat(well("where", "s3://c/small").output()).contains("/AUTH_test/c/small");
    assertThat(run("where", "/AUTH_test/c/missing").exitCode()).isEqualTo(1);
  }

  @Test
  void aWrongNameIsNoLoss() {
    assertThat(run("where", "test/d/small").output().strip())
        .isEqualTo("There is no bucket \"d\" in the account \"test\".");
    MartletProcess.Finished unknown = run("where", "--json", "d/small");
    assertThat(unknown.exitCode()).isEqualTo(1);
    assertThat(json(unknown).path("not_found").asBoolean(false)).isTrue();
    assertThat(json(unknown).path("verdict").path(0).asString())
        .isEqualTo("There is no bucket or account \"d\".");
  }

  @Test
  void accountsTellWhatTheyUse() {
    assertThat(well("accounts").output())
        .containsPattern("(?m)^1 account, .*B with earlier versions and open uploads$")
        .containsPattern(" test +1 +[0-9]+ +[0-9.]+ [KM]?i?B +-");
    assertThat(well("accounts", "--json").output())
        .contains("\"account\" : \"AUTH_test\"", "\"quota_bytes\" : null", "\"complete\" : true");
  }

  /// The others find the cluster well.
  @Test
  @Order(Integer.MAX_VALUE)
  void aDamagedCopyIsFoundThoughNobodyReadIt() throws IOException {
    Path blob = blob();
    try (RandomAccessFile file = new RandomAccessFile(blob.toFile(), "rw")) {
      file.seek(300_000);
      int there = file.read();
      file.seek(300_000);
      file.write(there ^ 1);
    }
    MartletProcess.Finished finished = run("where", "--json", "/AUTH_test/c/large");
    assertThat(finished.exitCode()).as(finished.output()).isEqualTo(1);
    JsonNode found = json(finished);
    assertThat(found.path("verdict").path(0).asString(""))
        .isEqualTo("2 of 3 primaries have the newest state.");
    List<String> damaged = new ArrayList<>();
    for (JsonNode copy : found.path("copies")) {
      if (!copy.path("sound").asBoolean(true)) {
        damaged.add(copy.path("place").path("device").asString(""));
      }
    }
    assertThat(damaged).hasSize(1);
    assertThat(blob.toString()).contains("/" + damaged.getFirst() + "/");
  }

  /// Files of other kinds come and go while the cluster runs.
  private Path blob() throws IOException {
    for (int device = 1; ; device++) {
      Path blobs = data.resolve("devices").resolve("d" + device).resolve("blobs");
      try (Stream<Path> files = Files.walk(blobs)) {
        Optional<Path> blob = files.filter(Files::isRegularFile).findFirst();
        if (blob.isPresent()) {
          return blob.get();
        }
      }
    }
  }

  @Test
  void aMistakeAndAClusterThatIsNotThereAreNotHealth() {
    assertThat(run("status", "--watch", "0").exitCode()).isEqualTo(2);
    assertThat(run("where", "/AUTH_test//o").exitCode()).isEqualTo(2);
    assertThat(run("where", "--policy-index", "7", "/AUTH_test/c/small").exitCode()).isEqualTo(2);
  }
}
