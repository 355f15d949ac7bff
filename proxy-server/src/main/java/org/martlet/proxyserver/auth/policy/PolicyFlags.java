package org.martlet.proxyserver.auth.policy;

import java.time.InstantSource;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.container.AccountInfo;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.InfoCache;

/// A flag among an account's own settings, set before its first identity policy. While `.users`
/// cannot be read, it tells that an account has no `Deny` to lose.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public interface PolicyFlags {
  /// @param account as in storage URLs
  boolean mayBeSet(String account);

  /// Returns when all proxies see the flag.
  void set(String account) throws InterruptedException;

  static PolicyFlags of(Accounts accounts, InfoCache cache, InstantSource clock) {
    return new PolicyFlags() {
      @Override
      public boolean mayBeSet(String account) {
        AccountInfo info = cache.accountInfo(account);
        return info.state() == AccountInfo.State.DELETED
            || info.header(ListingAttributes.IDENTITY_POLICIES) != null;
      }

      @Override
      public void set(String account) throws InterruptedException {
        accounts.update(
            new ClusterCaller("-", clock.instant()),
            account,
            Headers.of(ListingAttributes.IDENTITY_POLICIES, "true"));
      }
    };
  }
}
