package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.martlet.common.ring.Ring;
import org.martlet.control.status.ClusterStatus.Device;
import org.martlet.control.status.ClusterStatus.DiskSize;

class SharedFileSystemsTest {
  private static final int[][] THREE = {{0, 0}, {1, 1}, {2, 2}};

  /// @param fileSystems of each device
  private static List<List<String>> together(Ring ring, String... fileSystems) {
    List<Device> devices =
        ring.devices().stream()
            .map(
                one ->
                    Samples.device(
                        one.address(),
                        one.device(),
                        "online",
                        new DiskSize(9, 1, 8, 0.1, fileSystems[one.id().value()])))
            .toList();
    return SharedFileSystems.of(devices, List.of(ring)).stream()
        .map(sharing -> sharing.stream().map(Device::device).toList())
        .toList();
  }

  @Test
  void replicasOnOneFileSystemAreFound() {
    Ring ring = CopiesOnlineTest.ring(THREE, 1, 1, 1);
    assertThat(together(ring, "a", "a", "a")).containsExactly(List.of("d0", "d1", "d2"));
    assertThat(together(ring, "a", "b", "a")).containsExactly(List.of("d0", "d2"));
    assertThat(together(ring, "a", "b", "c")).isEmpty();
    assertThat(together(ring, "", "", "")).as("unknown ones").isEmpty();
  }

  @Test
  void machinesMayNameTheirFileSystemsAlike() {
    assertThat(together(CopiesOnlineTest.ring(THREE, 1, 2, 3), "a", "a", "a")).isEmpty();
  }

  @Test
  void directoriesWithDifferentPartitionsMayShareOne() {
    Ring ring = CopiesOnlineTest.ring(new int[][] {{0, 1}, {2, 3}}, 1, 1, 2, 2);
    assertThat(together(ring, "a", "a", "a", "a")).isEmpty();
  }
}
