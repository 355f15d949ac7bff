package org.martlet.proxyserver.minio;

import com.google.common.collect.Multimaps;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.Version;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.api.StatusExcerpt;
import org.martlet.control.status.ClusterStatus;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.usage.UsageService;

/// `mc admin info`, `mc admin service restart`, and the usage that `mc stat` shows. The counts are
/// those of the account, and only operators see machines and disks.
record ServerRoutes(UsageService usage, ClusterFacts cluster) {
  private static final Set<String> WORKING = Set.of("online", "low_space", "full");

  record ServerInfo(
      String mode,
      Count buckets,
      Count objects,
      Size usage,
      Backend backend,
      List<Server> servers) {}

  record Count(long count) {}

  record Size(long size) {}

  /// `mc` shows disks only for the type `Erasure`, which MinIO also reports with a single one.
  record Backend(
      String backendType,
      long onlineDisks,
      long offlineDisks,
      List<Integer> totalSets,
      List<Integer> totalDrivesPerSet) {}

  /// @param uptime in seconds
  record Server(String state, String endpoint, long uptime, String version, List<Drive> drives) {}

  record Drive(String endpoint, String state, long totalspace, long usedspace, long availspace) {}

  record DataUsage(
      Instant lastUpdate,
      long bucketsCount,
      long objectsCount,
      long objectsTotalSize,
      Map<String, BucketUsage> bucketsUsageInfo) {}

  record BucketUsage(long size, long objectsCount) {}

  record Restarted(String action, boolean dryRun, List<Host> results) {}

  record Host(String host) {}

  List<MinioRoute> routes() {
    return List.of(
        MinioRoute.forManagers("GET info", this::info),
        MinioRoute.forManagers("GET datausageinfo", this::dataUsage),
        MinioRoute.forManagers("POST service", ServerRoutes::restart));
  }

  private Response info(MinioCall call) throws InterruptedException {
    UsageService.AccountUsage sums = usage.ofAccount(call.request(), call.storageAccount());
    List<Server> servers =
        call.manager().by().readsAllAccounts()
            ? machines()
            : List.of(new Server("online", host(call), 0, "Martlet " + Version.text(), List.of()));
    List<Drive> drives = servers.stream().flatMap(server -> server.drives.stream()).toList();
    long working = drives.stream().filter(drive -> drive.state.equals("ok")).count();
    Backend backend =
        new Backend(
            drives.isEmpty() ? "FS" : "Erasure",
            working,
            drives.size() - working,
            List.of(1),
            List.of(drives.size()));
    return MinioJson.answer(
        200,
        new ServerInfo(
            "online",
            new Count(sums.buckets()),
            new Count(sums.objects()),
            new Size(sums.bytes()),
            backend,
            servers));
  }

  private List<Server> machines() {
    StatusExcerpt status;
    try {
      status = StatusExcerpt.of(cluster);
    } catch (IOException e) {
      throw new ApiException(503, "The cluster's status cannot be read now: " + e.getMessage());
    }
    var disks = Multimaps.index(status.devices(), ClusterStatus.Device::node);
    return status.nodes().stream()
        .filter(node -> disks.containsKey(node.address()))
        .map(node -> server(node, disks.get(node.address())))
        .toList();
  }

  private static Server server(ClusterStatus.Node node, List<ClusterStatus.Device> disks) {
    return new Server(
        node.reachable() ? "online" : "offline",
        node.address(),
        Objects.requireNonNullElse(node.uptimeSeconds(), 0L),
        "Martlet " + Objects.requireNonNullElse(node.version(), "unknown"),
        disks.stream().map(ServerRoutes::drive).toList());
  }

  private static Drive drive(ClusterStatus.Device device) {
    String state = WORKING.contains(device.state()) ? "ok" : "offline";
    var disk = device.disk();
    return disk == null
        ? new Drive(device.device(), state, 0, 0, 0)
        : new Drive(device.device(), state, disk.sizeBytes(), disk.usedBytes(), disk.freeBytes());
  }

  private Response dataUsage(MinioCall call) throws InterruptedException {
    UsageService.AccountUsage sums = usage.ofAccount(call.request(), call.storageAccount());
    MinioCall.mustFit(sums.buckets(), "Martlet's admin API");
    Map<String, BucketUsage> buckets = new TreeMap<>();
    usage
        .ofBuckets(call.request(), call.storageAccount(), "", MinioCall.MAX_LISTED)
        .forEach(one -> buckets.put(one.bucket(), new BucketUsage(one.bytes(), one.objects())));
    return MinioJson.answer(
        200,
        new DataUsage(
            call.request().start(), sums.buckets(), sums.objects(), sums.bytes(), buckets));
  }

  /// Jobs restart MinIO to make their changes count. Here they count already.
  private static Response restart(MinioCall call) {
    if (!call.parameter("action").equals("restart")) {
      throw new ApiException(
          ApiCode.NOT_IMPLEMENTED,
          "This is Martlet, which no request stops or freezes. Ask martlet cluster may-stop, and stop its service.");
    }
    call.request().audit().changesNothing();
    return MinioJson.answer(
        200, new Restarted("restart", call.flag("dry-run"), List.of(new Host(host(call)))));
  }

  private static String host(MinioCall call) {
    return call.request().headers().getOr("Host", "");
  }
}
