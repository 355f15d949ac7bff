package org.martlet.e2e.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.Ext4Image;

@Tag("handbook")
class HostsIT {
  @Test
  void machinesDoNotKeepTheDiskOfAnotherTestFromComingBack(@TempDir Path work) throws IOException {
    Optional<String> missing = Hosts.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    try (Ext4Image disk =
            Ext4Image.create(work.resolve("disk.img"), work.resolve("disk"), 16 << 20, "defaults");
        Hosts machines = Hosts.start(work, List.of())) {
      disk.cutPower();
      disk.unmount();
      disk.mount();
      assertThat(Files.writeString(disk.mountPoint().resolve("file"), "back")).hasContent("back");
    }
  }
}
