package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.at;
import static org.martlet.containerserver.listing.Listings.await;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.exchange.RowsProof;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.MetadataUpdate;
import org.martlet.containerserver.listing.row.RowType;

/// A page follows from the rows of its span alone.
class PageSpanTest {
  private static final List<String> LETTERS =
      List.of("a", "b", "/", "\1", "\ud7ff", "\ue000", "\udbff\udfff", "c".repeat(200));

  private final Random random = new Random(1);

  private record Page(List<?> entries, RowsProof proof) {}

  @Test
  void aReplicaWithOnlyTheRowsOfTheSpanGivesTheSamePageAndDigest() throws Exception {
    try (Listings listings = Listings.empty()) {
      List<ListingRow> rows = Stream.generate(this::row).limit(60).toList();
      ListingId whole = fill(listings, "whole", rows);
      for (int round = 0; round < 300; round++) {
        boolean versions = random.nextInt(3) == 0;
        ListingQuery query = query(versions);
        Page page = page(listings, whole, query, versions);
        RowSpan span = page.proof.span().orElseThrow();
        List<ListingRow> within = rows.stream().filter(row -> isIn(span, row)).toList();
        Page other = page(listings, fill(listings, "c" + round, within), query, versions);
        assertThat(other.entries).as("%s", query).isEqualTo(page.entries);
        assertThat(listings.store().digest(whole, span, 0))
            .isPresent()
            .isEqualTo(page.proof.ofSpan());
        Headers wire = new Headers();
        page.proof.write(wire);
        assertThat(RowsProof.of(wire)).isEqualTo(page.proof);
      }
    }
  }

  @Test
  void aFullPageDoesNotDependOnWhatFollows() throws Exception {
    try (Listings listings = Listings.empty()) {
      ListingId id = fill(listings, "c", List.of(Listings.row("a", 2, 1), Listings.row("b", 2, 1)));
      assertThat(page(listings, id, ListingQuery.first(1), false).proof.span())
          .contains(new RowSpan("", "a\1"));
      assertThat(page(listings, id, ListingQuery.first(3), false).proof.span())
          .contains(RowSpan.ALL);
    }
  }

  private static boolean isIn(RowSpan span, ListingRow row) {
    String key = RowType.OBJECTS.name(row);
    return RowNames.compare(key, span.after()) > 0
        && RowNames.compare(key, RowNames.orPastAll(span.to())) <= 0;
  }

  private String name(int least, int most) {
    return Stream.generate(() -> LETTERS.get(random.nextInt(LETTERS.size())))
        .limit(random.nextInt(least, most + 1))
        .collect(Collectors.joining());
  }

  private ListingRow row() {
    int ticks = random.nextInt(2, 100);
    String name = name(1, 3);
    return switch (random.nextInt(3)) {
      case 0 -> Listings.deleted(name, ticks);
      case 1 -> VersionRowsTest.version(name, ticks, 1);
      default -> Listings.row(name, ticks, 1);
    };
  }

  private ListingQuery query(boolean versions) {
    return new ListingQuery(
        random.nextInt(6),
        random.nextBoolean() ? "" : name(1, 3),
        random.nextInt(4) > 0 ? "" : name(1, 3),
        random.nextBoolean() ? "" : name(1, 2),
        random.nextBoolean() ? "" : name(1, 1),
        versions || random.nextInt(6) > 0 ? null : name(0, 1),
        random.nextBoolean(),
        false,
        OptionalInt.empty());
  }

  private static ListingId fill(Listings listings, String name, List<ListingRow> rows) {
    ListingId id = Listings.container(name);
    Containers containers = listings.containers();
    await(containers.put(id, OptionalInt.empty(), 0, MetadataUpdate.none(at(1))));
    await(containers.merge(List.of(new Containers.Rows(id, rows, OptionalInt.empty()))));
    return id;
  }

  private static Page page(Listings listings, ListingId id, ListingQuery query, boolean versions)
      throws ListingFault {
    Containers containers = listings.containers();
    try (ListingReader<?> reader =
        versions ? containers.versions(id, query, Optional.empty()) : containers.list(id, query)) {
      return new Page(reader.next(Integer.MAX_VALUE), reader.proof());
    }
  }
}
