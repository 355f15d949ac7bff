package org.martlet.containerserver.listing;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.Totals;

/// A listing's own state and totals at one moment.
///
/// @param info null if this device never had such a listing
public record ListingState(@Nullable ListingInfo info, Totals totals) {
  public static ListingState read(KeyValueReader from, ListingId id) throws KeyValueFault {
    List<byte @Nullable []> values =
        from.multiGet(ListingKeys.LISTINGS, List.of(ListingKeys.info(id), ListingKeys.totals(id)));
    return decode(values.get(0), values.get(1));
  }

  /// The same key by key, which a cache may answer. Only for the committer: nothing changes between
  /// its reads.
  static ListingState readForChange(KeyValueReader from, ListingId id) throws KeyValueFault {
    return decode(
        from.get(ListingKeys.LISTINGS, ListingKeys.info(id)),
        from.get(ListingKeys.LISTINGS, ListingKeys.totals(id)));
  }

  private static ListingState decode(byte @Nullable [] info, byte @Nullable [] totals)
      throws KeyValueFault {
    return new ListingState(
        info == null ? null : ListingInfo.decode(info),
        totals == null ? Totals.NONE : Totals.decode(totals));
  }

  /// Whether it exists and is not deleted.
  public boolean exists() {
    return info != null && !info.isDeleted(totals);
  }
}
