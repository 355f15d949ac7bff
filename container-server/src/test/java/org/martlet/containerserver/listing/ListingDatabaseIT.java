package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.kv.InMemoryKeyValues;

class ListingDatabaseIT {
  private static final RealDisk DISK = new RealDisk();

  @TempDir private Path device;
  private Instant now = Instant.parse("2026-12-24T10:00:00Z");

  private void start() throws IOException {
    var files = new ListingDatabase(DISK, new InMemoryKeyValues(new PowerSwitch()), () -> now);
    files.open(device, ManifestSeal.NONE);
    files.tidy(device);
  }

  @Test
  void aCorruptDatabaseIsMovedAsideAndRemovedAMonthLater() throws IOException {
    Path listings = Files.createDirectory(device.resolve(ListingDatabase.DIRECTORY));
    Files.writeString(listings.resolve("000009.sst"), "rows");
    Files.createDirectory(device.resolve("listings.corrupt-by-hand"));
    new CorruptionMark(DISK, device).set();

    start();
    assertThat(listings).doesNotExist();
    assertThat(ListingDatabase.movedAside(DISK, device)).isEqualTo(1);

    now = now.plus(Duration.ofDays(29));
    start();
    assertThat(ListingDatabase.movedAside(DISK, device)).isEqualTo(1);

    now = now.plus(Duration.ofDays(2));
    start();
    assertThat(ListingDatabase.movedAside(DISK, device)).isZero();
    assertThat(DISK.list(device)).containsExactly("listings.corrupt-by-hand");
  }
}
