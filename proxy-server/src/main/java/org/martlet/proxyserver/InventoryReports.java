package org.martlet.proxyserver;

import java.util.Optional;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.RepairHints;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.proxyserver.s3.inventory.report.Reports;

/// The proxy's services without a port, for a storage process that writes the reports of
/// inventories. So quotas, locks, versions, policies and events apply to reports as they do to
/// clients' objects.
public final class InventoryReports implements AutoCloseable {
  private static final String ACCOUNT = ".inventories";
  private static final String CONTAINER = "reports";
  private static final int FILE_BYTES = 8 << 20;

  private final RepairHints hints;
  private final Reports reports;

  private InventoryReports(RepairHints hints, Reports reports) {
    this.hints = hints;
    this.reports = reports;
  }

  /// Uses the default settings of proxies: those of clients' requests do not matter here.
  public static InventoryReports start(ProxyClusterView cluster, ServiceEnvironment process) {
    BackendConfig backend = BackendConfig.defaults();
    RepairHints hints =
        RepairHints.start(
            process.client(), cluster.servers().signature(), backend, process.meters());
    ErrorLimiter limiter =
        new ErrorLimiter(backend.errorLimit(), backend.errorInterval(), process.clock());
    StorageCluster storage =
        cluster.servers().client(process.client(), backend, limiter, hints, process.clock());
    Services services =
        Services.of(ServiceSettings.DEFAULT, cluster, process, storage, Optional.empty());
    return new InventoryReports(
        hints,
        new Reports(
            new Reports.Services(
                services.containers(),
                services.layers().objects(),
                services.own().in(ACCOUNT, CONTAINER),
                process.clock(),
                FILE_BYTES)));
  }

  public Reports reports() {
    return reports;
  }

  @Override
  public void close() {
    hints.close();
  }
}
