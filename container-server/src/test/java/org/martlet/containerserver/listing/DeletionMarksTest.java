package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.replica.Reclaim;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.RowType;

/// Deletions that are forgotten while one replica is silent, and what it brings when it is back.
@Tag("slow")
@net.jqwik.api.Tag("slow")
class DeletionMarksTest {
  private static final ListingKind KIND = ListingKind.CONTAINER;
  private static final ListingId ID = Listings.container("c");
  private static final Duration TIME = Duration.ofSeconds(30);
  private static final Reclaim.Position FIRST = new Reclaim.Position(new ObjectHash(0, 0), "");
  private static final ObjectHash LAST = new ObjectHash(-1, -1);

  private static ListingReplicas replicas(Listings listings) {
    return new ListingReplicas(listings.store(), MetadataLimits.DEFAULT);
  }

  private static void merge(Listings listings, ListingRow row) {
    await(
        listings
            .containers()
            .merge(List.of(new Containers.Rows(ID, List.of(row), OptionalInt.of(0)))));
  }

  private static void forgetAlone(Listings listings, Timestamp before) throws ListingFault {
    await(replicas(listings).reclaimAlone(FIRST, LAST, before, TIME));
  }

  private static void forget(Listings listings, Timestamp before) throws ListingFault {
    await(replicas(listings).reclaim(KIND, FIRST, LAST, before, TIME));
  }

  private static void exchange(Listings a, Listings b) throws ListingFault {
    Exchange.push(KIND, replicas(a), replicas(b), 3);
    Exchange.push(KIND, replicas(b), replicas(a), 3);
  }

  private static List<String> names(Listings listings) throws ListingFault {
    return Exchange.names(KIND, replicas(listings), ID.hash());
  }

  private static int marks(Listings listings) throws ListingFault {
    byte[] marks = ListingKeys.deletionMarks(ID);
    return listings
        .store()
        .read(
            stored -> {
              int count = 0;
              try (KeyValueCursor cursor =
                  stored.cursor(ListingKeys.ROWS, KeyRange.of(marks, KeyRange.successor(marks)))) {
                for (boolean more = cursor.first(); more; more = cursor.next()) {
                  count++;
                }
              }
              return count;
            });
  }

  @Test
  void aNameThatWasForgottenDoesNotReturnWithAReplicaThatMissedItsDeletion() throws Exception {
    try (Listings here = Listings.empty();
        Listings back = Listings.empty()) {
      merge(here, Listings.row("gone", 10, 1));
      merge(here, Listings.row("kept", 10, 1));
      exchange(here, back);
      merge(here, Listings.deleted("gone", 20));
      forgetAlone(here, Listings.at(30));
      assertThat(names(here)).containsExactly("kept");
      assertThat(marks(here)).isEqualTo(1);

      exchange(here, back);
      exchange(here, back);
      assertThat(names(here)).containsExactly("gone!", "kept");
      assertThat(names(back)).containsExactly("gone!", "kept");

      forget(here, Listings.at(1_000_000_000_000L));
      assertThat(names(here)).containsExactly("kept");
      assertThat(marks(here)).isZero();
    }
  }

  @Test
  void aNameDoesNotReturnWithALateUpdateOfAnObjectServerThatWasCutOff() throws Exception {
    try (Listings here = Listings.empty()) {
      merge(here, Listings.deleted("gone", 20));
      forgetAlone(here, Listings.at(30));
      merge(here, Listings.row("gone", 10, 1));
      assertThat(names(here)).containsExactly("gone!");
    }
  }

  @Test
  void aNameDoesNotReturnInTheCommitThatForgetsIt() throws Exception {
    try (Listings here = Listings.empty()) {
      merge(here, Listings.deleted("gone", 20));
      long listed =
          here.store()
              .read(
                  stored -> {
                    StateHasher hasher = new StateHasher(Listings.KEY, Listings.HASHER);
                    ListingTransaction group =
                        new ListingTransaction(stored, hasher, Listings.at(40));
                    group.reclaim(ID, RowType.OBJECTS, "gone", Listings.at(30), true);
                    group.merge(ID, RowType.OBJECTS, Listings.row("gone", 10, 1));
                    return group.totals(ID).all().rows();
                  });
      assertThat(listed).isZero();
    }
  }

  @Test
  void whatWasWrittenAfterTheDeletionIsTaken() throws Exception {
    try (Listings here = Listings.empty();
        Listings back = Listings.empty()) {
      merge(here, Listings.row("a", 10, 1));
      merge(here, Listings.deleted("a", 20));
      forgetAlone(here, Listings.at(30));
      merge(back, Listings.row("a", 21, 2));
      merge(back, Listings.row("old", 5, 2));
      exchange(here, back);
      assertThat(names(here)).containsExactly("a", "old");
    }
  }

  /// Two replicas go on while the third is silent; then all meet, and one more that is new.
  @Property(tries = 150)
  void allEndAsIfNothingHadBeenForgotten(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    List<Listings> all = new ArrayList<>();
    TreeMap<String, ListingRow> truth = new TreeMap<>();
    try {
      for (int i = 0; i < 4; i++) {
        all.add(Listings.empty());
      }
      for (int ticks = 1; ticks <= 60; ticks++) {
        boolean silent = ticks > 20;
        int on = random.nextInt(silent ? 2 : 3);
        String name = "n" + random.nextInt(8);
        ListingRow row =
            random.nextInt(3) == 0 ? Listings.deleted(name, ticks) : Listings.row(name, ticks, 1);
        merge(all.get(on), row);
        truth.put(name, row);
        if (random.nextInt(4) == 0) {
          exchange(all.get(0), all.get(1));
          if (silent) {
            forgetAlone(all.get(0), Listings.at(ticks - 5));
            forgetAlone(all.get(1), Listings.at(ticks - 5));
          } else {
            exchange(all.get(1), all.get(2));
            exchange(all.get(0), all.get(2));
          }
        }
      }
      for (int round = 0; round < 3; round++) {
        for (int a = 0; a < 4; a++) {
          for (int b = a + 1; b < 4; b++) {
            exchange(all.get(a), all.get(b));
          }
        }
      }
      Set<String> live = new HashSet<>();
      truth.values().stream().filter(row -> !row.deleted()).forEach(row -> live.add(row.name()));
      for (Listings replica : all) {
        assertThat(names(replica).stream().filter(name -> !name.endsWith("!")))
            .containsExactlyInAnyOrderElementsOf(live);
      }
    } finally {
      all.forEach(Listings::close);
    }
  }
}
