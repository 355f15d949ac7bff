package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;

/// A write that reached devices long ago.
record OldWrite(Site site, String name, Duration age) {
  /// Each of them has to tell one replica of the listing.
  void toThePrimaries() {
    for (int replica = 0; replica < 3; replica++) {
      send(true, replica);
    }
  }

  MountedMachine toAHandoff() {
    return send(false, 0);
  }

  private MountedMachine send(boolean isPrimary, int number) {
    Cluster cluster = ServerFiles.cluster(site.here().etc().resolve("cluster.toml"));
    Ring ring = cluster.objectRing(cluster.policies().find(0).orElseThrow()).current();
    String path = "/AUTH_main/" + Site.BUCKET + "/" + name;
    PartitionId partition = ring.partition(cluster.hasher().hash(ObjectPath.parseObject(path)));
    RingDevice device =
        ring.devices().stream()
            .filter(one -> ring.isPrimary(partition, one.id()) == isPrimary)
            .skip(number)
            .findFirst()
            .orElseThrow();
    Headers headers =
        new Headers()
            .set("X-Timestamp", Timestamp.of(Instant.now().minus(age)).internal())
            .set("Content-Type", "text/plain");
    try (NodeClient client = new NodeClient(cluster, Duration.ofMinutes(1))) {
      String target = "/" + device.device() + "/" + partition.value() + path;
      Endpoint server = new Endpoint(device.ip(), device.port());
      NodeClient.Answer answer =
          NodeClient.await(client.send(server, "PUT", target, headers, new byte[1]));
      assertThat(answer.status()).as("%s", answer).isEqualTo(201);
    }
    return site.machineAt(device.address());
  }
}
