package org.martlet.launcher.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.disk.HomeBays;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.launcher.serve.Setup;

class NewDiskTest {
  @Test
  void aReplacedDiskGetsTheNewestFormatThoughTheFileHasAnOlderOne(@TempDir Path root)
      throws IOException {
    Home home = new Home(root.resolve("home"));
    Path second = root.resolve("d2");
    Setup.found(home, Network.ALONE, Optional.empty(), List.of(root.resolve("d1"), second));
    home.write(
        home.clusterFile(),
        Files.readString(home.clusterFile()).replace("[cluster]", "[cluster]\nformat = 1"));
    Files.move(second, root.resolve("dead"));

    new HomeBays(home).take(Files.createDirectory(second), Optional.empty());

    assertThat(
            DeviceIdentity.read(new RealDisk(), second, home.machine().cluster()).formatVersion())
        .isEqualTo(DeviceIdentity.FORMAT_VERSION);
  }
}
