package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskOperation;
import org.martlet.common.disk.FaultyDisk;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.model.ByteSize;
import org.martlet.common.recon.QuarantineReport;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.volume.VolumeDirectory;

class QuarantineTest {
  private static final Path ROOT = Path.of("/srv/d1");
  private static final Path DIRECTORY = ROOT.resolve("quarantine");
  private static final Instant BEGIN = Instant.parse("2026-03-01T00:00:00Z");
  private static final String BLOB = "blob-00000000000000";

  private final CrashDisk disk = new CrashDisk(new PowerSwitch(), DIRECTORY, ROOT.resolve("blobs"));
  private final FaultyDisk faults = new FaultyDisk(disk);
  private Instant now = BEGIN;
  private final Quarantine quarantine =
      new Quarantine(
          "quarantine-d1",
          faults,
          DIRECTORY,
          () -> now,
          new DeviceStoreConfig.Quarantine(
              Duration.ofDays(30), new ByteSize(1000), Duration.ofDays(1)),
          () -> false,
          new LogGaps(
              faults,
              DIRECTORY,
              new VolumeDirectory(faults, ROOT.resolve("volumes"), new UUID(0, 0)),
              BEGIN));

  @BeforeEach
  void useTheClock() {
    disk.clock(() -> now);
  }

  private void make(Path file, int bytes) throws IOException {
    try (DiskFile made = disk.create(file)) {
      made.write(ByteBuffer.allocate(bytes), 0);
    }
  }

  /// As the device does it: what is damaged may have been written long ago.
  private void moveIn(String name, int bytes) throws IOException {
    Path damaged = ROOT.resolve("blobs").resolve(name);
    make(damaged, bytes);
    disk.rename(damaged, DIRECTORY.resolve(name));
  }

  private void pass(Duration time) {
    now = now.plus(time);
  }

  private void cleanAfterCheck() {
    quarantine.checked(Duration.ZERO);
    quarantine.clean();
  }

  @Test
  void whatMayBeTheLastCopyWaitsForACheckThatBeganLater() throws IOException {
    pass(Duration.ofDays(1));
    moveIn(BLOB + "01", 5000);
    moveIn("log-00000001-0000000000000400", 10);
    disk.createDirectory(DIRECTORY.resolve("stale-" + now.toEpochMilli()));
    disk.createDirectory(DIRECTORY.resolve("index-" + now.toEpochMilli()));
    pass(Duration.ofDays(100));

    quarantine.clean();
    assertThat(left()).hasSize(3).noneMatch(name -> name.startsWith("index-"));
    quarantine.checked(Duration.ofDays(101));
    quarantine.clean();
    assertThat(left()).hasSize(3);

    quarantine.checked(Duration.ofDays(99));
    quarantine.clean();
    assertThat(left()).isEmpty();
  }

  @Test
  void anOldCheckSaysNothingAboutTheOtherReplicasOfToday() throws IOException {
    moveIn(BLOB + "01", 10);
    pass(Duration.ofDays(1));
    cleanAfterCheck();
    pass(Duration.ofDays(30));

    quarantine.clean();
    assertThat(left()).hasSize(1);

    cleanAfterCheck();
    assertThat(left()).isEmpty();
  }

  private List<String> left() throws IOException {
    return disk.list(DIRECTORY);
  }

  @Test
  void whatWasMovedThereLongAgoIsRemoved() throws IOException {
    moveIn(BLOB + "01", 10);
    moveIn("0000000a.vol", 20);
    pass(Duration.ofDays(20));
    moveIn(BLOB + "02", 30);

    cleanAfterCheck();
    assertThat(quarantine.report()).isEqualTo(new QuarantineReport(3, 60, 0));
    pass(Duration.ofDays(11));
    cleanAfterCheck();

    assertThat(left()).containsExactly(BLOB + "02");
    assertThat(quarantine.report()).isEqualTo(new QuarantineReport(1, 30, 0));
  }

  @Test
  void whereThereIsTooMuchTheOldestIsRemovedAfterThreeDays() throws IOException {
    moveIn(BLOB + "03", 400);
    pass(Duration.ofHours(1));
    moveIn(BLOB + "01", 400);
    pass(Duration.ofHours(1));
    moveIn(BLOB + "02", 400);

    cleanAfterCheck();
    assertThat(left()).as("perhaps the last copies").hasSize(3);
    pass(Duration.ofDays(3));
    cleanAfterCheck();

    assertThat(left()).containsExactly(BLOB + "01", BLOB + "02");
  }

  @Test
  void wholeDirectoriesGoWithAllThatIsInThem() throws IOException {
    Path index = DIRECTORY.resolve("index-" + now.toEpochMilli());
    disk.createDirectory(index);
    make(index.resolve("CURRENT"), 16);
    Path stale = DIRECTORY.resolve("stale-" + now.toEpochMilli());
    disk.createDirectory(stale);
    disk.createDirectory(stale.resolve("blobs"));
    disk.createDirectory(stale.resolve("blobs/01"));
    make(stale.resolve("blobs/01/0000000000000001"), 5000);

    cleanAfterCheck();
    assertThat(left()).as("an operator's is not limited by size").hasSize(2);
    assertThat(quarantine.report()).isEqualTo(new QuarantineReport(2, 5016, 0));
    pass(Duration.ofDays(31));
    cleanAfterCheck();

    assertThat(left()).isEmpty();
    assertThat(disk.exists(ROOT.resolve("blobs"))).isTrue();
  }

  @Test
  void whatMartletDidNotPutThereStays() throws IOException {
    make(DIRECTORY.resolve("notes.txt"), 5000);
    make(DIRECTORY.resolve("index-2"), 1);
    disk.createDirectory(DIRECTORY.resolve("rescued"));
    make(DIRECTORY.resolve("rescued/blob-0000000000000001"), 1);
    pass(Duration.ofDays(1000));

    cleanAfterCheck();

    assertThat(left()).containsExactly("index-2", "notes.txt", "rescued");
    assertThat(disk.list(DIRECTORY.resolve("rescued"))).hasSize(1);
    assertThat(quarantine.report()).isEqualTo(new QuarantineReport(0, 0, 0));
  }

  @Test
  void aDiskThatFailsIsTriedAgain() throws IOException {
    moveIn(BLOB + "01", 10);
    pass(Duration.ofDays(31));
    faults.inject(DiskOperation.DELETE, FaultyDisk.Fault.IO_ERROR);

    cleanAfterCheck();
    assertThat(left()).hasSize(1);
    cleanAfterCheck();

    assertThat(left()).isEmpty();
  }
}
