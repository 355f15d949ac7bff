package org.martlet.storageservice.large;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.storageservice.seal.Encryption;

/// What the rows of a dynamic large object's segments have in common.
///
/// - Threads: one at a time.
final class ListedStorage implements Consumer<SegmentListing.Row> {
  private SegmentListing.@Nullable Row first;
  private boolean areEncrypted = true;
  private boolean haveOneKey = true;
  private boolean haveOneClass = true;

  @Override
  public void accept(SegmentListing.Row row) {
    if (first == null) {
      first = row;
    }
    areEncrypted &= row.key().isPresent() && !row.refers();
    haveOneKey &= row.key().equals(first.key());
    haveOneClass &= row.storageClass().equals(first.storageClass());
  }

  /// Empty without segments.
  Optional<String> storageClass() {
    return Optional.ofNullable(first)
        .map(row -> haveOneClass ? row.storageClass() : StoragePolicy.STANDARD);
  }

  /// Finds the mode of a segment, which its row does not have.
  interface Modes {
    Encryption of(ObjectPath segment) throws InterruptedException;
  }

  Encryption encryption(Modes modes) throws InterruptedException {
    if (first == null || !areEncrypted) {
      return Encryption.NONE;
    }
    return haveOneKey ? modes.of(first.path()) : Encryption.SERVER_KEY;
  }
}
