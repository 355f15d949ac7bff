package org.martlet.storageservice.wiring;

import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.object.ObjectConfig;

/// The settings of a [StorageService]. None of them is about ports or users.
///
/// @param backend how to treat the storage servers
/// @param accountAutocreate whether the first change to an account creates it
/// @param accountLimits the limits for an account's content
/// @param cache the cache for accounts and containers
/// @param objects how to transfer objects
public record ServiceSettings(
    BackendConfig backend,
    boolean accountAutocreate,
    AccountLimits accountLimits,
    Limits limits,
    InfoCacheConfig cache,
    ObjectConfig objects,
    Buckets buckets) {
  /// For a process without a proxy's configuration.
  public static final ServiceSettings DEFAULT =
      new ServiceSettings(
          BackendConfig.defaults(),
          true,
          AccountLimits.NONE,
          Limits.DEFAULT,
          InfoCacheConfig.DEFAULT,
          ObjectConfig.defaults(),
          new Buckets(true, false));

  /// @param listingPage the most rows in a page of a container's listing
  public record Limits(ByteSize maxFileSize, int listingPage) {
    public static final Limits DEFAULT = new Limits(new ByteSize(5_368_709_122L), 10_000);
  }

  /// @param enabled whether containers are also buckets
  /// @param uniqueNames whether a bucket's name is unique in the whole cluster
  public record Buckets(boolean enabled, boolean uniqueNames) {}
}
