package org.martlet.containerserver.listing;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Shorts;
import java.util.Arrays;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.containerserver.listing.row.ListingKeys;

/// Shows that a database has lost commits from the middle of its history. RocksDB takes a manifest
/// without its end for an older one: it then lacks the last tables, perhaps only of its later
/// families, but still replays its log.
///
/// Each commit replaces a link in the family of digests, which comes after that of rows. A gap
/// leaves two links, none, or one that the first family does not expect. The first commit also adds
/// an anchor, whose absence shows a gap at the beginning.
///
/// - Threads: the committer.
final class Chain {
  private static final byte[] EMPTY = {};

  private short last;
  private boolean isAnchored;

  /// @throws KeyValueFault of kind CORRUPT if there is a gap
  Chain(KeyValueStore store) throws KeyValueFault {
    byte[] expected = store.get(ListingKeys.LISTINGS, ListingKeys.lastCommit());
    isAnchored = expected != null;
    last = expected == null ? 0 : Shorts.fromByteArray(expected);
    try (KeyValueCursor keys =
        store.cursor(ListingKeys.DIGESTS, KeyRange.startingWith(ListingKeys.anchor()))) {
      boolean isWhole =
          isAnchored
              ? keys.first()
                  && Arrays.equals(keys.key(), ListingKeys.anchor())
                  && keys.next()
                  && Arrays.equals(keys.key(), link(last))
                  && !keys.next()
              : !keys.first();
      if (!isWhole) {
        throw new KeyValueFault(KeyValueFault.Kind.CORRUPT, "it lacks some earlier changes");
      }
    }
  }

  private static byte[] link(short number) {
    return Bytes.concat(ListingKeys.anchor(), Shorts.toByteArray(number));
  }

  void addTo(KeyValueBatch batch) {
    short next = (short) (last + 1);
    if (!isAnchored) {
      batch.put(ListingKeys.DIGESTS, ListingKeys.anchor(), EMPTY);
    }
    batch.delete(ListingKeys.DIGESTS, link(last));
    batch.put(ListingKeys.DIGESTS, link(next), EMPTY);
    batch.put(ListingKeys.LISTINGS, ListingKeys.lastCommit(), Shorts.toByteArray(next));
  }

  /// A batch that has failed may be in the log or not. The next one fits both.
  void written() {
    last++;
    isAnchored = true;
  }
}
