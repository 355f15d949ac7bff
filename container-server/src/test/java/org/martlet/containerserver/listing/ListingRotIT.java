package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.containerserver.listing.Listings.at;
import static org.martlet.containerserver.listing.Listings.await;
import static org.martlet.containerserver.listing.Listings.container;
import static org.martlet.containerserver.listing.Listings.deleted;
import static org.martlet.containerserver.listing.Listings.row;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Digest;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.MetadataUpdate;
import org.martlet.containerserver.listing.row.Totals;

/// Rot in the files of a real listing database, of which one half is in tables and the other in the
/// write-ahead log: a listing is whole, or its database is moved aside and marked as lost.
///
/// `-Drot.offsets=500` turns over that many bytes of each file.
@Tag("engine")
class ListingRotIT {
  private static final int OFFSETS = Integer.getInteger("rot.offsets", 2);
  private static final int CHANGES = 20;
  private static final ListingId ID = container("c");
  private static final State NOTHING = new State(List.of(), Totals.NONE, List.of());

  /// What a listing says, and what it tells its replicas.
  private record State(List<ListingRow> rows, Totals totals, List<Digest> leaves) {}

  private enum Outcome {
    SERVED,

    REFUSED,
    STARTED_EMPTY
  }

  private final KeyValueEngine databases =
      new KeyValueEngine(new KeyValueConfig(ByteSize.ofMiB(64), ByteSize.ofMiB(16), 2, 64));

  private final Set<Outcome> seen = new HashSet<>();
  @TempDir private Path directory;
  private Path template;
  private State newest = NOTHING;
  private int copies;

  @BeforeEach
  void fill() throws Exception {
    template = Files.createDirectory(directory.resolve("template"));
    fill(0);
    fill(CHANGES);
    // What was in the log goes into tables when the database is opened.
    fill(2 * CHANGES);
  }

  private void note(ListingStore store) throws Exception {
    newest = state(store);
  }

  private void fill(int first) throws Exception {
    try (ListingStore store = open(template)) {
      Containers containers = new Containers(store, MetadataLimits.DEFAULT);
      await(containers.put(ID, OptionalInt.empty(), 0, MetadataUpdate.none(at(1))));
      note(store);
      for (int n = first; n < first + CHANGES; n++) {
        merge(containers, row("object-" + n, n + 2, n));
        note(store);
        if (n % 3 == 2) {
          merge(containers, deleted("object-" + (n - 1), n + 2));
          note(store);
        }
      }
    }
  }

  @AfterEach
  void closeDatabases() {
    databases.close();
  }

  private static void merge(Containers containers, ListingRow row) {
    assertThat(
            await(
                containers.merge(
                    List.of(new Containers.Rows(ID, List.of(row), OptionalInt.empty())))))
        .containsExactly(true);
  }

  private ListingStore open(Path device) throws IOException {
    return ListingStore.open(
        device, new RealDisk(), databases, Listings.PATIENT, Listings.environment());
  }

  private static State state(ListingStore store) throws Exception {
    ListingReader<ListingRow> reader =
        new Containers(store, MetadataLimits.DEFAULT).list(ID, ListingQuery.first(1000));
    List<ListingRow> rows =
        Listings.entries(reader).stream()
            .map(entry -> ((Listed.Item<ListingRow>) entry).row())
            .toList();
    if (reader.state().info() == null) {
      return NOTHING;
    }
    return new State(rows, reader.state().totals(), store.digests().nameLeaves(ID));
  }

  @Test
  void noRottenByteOfAnyFileMakesAWrongListing() throws Exception {
    for (Path file : files()) {
      int size = (int) Files.size(template.resolve(file));
      int places = Math.min(OFFSETS, size);
      for (int n = 0; n < places; n++) {
        int offset = (int) ((long) size * n / places);
        check(file + ", byte " + offset, damaged(file, bytes -> flip(bytes, offset)));
      }
    }
    assertThat(seen).contains(Outcome.SERVED, Outcome.STARTED_EMPTY);
  }

  @Test
  void noFileThatIsCutShortOrEmptyOrMissingMakesAWrongListing() throws Exception {
    for (Path file : files()) {
      int size = (int) Files.size(template.resolve(file));
      for (int quarters = 0; quarters < 4; quarters++) {
        int left = (int) ((long) size * quarters / 4);
        check(left + " bytes of " + file, damaged(file, bytes -> Arrays.copyOf(bytes, left)));
      }
      check("zeros in " + file, damaged(file, bytes -> new byte[bytes.length]));
      Path device = copy();
      Files.delete(device.resolve(file));
      check("without " + file, device);
    }
    assertThat(seen).contains(Outcome.SERVED, Outcome.STARTED_EMPTY);
  }

