package org.martlet.storageservice.container;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;

/// Caches existing accounts and containers under leases. Missing ones are looked up each time, so
/// that a container created through another proxy is visible at once.
///
/// - Source: `docs/adr/0024-settings-are-leased.md`.
/// - Threads: any.
public final class CachedInfo implements InfoCache {
  private final LeaseCache<AccountInfo> accounts;
  private final LeaseCache<ContainerInfo> containers;

  /// @param term how long a lease lasts
  /// @param outage how long the last settings are used while no server tells better ones
  /// @param ticker nanoseconds since any moment
  /// @param background renews leases; must accept every task
  public record Timing(Duration term, Duration outage, Ticker ticker, Executor background) {}

  /// @param maxBytes the most memory; half of it for accounts, half for containers
  public CachedInfo(ListingServers servers, Timing timing, long maxBytes) {
    this.accounts = new LeaseCache<>(servers, CachedInfo::account, info -> 0, timing, maxBytes / 2);
    this.containers =
        new LeaseCache<>(
            servers, ContainerInfo::from, info -> info.rules().memory(), timing, maxBytes / 2);
  }

  /// A cache without threads, which uses nothing beyond its term.
  public CachedInfo(ListingServers servers, Duration term, long maxBytes, Ticker ticker) {
    this(servers, new Timing(term, term, ticker, Runnable::run), maxBytes);
  }

  @Override
  public AccountInfo accountInfo(String account) {
    return accounts.get(ObjectPath.account(account)).parsed();
  }

  @Override
  public ContainerInfo containerInfo(String account, String container) {
    return containers.get(ObjectPath.container(account, container)).parsed();
  }

  @Override
  public ContainerLookup lookUp(ObjectPath container) {
    LeaseCache.Lease<ContainerInfo> lease = containers.get(container);
    return new ContainerLookup(lease.parsed(), lease.isConfirmed());
  }

  /// The state of an account or a container as the servers have told it.
  Settings settings(ObjectPath path) {
    return (path.container() == null ? accounts : containers).get(path).settings();
  }

  private static AccountInfo account(Settings settings) {
    if (settings.exists()) {
      return AccountInfo.of(settings.headers());
    }
    boolean isDeleted = Accounts.isDeleted(Response.empty(settings.status(), settings.headers()));
    return AccountInfo.absent(isDeleted ? AccountInfo.State.DELETED : AccountInfo.State.MISSING);
  }

  @Override
  public void forgetAccount(String account) {
    accounts.forget(ObjectPath.account(account));
  }

  @Override
  public void forgetContainer(String account, String container) {
    containers.forget(ObjectPath.container(account, container));
  }
}
