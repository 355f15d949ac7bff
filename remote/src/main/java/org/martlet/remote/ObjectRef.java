package org.martlet.remote;

import java.util.Optional;

/// What to read at a source.
///
/// @param id empty for the current version
/// @param etag without quotes; an object with another one is [SourceFault.Kind#CHANGED]
/// @param followed whether to send a client's plain request, which follows Swift's manifests and
///     symlinks
public record ObjectRef(
    String bucket, String name, Optional<String> id, Optional<String> etag, boolean followed) {
  public ObjectRef(String bucket, String name, Optional<String> id, Optional<String> etag) {
    this(bucket, name, id, etag, false);
  }

  /// What a client gets of the same version.
  ///
  /// @param ofContent the ETag that this must have
  public ObjectRef following(Optional<String> ofContent) {
    return new ObjectRef(bucket, name, id, ofContent, true);
  }

  public static ObjectRef current(String bucket, String name) {
    return new ObjectRef(bucket, name, Optional.empty(), Optional.empty());
  }

  public static ObjectRef version(String bucket, String name, String id) {
    return new ObjectRef(bucket, name, Optional.of(id), Optional.empty());
  }
}
