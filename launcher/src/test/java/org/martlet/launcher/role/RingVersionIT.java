package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.listing.HttpListingReplica;
import org.martlet.replicator.run.Space;

class RingVersionIT extends NodeCase {
  RingVersionIT() {
    super("");
  }

  @Override
  void adapt() throws Exception {
    writeRing("container", 7, 2, 0);
  }

  @Test
  void aReplicatorLearnsWhichRingItsPeerHas() throws Exception {
    RingDevice peer = devices.place(ObjectPath.container("a", "c")).primaries().getFirst();
    Duration patience = Duration.ofMinutes(1);
    var wire =
        new CallEnvironment(
            runtime.client(),
            cluster.signature(runtime.clock()),
            new Timeouts(patience, patience, patience),
            Budget.unlimited());
    var replica =
        new HttpListingReplica(
            new DeviceCalls(wire, new Endpoint(peer.ip(), peer.port()), peer.device()));

    assertThat(replica.ringVersion(Space.CONTAINERS)).isEqualTo(7);
    assertThat(replica.ringVersion(Space.objects(1))).isOne();
    assertThat(replica.previousRings(Space.CONTAINERS, 7)).hasValue(0);
    assertThat(replica.previousRings(Space.CONTAINERS, 8)).isEmpty();

    // The device d2 does not exist, so this move never ends.
    writeRing("container", 8, 3, 0, 2);
    cluster.checkRings();
    assertThat(replica.previousRings(Space.CONTAINERS, 8)).hasValue(1);
  }
}
