package org.martlet.containerserver.listing;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.function.Function;
import org.martlet.containerserver.listing.row.ListingId;

/// The rows that a change has for one listing, so that [Lookups] can divide them among threads.
///
/// @param ofSome makes the same change for some of the rows only
public record ChangedRows<R>(
    ListingId listing, List<R> rows, Function<List<R>, ListingChange<?>> ofSome) {

  /// Changes of up to so many rows each.
  List<ListingChange<?>> slices(int most) {
    return Lists.partition(rows, most).stream().map(ofSome).toList();
  }
}
