package org.martlet.background.segments;

import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.VersionId;

/// One version of an object in a container's listing.
///
/// @param modified its newest clock, without an offset
/// @param bytes the size of the content; for a large object, of all of it
/// @param isManifest whether it is listed as a static large object
/// @param isLink whether it is listed as a link
record ListedObject(
    String name,
    VersionId version,
    Timestamp modified,
    long bytes,
    boolean isManifest,
    boolean isLink) {

  /// @param row of a listing of versions
  /// @throws IllegalArgumentException if it has no valid time or id
  static ListedObject of(ListedRow row) {
    return new ListedObject(
        row.name(), row.version(), row.modified(), row.size(), row.isManifest(), row.isLink());
  }
}
