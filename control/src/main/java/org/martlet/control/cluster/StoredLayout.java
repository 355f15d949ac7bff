package org.martlet.control.cluster;

import java.util.Optional;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;

/// The record as an object of the cluster, in a process with a proxy.
///
/// - Errors: a [Failure]; an [IllegalArgumentException] if the object cannot be read.
/// - Threads: any; blocks.
final class StoredLayout {
  private static final String NAME = "layout";

  private final SmallObjects objects;

  StoredLayout(SmallObjects objects) {
    this.objects = objects;
  }

  /// The newest record. A copy that is newer than the object replaces it: that is the first record
  /// of a cluster, or one that was changed while the cluster could not store it.
  Optional<Layout> read(Optional<Layout> copy) throws InterruptedException {
    Optional<byte[]> content = objects.readLasting(NAME);
    Optional<Layout> stored = content.map(LayoutFormat::read);
    if (copy.isEmpty() || copy.get().revision() <= revision(stored)) {
      return stored;
    }
    if (!objects.replace(NAME, content, LayoutFormat.write(copy.get()), Optional.empty())) {
      throw new Failure(Failure.Kind.RIVAL);
    }
    return copy;
  }

  /// Stores a record in place of the one with the revision before it.
  ///
  /// @return false if the cluster has another one
  boolean replace(Layout next) throws InterruptedException {
    Optional<byte[]> content = objects.readLasting(NAME);
    return revision(content.map(LayoutFormat::read)) == next.revision() - 1
        && objects.replace(NAME, content, LayoutFormat.write(next), Optional.empty());
  }

  private static long revision(Optional<Layout> layout) {
    return layout.map(Layout::revision).orElse(0L);
  }
}
