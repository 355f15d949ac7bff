package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServeBannerTest {
  private static final List<String> MOUNTS =
      List.of(
          "700 600 0:52 / / rw,relatime - overlay overlay rw",
          "701 700 8:1 /var/lib/docker/volumes/%s/_data /data rw - ext4 /dev/sda1 rw"
              .formatted("5f".repeat(32)),
          "702 701 8:17 / /data/disk rw - xfs /dev/sdb1 rw",
          "703 700 8:1 /var/lib/docker/volumes/martlet/_data /data1 rw - ext4 /dev/sda1 rw");

  @ParameterizedTest
  @CsvSource({"/data, true", "/data/d1, true", "/data/disk, false", "/data1, false", "/srv, false"})
  void theInnermostMountTellsWhetherAVolumeIsAnonymous(String directory, boolean isAnonymous) {
    assertThat(ServeBanner.isInAnonymousVolume(Path.of(directory), MOUNTS)).isEqualTo(isAnonymous);
  }
}
