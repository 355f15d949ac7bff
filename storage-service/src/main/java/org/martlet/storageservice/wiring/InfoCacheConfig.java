package org.martlet.storageservice.wiring;

import com.google.common.base.Ticker;
import com.google.common.collect.Comparators;
import java.time.Duration;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.Leases;
import org.martlet.storageservice.container.CachedInfo;

/// The cache for the attributes of accounts and containers.
///
/// @param recheck how long to use an entry while no server answers; it also shortens leases
/// @param maxSize the most memory for entries
public record InfoCacheConfig(Duration recheck, ByteSize maxSize) {
  static final InfoCacheConfig DEFAULT =
      new InfoCacheConfig(Duration.ofSeconds(60), ByteSize.ofMiB(16));

  public InfoCacheConfig {
    if (recheck.isNegative()) {
      throw new IllegalArgumentException("recheck is negative");
    }
  }

  /// A cache that leases settings from these servers.
  CachedInfo over(ListingServers servers, Ticker ticker) {
    CachedInfo.Timing timing =
        new CachedInfo.Timing(
            Comparators.min(recheck, Leases.TERM),
            recheck,
            ticker,
            task -> Thread.ofVirtual().name("lease-renewal").start(task));
    return new CachedInfo(servers, timing, maxSize.bytes());
  }

  public static InfoCacheConfig read(ConfigTable table) {
    return new InfoCacheConfig(
        table.duration("recheck", DEFAULT.recheck), table.size("max_size", DEFAULT.maxSize));
  }
}
