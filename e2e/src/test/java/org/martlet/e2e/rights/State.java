package org.martlet.e2e.rights;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// All that a bucket holds at one moment.
///
/// @param versions by key, and for each key the newest first
record State(Settings settings, List<Version> versions) {
  /// @param grants such as `READ AllUsers` and `WRITE test:guest`
  /// @param swiftGrants those among them that have the meaning of Swift's ACLs
  /// @param versioning `Enabled`, `Suspended` or empty
  /// @param lock the document of Object Lock; empty without it
  /// @param block the parts of the public access block that are on
  /// @param metadata of the container
  /// @param archive its `X-History-Location`; empty without one
  record Settings(
      Set<String> grants,
      Set<String> swiftGrants,
      String versioning,
      String lock,
      Set<String> block,
      Map<String, String> metadata,
      String archive) {
    boolean hasLock() {
      return !lock.isEmpty();
    }

    boolean isSuspended() {
      return versioning.equals("Suspended");
    }

    boolean hasArchive() {
      return !archive.isEmpty();
    }
  }

  /// Whether a version outlasts writes and deletions of its key.
  boolean keeps(Version version) {
    return settings.versioning().equals("Enabled") || !version.id().equals("null");
  }

  Optional<Version> find(String key, String id) {
    return of(key).filter(version -> version.id().equals(id)).findFirst();
  }

  /// The object that the key stands for; none behind a delete marker.
  Optional<Version> current(String key) {
    return of(key).filter(version -> version.isLatest() && !version.isMarker()).findFirst();
  }

  Stream<Version> of(String key) {
    return versions.stream().filter(version -> version.key().equals(key));
  }
}
