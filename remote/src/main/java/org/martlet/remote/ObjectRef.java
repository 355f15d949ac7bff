package org.martlet.remote;

import java.util.Optional;

/// What to read at a source.
///
/// @param id empty for the current version
/// @param etag without quotes; an object with another one is [SourceFault.Kind#CHANGED]
public record ObjectRef(String bucket, String name, Optional<String> id, Optional<String> etag) {
  public static ObjectRef current(String bucket, String name) {
    return new ObjectRef(bucket, name, Optional.empty(), Optional.empty());
  }

  public static ObjectRef version(String bucket, String name, String id) {
    return new ObjectRef(bucket, name, Optional.of(id), Optional.empty());
  }
}
