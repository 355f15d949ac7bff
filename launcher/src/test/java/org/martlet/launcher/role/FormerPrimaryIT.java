package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.background.backend.Place;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.replication.ListingSummary;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.ProcessLog;

/// A ring moves the second of two partitions from another server to `d2`. That server stays in the
/// ring, and serves nothing until the test gives it a report.
@Tag("repair")
class FormerPrimaryIT extends NodeCase {
  private static final List<String> RINGS = List.of("object", "container");
  private static final String SETTLED =
      """
      {"paused": false, "holdings": [], "fragments": [], "repairs": [], "services": [],
       "waiting_part_bytes": 0, "rings": {"object": RING, "container": RING}}
      """
          .replace(
              "RING",
              """
              {"version": 2, "departed": [], "former_servers": [], "settled": true,
               "complete": true, "newcomers": false}
              """);

  private HttpServer former;

  FormerPrimaryIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    former = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    serve("/", 503, "cut off");
    former.start();
    createDevice("d2");
    for (String name : RINGS) {
      writeRing(name, 1, 3, 0, 1, 2);
    }
  }

  @AfterAll
  void stopTheFormerPrimary() {
    former.stop(0);
  }

  @Test
  void aStorageProcessKeepsDeletionsUntilTheFormerPrimaryHasHandedOver() throws Exception {
    Place resting = in(0);
    Place moved = in(1);
    move();
    Waiting.await("its own part", () -> rings().noneMatch(RingHolder::mayHaveNewcomers));

    deleteLongAgo(resting);
    deleteLongAgo(moved);
    awaitPurge(resting);
    stopServers();
    startServers();
    assertThat(hasTombstone(moved)).isTrue();
    assertThat(hasRow(moved)).isTrue();

    stopServers();
    serve(ReplicationReport.PATH, 200, SETTLED);
    endTheMoveWithoutAProxy();
    startServers();
    awaitPurge(moved);
  }

  private void endTheMoveWithoutAProxy() throws Exception {
    cluster = ServerFiles.cluster(root.resolve("cluster.toml"));
    try (Running alone = new Running()) {
      var memory = new KeyValueConfig(ByteSize.ofMiB(16), ByteSize.ofMiB(8), 2, 64);
      var audit = AuditConfig.DEFAULT.orIn(root.resolve("audit"));
      runtime = alone.add("runtime", new SharedRuntime(memory, cluster, ProcessLog.quiet(), audit));
      StorageNode.start(root, cluster, runtime, alone);
      Waiting.await(
          "the end of the move", () -> RINGS.stream().map(this::previous).noneMatch(Files::exists));
    }
  }

  private void serve(String path, int status, String body) {
    former.createContext(
        path,
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
  }

  private Stream<RingHolder> rings() {
    return RINGS.stream().map(name -> cluster.inbox().rings().get(name).holder());
  }

  private Path previous(String ring) {
    return root.resolve(ring + ".ring.gz.previous");
  }

  private void move() throws Exception {
    stopServers();
    for (String name : RINGS) {
      Path file = root.resolve(name + ".ring.gz");
      List<RingDevice> all = new ArrayList<>(RingFile.read(file).devices());
      all.add(
          RingDevice.of(
              new DeviceId(3), 1, 3, "127.0.0.1", former.getAddress().getPort(), "d3", 1));
      RingFile.write(previous(name), Ring.of(1, all, new int[][] {{0, 0}, {1, 1}, {2, 3}}, 1));
      RingFile.write(file, Ring.of(1, all, new int[][] {{0, 0}, {1, 1}, {2, 2}}, 2));
    }
    startServers();
  }

  /// A name in a new bucket; both lie in the partition.
  private Place in(int partition) throws ReplicaFault {
    for (int n = 0; ; n++) {
      Place object = devices.place(ObjectPath.object("AUTH_test", "c" + n, "o"), 0);
      if (Stream.of(object, devices.place(bucketOf(object)))
          .allMatch(place -> place.placement().partition().value() == partition)) {
        send("PUT", bucketOf(object), "");
        return object;
      }
    }
  }

  private static ObjectPath bucketOf(Place object) {
    return ObjectPath.container("AUTH_test", object.path().container());
  }

  private void deleteLongAgo(Place object) {
    Timestamp at = Timestamp.of(Instant.now().minus(Duration.ofDays(30)));
    for (RingDevice device : object.primaries()) {
      changeOn(device, object, new DeviceCommand.Delete(Versioning.NEVER).at(at));
    }
  }

  /// A server purges once after its start.
  private void awaitPurge(Place object) throws Exception {
    stopServers();
    startServers();
    Waiting.await("the purge", () -> !hasTombstone(object) && !hasRow(object));
  }

  private boolean hasTombstone(Place object) throws ReplicaFault {
    return !head(object).data().equals(Timestamp.ZERO);
  }

  private boolean hasRow(Place object) throws ReplicaFault {
    var members = devices.cluster().members(bucketOf(object));
    BitSet leaves = new BitSet();
    leaves.set(0, ListingSummary.LEAVES);
    return !members
        .rows(members.placement().members().getFirst(), Duration.ofMinutes(1))
        .rows(members.placement().hash(), leaves, RowSpan.ALL, 1)
        .orElseThrow()
        .rows()
        .isEmpty();
  }
}
