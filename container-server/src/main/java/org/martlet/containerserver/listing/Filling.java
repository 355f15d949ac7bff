package org.martlet.containerserver.listing;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;

/// The kinds of listings of which a database may lack what its device has once acknowledged: it is
/// new, or replaces a lost one, and has not yet had everything that all other replicas have.
///
/// The marks are written together with the format of a new database. So they cannot outlive it or
/// be missing from it, and a database of an earlier release has none.
///
/// - Threads: any; nothing blocks, except for [#read].
final class Filling {
  private static final byte[] MARK = {};

  private final Set<ListingKind> kinds = ConcurrentHashMap.newKeySet();

  private Filling() {}

  /// Marks all kinds in the first batch of a database, or of one that is outdated.
  static void begin(KeyValueBatch first) {
    for (ListingKind kind : ListingKind.values()) {
      first.put(ListingKeys.LISTINGS, ListingKeys.filling(kind), MARK);
    }
  }

  static Filling read(KeyValueReader stored) throws KeyValueFault {
    Filling filling = new Filling();
    for (ListingKind kind : ListingKind.values()) {
      if (stored.get(ListingKeys.LISTINGS, ListingKeys.filling(kind)) != null) {
        filling.kinds.add(kind);
      }
    }
    return filling;
  }

  boolean includes(ListingKind kind) {
    return kinds.contains(kind);
  }

  /// Marks one kind again, with a batch that is about to be written.
  void again(ListingKind kind, KeyValueBatch batch) {
    batch.put(ListingKeys.LISTINGS, ListingKeys.filling(kind), MARK);
    kinds.add(kind);
  }

  CompletableFuture<Void> end(ListingKind kind, ListingStore store) {
    if (!includes(kind)) {
      return CompletableFuture.completedFuture(null);
    }
    ListingChange<ListingKind> unmark =
        transaction -> {
          transaction.write(batch -> batch.delete(ListingKeys.LISTINGS, ListingKeys.filling(kind)));
          return kind;
        };
    return store.submit(unmark).thenAccept(kinds::remove);
  }
}
