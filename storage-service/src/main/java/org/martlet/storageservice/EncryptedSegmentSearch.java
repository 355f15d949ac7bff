package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.content.ManifestReader;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.seal.Seals;

/// The layer that finds encrypted segments behind an unencrypted manifest.
final class EncryptedSegmentSearch extends ObjectLayer {
  private final StorageCluster cluster;
  private final ListingPages pages;

  EncryptedSegmentSearch(Objects below, StorageCluster cluster, ListingPages pages) {
    super(below);
    this.cluster = cluster;
    this.pages = pages;
  }

  @Override
  public boolean hasEncryptedContent(Caller caller, Found found) throws InterruptedException {
    if (found.isEncrypted() || !found.isJoined()) {
      return found.isEncrypted();
    }
    ManifestReader.ReferentVisitor<ObjectPath> encrypted =
        (name, head) -> Optional.of(name).filter(any -> Seals.areIn(head.attributes()));
    var manifests = new ManifestReader(cluster, pages, caller);
    return manifests.findReferent(found.path(), found.head(), encrypted).isPresent();
  }
}
