package org.martlet.common.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.SpaceGauge.Level;
import org.martlet.common.runtime.ManualClock;

/// The last room of a disk: its reserve files, and its reserve of inodes.
class ReserveFilesTest {
  private static final Path ROOT = Path.of("/d");
  private static final int FILE_BYTES = 100_000;
  private static final long TERABYTE = 1L << 40;

  private final CrashDisk files = new CrashDisk(new PowerSwitch(), ROOT);
  private final FaultyDisk disk = new FaultyDisk(files);
  private final ManualClock clock = new ManualClock();
  private final SpaceGauge gauge = new SpaceGauge(disk, ROOT, SpaceMarks.DEFAULT, clock);

  private void makeReserveFiles() throws IOException {
    files.createDirectory(ROOT.resolve(ReserveFiles.DIRECTORY));
    for (int n = 0; n < ReserveFiles.FILES; n++) {
      try (DiskFile file = files.create(ROOT.resolve(ReserveFiles.DIRECTORY).resolve("" + n))) {
        file.write(ByteBuffer.allocate(FILE_BYTES), 0);
      }
    }
  }

  private int left() throws IOException {
    return files.list(ROOT.resolve(ReserveFiles.DIRECTORY)).size();
  }

  private void leaveNoByte() throws IOException {
    files.capacity((long) left() * FILE_BYTES);
    clock.advance(Duration.ofSeconds(1));
  }

  private Level levelWith(DiskSpace space) {
    disk.showSpace(ROOT, space);
    clock.advance(Duration.ofSeconds(1));
    return gauge.level();
  }

  @Test
  void onlyWaysOutGetReserveFilesAndDeletionsLeaveHalfOfThemToCompaction() throws IOException {
    makeReserveFiles();
    leaveNoByte();
    assertThat(gauge.level()).isEqualTo(Level.FULL);
    assertThat(gauge.letIn(SpaceUse.SERVICE, 1)).isFalse();
    assertThat(left()).isEqualTo(ReserveFiles.FILES);

    for (int n = 1; n <= ReserveFiles.FILES / 2; n++) {
      leaveNoByte();
      assertThat(gauge.letIn(SpaceUse.DELETION, 0)).isTrue();
      assertThat(left()).isEqualTo(ReserveFiles.FILES - n);
    }

    leaveNoByte();
    assertThat(gauge.letIn(SpaceUse.DELETION, 0)).isFalse();
    assertThat(gauge.makeRoom(1_000_000)).isBetween(1_000_000L, 1_100_000L);
  }

  @Test
  void markersStopAtTheirAllowanceUntilTheDiskHasHadRoom() {
    long total = 100L << 30;
    for (int round = 0; round < 2; round++) {
      levelWith(new DiskSpace(total / 2, total));
      levelWith(new DiskSpace(total / 200, total));
      int mebibytes = 0;
      while (mebibytes < 200 && gauge.letIn(SpaceUse.MARKER, 1 << 20)) {
        mebibytes++;
      }

      assertThat(mebibytes).as("a tenth of 0.9 %").isEqualTo(93);
      assertThat(gauge.letIn(SpaceUse.SERVICE, 1 << 20)).isTrue();
    }
  }

  @Test
  void aFloodOfMarkersLeavesReserveFilesToAllLaterUses() throws IOException {
    makeReserveFiles();
    for (SpaceUse use : List.of(SpaceUse.MARKER, SpaceUse.CLEANUP, SpaceUse.DELETION)) {
      int before = left();
      do {
        leaveNoByte();
      } while (gauge.letIn(use, 0));
      assertThat(left()).as(use.name()).isLessThan(before);
    }
    assertThat(left()).isEqualTo(ReserveFiles.FILES / 2);
  }

  @Test
  void aFullQuotaThatTheFileSystemDoesNotShowGetsReserveFilesToo() throws IOException {
    makeReserveFiles();
    gauge.level();
    gauge.foundFull();

    assertThat(gauge.letIn(SpaceUse.DELETION, 0)).isTrue();
    assertThat(left()).isEqualTo(ReserveFiles.FILES - 1);
  }

  @Test
  void aLargeDiskTakesDeletionsFarBelowItsHardReserveAlsoInTheBlocksOfRoot() {
    assertThat(levelWith(new DiskSpace(2 << 20, TERABYTE))).isEqualTo(Level.FULL);
    assertThat(gauge.hasRoom(SpaceUse.SERVICE, 0)).isFalse();
    assertThat(gauge.hasRoom(SpaceUse.CLEANUP, 1000)).isTrue();

    assertThat(levelWith(new DiskSpace(0, TERABYTE, 2 << 20, 0, 0))).isEqualTo(Level.FULL);
    assertThat(gauge.hasRoom(SpaceUse.DELETION, 0)).isTrue();
  }

  @Test
  void bodiesStopAtTheReserveOfInodesIfTheFileSystemCountsThem() {
    assertThat(levelWith(new DiskSpace(TERABYTE, TERABYTE, 0, 0, 0))).isEqualTo(Level.AMPLE);
    assertThat(gauge.letInFile(SpaceUse.DATA)).isTrue();
    assertThat(levelWith(new DiskSpace(TERABYTE, TERABYTE, 0, 120, 400))).isEqualTo(Level.AMPLE);

    int admitted = 0;
    while (admitted < 400 && gauge.letInFile(SpaceUse.DATA)) {
      disk.showSpace(ROOT, new DiskSpace(TERABYTE, TERABYTE, 0, 120 - ++admitted, 400));
    }

    assertThat(admitted).as("within one second").isBetween(19, 21);
    assertThat(gauge.level()).isEqualTo(Level.LOW);
    assertThat(gauge.hasRoom(SpaceUse.METADATA, 1)).isTrue();
    assertThat(levelWith(new DiskSpace(TERABYTE, TERABYTE, 0, 0, 400))).isEqualTo(Level.FULL);
    assertThat(gauge.hasRoom(SpaceUse.DELETION, 0)).isTrue();
  }

  @Test
  void tenantsLeaveTheDatabasesTheirRoomIfThatIsMoreThanTheReserve() {
    gauge.leaveToDatabases(10 << 20);

    assertThat(levelWith(new DiskSpace(8 << 20, 200 << 20))).isEqualTo(Level.LOW);
    assertThat(gauge.hasRoom(SpaceUse.METADATA, 4 << 20)).isFalse();
    assertThat(gauge.hasRoom(SpaceUse.DELETION, 7 << 20)).isTrue();
  }

  @Test
  void aRealDiskMakesTheMissingFilesAgain(@TempDir Path root) throws IOException {
    ReserveFiles reserveFiles = new ReserveFiles(new RealDisk(), root);
    reserveFiles.refill();
    reserveFiles.release(5, 0, 0);
    assertThat(root.resolve("ballast/47")).doesNotExist();

    reserveFiles.refill();

    try (Stream<Path> made = Files.list(root.resolve(ReserveFiles.DIRECTORY))) {
      assertThat(made)
          .hasSize(ReserveFiles.FILES)
          .allMatch(file -> file.toFile().length() > 100_000);
    }
  }
}
