package org.martlet.background;

import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.jobs.inventory.Reports;
import org.martlet.jobs.wiring.Jobs;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.hashes.HashOpener;
import org.martlet.storageservice.object.Mover;
import org.martlet.storageservice.object.PolicyCopier;
import org.martlet.storageservice.wiring.StorageService;

/// The storage service of a node, within the budget of its background work. So quotas, locks,
/// versions, policies and events apply to this work as they do to that of clients.
///
/// It opens when it is first needed: many nodes never need it, or its key manager.
///
/// - Errors: a `Failure`.
/// - Threads: any; blocks.
public final class NodeStorage implements AutoCloseable {
  private record Open(StorageService service, Jobs jobs, Reports reports) {}

  private final Supplier<StorageService> opener;
  private final Budget budget;
  private @Nullable Open open;

  public NodeStorage(Supplier<StorageService> opener, Budget budget) {
    this.opener = opener;
    this.budget = budget;
  }

  private synchronized Open open() {
    if (open == null) {
      StorageService service = opener.get();
      open = new Open(service, Jobs.over(service), Reports.over(service, budget));
    }
    return open;
  }

  /// Opens the sealed ETag in an event; empty without its key.
  public Optional<String> etag(ObjectPath object, String etag) {
    return HashOpener.s3Etag(open().service.keys(), object, etag);
  }

  /// Gives a version another storage class, if a client could choose that one now.
  public Mover.Result transition(ObjectPath object, ObjectHead version, String storageClass)
      throws InterruptedException {
    ObjectLayers layers = open().service.layers();
    layers.classes().mustAdmitTransition(UploadNames.bucketOf(object), storageClass);
    return layers
        .mover()
        .transition(object, version.version(), version.data(), Optional.of(storageClass), budget);
  }

  public StorageService service() {
    return open().service;
  }

  public Jobs jobs() {
    return open().jobs;
  }

  public PolicyCopier copier() {
    return open().service.layers().copier();
  }

  /// See [Reports#write].
  public boolean report(ObjectPath bucket, String inventory, long today, LongConsumer listed)
      throws InterruptedException {
    return open().reports.write(bucket, inventory, today, listed);
  }

  @Override
  public synchronized void close() {
    if (open != null) {
      open.jobs.close();
      open.service.close();
    }
  }
}
