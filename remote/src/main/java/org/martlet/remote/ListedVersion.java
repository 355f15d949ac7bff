package org.martlet.remote;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// An object, version or delete marker in a listing.
///
/// @param id empty in a listing of current objects
/// @param modified as exact as the source lists it, which may be more so than its headers
/// @param etag without quotes; empty for a delete marker
/// @param size as listed: Swift lists a static large object with the size of its segments
/// @param storageClass empty if the source names none
/// @param swift those of Swift's fields `content_type`, `slo_etag` and `symlink_*` that the row has
public record ListedVersion(
    String name,
    Optional<String> id,
    boolean latest,
    boolean deleteMarker,
    Instant modified,
    String etag,
    long size,
    String storageClass,
    Map<String, String> swift) {
  /// The id of what was written without versioning.
  public static final String NULL = "null";

  /// The same with another place among its name's versions.
  public ListedVersion as(Optional<String> otherId, boolean isLatest) {
    return new ListedVersion(
        name, otherId, isLatest, deleteMarker, modified, etag, size, storageClass, swift);
  }

  public ListedVersion(
      String name,
      Optional<String> id,
      boolean latest,
      boolean deleteMarker,
      Instant modified,
      String etag,
      long size,
      String storageClass) {
    this(name, id, latest, deleteMarker, modified, etag, size, storageClass, Map.of());
  }

  /// Exactly this version: reading it fails if it has been overwritten.
  public ObjectRef in(String bucket) {
    return new ObjectRef(bucket, name, id, Optional.of(etag).filter(tag -> !tag.isEmpty()));
  }
}
