package org.martlet.containerserver.listing;

import java.util.HashMap;
import java.util.Map;
import org.martlet.common.replication.RowNames;
import org.martlet.containerserver.listing.row.ListingId;

/// The last search for the end of a block in each busy listing. Most clients write neighbouring
/// names, so the next commit usually needs no cursor.
///
/// - Invariant: each is true of the database, whether or not the commit that left it was written.
/// - Threads: one.
final class LastSeeks {
  private static final int LISTINGS = 256;

  /// No end is stored from the first name to just before the second, which was one.
  ///
  /// @param found [RowNames#PAST_ALL] if no end follows
  record Seek(String from, String found) {
    static final Seek NONE = new Seek(RowNames.PAST_ALL, RowNames.PAST_ALL);

    boolean covers(String name) {
      return RowNames.compare(from, name) <= 0 && RowNames.compare(name, found) <= 0;
    }
  }

  private final Map<ListingId, Seek> seeks = new HashMap<>();

  Seek of(ListingId id) {
    return seeks.getOrDefault(id, Seek.NONE);
  }

  void keep(ListingId id, Seek seek) {
    if (seeks.size() == LISTINGS) {
      clear();
    }
    seeks.put(id, seek);
  }

  /// Ends may have begun anywhere.
  void clear() {
    seeks.clear();
  }
}
