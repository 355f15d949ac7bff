package org.martlet.jobs;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;

/// What a cluster stores, page by page. A page is empty only after the last one, or if its account
/// or container is missing.
///
/// - Errors: a [org.martlet.storageservice.container.Failure] if too few servers answer.
/// - Threads: any; blocks.
interface Catalog extends BucketDirectory {
  /// A row of a container. It may be a delete marker.
  ///
  /// @param bytes without those of its segments
  /// @param modified in seconds since the epoch
  record Entry(
      ObjectPath path, VersionId version, long bytes, long modified, boolean hasSealedHash) {
    Progress.Position position() {
      return new Progress.Position(
          path.account(),
          String.valueOf(path.container()),
          String.valueOf(path.object()),
          version.toString());
    }

    @Override
    public String toString() {
      return version.isNull() ? path.toString() : path + ", version " + version;
    }
  }

  /// The next versions in the position's container.
  List<Entry> versions(Progress.Position after) throws InterruptedException;

  /// The next versions of the position's object.
  List<Entry> versionsOfName(Progress.Position after) throws InterruptedException;

  /// The container to which a bucket moves the objects that are replaced.
  Optional<String> archive(ObjectPath bucket);
}
