package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// What a device may leave undone because others are full. The local device is number 0.
class FullPeersTest {
  private static final ObjectHash HASH = new ObjectHash(1, 1);

  private static RingDevice device(int id) {
    return RingDevice.of(new DeviceId(id), 1, id, "10.0.0." + id, 6200, "d" + id, 1);
  }

  private static Ring ring(int devices, int... primaries) {
    int[][] rows = Arrays.stream(primaries).mapToObj(id -> new int[] {id}).toArray(int[][]::new);
    return Ring.of(
        0, IntStream.range(0, devices).mapToObj(FullPeersTest::device).toList(), rows, 1);
  }

  private static FullPeers peers(Ring now, Ring... before) {
    return new FullPeers(
        now, new DeviceId(0), List.of(before), Set.of(PeerHealth.label(device(0))));
  }

  @Test
  void aHandoffsCopyCountedForNoMajorityAndMayWait() {
    assertThat(peers(ring(4, 1, 2, 3)).mayWait(HASH, List.of(device(1), device(2), device(3))))
        .isTrue();
  }

  @Test
  void aFormerPrimarysCopyMayWaitOnlyIfNoMajorityIsLost() {
    FullPeers moved = peers(ring(4, 3, 1, 2), ring(4, 0, 1, 2));

    assertThat(moved.mayWait(HASH, List.of(device(3)))).as("two have it").isTrue();
    assertThat(moved.mayWait(HASH, List.of(device(1), device(2)))).as("as many as before").isTrue();
    assertThat(moved.mayWait(HASH, List.of(device(3), device(2)))).as("one of two").isFalse();
  }

  @Test
  void aLostReplicaMustReachAMajority() {
    FullPeers lost = peers(ring(3, 0, 1, 2), ring(4, 0, 1, 3));

    assertThat(lost.needsCopies()).isTrue();
    assertThat(lost.mayCopyLater(HASH, 1)).isTrue();
    assertThat(lost.mayCopyLater(HASH, 2)).isFalse();
    assertThat(peers(ring(3, 0, 1, 2)).mayCopyLater(HASH, 2)).isTrue();
  }

  @Test
  void aDeviceIsSparedBodiesOnlyAfterItHasRefusedMany() {
    FullPeers peers = peers(ring(3, 0, 1, 2));
    DeviceId full = new DeviceId(1);

    peers.refused(full, 1_000);
    assertThat(peers.wouldRefuse(full, 1_000)).isFalse();
    peers.refused(full, 8 << 20);
    assertThat(peers.wouldRefuse(full, 1_000)).isTrue();
    assertThat(peers.wouldRefuse(full, 999)).isFalse();
  }
}
