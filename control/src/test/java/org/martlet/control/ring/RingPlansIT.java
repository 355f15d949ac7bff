package org.martlet.control.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.json.Json;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.control.api.ClusterFacts.Refused;
import org.martlet.control.api.ClusterFacts.RingOrder;
import org.martlet.control.cluster.Cluster;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.file.BuilderFile;
import tools.jackson.databind.JsonNode;

/// Changes of rings from the web console, with a storage server over loopback.
class RingPlansIT {
  private static final String SECRET = "0123456789abcdef";

  @TempDir Path directory;
  private final EventLoops loops = TestLoops.start(1);
  private RingNode node;
  private Cluster cluster;
  private Path builders;
  private RingPlans plans;

  /// The first rings name nobody: the server must listen before its port is known.
  @BeforeEach
  void start() throws Exception {
    builders = Files.createDirectories(directory.resolve("builders"));
    Path rings = Files.createDirectories(directory.resolve("rings"));
    Path theirs = Files.createDirectories(directory.resolve("node"));
    write(1, theirs);
    node = RingNode.start(loops, theirs, SECRET);
    write(node.server().port(), rings);
    for (String name : RingNode.NAMES) {
      Files.copy(rings.resolve(name + ".ring.gz"), builders.resolve(name + ".ring.gz"));
    }
    Files.writeString(
        directory.resolve("cluster.toml"),
        """
        [cluster]
        hash_prefix = "p"
        secret = "%s"
        ring_directory = "rings"
        """
            .formatted(SECRET));
    cluster = Cluster.load(directory.resolve("cluster.toml"));
    plans = new RingPlans(cluster, Optional.of(builders), InstantSource.system());
  }

  @AfterEach
  void stop() {
    node.server().close();
    loops.close();
  }

  /// Writes builders, and their rings to a directory.
  private void write(int port, Path rings) throws Exception {
    for (String name : RingNode.NAMES) {
      RingBuilder builder = RingBuilder.create(6, 3, 1);
      for (int id = 0; id < 4; id++) {
        builder.add(RingDevice.of(new DeviceId(id), 1, id, "127.0.0.1", port, "d" + id, 100));
      }
      builder.rebalance(1, InstantSource.system());
      builder.pretendMinPartHoursPassed();
      try (BuilderFile file = BuilderFile.open(builders.resolve(name + ".builder"))) {
        RingFile.write(rings.resolve(name + ".ring.gz"), builder.toWrittenRing());
        file.save(builder);
      }
    }
  }

  private JsonNode plan(String... weights) throws IOException {
    return Json.MAPPER.<JsonNode>valueToTree(plans.plan("object", List.of(weights)));
  }

  private JsonNode apply(JsonNode seen, String... weights) throws IOException, Refused {
    RingOrder order =
        new RingOrder(
            "object", List.of(weights), seen.path("version").asLong(), seen.path("moving").asInt());
    return Json.MAPPER.<JsonNode>valueToTree(plans.apply(order, "admin:admin"));
  }

  private void save(RingBuilder builder) throws Exception {
    try (BuilderFile file = BuilderFile.open(builders.resolve("object.builder"))) {
      file.save(builder);
    }
  }

  private RingBuilder builder() throws Exception {
    return BuilderFile.read(builders.resolve("object.builder"));
  }

  @Test
  void aChangeIsSavedAndReachesAllServers() throws Exception {
    JsonNode seen = plan("2:50");
    assertThat(seen.path("obstacle").isNull()).as(seen.toString()).isTrue();
    assertThat(seen.path("moving").asInt()).isPositive();
    JsonNode done = apply(seen, "2:50");
    assertThat(done.path("missing")).isEmpty();
    long version = done.path("version").asLong();
    assertThat(version).isGreaterThan(seen.path("version").asLong());
    assertThat(node.version("object")).isEqualTo(version);
    assertThat(cluster.inbox().rings().get("object").loaded().ring().version()).isEqualTo(version);
    assertThat(builder().partitionsOn(new DeviceId(2)))
        .isEqualTo(seen.path("devices").path(2).path("planned").asInt());
    assertThat(Files.list(builders.resolve("backups"))).hasSize(2);
    assertThat(plan().path("moving").asInt()).as("all of it is done").isZero();
  }

  @Test
  void aSecondChangeWaitsUntilDataIsInItsPlace() throws Exception {
    apply(plan("2:50"), "2:50");
    RingBuilder free = builder();
    free.pretendMinPartHoursPassed();
    save(free);
    byte[] before = Files.readAllBytes(builders.resolve("object.builder"));
    JsonNode seen = plan("3:10");
    assertThatThrownBy(() -> apply(seen, "3:10"))
        .isInstanceOf(Refused.class)
        .hasMessageContaining("data still moves")
        .hasMessageContaining(node.address());
    assertThat(Files.readAllBytes(builders.resolve("object.builder"))).isEqualTo(before);
    node.ring("object").settled(node.ring("object").previous());
    assertThat(apply(seen, "3:10").path("missing")).isEmpty();
  }

