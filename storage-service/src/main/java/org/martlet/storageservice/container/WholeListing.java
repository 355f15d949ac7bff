package org.martlet.storageservice.container;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.S3Row;

/// Reads all that a bucket lists, for programs of the cluster that go through it page by page.
///
/// - Rights and errors: see [Containers].
/// - Threads: any; blocks.
///
/// @param prefix only keys that begin with it
/// @param hasVersions whether to list all versions and delete markers, not only current objects
public record WholeListing(
    Containers containers, ObjectPath bucket, String prefix, boolean hasVersions) {
  /// A place in the listing.
  ///
  /// @param version of the key after which the listing goes on; empty to skip all of them
  public record Position(String key, String version) {
    /// Before the first row.
    public static final Position START = new Position("", "");

    /// The place after a row.
    public static Position after(S3Row row) {
      return new Position(row.name(), row.version());
    }
  }

  /// @param hasEncrypted whether any of the rows is that of an encrypted object
  public record Rows(List<S3Row> all, boolean hasEncrypted) {}

  /// The rows after a place, in order.
  ///
  /// @param limit the most rows; if there are fewer, these are the last
  public Rows after(Caller caller, Position place, int limit) throws InterruptedException {
    ListingPart part = ListingPart.first(limit).withPrefix(prefix).after(place.key());
    Listing listing =
        hasVersions
            ? containers.versionRows(caller, bucket, part, place.version())
            : containers.objectRows(caller, bucket, part);
    List<S3Row> rows = new ArrayList<>();
    listing.read(rows::add);
    return new Rows(rows, listing.facts().contains(BackendHeaders.SEALED_HASHES));
  }
}
