package org.martlet.remote;

import java.util.Optional;

/// Where a listing of versions goes on. It can be stored.
///
/// @param id after this version of the name; if empty, after all of them
public record VersionMarker(String name, Optional<String> id) {
  public static final VersionMarker START = after("");

  /// After all versions of a name, which need not exist.
  public static VersionMarker after(String name) {
    return new VersionMarker(name, Optional.empty());
  }
}
