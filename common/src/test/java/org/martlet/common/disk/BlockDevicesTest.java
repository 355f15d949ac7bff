package org.martlet.common.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockDevicesTest {
  @TempDir Path sysfs;

  private Path disk(String name, int rotational, String vendor) throws IOException {
    Path disk = sysfs.resolve("devices/block/" + name);
    Files.createDirectories(disk.resolve("slaves"));
    Files.writeString(
        Files.createDirectory(disk.resolve("queue")).resolve("rotational"), rotational + "\n");
    if (vendor != null) {
      Files.writeString(
          Files.createDirectory(disk.resolve("device")).resolve("vendor"), vendor + "   \n");
    }
    return disk;
  }

  private static Path partitionOf(Path disk) throws IOException {
    Path partition = Files.createDirectory(disk.resolve(disk.getFileName() + "1"));
    Files.writeString(partition.resolve("partition"), "1\n");
    return partition;
  }

  private Path stacked(String name, Path... below) throws IOException {
    Path upper = disk(name, 1, null);
    for (Path lower : below) {
      Files.createSymbolicLink(upper.resolve("slaves/" + lower.getFileName()), lower);
    }
    return upper;
  }

  /// Lets the temporary directory seem to be on this device.
  private DiskKind kindOn(Path device) throws IOException {
    BlockDevices devices = new BlockDevices(sysfs);
    Path entry = devices.numbered((Long) Files.getAttribute(sysfs, "unix:dev"));
    Files.createDirectories(entry.getParent());
    Files.deleteIfExists(entry);
    Files.createSymbolicLink(entry, device);
    return devices.kindOf(sysfs);
  }

  @ParameterizedTest
  @CsvSource({
    "sda, 1, ATA, HDD",
    "sda, 0, ATA, SSD",
    "nvme0n1, 0, , SSD",
    "loop3, 1, , HDD",
    "vda, 1, 0x1af4, SSD",
    "sdb, 1, QEMU, SSD",
    "sdb, 1, IET, SSD"
  })
  void aDiskAndItsPartitionsAreOfOneKind(String name, int rotational, String vendor, DiskKind kind)
      throws IOException {
    Path disk = disk(name, rotational, vendor);
    assertThat(kindOn(disk)).isEqualTo(kind);
    assertThat(kindOn(partitionOf(disk))).isEqualTo(kind);
  }

  @Test
  void aStackRotatesIfAnyDiskBelowItDoes() throws IOException {
    Path virtual = partitionOf(disk("vda", 1, null));
    Path raid = stacked("md0", virtual, partitionOf(disk("sda", 1, "SEAGATE")));
    assertThat(kindOn(stacked("dm-0", raid))).isEqualTo(DiskKind.HDD);
    assertThat(kindOn(stacked("dm-1", virtual))).isEqualTo(DiskKind.SSD);
  }

  @Test
  void whatIsNotKnownIsNoHardDisk() {
    assertThat(new BlockDevices(sysfs).kindOf(sysfs)).isEqualTo(DiskKind.SSD);
    assertThat(BlockDevices.SYSTEM.kindOf(sysfs.resolve("missing"))).isEqualTo(DiskKind.SSD);
  }

  @Test
  void numbersOverAByteAreTakenApartAsByTheCLibrary() {
    assertThat(new BlockDevices(sysfs).numbered(0x11032c)).hasFileName("259:300");
  }

  @Test
  void theSourceOfAMountIsFoundWithoutItsNodeInDev() throws IOException {
    Path all = Files.createDirectories(sysfs.resolve("class/block"));
    Path plain = Files.createSymbolicLink(all.resolve("sdzz"), disk("sdzz", 1, "ATA"));
    Path mapped = Files.createSymbolicLink(all.resolve("dm-7"), stacked("dm-7", plain));
    Files.writeString(Files.createDirectory(mapped.resolve("dm")).resolve("name"), "vault\n");

    assertThat(new BlockDevices(sysfs).named("/dev/sdzz")).isEqualTo(plain);
    assertThat(new BlockDevices(sysfs).named("/dev/mapper/vault")).isEqualTo(mapped);
  }
}
