package org.martlet.proxyserver;

import org.martlet.proxyserver.s3.S3Config;
import org.martlet.proxyserver.swift.Constraints;
import org.martlet.storageservice.container.AccountLimits;
import org.martlet.storageservice.object.ObjectConfig;

/// The settings that [Services] depend on. None of them is about ports or users.
///
/// @param accountAutocreate whether the first change to an account creates it
/// @param accountLimits the limits for an account's content
/// @param constraints limits for objects and listings
/// @param cache the cache for accounts and containers
/// @param objects how to transfer objects
/// @param s3 whether containers are also buckets, and how they are named
record ServiceSettings(
    boolean accountAutocreate,
    AccountLimits accountLimits,
    Constraints constraints,
    InfoCacheConfig cache,
    ObjectConfig objects,
    S3Config s3) {
  /// For a process without a proxy's configuration.
  static final ServiceSettings DEFAULT =
      new ServiceSettings(
          true,
          AccountLimits.NONE,
          Constraints.defaults(),
          InfoCacheConfig.DEFAULT,
          ObjectConfig.defaults(),
          S3Config.DEFAULT);

  static ServiceSettings of(ProxyServerConfig config) {
    return new ServiceSettings(
        config.clientApi().accountAutocreate(),
        config.clientApi().accountLimits(),
        config.constraints(),
        config.cache(),
        config.objects(),
        config.s3());
  }
}
