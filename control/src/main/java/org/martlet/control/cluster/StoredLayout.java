package org.martlet.control.cluster;

import java.util.Optional;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;

/// The record as an object of the cluster, in a process with a proxy.
///
/// - Errors: a [Failure]; an [IllegalArgumentException] if the object cannot be read.
/// - Threads: any; blocks.
final class StoredLayout {
  private final StoredDocument<Layout> document;

  StoredLayout(SmallObjects objects) {
    document =
        new StoredDocument<>(objects, "layout", LayoutFormat::read, LayoutFormat::write).lasting();
  }

  /// The newest record. A copy that is newer than the object replaces it: that is the first record
  /// of a cluster, or one that was changed while the cluster could not store it.
  Optional<Layout> read(Optional<Layout> copy) throws InterruptedException {
    return document.update(
        1,
        () -> new Failure(Failure.Plain.RIVAL),
        stored -> copy.filter(own -> own.revision() > revision(stored)));
  }

  /// Stores a record in place of the one with the revision before it.
  ///
  /// @return false if the cluster has another one
  boolean replace(Layout next) throws InterruptedException {
    StoredDocument.Snapshot<Layout> stored = document.snapshot();
    return revision(stored.value()) == next.revision() - 1 && stored.replace(next);
  }

  private static long revision(Optional<Layout> layout) {
    return layout.map(Layout::revision).orElse(0L);
  }
}
