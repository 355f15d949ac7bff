package org.martlet.containerserver.listing;

import org.martlet.common.model.Digest;
import org.martlet.containerserver.listing.row.ListingId;

/// The change of one row in a commit, for the digests of blocks.
///
/// @param delta the change of every digest that includes the row
/// @param appeared whether there was no such row before, deleted or not
/// @param vanished whether there is no such row any more
record RowChange(
    ListingId listing, String name, Digest delta, boolean appeared, boolean vanished) {}
