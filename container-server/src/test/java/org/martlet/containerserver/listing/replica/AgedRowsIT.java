package org.martlet.containerserver.listing.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.http.FieldName;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.Listings;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.MetadataUpdate;

/// The index by age in a real database. `-Dage.rows=10000000` gives the figures of ADR 15.
class AgedRowsIT {
  private static final int ROWS = Integer.getInteger("age.rows", 20_000);
  private static final int DAYS = 100;
  private static final int BATCH = 1_000;
  private static final ListingId ID = Listings.container("c");
  private static final Duration TIME = Duration.ofHours(1);

  @TempDir private Path device;
  private long began = System.nanoTime();

  private void took(String what) {
    long now = System.nanoTime();
    System.out.printf("%d rows: %s took %d ms%n", ROWS, what, (now - began) / 1_000_000);
    began = System.nanoTime();
  }

  /// The same for each name, and unlike the order of names.
  private static long dayOf(int row) {
    return 20_000 + Math.floorMod(row * 7919L, DAYS);
  }

  private static ListingRow row(int row) {
    Timestamp at = Timestamp.ofTicks(Days.begin(dayOf(row)).ticks() + row);
    return new ListingRow(
        "%09d/backup-of-a-night.tar".formatted(row), at, at, at, false, row, "", "a/b", 0);
  }

  @Test
  void aDayIsFoundWithoutALookAtTheOthers() throws Exception {
    KeyValueConfig memory = new KeyValueConfig(ByteSize.ofMiB(64), ByteSize.ofMiB(16), 2, 64);
    try (KeyValueEngine databases = new KeyValueEngine(memory);
        ListingStore store =
            ListingStore.open(
                device, new RealDisk(), databases, Listings.PATIENT, Listings.environment())) {
      Containers containers = new Containers(store, MetadataLimits.DEFAULT);
      await(containers.put(ID, OptionalInt.empty(), 0, MetadataUpdate.none(Listings.at(1))));
      for (int from = 0; from < ROWS; from += BATCH) {
        List<ListingRow> rows = new ArrayList<>();
        for (int row = from; row < from + BATCH; row++) {
          rows.add(row(row));
        }
        await(containers.merge(List.of(new Containers.Rows(ID, rows, OptionalInt.empty()))));
      }
      took("writing them");
      Map<String, String> rules = Map.of(FieldName.lower(ListingAttributes.LIFECYCLE), "a");
      MetadataUpdate update = new MetadataUpdate(Listings.at(2), new TreeMap<>(rules));
      await(containers.post(ID, update, false));
      ListingWork work = new ListingWork(store);
      while (!await(work.indexAges(ID.path(), Duration.ofSeconds(1)))) {
        // It goes on where it was.
      }
      took("the index by age");
      AgedRows.Wanted due =
          new AgedRows.Wanted(AgedRows.Part.CURRENT, 0, 20_000, "", 0, Long.MAX_VALUE, false, 0);
      long found = 0;
      Optional<AgedRows.Position> next = Optional.of(new AgedRows.Position(0, ""));
      while (next.isPresent()) {
        AgedRows.Page page = work.agedRows(ID.path(), due, next.get(), 1_000, TIME).orElseThrow();
        found += page.entries().size();
        next = page.next();
      }
      took("finding the " + found + " of one day");
      assertThat(found).isEqualTo(ROWS / DAYS);
    }
  }
}
