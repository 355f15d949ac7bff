package org.martlet.common.protocol;

import org.martlet.common.model.Timestamp;

/// The row of one object in a container's listing: three clocks, and the values that belong to
/// each.
///
/// Rows are merged: a newer data clock decides size, etag and whether the object exists, and a
/// newer content-type clock decides the type. At equal data clocks a deletion wins, then the larger
/// etag, then the larger size, as for objects.
///
/// @param name the object's name
/// @param data the clock of the last PUT or DELETE
/// @param contentTypeClock when the content type was last set; equal to `data` after a PUT
/// @param metadata when the metadata was last set; clients see it as the last modification
/// @param deleted whether `data` is a deletion's clock
/// @param size bytes, 0 if deleted
/// @param etag MD5 in hexadecimal, or the value of the object's override; if deleted, only an
///     imported marker's [ListedForm#foreignId]
/// @param contentType empty if deleted
/// @param policy the storage policy's index
/// @param version one of the name's versions; [ListedVersion#NONE] if it has none
public record ListingRow(
    String name,
    Timestamp data,
    Timestamp contentTypeClock,
    Timestamp metadata,
    boolean deleted,
    long size,
    String etag,
    String contentType,
    int policy,
    ListedVersion version) {
  /// The value of `swift_bytes` in the content type of a dynamic large object. It sorts after every
  /// number, so it wins a merge.
  public static final String DYNAMIC_SIZE = "dynamic";

  /// The size of a symlink or a dynamic large object for lifecycle rules. It fits no size filter.
  public static final long UNKNOWN_SIZE = -1;

  /// The row of a name without versions.
  public ListingRow(
      String name,
      Timestamp data,
      Timestamp contentTypeClock,
      Timestamp metadata,
      boolean deleted,
      long size,
      String etag,
      String contentType,
      int policy) {
    this(
        name,
        data,
        contentTypeClock,
        metadata,
        deleted,
        size,
        etag,
        contentType,
        policy,
        ListedVersion.NONE);
  }
}
