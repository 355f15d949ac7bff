package org.martlet.storageservice.copy;

import org.martlet.common.protocol.S3Row;
import org.martlet.remote.ListedVersion;

/// A copy of a version or delete marker that the source no longer lists.
///
/// @param id at the source
/// @param detail why it stays, if that has a reason of its own; or empty
public record Leftover(String id, boolean isRemoved, String detail) {
  /// False if a row is known to be no copy.
  public static boolean mayBe(S3Row row) {
    return !row.foreignId().isEmpty() || row.version().equals(ListedVersion.NULL);
  }
}
