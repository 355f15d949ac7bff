package org.martlet.containerserver.listing.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.at;
import static org.martlet.containerserver.listing.Listings.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.FieldName;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.Listings;
import org.martlet.containerserver.listing.row.AgeEntry;
import org.martlet.containerserver.listing.row.AgeKind;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.MetadataUpdate;
import org.martlet.containerserver.listing.row.VersionKey;

/// Old versions and delete markers by age, against a model that remembers when each was replaced.
@Tag("slow")
class OlderRowsTest {
  private static final ListingId ID = Listings.container("c");
  private static final Duration TIME = Duration.ofSeconds(30);
  private static final long DAY = Days.SECONDS * Timestamp.TICKS_PER_SECOND;
  private static final List<String> NAMES = List.of("a", "a/b", "a\u0001", "b");

  private final Map<String, Version> versions = new TreeMap<>();
  private Listings listings;
  private ListingWork work;
  private long now = 1;

  /// @param moment zero for what was written without versioning
  /// @param replaced when another took its place; null while it is current
  private record Version(
      String name,
      Timestamp moment,
      Timestamp written,
      boolean marker,
      @Nullable Timestamp replaced) {
    String key() {
      return VersionKey.of(name, moment);
    }

    Version replacedAt(@Nullable Timestamp at) {
      return new Version(name, moment, written, marker, at);
    }
  }

  @BeforeEach
  void create() throws Exception {
    listings = Listings.empty();
    work = new ListingWork(listings.store());
    await(listings.containers().put(ID, OptionalInt.empty(), 0, MetadataUpdate.none(at(now++))));
    rules("id=a");
  }

  @AfterEach
  void close() {
    listings.close();
  }

  private void rules(String value) {
    Map<String, String> values = Map.of(FieldName.lower(ListingAttributes.LIFECYCLE), value);
    MetadataUpdate update = new MetadataUpdate(at(now++), new TreeMap<>(values));
    await(listings.containers().post(ID, update, false));
    assertThat(await(work.indexAges(ID.path(), TIME))).isTrue();
  }

  private void merge(List<ListingRow> rows) {
    await(listings.containers().merge(List.of(new Containers.Rows(ID, rows, OptionalInt.empty()))));
  }

  private static ListingRow row(Version version) {
    Timestamp at = version.written();
    ListedVersion listed = new ListedVersion(version.moment(), Timestamp.ZERO, version.marker());
    long size = version.marker() ? 0 : 5;
    return new ListingRow(version.name(), at, at, at, version.marker(), size, "", "", 0, listed);
  }

  private Optional<Version> current(String name) {
    return versions.values().stream()
        .filter(version -> version.name().equals(name))
        .max(Comparator.comparing(Version::written));
  }

  private ListingRow write(String name, boolean versioned, boolean marker) {
    Timestamp at = at(now);
    current(name).ifPresent(old -> versions.put(old.key(), old.replacedAt(at)));
    Version written = new Version(name, versioned ? at : Timestamp.ZERO, at, marker, null);
    versions.put(written.key(), written);
    return row(written);
  }

  private ListingRow remove(Version version) {
    versions.remove(version.key());
    current(version.name()).ifPresent(next -> versions.put(next.key(), next.replacedAt(null)));
    Timestamp at = at(now);
    ListedVersion listed = new ListedVersion(version.moment(), Timestamp.ZERO, false);
    return new ListingRow(version.name(), at, at, at, true, 0, "", "", 0, listed);
  }

  /// @param any whether it may also remove a current version, so that an old one takes its place
  private ListingRow change(Random random, boolean any) {
    now += random.nextLong(DAY / 2);
    List<Version> all =
        versions.values().stream().filter(version -> any || version.replaced() != null).toList();
    if (random.nextInt(4) == 0 && !all.isEmpty()) {
      return remove(all.get(random.nextInt(all.size())));
    }
    String name = NAMES.get(random.nextInt(NAMES.size()));
    return write(name, random.nextInt(5) > 0, random.nextInt(4) == 0);
  }

  private static AgedRows.Wanted wanted(AgeKind kind, int newer, long last) {
    return new AgedRows.Wanted(new AgedRows.Part(kind, newer), 0, last, "a", 0, 9, false, 0);
  }

  private List<String> found(AgedRows.Wanted wanted) throws Exception {
    List<String> found = new ArrayList<>();
    Optional<AgedRows.Position> from = Optional.of(new AgedRows.Position(0, ""));
    while (from.isPresent()) {
      AgedRows.Page page = work.agedRows(ID.path(), wanted, from.get(), 3, TIME).orElseThrow();
      page.entries().stream().map(AgeEntry::row).forEach(found::add);
      from = page.next();
    }
    for (String key : found) {
      assertThat(work.isAged(ID.path(), wanted, key)).contains(true);
    }
    return found;
  }

