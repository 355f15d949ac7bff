package org.martlet.containerserver.listing.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.at;
import static org.martlet.containerserver.listing.Listings.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.FieldName;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.Listed;
import org.martlet.containerserver.listing.ListingQuery;
import org.martlet.containerserver.listing.ListingReader;
import org.martlet.containerserver.listing.Listings;
import org.martlet.containerserver.listing.row.AgeEntry;
import org.martlet.containerserver.listing.row.AgeKind;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.MetadataUpdate;
import org.martlet.containerserver.listing.row.VersionKey;

/// The index by age against a plain look at all rows.
class AgedRowsTest {
  private static final ListingId ID = Listings.container("c");
  private static final Duration TIME = Duration.ofSeconds(30);
  private static final long DAY = Days.SECONDS * Timestamp.TICKS_PER_SECOND;
  private static final long TODAY = Days.of(at(0));
  private static final List<String> NAMES =
      List.of("a", "log", "log/", "log/1", "log/2", "log0", "log/\uD83D\uDE00", "log/\uFFFD", "z");

  private Listings listings;
  private ListingWork work;
  private long clock = 1;

  @BeforeEach
  void create() throws Exception {
    listings = Listings.empty();
    work = new ListingWork(listings.store());
    await(listings.containers().put(ID, OptionalInt.empty(), 0, MetadataUpdate.none(at(clock++))));
    rules("id=a");
  }

  @AfterEach
  void close() {
    listings.close();
  }

  private void rules(String value) {
    Map<String, String> values = Map.of(FieldName.lower(ListingAttributes.LIFECYCLE), value);
    await(
        listings
            .containers()
            .post(ID, new MetadataUpdate(at(clock++), new TreeMap<>(values)), false));
  }

  private void merge(ListingRow row) {
    await(
        listings
            .containers()
            .merge(List.of(new Containers.Rows(ID, List.of(row), OptionalInt.empty()))));
  }

  private static ListingRow row(String name, long ticks, long size, boolean version) {
    Timestamp at = at(ticks);
    boolean deleted = size == 0;
    Timestamp moment = version ? at : Timestamp.ZERO;
    return new ListingRow(
        name,
        at,
        at,
        at,
        deleted,
        size,
        "",
        "",
        0,
        new ListedVersion(moment, Timestamp.ZERO, version && deleted));
  }

  private List<String> listed(AgedRows.Wanted wanted) throws Exception {
    List<String> found = new ArrayList<>();
    try (ListingReader<ListingRow> reader =
        listings.containers().list(ID, ListingQuery.first(1000))) {
      for (Listed<ListingRow> each : reader.next(1 << 20)) {
        ListingRow row = ((Listed.Item<ListingRow>) each).row();
        long day = Days.of(row.data());
        if (day >= wanted.from()
            && day <= wanted.to()
            && row.name().startsWith(wanted.prefix())
            && row.size() >= wanted.least()
            && row.size() <= wanted.most()) {
          found.add(day + " " + row.name());
        }
      }
    }
    return found;
  }

  private List<String> aged(AgedRows.Wanted wanted, int limit) throws Exception {
    List<String> found = new ArrayList<>();
    Optional<AgedRows.Position> from = Optional.of(new AgedRows.Position(wanted.from(), ""));
    while (from.isPresent()) {
      AgedRows.Page page = work.agedRows(ID.path(), wanted, from.get(), limit, TIME).orElseThrow();
      for (AgeEntry entry : page.entries()) {
        found.add(entry.day() + " " + VersionKey.name(entry.row()));
      }
      from = page.next();
    }
    return found;
  }