  /// A server that is killed notes no checksum of the manifest.
  @Test
  void noManifestThatIsCutShortAfterACrashMakesAWrongListing() throws Exception {
    SettingsLog log = new SettingsLog(new RealDisk(), template.resolve("settings.log"));
    SettingsLog.Header sealed = log.header().orElseThrow();
    try (DiskFile file = log.disk().openForWrite(log.path())) {
      SettingsLog.write(
          file, new SettingsLog.Header(sealed.length(), sealed.sequence(), ManifestSeal.NONE));
    }
    Path manifest = Path.of("listings/MANIFEST-%06d".formatted(sealed.manifest().number()));

    // The second half has the tables of the last start, family by family.
    for (int part = 24; part <= 48; part++) {
      int left = (int) (sealed.manifest().length() * part / 48);
      check(left + " bytes", damaged(manifest, bytes -> Arrays.copyOf(bytes, left)));
    }

    assertThat(seen).contains(Outcome.SERVED, Outcome.STARTED_EMPTY);
  }

  /// The table of rows has many blocks here, so that the opening does not meet the damage.
  @Test
  @Tag("short")
  void rowsInARottenBlockAreNotCountedAsNew() throws Exception {
    List<Containers.Rows> changes =
        IntStream.range(0, 4000)
            .mapToObj(n -> row("many-" + n, 5, n))
            .gather(Gatherers.windowFixed(100))
            .map(rows -> new Containers.Rows(ID, rows, OptionalInt.empty()))
            .toList();
    Totals totals;
    try (ListingStore store = open(template)) {
      await(new Containers(store, MetadataLimits.DEFAULT).merge(changes));
      totals = state(store).totals();
    }
    open(template).close();
    Path table =
        Collections.max(
            files().stream().filter(file -> file.toString().endsWith(".sst")).toList(),
            Comparator.comparing(file -> template.resolve(file).toFile().length()));
    Path device = damaged(table, bytes -> flip(bytes, bytes.length / 2));

    try (ListingStore store = open(device)) {
      Containers containers = new Containers(store, MetadataLimits.DEFAULT);
      assertThat(containers.list(ID, ListingQuery.first(1)).state().totals()).isEqualTo(totals);

      assertThatThrownBy(() -> await(containers.merge(changes)))
          .hasStackTraceContaining("the listing database is corrupt");
    }
    assertThat(outcome("opened again", device)).isEqualTo(Outcome.STARTED_EMPTY);
  }

  private interface Damage {
    byte[] of(byte[] bytes);
  }

  private static byte[] flip(byte[] bytes, int offset) {
    bytes[offset] ^= 0x10;
    return bytes;
  }

  /// The files of the database, relative to the device.
  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(template.resolve(ListingDatabase.DIRECTORY))) {
      List<Path> found = files.map(template::relativize).sorted().toList();
      assertThat(found.toString())
          .contains(".sst")
          .contains(".log")
          .contains("MANIFEST")
          .contains("CURRENT");
      return found;
    }
  }

  private Path damaged(Path file, Damage damage) throws IOException {
    Path device = copy();
    Path path = device.resolve(file);
    Files.write(path, damage.of(Files.readAllBytes(path)));
    return device;
  }

  private Path copy() throws IOException {
    Path to = directory.resolve("copy-" + copies++);
    try (Stream<Path> all = Files.walk(template)) {
      all.forEach(path -> copy(path, to.resolve(template.relativize(path))));
    }
    return to;
  }

  private static void copy(Path from, Path to) {
    try {
      Files.copy(from, to);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void check(String what, Path device) throws Exception {
    Outcome outcome = outcome(what, device);
    seen.add(outcome);
    if (outcome == Outcome.REFUSED) {
      assertThat(device.resolve(CorruptionMark.NAME)).as(what).exists();
      assertThat(outcome(what + ", opened again", device)).isEqualTo(Outcome.STARTED_EMPTY);
    }
  }

  /// Opens the device, reads all, and goes on if that is possible.
  private Outcome outcome(String what, Path device) throws Exception {
    try (ListingStore store = open(device)) {
      State found = state(store);
      boolean emptied = movedAside(device);
      assertThat(found).as(what).isEqualTo(emptied ? NOTHING : newest);
      assertThat(store.loss().isSet()).as(what).isEqualTo(emptied);
      Containers containers = new Containers(store, MetadataLimits.DEFAULT);
      await(containers.put(ID, OptionalInt.empty(), 0, MetadataUpdate.none(at(1))));
      merge(containers, row("afterwards", 1000, 1));
      assertThat(state(store).rows()).as(what).hasSize(found.rows().size() + 1);
      if (emptied) {
        return Outcome.STARTED_EMPTY;
      }
      return Outcome.SERVED;
    } catch (ListingFault e) {
      assertThat(e.kind()).as(what).isEqualTo(ListingFault.Kind.OFFLINE);
      return Outcome.REFUSED;
    }
  }

  private static boolean movedAside(Path device) throws IOException {
    try (Stream<Path> files = Files.list(device)) {
      return files.anyMatch(file -> file.toString().contains("listings.corrupt-"));
    }
  }
}
