package org.martlet.proxyserver;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.UploadNames;
import org.martlet.jobs.Jobs;
import org.martlet.jobs.inventory.CoverageNote;
import org.martlet.jobs.inventory.Reports;
import org.martlet.storageservice.hashes.HashOpener;
import org.martlet.storageservice.object.Mover;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.wiring.ClusterSettings;
import org.martlet.storageservice.wiring.ServiceEnvironment;
import org.martlet.storageservice.wiring.ServiceSettings;
import org.martlet.storageservice.wiring.StorageService;

/// The proxy's services without a port, for a storage process that writes the reports of
/// inventories. So quotas, locks, versions, policies and events apply to reports as they do to
/// clients' objects. The process also makes the transitions of lifecycle rules with them.
public final class InventoryReports implements AutoCloseable {
  private static final String ACCOUNT = ".inventories";
  private static final String CONTAINER = "reports";
  private static final int FILE_BYTES = 8 << 20;

  private final Jobs jobs;
  private final StorageService services;
  private final Reports reports;

  private InventoryReports(Jobs jobs, StorageService services, Reports reports) {
    this.services = services;
    this.jobs = jobs;
    this.reports = reports;
  }

  /// Uses the default settings of proxies: those of clients' requests do not matter here.
  public static InventoryReports start(
      Optional<EncryptionConfig> encryption, ClusterSettings cluster, ServiceEnvironment process) {
    StorageService services =
        StorageService.open(
            ServiceSettings.DEFAULT, encryption, "a storage node", cluster, process);
    return new InventoryReports(
        Jobs.over(services),
        services,
        new Reports(
            new Reports.Services(
                services.containers(),
                services.layers().objects(),
                services.own().in(ACCOUNT, CONTAINER),
                process.clock(),
                FILE_BYTES)));
  }

  /// Has a proxy tell the processes that write reports which objects it encrypts.
  ///
  /// @return stops the attempts
  static Runnable publishCoverage(StorageService proxy) {
    if (!proxy.keys().isConfigured()) {
      return () -> {};
    }
    CoverageNote note = new CoverageNote(proxy.own().in(ACCOUNT, CONTAINER));
    return Thread.startVirtualThread(() -> note.publish(proxy.keys().encryptsAll()))::interrupt;
  }

  /// Opens the sealed ETag in an event; empty without its key.
  public Optional<String> etag(ObjectPath object, String etag) {
    return HashOpener.s3Etag(services.keys(), object, etag);
  }

  /// Gives a version another storage class, if a client could choose that one now.
  public Mover.Result transition(
      ObjectPath object, ObjectHead version, String storageClass, Budget budget)
      throws InterruptedException {
    services.layers().classes().mustAdmitTransition(UploadNames.bucketOf(object), storageClass);
    return services
        .layers()
        .mover()
        .transition(object, version.version(), version.data(), Optional.of(storageClass), budget);
  }

  public Reports reports() {
    return reports;
  }

  @Override
  public void close() {
    jobs.close();
    services.close();
  }
}
