package org.martlet.containerserver.listing.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.ListingChange;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.ListingTransaction;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MultipartRows;
import org.martlet.containerserver.listing.row.RowType;

/// Reads the rows of a device once, step by step, and corrects those that an older release has
/// stored without the bytes of their parts: see [MultipartRows].
///
/// - Shape on disk: the key at which the next step begins; empty when all rows were read.
/// - Errors, durability and threads: see [ListingStore]. A step that fails is repeated.
public final class PartsRecount {
  /// How many keys one step reads.
  private static final int KEYS = 100_000;

  /// How many rows one step corrects; clients' changes wait for it.
  static final int ROWS = 2_000;

  private static final byte[] DONE = {};
  private static final byte[] CONTAINERS = ListingKeys.ofKind(ListingKind.CONTAINER);

  private PartsRecount() {}

  /// Makes the next step, if there is one.
  ///
  /// @return whether all rows were read
  public static CompletableFuture<Boolean> step(ListingStore store) throws ListingFault {
    return store
        .read(PartsRecount::next)
        .map(store::submit)
        .orElseGet(() -> CompletableFuture.completedFuture(true));
  }

  private static Optional<Step> next(KeyValueReader stored) throws KeyValueFault {
    byte @Nullable [] from = stored.get(ListingKeys.LISTINGS, ListingKeys.partsRecount());
    if (from != null && from.length == 0) {
      return Optional.empty();
    }
    KeyRange range = KeyRange.of(from == null ? CONTAINERS : from, KeyRange.successor(CONTAINERS));
    List<Lacking> found = new ArrayList<>();
    try (KeyValueCursor cursor = stored.cursor(ListingKeys.ROWS, range.readOnce())) {
      boolean more = cursor.first();
      for (int keys = 0; more && keys < KEYS && found.size() < ROWS; keys++) {
        byte[] key = cursor.key();
        if (ListingKeys.isRowWithContent(key)) {
          ListingRow row = RowType.OBJECTS.decode(ListingKeys.rowName(key), cursor.value());
          if (MultipartRows.lacksParts(row)) {
            found.add(new Lacking(ListingKeys.hashOfRow(key), row));
          }
        }
        more = cursor.next();
      }
      return Optional.of(new Step(found, more ? cursor.key() : DONE));
    }
  }

  private record Lacking(ObjectHash container, ListingRow row) {}

  @SuppressWarnings("ArrayRecordComponent") // nobody changes or compares it
  private record Step(List<Lacking> rows, byte[] next) implements ListingChange<Boolean> {
    @Override
    public boolean alone() {
      return true;
    }

    @Override
    public Boolean apply(ListingTransaction transaction) throws KeyValueFault {
      for (Lacking lacking : rows) {
        // The container may have left the device since its rows were read.
        Optional<ListingId> id =
            ListingReplicas.find(transaction.stored(), ListingKind.CONTAINER, lacking.container);
        if (id.isPresent()) {
          transaction.merge(id.get(), RowType.OBJECTS, MultipartRows.withParts(lacking.row));
        }
      }
      transaction.write(batch -> batch.put(ListingKeys.LISTINGS, ListingKeys.partsRecount(), next));
      return next.length == 0;
    }
  }
}
