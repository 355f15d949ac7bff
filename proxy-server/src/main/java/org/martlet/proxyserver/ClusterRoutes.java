package org.martlet.proxyserver;

import java.util.List;
import java.util.stream.Stream;
import org.martlet.control.api.ClusterFacts;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.cluster.ConfigRequests;
import org.martlet.proxyserver.cluster.JobRequests;
import org.martlet.proxyserver.cluster.MachineRequests;
import org.martlet.proxyserver.cluster.ReceiverRequests;
import org.martlet.proxyserver.cluster.RingRequests;
import org.martlet.proxyserver.cluster.StatusRequests;
import org.martlet.proxyserver.usage.GivenNames;
import org.martlet.proxyserver.usage.QuotaRequests;
import org.martlet.proxyserver.usage.QuotaService;
import org.martlet.proxyserver.usage.UsageRequests;
import org.martlet.proxyserver.usage.UsageService;
import org.martlet.storageservice.wiring.StorageService;

/// Puts the admin API's operations on the cluster, on usage and on quotas together.
final class ClusterRoutes {
  private ClusterRoutes() {}

  static List<Route<?, ?, ?>> of(
      ClusterFacts cluster, StorageService services, OperatorRules rules, GivenNames names) {
    return Stream.of(
            new StatusRequests(cluster).routes(),
            new JobRequests(cluster).routes(),
            new MachineRequests(cluster.changes()).routes(),
            new ConfigRequests(cluster).routes(),
            new RingRequests(cluster).routes(),
            new ReceiverRequests(services.cluster().eventReceivers(), cluster).routes(),
            new UsageRequests(new UsageService(services), names, cluster).routes(),
            new QuotaRequests(
                    new QuotaService(services, rules), names, services.cluster().policies())
                .routes())
        .flatMap(List::stream)
        .toList();
  }
}
