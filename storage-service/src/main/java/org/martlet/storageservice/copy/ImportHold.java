package org.martlet.storageservice.copy;

import com.google.common.base.Preconditions;
import java.time.Duration;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.container.BucketImport;

/// Keeps the cluster from forgetting deletions, for the import of one bucket. It is an empty object
/// whose name says everything, so the first row of a listing is the earliest hold.
///
/// - Shape: `docs/internals/disk-format.md`, "Imports".
public record ImportHold(Timestamp begun, String remote, ObjectPath bucket) {
  public static final String CONTAINER = "holds";
  public static final ObjectPath LISTING = ObjectPath.container(Pins.ACCOUNT, CONTAINER);

  /// The prefix of those whose import may be open.
  public static final String OPEN = "open/";

  /// The prefix of those that expire. Each is written before the open one is deleted, so read these
  /// last.
  public static final String ENDED = "ended/";

  /// Covers copies that are still on their way at the end.
  static final Duration AFTER_END = Duration.ofDays(1);

  static ImportHold of(ObjectPath bucket, BucketImport record) {
    return new ImportHold(record.begun(), record.remote(), bucket);
  }

  /// @throws IllegalArgumentException if this is not the name of a hold
  public static ImportHold parse(String name) {
    String[] parts = name.split("/", -1);
    Preconditions.checkArgument(parts.length == 5, "not the hold of an import: %s", name);
    return new ImportHold(
        Timestamp.parse(parts[1]), parts[2], ObjectPath.container(parts[3], parts[4]));
  }

  String name(String prefix) {
    return prefix + begun.internal() + "/" + remote + bucket;
  }

  /// Whether this record of its bucket still needs it.
  public boolean isNeededBy(BucketImport record) {
    return record.isOpen() && record.begun().equals(begun);
  }
}
