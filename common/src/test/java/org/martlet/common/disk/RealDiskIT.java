package org.martlet.common.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RealDiskIT extends DiskContract {
  @TempDir private Path root;
  private final Disk disk = new RealDisk();

  @Override
  Disk disk() {
    return disk;
  }

  @Override
  Path root() {
    return root;
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void knowsTheTextOfAFullDevice() throws Exception {
    try (DiskFile file = disk.openForWrite(Path.of("/dev/full"))) {
      assertThatThrownBy(() -> file.write(ByteBuffer.allocate(10), 0))
          .isInstanceOf(DiskFull.class)
          .hasMessage("write /dev/full: No space left on device");
    }
  }

  @Test
  void callsAnInterruptABrokenRuleAndNotADiskFault() throws Exception {
    try (DiskFile file = disk.create(root.resolve("f"))) {
      Thread.currentThread().interrupt();

      assertThatThrownBy(() -> file.read(ByteBuffer.allocate(1), 0))
          .isInstanceOf(IllegalStateException.class);
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void aLinkToADirectoryIsNone() throws Exception {
    Path directory = Files.createDirectory(root.resolve("directory"));
    Path link = Files.createSymbolicLink(root.resolve("link"), directory);

    assertThat(disk.entry(directory).directory()).isTrue();
    assertThat(disk.entry(link).directory()).isFalse();
  }

  @Test
  void anOldFileHasChangedWhenItWasRenamed() throws Exception {
    Path file = Files.write(root.resolve("f"), new byte[7]);
    Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));

    disk.rename(file, root.resolve("g"));

    DiskEntry entry = disk.entry(root.resolve("g"));
    assertThat(entry.bytes()).isEqualTo(7);
    assertThat(entry.changed()).isAfter(Instant.now().minus(Duration.ofDays(1)));
  }

  @Test
  void aSecondAttemptInThisProcessDoesNotGiveTheLockToOtherProcesses() throws Exception {
    Path file = root.resolve("lock");
    try (DiskLock lock = disk.tryLock(file).orElseThrow()) {
      assertThat(lock).isNotNull();
      assertThat(LockHolder.isFreeForOthers(file)).as("locked").isFalse();
      assertThat(disk.tryLock(file)).isEmpty();
      Path otherName = Files.createSymbolicLink(root.resolve("link"), file);
      assertThat(disk.tryLock(otherName)).isEmpty();
      assertThat(LockHolder.isFreeForOthers(file)).as("still locked").isFalse();
    }
    assertThat(LockHolder.isFreeForOthers(file)).as("released").isTrue();
    disk.tryLock(file).orElseThrow().close();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void writebackBeginsWithoutHarmToTheOpenFile() throws Exception {
    Path path = root.resolve("f");
    try (DiskFile file = disk.create(path)) {
      file.write(ByteBuffer.wrap(new byte[] {1, 2}), 0);

      assertThat(Writeback.begin(path, 0, 2)).isTrue();
      assertThat(Writeback.begin(path, -1, 2)).isFalse();
      assertThat(Writeback.begin(root.resolve("missing"), 0, 2)).isFalse();

      file.write(ByteBuffer.wrap(new byte[] {3}), 2);
      file.force(false);
    }
    assertThat(path).hasBinaryContent(new byte[] {1, 2, 3});
  }

  /// Not even root can open the file of a running program for writing.
  @Test
  @EnabledOnOs(OS.LINUX)
  void aReaderLocksAFileThatCannotBeWritten() throws Exception {
    Path file = Path.of("/proc/self/exe");

    try (DiskLock lock = disk.tryLockForReading(file).orElseThrow()) {
      assertThat(disk.tryLock(file)).isEmpty();
    }
  }
}
