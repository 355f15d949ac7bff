package org.martlet.jobs.imports;

import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.Progress.Amount;
import org.martlet.remote.ListedVersion;
import org.martlet.storageservice.container.BucketImport;

/// A name in the source's listing, or one that is missing there and has no versions.
///
/// @param bucket here
/// @param previous the name before it; or empty
/// @param versions the newest ones, up to a page
/// @param amount of all its versions
record SourceName(
    ObjectPath bucket,
    BucketImport of,
    String previous,
    String name,
    List<ListedVersion> versions,
    Amount amount) {
  static SourceName unlisted(ObjectPath bucket, BucketImport of, String name) {
    return new SourceName(bucket, of, "", name, List.of(), Amount.ZERO);
  }

  boolean isWhole() {
    return versions.size() == amount.objects();
  }

  Position position() {
    return new Position(ImportStore.key(bucket), name());
  }

  Tally finding(Finding.Kind kind, String version, String detail) {
    return Tally.of(new Finding(kind, ImportStore.key(bucket), name(), version, detail));
  }
}
