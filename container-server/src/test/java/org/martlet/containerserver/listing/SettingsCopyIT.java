package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.model.ByteSize;
import org.martlet.containerserver.listing.replica.Restoration;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.MetadataUpdate;

/// The copy of the settings beside a real listing database.
class SettingsCopyIT {
  private static final ListingId ID = Listings.container("c");
  private static final String FIELD = "x-container-meta-a";

  private final KeyValueEngine databases =
      new KeyValueEngine(new KeyValueConfig(ByteSize.ofMiB(16), ByteSize.ofMiB(8), 2, 64));
  @TempDir private Path device;

  @AfterEach
  void close() {
    databases.close();
  }

  private ListingStore open() throws IOException {
    return ListingStore.open(
        device, new RealDisk(), databases, Listings.PATIENT, Listings.environment());
  }

  private static void set(ListingStore store, ListingId id, int time, String value) {
    Listings.await(
        new Containers(store, MetadataLimits.DEFAULT)
            .put(
                id,
                OptionalInt.empty(),
                0,
                new MetadataUpdate(Listings.at(time), new TreeMap<>(Map.of(FIELD, value)))));
  }

  private ListingStore restored() throws IOException {
    MoreFiles.deleteRecursively(device.resolve("listings"), RecursiveDeleteOption.ALLOW_INSECURE);
    ListingStore store = open();
    assertThat(store.loss().isSet()).isTrue();
    new Restoration(store).settings();
    return store;
  }

  @Test
  void itStaysSmallAndHasNoDroppedListing() throws Exception {
    ListingId dropped = Listings.container("dropped");
    try (ListingStore store = open()) {
      set(store, dropped, 1, "any");
      for (int time = 1; time <= 200; time++) {
        set(store, ID, time, "x".repeat(3000) + time);
      }
      Listings.await(
          store.submit(
              transaction -> {
                transaction.drop(dropped);
                return true;
              }));
    }
    assertThat(Files.size(device.resolve("settings.log"))).isLessThan(300_000);
    try (ListingStore store = restored()) {
      assertThat(store.state(ID).info().metadata().get(FIELD).value()).endsWith("x200");
      assertThat(store.state(dropped).info()).isNull();
    }
  }

  @Test
  void anOldCorruptDatabaseStaysWhileTheListingsAreLost() throws Exception {
    Path aside = Files.createDirectory(device.resolve("listings.corrupt-1000"));
    open().close();
    try (ListingStore store = open()) {
      assertThat(aside).exists();
      store.loss().clear();
    }
    open().close();
    assertThat(aside).doesNotExist();
  }

  /// An earlier release changes the database alone.
  @Test
  void aCopyThatHasMissedChangesIsWrittenAnew() throws Exception {
    try (ListingStore store = open()) {
      set(store, ID, 1, "old");
    }
    byte[] old = Files.readAllBytes(device.resolve("settings.log"));
    try (ListingStore store = open()) {
      set(store, ID, 2, "new");
    }
    Files.write(device.resolve("settings.log"), old);
    open().close();
    try (ListingStore store = restored()) {
      assertThat(store.state(ID).info().metadata().get(FIELD).value()).isEqualTo("new");
    }
  }

  @Test
  void noDamagedCopyPassesAsWhole() throws Exception {
    try (ListingStore store = open()) {
      set(store, ID, 1, "old");
      set(store, ID, 2, "new");
    }
    SettingsLog log = new SettingsLog(new RealDisk(), device.resolve("settings.log"));
    List<SettingsLog.Entry> entries = new ArrayList<>();
    assertThat(log.read((position, entry) -> entries.add(entry))).isTrue();
    byte[] sound = Files.readAllBytes(log.path());

    Random random = new Random(1);
    for (int at = 0; at < sound.length; at++) {
      byte[] changed = sound.clone();
      changed[at] ^= (byte) random.nextInt(1, 256);
      for (byte[] damaged : List.of(changed, Arrays.copyOf(sound, at))) {
        Files.write(log.path(), damaged);
        assertThat(log.read((position, entry) -> assertThat(entry).isIn(entries))).isFalse();
      }
    }
    try (ListingStore store = restored()) {
      assertThat(store.closed()).containsExactly(ID.path());
      assertThat(store.state(ID).info().metadata()).isEmpty();
    }
  }

  @Test
  void aGoldenCopyIsRead() throws Exception {
    try (var golden = getClass().getResourceAsStream("/golden-settings-1/settings.log")) {
      Files.copy(golden, device.resolve("settings.log"));
    }
    Files.createDirectory(device.resolve("listings"));
    try (ListingStore store = restored()) {
      assertThat(store.closed()).isEmpty();
      assertThat(store.state(ID).info().metadata().get(FIELD).value()).isEqualTo("new");
    }
  }
}