  /// It was off during the last change, and may still have to move data.
  @Test
  void aServerWithAnOlderRingGetsThePresentOneFirst() throws Exception {
    RingBuilder changed = builder();
    changed.setWeight(new DeviceId(2), 50);
    changed.rebalance(1, InstantSource.system());
    changed.pretendMinPartHoursPassed();
    try (BuilderFile file = BuilderFile.open(builders.resolve("object.builder"))) {
      file.saveWithRing(changed);
    }
    GivenRing ring = GivenRing.read(builders.resolve("object.ring.gz"));
    cluster.inbox().take("object", ring.content(), ring.seal(cluster.ringSeal()));
    JsonNode seen = plan("3:10");
    assertThatThrownBy(() -> apply(seen, "3:10"))
        .isInstanceOf(Refused.class)
        .hasMessageContaining(node.address() + " has an older ring");
    assertThat(plan("3:10")).isEqualTo(seen);

    // Its other rings have the same versions as those here, but are not the same.
    JsonNode pushed = Json.MAPPER.<JsonNode>valueToTree(plans.push("admin:admin"));
    assertThat(pushed.path("missing")).hasSize(2).allMatch(one -> one.asString("").contains("409"));
    assertThat(node.version("object")).isEqualTo(ring.ring().version());
    assertThat(Json.MAPPER.<JsonNode>valueToTree(plans.push("admin:admin"))).isEqualTo(pushed);
  }

  @Test
  void anOlderRingIsNotPushed() throws Exception {
    RingBuilder changed = builder();
    changed.setWeight(new DeviceId(2), 50);
    changed.rebalance(1, InstantSource.system());
    try (BuilderFile file = BuilderFile.open(builders.resolve("object.builder"))) {
      file.saveWithRing(changed);
    }
    GivenRing ring = GivenRing.read(builders.resolve("object.ring.gz"));
    node.inbox().take("object", ring.content(), ring.seal(cluster.ringSeal()));
    assertThatThrownBy(() -> plans.push("admin:admin"))
        .isInstanceOf(Refused.class)
        .hasMessageContaining(node.address() + " has a newer ring object than this proxy");
  }

  @Test
  void aRingArrivesAlthoughItsBuilderCannotBeBackedUp() throws Exception {
    Files.writeString(builders.resolve("backups"), "a file, not a directory");
    JsonNode done = apply(plan("2:50"), "2:50");
    assertThat(node.version("object")).isEqualTo(done.path("version").asLong());
  }

  @Test
  void whoeverSawAnotherRingIsRefused() throws Exception {
    JsonNode seen = plan("2:50");
    assertThatThrownBy(() -> apply(seen, "2:10"))
        .isInstanceOf(Refused.class)
        .hasMessageContaining("changed since you looked");
    apply(seen, "2:50");
    assertThatThrownBy(() -> apply(seen, "2:50"))
        .isInstanceOf(Refused.class)
        .hasMessageContaining("changed since you looked");
    // Copies that have just moved stay for an hour.
    assertThatThrownBy(() -> apply(plan("2:50"), "2:50"))
        .isInstanceOf(Refused.class)
        .hasMessageContaining("Nothing would move");
  }

  @Test
  void onlyTheBuilderOfTheRingInForceIsUsed() throws Exception {
    JsonNode seen = plan("2:50");
    Path file = builders.resolve("object.builder");
    RingBuilder changed = builder();
    changed.setReplicas(2.5);
    save(changed);
    refused(seen, "has changes that are not in force yet");
    changed.setReplicas(3);
    changed.setWeight(new DeviceId(1), 70);
    save(changed);
    refused(seen, "has changes that are not in force yet");
    Files.writeString(file, "no builder");
    refused(seen, file.toString());
    Files.delete(file);
    refused(seen, "there is no builder file");
    plans = new RingPlans(cluster, Optional.empty(), InstantSource.system());
    refused(seen, "this proxy has no builder files");
  }

  private void refused(JsonNode seen, String reason) throws IOException {
    JsonNode plan = plan("2:50");
    assertThat(plan.path("obstacle").asString("")).contains(reason);
    assertThat(plan.path("commands")).as("the way without the console").hasSize(3);
    assertThatThrownBy(() -> apply(seen, "2:50"))
        .isInstanceOf(Refused.class)
        .hasMessageContaining(reason);
  }

  @Test
  void withoutAnyServerNothingChanges() throws Exception {
    JsonNode seen = plan("2:50");
    node.server().close();
    assertThatThrownBy(() -> apply(seen, "2:50"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no storage server answers");
    assertThat(plan("2:50")).isEqualTo(seen);
  }
}