  private boolean isDue(Version version, int newer, long last) {
    Timestamp replaced = version.replaced();
    return version.name().startsWith("a")
        && replaced != null
        && Days.of(replaced) <= last
        && versions.values().stream()
                .filter(other -> other.name().equals(version.name()) && other.replaced() != null)
                .filter(other -> other.written().isAfter(version.written()) && !other.marker())
                .count()
            >= newer;
  }

  private List<String> due(int newer, long last) {
    return versions.values().stream()
        .filter(version -> isDue(version, newer, last))
        .map(Version::key)
        .toList();
  }

  private List<String> alone(long last) {
    return versions.values().stream()
        .filter(version -> version.name().startsWith("a") && version.marker())
        .filter(version -> Days.of(version.written()) <= last)
        .filter(
            version ->
                versions.values().stream()
                        .filter(other -> other.name().equals(version.name()))
                        .count()
                    == 1)
        .map(Version::key)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void ageCountsFromWhenAVersionWasReplaced(long seed) throws Exception {
    Random random = new Random(seed);
    for (int step = 0; step < 150; step++) {
      merge(List.of(change(random, true)));
      long last = Days.of(at(now)) - random.nextInt(20);
      int newer = random.nextInt(4);
      assertThat(found(wanted(AgeKind.OLDER, newer, last)))
          .as("step %d, %d newer", step, newer)
          .containsExactlyInAnyOrderElementsOf(due(newer, last));
      assertThat(found(wanted(AgeKind.MARKER, 0, last)))
          .containsExactlyInAnyOrderElementsOf(alone(last));
    }
  }

  /// Rows that come in any order and in heaps, and an index that is made anew: an age may then
  /// count from a later moment, but never from an earlier one.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void nothingIsDueTooEarlyWhateverComesLate(long seed) throws Exception {
    Random random = new Random(seed);
    for (int round = 0; round < 30; round++) {
      List<ListingRow> rows = new ArrayList<>();
      for (int i = random.nextInt(8); i >= 0; i--) {
        rows.add(change(random, false));
      }
      Collections.shuffle(rows, random);
      int cut = random.nextInt(rows.size());
      merge(rows.subList(0, cut));
      if (random.nextInt(4) == 0) {
        rules("");
        rules("id=" + round);
      }
      merge(rows.subList(cut, rows.size()));
      long last = Days.of(at(now)) - random.nextInt(20);
      assertThat(due(1, last)).containsAll(found(wanted(AgeKind.OLDER, 1, last)));
      assertThat(found(wanted(AgeKind.MARKER, 0, last)))
          .containsExactlyInAnyOrderElementsOf(alone(last));
    }
  }

  @Test
  void anIndexThatIsMadeLaterKnowsWhenVersionsWereReplaced() throws Exception {
    rules("");
    for (int i = 0; i < 5; i++) {
      merge(List.of(write("a", true, false)));
      now += DAY;
    }
    rules("id=b");
    long today = Days.of(at(now));
    for (long last = today - 7; last <= today; last++) {
      assertThat(found(wanted(AgeKind.OLDER, 0, last)))
          .containsExactlyInAnyOrderElementsOf(due(0, last));
    }
  }

  /// The clock of a rule's delete marker is older than the moment at which the rule wrote it.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aVersionThatARuleHidIsAsOldAsThat(boolean isIndexedLater) throws Exception {
    if (isIndexedLater) {
      rules("");
    }
    Timestamp written = at(now);
    merge(List.of(write("a", true, false)));
    long today = Days.of(written) + 9;
    Timestamp hidden = Days.removal(written, today);
    merge(List.of(row(new Version("a", hidden, hidden, true, null))));
    if (isIndexedLater) {
      rules("id=d");
    }
    assertThat(found(wanted(AgeKind.OLDER, 0, today - 1))).isEmpty();
    assertThat(found(wanted(AgeKind.OLDER, 0, today))).containsExactly(VersionKey.of("a", written));
  }

  /// Swift's API can make an old version current again.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aVersionThatWasCurrentAgainIsYoung(boolean isIndexedLater) throws Exception {
    if (isIndexedLater) {
      rules("");
    }
    Timestamp first = at(now);
    merge(List.of(write("a", true, false)));
    now += DAY;
    merge(List.of(write("a", true, false)));
    now += 10 * DAY;
    Timestamp at = at(now);
    merge(
        List.of(new ListingRow("a", at, at, at, true, 0, "", "", 0, ListedVersion.choice(first))));
    now += 10 * DAY;
    merge(List.of(write("a", true, false)));
    if (isIndexedLater) {
      rules("id=c");
    }
    long today = Days.of(at(now));
    assertThat(found(wanted(AgeKind.OLDER, 0, today - 1)))
        .doesNotContain(VersionKey.of("a", first));
    assertThat(found(wanted(AgeKind.OLDER, 0, today))).contains(VersionKey.of("a", first));
  }
}
