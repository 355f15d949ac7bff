package org.martlet.storageservice.container;

import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.common.http.Body;

/// Lists an attached bucket together with its source. It checks no right.
@FunctionalInterface
public interface SourceRows {
  /// The body that container servers would send if the import were complete.
  Body merged(BucketImport of, ContainerInfo container, BackendRequest page)
      throws InterruptedException;
}
