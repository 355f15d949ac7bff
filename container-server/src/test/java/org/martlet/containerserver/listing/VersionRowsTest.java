package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.await;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.Totals;
import org.martlet.containerserver.listing.row.VersionRow;

/// Rows of versions against a plain model: what is listed, in which order, and what is counted.
@Tag("slow")
class VersionRowsTest {
  private static final ListingId CONTAINER = Listings.container("a");
  private static final List<String> NAMES = List.of("a", "a\u0001", "a/", "a/b", "a/c", "b", "é");

  static ListingRow version(String name, long at, long size) {
    Timestamp clock = Listings.at(at);
    return new ListingRow(
        name, clock, clock, clock, false, size, "e" + at, "t", 0, moment(clock, false));
  }

  private static ListingRow marker(String name, long at, boolean versioned) {
    Timestamp clock = Listings.at(at);
    ListedVersion version =
        versioned ? moment(clock, true) : new ListedVersion(Timestamp.ZERO, Timestamp.ZERO, true);
    return new ListingRow(name, clock, clock, clock, true, 0, "", "", 0, version);
  }

  private static ListedVersion moment(Timestamp clock, boolean marker) {
    return new ListedVersion(clock, Timestamp.ZERO, marker);
  }

  private static ListingRow ended(String name, long moment, long at) {
    Timestamp clock = Listings.at(at);
    return new ListingRow(
        name, clock, clock, clock, true, 0, "", "", 0, moment(Listings.at(moment), false));
  }

  private static ListingRow chosen(String name, Timestamp moment, long at) {
    Timestamp clock = Listings.at(at);
    return new ListingRow(
        name, clock, clock, clock, true, 0, "", "", 0, ListedVersion.choice(moment));
  }

  private static void merge(Listings listings, ListingRow... rows) {
    await(
        listings
            .containers()
            .merge(List.of(new Containers.Rows(CONTAINER, List.of(rows), OptionalInt.of(0)))));
  }

  private static List<String> listed(Listings listings) throws Exception {
    List<String> names = new ArrayList<>();
    ListingReader<ListingRow> reader =
        listings.containers().list(CONTAINER, ListingQuery.first(1000));
    for (Listed<ListingRow> entry : Listings.entries(reader)) {
      ListingRow row = ((Listed.Item<ListingRow>) entry).row();
      names.add(row.name() + "=" + row.etag());
    }
    return names;
  }

  private static ListingQuery query(int limit, String marker, String delimiter) {
    return new ListingQuery(
        limit, marker, "", "", delimiter, null, false, false, OptionalInt.empty());
  }

  private static List<Listed<VersionRow>> versions(
      Listings listings, ListingQuery query, Optional<Timestamp> after) throws Exception {
    return Listings.entries(listings.containers().versions(CONTAINER, query, after));
  }

  private static String text(Listed<VersionRow> entry) {
    return switch (entry) {
      case Listed.Subdirectory<VersionRow> directory -> directory.name();
      case Listed.Item<VersionRow> item -> text(item.row());
    };
  }

  private static String text(VersionRow version) {
    ListingRow row = version.row();
    String what = row.deleted() ? "gone" : row.etag();
    return row.name() + "=" + what + (version.isLatest() ? "!" : "");
  }

