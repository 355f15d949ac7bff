package org.martlet.launcher.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.machine.Disks;

class FreshVolumesTest {
  @TempDir Path volume;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lost+found",
        ".snapshot",
        "~snapshot",
        "#snapshot",
        ".zfs",
        "@eaDir",
        "#recycle",
        "@Recycle",
        ".DS_Store",
        "._.DS_Store",
        ".Trash-1000",
        "aquota.user",
        "System Volume Information",
        "$RECYCLE.BIN"
      })
  void whatAFileServerPutsOnAVolumeIsNoData(String name) throws IOException {
    Path entry = Files.createDirectory(volume.resolve(name));
    Disks.checkNew(List.of(volume));
    DeviceIdentity.create(new RealDisk(), volume, "cluster", UUID.randomUUID());
    assertThat(DeviceIdentity.isUsed(new RealDisk(), volume)).isFalse();
    assertThat(DeviceDirectories.mayBeDevice(entry)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {".minio.sys", ".git", "snapshot", "volumes", "recycle"})
  void anythingElseIs(String name) throws IOException {
    Files.createDirectory(volume.resolve(name));
    assertThatThrownBy(() -> Disks.checkNew(List.of(volume))).hasMessageContaining(name);
  }
}
