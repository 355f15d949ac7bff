package org.martlet.containerserver.server;

import java.nio.file.Path;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.http.MessageLimits;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.ServerTimeouts;
import org.martlet.common.runtime.RequestDeadline;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.containerserver.listing.ListingStoreConfig;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.server.report.AccountReporterConfig;
import org.martlet.containerserver.server.usage.BucketMetricsConfig;

/// The file `container-server.toml`: the account and container services of one machine.
///
/// @param containers the address and the settings of the container service's port
/// @param accounts the address and the settings of the account service's port
/// @param tls TLS on both ports
/// @param devices the devices that they serve
/// @param requests how much work they accept at once
/// @param store limits of each device's listings
/// @param metadata limits for user metadata
/// @param reports how to report containers to accounts
/// @param bucketMetrics the bounds of the metrics of buckets
public record ContainerServerConfig(
    HttpServerConfig containers,
    HttpServerConfig accounts,
    ServerTlsConfig tls,
    ServedDevices devices,
    RequestLimits requests,
    ListingStoreConfig store,
    MetadataLimits metadata,
    AccountReporterConfig reports,
    BucketMetricsConfig bucketMetrics) {

  /// Two ports with the same settings, except for their numbers.
  private record Listeners(HttpServerConfig containers, HttpServerConfig accounts) {
    static Listeners read(ConfigTable table) {
      ServerTimeouts defaults = ServerTimeouts.DEFAULT;
      String host = HostKeys.listening(table, "host", "container_port");
      int containerPort = table.integer("container_port", 6201, 0, 65_535);
      int accountPort = table.integer("account_port", 6202, 0, 65_535);
      int connections =
          table.integer("max_connections", HttpServerConfig.DEFAULT_CONNECTIONS, 1, 1_000_000);
      ServerTimeouts timeouts =
          new ServerTimeouts(
              defaults.head(),
              table.duration("keep_alive", defaults.idle()),
              table.duration("body_timeout", defaults.body()),
              table.duration("drain_grace", ServerTimeouts.USUAL_GRACE),
              table.duration("drain", defaults.drain()));
      return new Listeners(
          on(host, containerPort, timeouts, connections),
          on(host, accountPort, timeouts, connections));
    }

    private static HttpServerConfig on(
        String host, int port, ServerTimeouts timeouts, int connections) {
      return new HttpServerConfig(
          host,
          port,
          MessageLimits.BETWEEN_SERVERS,
          timeouts,
          connections,
          HttpServerConfig.DEFAULT_CHUNK,
          false);
    }
  }

  /// Reads the whole file.
  public static ContainerServerConfig read(ConfigTable root) {
    return read(root, RequestDeadline.USUAL);
  }

  /// @param deadline for the queues whose waits the file does not set
  public static ContainerServerConfig read(ConfigTable root, RequestDeadline deadline) {
    Listeners listeners = root.table("server", Listeners::read);
    return new ContainerServerConfig(
        listeners.containers(),
        listeners.accounts(),
        root.table("tls", ServerTlsConfig::read),
        root.table("devices", ServedDevices::read),
        root.table("requests", table -> RequestLimits.read(table, deadline)),
        root.table("store", table -> store(table, deadline)),
        root.table("metadata", ContainerServerConfig::metadata),
        root.table("reports", AccountReporterConfig::read),
        root.table("bucket_metrics", BucketMetricsConfig::read));
  }

  /// Everything has its default.
  public static ContainerServerConfig on(
      String host, int containerPort, int accountPort, Path root) {
    ServerTimeouts timeouts = ServerTimeouts.DEFAULT.withGrace(ServerTimeouts.USUAL_GRACE);
    return new ContainerServerConfig(
        Listeners.on(host, containerPort, timeouts, HttpServerConfig.DEFAULT_CONNECTIONS),
        Listeners.on(host, accountPort, timeouts, HttpServerConfig.DEFAULT_CONNECTIONS),
        ServerTlsConfig.NONE,
        ServedDevices.in(root),
        RequestLimits.DEFAULT,
        ListingStoreConfig.DEFAULT,
        MetadataLimits.DEFAULT,
        AccountReporterConfig.DEFAULT,
        BucketMetricsConfig.DEFAULT);
  }

  private static ListingStoreConfig store(ConfigTable table, RequestDeadline deadline) {
    ListingStoreConfig defaults = ListingStoreConfig.DEFAULT;
    return new ListingStoreConfig(
        table.integer("queue_rows", defaults.queueRows(), 1, 10_000_000),
        table.integer("group_rows", defaults.groupRows(), 1, 1_000_000),
        table.duration("busy_after", deadline.inQueue()),
        table.duration("hung_after", deadline.ofDevice()));
  }

  private static MetadataLimits metadata(ConfigTable table) {
    MetadataLimits defaults = MetadataLimits.DEFAULT;
    return new MetadataLimits(
        table.integer("max_count", defaults.maxCount(), 0, 100_000),
        table.integer("max_bytes", defaults.maxBytes(), 0, 10_000_000),
        table.duration("reclaim_age", defaults.reclaimAge()));
  }
}
