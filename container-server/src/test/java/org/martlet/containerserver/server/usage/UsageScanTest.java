package org.martlet.containerserver.server.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.Listings;
import org.martlet.containerserver.listing.row.ListingId;

class UsageScanTest {
  private static final UsageScan.Placement HERE = new UsageScan.Placement(1, Set.of("d1"));

  private static void store(Listings in, String account, int size) {
    ListingId id = ListingId.of(ObjectPath.container(account, "c" + size), Listings.HASHER);
    in.containers()
        .merge(
            List.of(
                new Containers.Rows(id, List.of(Listings.row("o", 1, size)), OptionalInt.of(0))))
        .join();
  }

  @Test
  void aPassGoesByBatchesAndThenRestsUntilSomethingChanges() throws Exception {
    try (Listings listings = Listings.empty()) {
      IntStream.rangeClosed(1, 9).forEach(size -> store(listings, "AUTH_a", size));
      store(listings, ".own", 100);
      UsageScan scan =
          new UsageScan(listings.store(), new BucketMetricsConfig(2, 4, Duration.ofSeconds(1)));

      assertThat(scan.step(HERE, hash -> true)).isFalse();
      assertThat(scan.step(HERE, hash -> true)).isFalse();
      assertThat(scan.step(HERE, hash -> true)).isTrue();
      assertThat(scan.ranking().top()).extracting(BucketUsage::bytes).containsExactly(9L, 8L);
      assertThat(scan.ranking().leftOut(false)).isEqualTo(7);
      assertThat(scan.isDue(HERE)).isFalse();
      assertThat(scan.isDue(new UsageScan.Placement(2, HERE.devices()))).isTrue();
      store(listings, "AUTH_a", 10);
      assertThat(scan.isDue(HERE)).isTrue();
    }
  }
}
