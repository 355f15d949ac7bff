package org.martlet.common.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.SpaceGauge.Level;
import org.martlet.common.runtime.ManualClock;

/// The last room of a disk: its ballast, and its reserve of inodes.
class BallastTest {
  private static final Path ROOT = Path.of("/d");
  private static final int FILE_BYTES = 100_000;
  private static final long TERABYTE = 1L << 40;

  private final CrashDisk files = new CrashDisk(new PowerSwitch(), ROOT);
  private final FaultyDisk disk = new FaultyDisk(files);
  private final ManualClock clock = new ManualClock();
  private final SpaceGauge gauge = new SpaceGauge(disk, ROOT, SpaceMarks.DEFAULT, clock);

  private void makeBallast() throws IOException {
    files.createDirectory(ROOT.resolve(Ballast.DIRECTORY));
    for (int n = 0; n < Ballast.FILES; n++) {
      try (DiskFile file = files.create(ROOT.resolve(Ballast.DIRECTORY).resolve("" + n))) {
        file.write(ByteBuffer.allocate(FILE_BYTES), 0);
      }
    }
  }

  private int left() throws IOException {
    return files.list(ROOT.resolve(Ballast.DIRECTORY)).size();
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
  void onlyWaysOutGetBallastAndDeletionsLeaveHalfOfItToCompaction() throws IOException {
    makeBallast();
    leaveNoByte();
    assertThat(gauge.level()).isEqualTo(Level.FULL);
    assertThat(gauge.letIn(SpaceUse.SERVICE, 1)).isFalse();
    assertThat(left()).isEqualTo(Ballast.FILES);

    for (int n = 1; n <= Ballast.FILES / 2; n++) {
      leaveNoByte();
      assertThat(gauge.letIn(SpaceUse.DELETION, 0)).isTrue();
      assertThat(left()).isEqualTo(Ballast.FILES - n);
    }

    leaveNoByte();
    assertThat(gauge.letIn(SpaceUse.DELETION, 0)).isFalse();
    assertThat(gauge.makeRoom(1_000_000)).isBetween(1_000_000L, 1_100_000L);
  }

  @Test
  void aFullQuotaThatTheFileSystemDoesNotShowGetsBallastToo() throws IOException {
    makeBallast();
    gauge.level();
    gauge.foundFull();

    assertThat(gauge.letIn(SpaceUse.DELETION, 0)).isTrue();
    assertThat(left()).isEqualTo(Ballast.FILES - 1);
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
    Ballast ballast = new Ballast(new RealDisk(), root);
    ballast.refill();
    ballast.release(5, 0, 0);
    assertThat(root.resolve("ballast/47")).doesNotExist();

    ballast.refill();

    try (Stream<Path> made = Files.list(root.resolve(Ballast.DIRECTORY))) {
      assertThat(made).hasSize(Ballast.FILES).allMatch(file -> file.toFile().length() > 100_000);
    }
  }
}
