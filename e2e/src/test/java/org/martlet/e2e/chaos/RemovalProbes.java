package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.http.Body;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.ring.Ring;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.chaos.FragmentCensus.Placed;

/// When fragments go, and when they stay. Another body that has gone shows that a sweep is over.
abstract class RemovalProbes {
  static final Erasure ERASURE = new Erasure(1, new Scheme(2, 2), 5, 2);

  private static final int LOST_NODE = 1;

  private final ProbeCluster cluster;

  RemovalProbes(ProbeCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void aBodyGoesWhenAllReplicasOfItsRecordAgreeAndNobodyReadsIt() throws Exception {
    cluster.awaitVotes();
    cluster.does(201, "PUT", "/coded", "X-Storage-Policy", ClusterFiles.policyName(1));
    Ring ring = cluster.files().ring(ERASURE.ringName());
    String read =
        name(
            "read",
            each -> ring.primaries(ring.partition(hash(each))).getFirst().zone() == LOST_NODE);
    String undecided = name("undecided", this::hasRecordOnLostNode);
    String decided = name("decided", each -> !hasRecordOnLostNode(each));
    // More than all buffers on its way take.
    byte[] large = put(read, 48 << 20);
    for (String name : List.of(undecided, decided, "deleted", "overwritten", "overwritten")) {
      put(name, 300_000);
    }
    try (FragmentCensus census = new FragmentCensus(cluster.backend());
        InputStream download = new ProxyClient(cluster.url(1)).download("/coded/" + read)) {
      leaveRemains(census.on(ring.primaries(ring.partition(hash("failed"))).getFirst()));
      cluster.does(204, "DELETE", "/coded/" + read);
      cluster.does(204, "DELETE", "/coded/deleted");
      awaitFragments(census, "deleted", 0);
      awaitFragments(census, "overwritten", 3);

      cluster.node(LOST_NODE).kill();
      cluster.does(204, "DELETE", "/coded/" + undecided);
      cluster.does(204, "DELETE", "/coded/" + decided);
      awaitFragments(census, decided, 0);
      assertThat(fragments(census, read)).as("under a read").hasSize(3);
      assertThat(Arrays.mismatch(download.readAllBytes(), large)).isEqualTo(-1);
      assertThat(fragments(census, undecided)).as("while a replica is away").hasSize(3);

      cluster.startAll();
      Waiting.await(
          "the end of all garbage",
          ProbeCluster.PATIENCE,
          () -> census.stored(device -> true).size() <= 4);
      assertThat(census.differences()).isEmpty();
      assertThat(census.bodies()).isOne();
    }
  }

  private byte[] put(String name, int size) throws IOException {
    byte[] body = new byte[size];
    new Random(size).nextBytes(body);
    cluster.does(201, "PUT", "/coded/" + name, body);
    return body;
  }

  /// As a proxy does that dies before it writes the record.
  private static void leaveRemains(DeviceFragments device) throws ReplicaFault {
    byte[] fragment = new byte[1000];
    CRC32C crc = new CRC32C();
    crc.update(fragment);
    Instant now = Instant.now();
    var body =
        new CodedBody(
            BodyId.create(now, new Random(1)),
            1,
            1,
            ERASURE.scheme(),
            2000,
            0,
            Collections.nCopies(4, (int) crc.getValue()),
            now.plusSeconds(1));
    assertThat(device.write(path("failed"), body, 0, Body.of(fragment))).isTrue();
  }

  private static void awaitFragments(FragmentCensus census, String name, int count) {
    Waiting.await(
        count + " fragments of " + name,
        ProbeCluster.PATIENCE,
        () -> fragments(census, name).size() == count);
  }

  /// On the three nodes that stay.
  private static List<Placed> fragments(FragmentCensus census, String name)
      throws IOException, ReplicaFault {
    return census.stored(device -> device.zone() != LOST_NODE).stream()
        .filter(each -> each.name().body().hash().equals(hash(name)))
        .toList();
  }

  private boolean hasRecordOnLostNode(String name) {
    return cluster.nodesOf("/coded/" + name, 1).contains(LOST_NODE);
  }

  private static String name(String prefix, Predicate<String> wanted) {
    return IntStream.range(0, 1000)
        .mapToObj(i -> prefix + i)
        .filter(wanted)
        .findFirst()
        .orElseThrow();
  }

  private static ObjectPath path(String name) {
    return ObjectPath.object(ProxyClient.ACCOUNT, "coded", name);
  }

  private static ObjectHash hash(String name) {
    return new PathHasher("", ClusterFiles.HASH_SUFFIX).hash(path(name));
  }
}