  @Test
  void removingTheNewestVersionShowsTheNext() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, Listings.row("o", 1, 1), version("o", 2, 10), version("o", 3, 100));
      assertThat(listed(listings)).containsExactly("o=e3");
      assertThat(listings.containers().state(CONTAINER).totals().all())
          .isEqualTo(new Totals.OfPolicy(3, 1, 111));
      merge(listings, ended("o", 3, 4));
      assertThat(listed(listings)).containsExactly("o=e2");
      merge(listings, marker("o", 5, true));
      assertThat(listed(listings)).isEmpty();
      assertThat(listings.containers().state(CONTAINER).totals().all())
          .isEqualTo(new Totals.OfPolicy(3, 0, 11));
      merge(listings, chosen("o", Timestamp.ZERO, 6));
      assertThat(listed(listings)).containsExactly("o=d41d8cd98f00b204e9800998ecf8427e");
    }
  }

  @Test
  void onlyTheLastChoiceCountsWhateverBecameOfWhatItNames() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, version("o", 1, 1), version("o", 2, 1), version("o", 3, 1));
      merge(listings, chosen("o", Listings.at(1), 4));
      assertThat(listed(listings)).containsExactly("o=e1");
      merge(listings, chosen("o", Listings.at(2), 5));
      merge(listings, ended("o", 2, 6));
      assertThat(listed(listings)).as("as object servers show it").containsExactly("o=e3");
    }
  }

  @Test
  void amongManyVersionsEachChangeAndPageCostsWhatItIsAbout() throws Exception {
    int many = 100_000;
    try (Listings listings = Listings.empty()) {
      for (int at = 1; at < many; at += 9_999) {
        merge(
            listings,
            IntStream.range(at, at + 9_999)
                .mapToObj(n -> version("o", n, 1))
                .toArray(ListingRow[]::new));
      }
      long newest = listings.containers().state(CONTAINER).totals().all().rows();
      assertThat(newest).isGreaterThan(many - 10_000);
      listings.takeLooks();

      merge(listings, version("o", newest + 1, 1));
      assertThat(listings.takeLooks()).as("to write another").isLessThan(30);
      merge(listings, ended("o", newest + 1, newest + 2));
      assertThat(listings.takeLooks()).as("to remove the current one").isLessThan(30);
      merge(listings, ended("o", newest / 2, newest + 3));
      assertThat(listings.takeLooks()).as("to remove an older one").isLessThan(30);
      merge(listings, chosen("o", Listings.at(7), newest + 4));
      merge(listings, ended("o", 7, newest + 5));
      assertThat(listings.takeLooks()).as("to choose one, and to remove it").isLessThan(60);

      assertThat(listed(listings)).containsExactly("o=e" + newest);
      assertThat(listings.takeLooks()).as("to list the name").isLessThan(10);
      Timestamp middle = Listings.at(newest / 3);
      assertThat(versions(listings, query(100, "o", ""), Optional.of(middle))).hasSize(100);
      assertThat(listings.takeLooks()).as("for 100 of the versions, one by one").isLessThan(2_000);
    }
  }

  @Test
  void aPolicyWithoutRowsIsListedWithoutAWalk() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(
          listings,
          IntStream.range(1, 500).mapToObj(n -> version("o" + n, n, 1)).toArray(ListingRow[]::new));
      listings.takeLooks();
      assertThat(versions(listings, query(100, "", "").orPolicy(1), Optional.empty())).isEmpty();
      assertThat(listings.takeLooks()).isLessThan(10);
      assertThat(versions(listings, query(100, "", "").orPolicy(0), Optional.empty())).hasSize(100);
      listings.takeLooks();
      ListingQuery other = query(100, "", "").orPolicy(1);
      assertThat(Listings.entries(listings.containers().list(CONTAINER, other))).isEmpty();
      assertThat(listings.takeLooks()).as("for current objects").isLessThan(10);
      assertThat(listed(listings)).hasSize(499);
    }
  }

  @Test
  void aContainerWithAMarkerAloneIsNotEmpty() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, marker("o", 2, false));
      listings.reopen();
      assertThat(await(listings.containers().delete(CONTAINER, Listings.at(9))))
          .isInstanceOf(ListingOutcome.NotEmpty.class);
      merge(listings, Listings.deleted("o", 3));
      assertThat(await(listings.containers().delete(CONTAINER, Listings.at(9))))
          .isInstanceOf(ListingOutcome.Deleted.class);
    }
  }

  @Test
  void aMarkerWhoseRowIsGoneSkipsNothing() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, version("k", 1, 1), version("k", 2, 1), version("k", 3, 1));
      merge(listings, Listings.row("k", 4, 1), version("l", 5, 1));
      merge(listings, Listings.deleted("k", 6), ended("k", 2, 7));
      assertThat(versions(listings, query(9, "k", ""), Optional.of(Timestamp.ZERO)))
          .map(VersionRowsTest::text)
          .containsExactly("k=e3!", "k=e1", "l=e5!");
      assertThat(versions(listings, reversed("k", "", "", ""), Optional.of(Timestamp.ZERO)))
          .map(VersionRowsTest::text)
          .containsExactly("k=e1", "k=e3!");
      assertThat(versions(listings, query(9, "k", ""), Optional.of(Listings.at(2))))
          .map(VersionRowsTest::text)
          .containsExactly("k=e1", "l=e5!");
    }
  }

  @Test
  void aMarkerBeforeThePrefixEndsNoListing() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, Listings.row("a", 1, 1), version("aa", 2, 1), version("ab", 3, 1));
      ListingQuery query =
          new ListingQuery(9, "a", "", "ab", "", null, false, false, OptionalInt.empty());
      assertThat(versions(listings, query, Optional.of(Timestamp.ZERO)))
          .map(VersionRowsTest::text)
          .containsExactly("ab=e3!");
    }
  }

  @Test
  void versionsAreListedByDirectoriesToo() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, version("a", 1, 1), version("b/x", 2, 1), version("b/x", 3, 1));
      merge(listings, version("b/", 4, 1), version("c", 5, 1));
      assertThat(versions(listings, query(9, "", "/"), Optional.empty()))
          .map(VersionRowsTest::text)
          .containsExactly("a=e1!", "b/", "c=e5!");
      assertThat(versions(listings, query(9, "b/", "/"), Optional.empty()))
          .map(VersionRowsTest::text)
          .containsExactly("c=e5!");
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  void listsAndCountsAsAModelDoes(long seed) throws Exception {
    Random random = new Random(seed);
    Map<String, ListingRow> model = new TreeMap<>();
    List<ListingRow> all = new ArrayList<>();
    for (int at = 1; at < 60; at++) {
      all.add(random(random, at, all));
    }
    try (Listings listings = Listings.empty();
        Listings other = Listings.empty()) {
      for (ListingRow row : all) {
        merge(listings, row);
        model.merge(RowType.OBJECTS.name(row), row, RowType.OBJECTS::merge);
        if (random.nextInt(10) == 0) {
          listings.reopen();
          assertAsModel(listings, model);
        }
      }
      assertAsModel(listings, model);
      List<ListingRow> shuffled = new ArrayList<>(all);
      Collections.shuffle(shuffled, random);
      merge(other, shuffled.subList(0, 30).toArray(ListingRow[]::new));
      merge(other, shuffled.subList(30, shuffled.size()).toArray(ListingRow[]::new));
      assertAsModel(other, model);
      ListingState one = listings.containers().state(CONTAINER);
      ListingState two = other.containers().state(CONTAINER);
      assertThat(one.totals().byPolicy()).isEqualTo(two.totals().byPolicy());
      assertThat(one.totals().versions()).isEqualTo(two.totals().versions());
    }
  }

  private static ListingRow random(Random random, int at, List<ListingRow> before) {
    String name = NAMES.get(random.nextInt(NAMES.size()));
    List<ListingRow> versions = before.stream().filter(row -> !row.version().isChoice()).toList();
    if (!versions.isEmpty() && random.nextInt(3) == 0) {
      ListingRow old = versions.get(random.nextInt(versions.size()));
      Timestamp moment = old.version().moment();
      boolean choose = random.nextBoolean();
      Timestamp clock = Listings.at(at);
      return choose
          ? chosen(old.name(), moment, at)
          : new ListingRow(old.name(), clock, clock, clock, true, 0, "", "", 0, ending(moment));
    }
    return switch (random.nextInt(5)) {
      case 0 -> Listings.row(name, at, at);
      case 1 -> marker(name, at, random.nextBoolean());
      default -> version(name, at, at);
    };
  }

  private static ListedVersion ending(Timestamp moment) {
    return new ListedVersion(moment, Timestamp.ZERO, false);
  }

  private static boolean isNamed(ListingRow choice, ListingRow row) {
    return row.version().moment().equals(choice.version().chosen());
  }

  private static void assertAsModel(Listings listings, Map<String, ListingRow> model)
      throws Exception {
    List<String> shown = new ArrayList<>();
    List<String> versions = new ArrayList<>();
    List<ListingRow> order = new ArrayList<>();
    long bytes = 0;
    for (String name : NAMES) {
      List<ListingRow> live =
          model.values().stream()
              .filter(row -> row.name().equals(name) && RowType.OBJECTS.isLive(row))
              .sorted(Comparator.comparing(ListingRow::data).reversed())
              .toList();
      Optional<ListingRow> current =
          model.values().stream()
              .filter(row -> row.name().equals(name) && row.version().isChoice())
              .filter(choice -> live.stream().noneMatch(row -> row.data().isAfter(choice.data())))
              .flatMap(choice -> live.stream().filter(row -> isNamed(choice, row)))
              .findFirst()
              .or(() -> live.stream().findFirst());
      current.filter(row -> !row.deleted()).ifPresent(row -> shown.add(name + "=" + row.etag()));
      for (ListingRow row : live) {
        versions.add(
            text(new Listed.Item<>(new VersionRow(row, row.equals(current.orElseThrow())))));
        order.add(row);
        bytes += row.size();
      }
    }
    assertThat(listed(listings)).isEqualTo(shown);
    assertThat(versions(listings, query(1000, "", ""), Optional.empty()))
        .map(VersionRowsTest::text)
        .isEqualTo(versions);
    Totals.OfPolicy totals = listings.containers().state(CONTAINER).totals().all();
    assertThat(totals).isEqualTo(new Totals.OfPolicy(versions.size(), shown.size(), bytes));
    for (int i = 0; i < order.size(); i += 5) {
      ListingRow row = order.get(i);
      assertThat(versions(listings, query(2, row.name(), ""), Optional.of(row.version().moment())))
          .map(VersionRowsTest::text)
          .isEqualTo(versions.subList(i + 1, Math.min(versions.size(), i + 3)));
      Optional<Timestamp> after = Optional.of(row.version().moment());
      assertThat(versions(listings, reversed(row.name(), "", "", ""), after))
          .map(VersionRowsTest::text)
          .isEqualTo(versions.subList(0, i).reversed());
    }
    assertThat(versions(listings, reversed("", "", "", ""), Optional.empty()))
        .map(VersionRowsTest::text)
        .isEqualTo(versions.reversed());
  }

  private static ListingQuery reversed(String marker, String end, String prefix, String delimiter) {
    return new ListingQuery(
        1000, marker, end, prefix, delimiter, null, true, false, OptionalInt.empty());
  }

  @Test
  void inReverseMarkersPrefixAndDelimiterSelect() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, version("a", 1, 1), version("a", 2, 1), version("b/x", 3, 1));
      merge(listings, version("b/y", 4, 1), version("c", 5, 1), Listings.row("d", 6, 1));
      Map<ListingQuery, String> wanted =
          Map.of(
              reversed("d", "", "", "/"), "c=e5! b/ a=e1 a=e2!",
              reversed("b/", "", "", "/"), "a=e1 a=e2!",
              reversed("b/x", "", "", ""), "b/x=e3! a=e1 a=e2!",
              reversed("", "", "b/", "/"), "b/y=e4! b/x=e3!",
              reversed("cc", "b/x", "", ""), "c=e5! b/y=e4!",
              reversed("z", "", "a", ""), "a=e1 a=e2!",
              reversed("a", "", "b", ""), "");
      for (Map.Entry<ListingQuery, String> one : wanted.entrySet()) {
        List<String> found =
            versions(listings, one.getKey(), Optional.empty()).stream()
                .map(VersionRowsTest::text)
                .toList();
        assertThat(String.join(" ", found)).as("%s", one.getKey()).isEqualTo(one.getValue());
      }
    }
  }
}
