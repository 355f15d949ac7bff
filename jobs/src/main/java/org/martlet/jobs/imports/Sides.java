package org.martlet.jobs.imports;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Row;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.copy.Comparison;
import org.martlet.storageservice.copy.Copied;
import org.martlet.storageservice.copy.Depth;
import org.martlet.storageservice.copy.Leftover;
import org.martlet.storageservice.copy.UnlistedNames;

/// The two sides of imports, as the job needs them.
///
/// - Errors: a `Failure` for what is wrong here.
/// - Threads: any; blocks.
interface Sides {
  /// The bucket's import, if it is open for this remote.
  default Optional<BucketImport> open(String remote, ObjectPath bucket) {
    return known(remote, bucket).filter(BucketImport::isOpen);
  }

  /// The same, also if it has ended.
  Optional<BucketImport> known(String remote, ObjectPath bucket);

  void begin(String remote, BucketPair pair, BucketImport.State state) throws InterruptedException;

  void change(ObjectPath bucket, BucketImport.State state) throws InterruptedException;

  Source source(BucketImport of) throws SourceFault;

  /// The versions that are stored here. None if the bucket is gone, or its key is.
  List<S3Row> rows(ObjectPath bucket, String afterName, int limit) throws InterruptedException;

  void eachUnlisted(ObjectPath bucket, BucketImport of, UnlistedNames.Visitor visitor)
      throws InterruptedException;

  /// See `NameCopy.leftovers`.
  void leftovers(SourceName name, Source source, boolean removes, Consumer<Leftover> found)
      throws SourceFault, InterruptedException;

  Copied copy(SourceName name, Source source) throws SourceFault, InterruptedException;

  /// See `NameCopy.repair`.
  Copied repair(ObjectPath bucket, Source source, ListedVersion version, boolean isThorough)
      throws SourceFault, InterruptedException;

  Comparison compare(ObjectPath bucket, Source source, ListedVersion version, Depth depth)
      throws SourceFault, InterruptedException;

  /// Removes the pins of buckets that are gone.
  void removeAbandonedPins(Instant now) throws InterruptedException;
}
