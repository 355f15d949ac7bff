package org.martlet.control.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.FastName;
import org.martlet.common.disk.RealDisk;

class FastDirectoriesTest {
  @TempDir Path work;

  @Test
  void onlyDatabasesThatNoDiskCanWantGoAndOnlyAfterAMonth() throws IOException {
    RealDisk files = new RealDisk();
    MachineDisk there =
        new MachineDisk("d1", Files.createDirectory(work.resolve("d1")), UUID.randomUUID());
    MachineDisk unmounted = new MachineDisk("d2", work.resolve("d2"), UUID.randomUUID());
    DeviceIdentity.create(files, there.path(), "c", there.device());
    Machine machine =
        new Machine(
            UUID.randomUUID(),
            "c",
            Network.ALONE,
            Optional.empty(),
            List.of(there, unmounted),
            List.of(work));
    Path own = machine.fastDirectories().getFirst();
    Path used = base(own, there.device(), 1);
    Database.LISTINGS.setBase(files, there.path(), used);
    Path awaited = base(own, unmounted.device(), 1);
    Path foreign = Files.createDirectory(own.resolve("notes"));
    List<Path> unused = List.of(base(own, there.device(), 2), base(own, UUID.randomUUID(), 1));

    FastDirectories.tidy(machine, Instant.now().plus(Duration.ofDays(29)));
    assertThat(unused).allMatch(Files::exists);
    FastDirectories.tidy(machine, Instant.now().plus(Duration.ofDays(31)));
    assertThat(unused).noneMatch(Files::exists);
    assertThat(List.of(used, awaited, foreign)).allMatch(Files::exists);
    assertThat(MachineFile.parse(MachineFile.text(machine))).isEqualTo(machine);
  }

  private static Path base(Path own, UUID device, long copy) throws IOException {
    Path base = own.resolve(new FastName(device, Database.LISTINGS, copy).toString());
    Files.createFile(Files.createDirectories(base.resolve("listings")).resolve("CURRENT"));
    return base;
  }

  @Test
  void aDirectoryOnADiskIsNoFastDrive() throws IOException {
    Path disk = work.resolve("d1");
    Path inside = Files.createDirectories(disk.resolve("ssd"));
    assertThatThrownBy(() -> FastDirectories.check(List.of(inside), List.of(disk)))
        .hasMessageContaining("would fail with it");
  }
}
