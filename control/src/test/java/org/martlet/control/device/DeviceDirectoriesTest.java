package org.martlet.control.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.operator.UserMistake;

class DeviceDirectoriesTest {
  /// A mount point that every Linux has.
  private static final Path MOUNTED = Path.of("/proc");

  @TempDir private Path root;

  @BeforeEach
  void makeUnmounted() throws IOException {
    Files.createDirectory(root.resolve("unmounted"));
    Files.createDirectory(root.resolve(".hidden"));
    Files.writeString(root.resolve("file"), "no device");
  }

  private void check(List<String> names, boolean mountCheck) {
    DeviceDirectories.check(new ServedDevices(root, names, mountCheck, RejoinRule.DEFAULT));
  }

  private Sight sight(String name, boolean mountCheck) throws IOException {
    return new Lookout(
            new ServedDevices(root, List.of(), mountCheck, RejoinRule.DEFAULT),
            name,
            new RealDisk(),
            "c1")
        .look();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void leavesOutADirectoryOnWhichNoDiskIsMounted() throws IOException {
    Files.createSymbolicLink(root.resolve("mounted"), MOUNTED);
    UUID id = UUID.randomUUID();
    DeviceIdentity.create(new RealDisk(), root.resolve("unmounted"), "c1", id);

    check(List.of(), true);
    assertThat(sight("unmounted", true))
        .isEqualTo(new Sight.NoDevice("no disk is mounted on " + root.resolve("unmounted")));
    assertThat(sight("unmounted", false))
        .isEqualTo(new Sight.Device(id, root.resolve("unmounted")));
    assertThat(sight("file", false)).isEqualTo(new Sight.Nothing());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void leavesOutADeviceWhoseDirectoryCannotBeReached() throws IOException {
    Files.createSymbolicLink(root.resolve("mounted"), MOUNTED);
    Files.createSymbolicLink(root.resolve("broken"), root.resolve("nowhere"));

    check(List.of(), true);
    assertThat(sight("broken", true)).isInstanceOf(Sight.NoDevice.class);
  }

  @Test
  void refusesToStartWithoutAnyMountedDisk() {
    assertThatThrownBy(() -> check(List.of(), true))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining("unmounted")
        .hasMessageContaining("mount_check = false");
  }

  @Test
  void takesPlainDirectoriesWhereMountsAreNotChecked() {
    assertThatCode(() -> check(List.of("unmounted"), false)).doesNotThrowAnyException();
  }

  @Test
  void refusesADeviceThatIsNotThere() {
    assertThatThrownBy(() -> check(List.of("d9"), false))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining("device d9 is not in");
  }
}