  private static AgedRows.Wanted all() {
    return new AgedRows.Wanted(
        AgedRows.Part.CURRENT, 0, TODAY + 100, "", 0, Long.MAX_VALUE, false, 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void findsWhatIsListedWhateverHasChanged(long seed) throws Exception {
    Random random = new Random(seed);
    for (int step = 0; step < 300; step++) {
      switch (random.nextInt(20)) {
        case 0 -> rules(random.nextBoolean() ? "" : "id=" + step);
        case 1 -> await(work.indexAges(ID.path(), Duration.ZERO));
        default -> {
          String name = NAMES.get(random.nextInt(NAMES.size()));
          long ticks = random.nextInt(10) * DAY + random.nextInt(1000);
          merge(row(name, ticks, random.nextInt(4), random.nextInt(5) == 0));
        }
      }
    }
    rules("id=last");
    assertThat(await(work.indexAges(ID.path(), TIME))).isTrue();
    for (String prefix : List.of("", "log", "log/", "log/\uD83D\uDE00", "log/\uFFFD", "zz")) {
      long first = TODAY + random.nextInt(5);
      AgedRows.Wanted wanted =
          new AgedRows.Wanted(
              AgedRows.Part.CURRENT,
              first,
              first + random.nextInt(6),
              prefix,
              random.nextInt(3),
              2,
              false,
              0);
      for (AgedRows.Wanted each :
          List.of(
              wanted,
              new AgedRows.Wanted(AgedRows.Part.CURRENT, 0, TODAY + 20, prefix, 0, 9, false, 0))) {
        assertThat(aged(each, 1 + random.nextInt(3)))
            .as("%s", each)
            .containsExactlyInAnyOrderElementsOf(listed(each));
      }
    }
  }

  /// The row of a large object has the size of its manifest, and the real one beside its type.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLargeObjectHasTheSizeOfItsContent(boolean isIndexedLater) throws Exception {
    if (!isIndexedLater) {
      await(work.indexAges(ID.path(), TIME));
    }
    for (long ticks : List.of(1L, DAY)) {
      Timestamp at = at(ticks);
      ListedVersion version = new ListedVersion(at, Timestamp.ZERO, false);
      String type = "video/mp4;swift_bytes=5000";
      merge(new ListingRow("large", at, at, at, false, 3, "", type, 0, version));
    }
    await(work.indexAges(ID.path(), TIME));
    for (AgeKind kind : List.of(AgeKind.CURRENT, AgeKind.OLDER)) {
      AgedRows.Part part = new AgedRows.Part(kind, 0);
      AgedRows.Wanted small = new AgedRows.Wanted(part, 0, TODAY + 9, "", 0, 4999, false, 0);
      AgedRows.Wanted large = new AgedRows.Wanted(part, 0, TODAY + 9, "", 5000, 5000, false, 0);
      assertThat(aged(small, 10)).as("%s", kind).isEmpty();
      assertThat(aged(large, 10)).as("%s", kind).containsExactly(TODAY + 1 + " large");
    }
    AgedRows.Wanted small =
        new AgedRows.Wanted(
            new AgedRows.Part(AgeKind.OLDER, 0), 0, TODAY + 9, "", 0, 4999, false, 0);
    assertThat(work.isAged(ID.path(), small, VersionKey.of("large", at(1)))).contains(false);
  }

  @Test
  void isNotAnsweredBeforeItIsWhole() throws Exception {
    for (int i = 0; i < AgeIndexing.ROWS + 1; i++) {
      merge(row("o" + i, i, 1, false));
    }
    AgedRows.Position first = new AgedRows.Position(0, "");
    assertThat(work.agedRows(ID.path(), all(), first, 10, TIME)).isEmpty();
    assertThat(await(work.indexAges(ID.path(), Duration.ZERO))).isFalse();
    assertThat(await(work.indexAges(ID.path(), Duration.ZERO))).isFalse();
    merge(row("o0", DAY, 1, false));
    assertThat(work.agedRows(ID.path(), all(), first, 10, TIME)).isEmpty();
    assertThat(await(work.indexAges(ID.path(), Duration.ZERO))).isTrue();
    assertThat(aged(all(), 1000)).hasSize(AgeIndexing.ROWS + 1);
  }

  @Test
  void looksSeldomAtOldDaysThatAreKnown() throws Exception {
    for (int day = 0; day < 100; day++) {
      merge(row("o" + day, day * DAY, 1, false));
    }
    await(work.indexAges(ID.path(), TIME));
    AgedRows.Wanted known =
        new AgedRows.Wanted(AgedRows.Part.CURRENT, 0, TODAY + 99, "o", 0, 9, true, 0);
    assertThat(aged(known, 3).stream().map(found -> found.split(" ")[1]))
        .containsExactly(
            "o3", "o35", "o67", "o92", "o93", "o94", "o95", "o96", "o97", "o98", "o99");
    AgedRows.Wanted late =
        new AgedRows.Wanted(AgedRows.Part.CURRENT, 0, TODAY + 99, "o", 0, 9, true, 2);
    assertThat(aged(late, 3).stream().map(found -> found.split(" ")[1]))
        .as("after two days without a search")
        .startsWith("o1", "o2", "o3", "o33", "o34", "o35", "o65", "o66", "o67", "o92");
  }

  @Test
  void goesWithTheRules() throws Exception {
    merge(row("o", 1, 1, false));
    await(work.indexAges(ID.path(), TIME));
    rules("");
    AgedRows.Position first = new AgedRows.Position(0, "");
    assertThat(work.agedRows(ID.path(), all(), first, 10, TIME)).isEmpty();
    merge(row("o", DAY, 1, false));
    rules("id=again");
    assertThat(work.agedRows(ID.path(), all(), first, 10, TIME)).isEmpty();
    await(work.indexAges(ID.path(), TIME));
    assertThat(aged(all(), 10)).containsExactly(TODAY + 1 + " o");
  }

  @Test
  void aTransitionFindsOnlyBodiesInWarmerClasses() throws Exception {
    for (String name : List.of("", "STANDARD_IA", "GLACIER", "DEEP_ARCHIVE")) {
      merge(row("in" + name, 1, 0, true));
      for (Timestamp at : List.of(at(3), at(5))) {
        String etag = new ListedForm("abc", name, "", "").field();
        ListedVersion version = new ListedVersion(at, Timestamp.ZERO, false);
        merge(new ListingRow("in" + name, at, at, at, false, 3, etag, "", 0, version));
      }
    }
    await(work.indexAges(ID.path(), TIME));

    for (AgeKind kind : List.of(AgeKind.CURRENT, AgeKind.OLDER)) {
      AgedRows.Part part = new AgedRows.Part(kind, 0, Optional.of("GLACIER"));
      assertThat(aged(new AgedRows.Wanted(part, 0, TODAY + 9, "", 0, 9, false, 0), 10))
          .containsExactly(TODAY + " in", TODAY + " inSTANDARD_IA");
    }
  }
}
