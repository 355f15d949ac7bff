package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.at;
import static org.martlet.containerserver.listing.Listings.await;
import static org.martlet.containerserver.listing.Listings.deleted;
import static org.martlet.containerserver.listing.Listings.row;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.MetadataUpdate;

/// Real databases of listings as they were once written, kept beside this test. Who cannot read
/// them needs a new format number and a migration.
class GoldenListingsIT {
  private static final ListingKind KIND = ListingKind.CONTAINER;
  private static final ListingId ID = Listings.container("c");

  private final KeyValueEngine databases =
      new KeyValueEngine(new KeyValueConfig(ByteSize.ofMiB(64), ByteSize.ofMiB(16), 2, 64));
  @TempDir private Path device;

  @AfterEach
  void closeDatabases() {
    databases.close();
  }

  /// @param golden the directory beside this test, which stays as it is
  private ListingStore open(String golden) throws Exception {
    URI from = GoldenListingsIT.class.getResource("/golden/" + golden + "/listings").toURI();
    Path to = Files.createDirectory(device.resolve("listings"));
    try (Stream<Path> files = Files.list(Path.of(from))) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
    return ListingStore.open(
        device, new RealDisk(), databases, Listings.PATIENT, Listings.environment());
  }

  private static void merge(ListingStore store, ListingRow row) {
    await(
        new Containers(store, MetadataLimits.DEFAULT)
            .merge(List.of(new Containers.Rows(ID, List.of(row), OptionalInt.empty()))));
  }

  /// What the databases were filled with, each change in a commit of its own.
  private static void fill(ListingStore store) {
    await(
        new Containers(store, MetadataLimits.DEFAULT)
            .put(ID, OptionalInt.empty(), 0, MetadataUpdate.none(at(1))));
    for (int n = 0; n < 40; n++) {
      merge(store, row("object-" + n, n + 2, n));
      if (n % 3 == 2) {
        merge(store, deleted("object-" + (n - 1), n + 2));
      }
    }
  }

  private static ListingReplicas replicas(ListingStore store) {
    return new ListingReplicas(store, MetadataLimits.DEFAULT);
  }

  private static Optional<ListingReplicas.Head> head(ListingStore store) throws ListingFault {
    return replicas(store).head(KIND, ID.hash(), RowSpan.ALL);
  }

  /// Half of it is in tables, the other in the write-ahead log.
  @Test
  void aListingThatWasOnceWrittenIsWholeAndEqualToOneOfToday() throws Exception {
    try (ListingStore old = open("listings-2");
        Listings today = Listings.empty()) {
      fill(today.store());
      assertThat(old.isFilling(KIND)).as("it votes right after the upgrade").isFalse();
      assertThat(head(old)).isPresent().isEqualTo(head(today.store()));
      assertThat(old.state(ID).totals()).isEqualTo(today.store().state(ID).totals());
      assertThat(Exchange.names(KIND, replicas(old), ID.hash()))
          .isEqualTo(Exchange.names(KIND, replicas(today.store()), ID.hash()));
    }
  }

  @Test
  void deletionsThatWereForgottenWithAMarkAreStillKnown() throws Exception {
    try (ListingStore old = open("listings-2-marked")) {
      assertThat(Exchange.names(KIND, replicas(old), ID.hash())).doesNotContain("object-1!");
      merge(old, row("object-1", 3, 1));
      assertThat(Exchange.names(KIND, replicas(old), ID.hash())).contains("object-1!");
    }
  }
}
