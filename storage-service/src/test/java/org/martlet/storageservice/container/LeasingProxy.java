package org.martlet.storageservice.container;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.martlet.clusterclient.backend.ListingReplicas;
import org.martlet.clusterclient.backend.ListingServers.Ask;
import org.martlet.clusterclient.backend.ListingServers.Deleter;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.clusterclient.lease.LeasedListings;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Leases;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.runtime.Sleeper;

/// What a proxy knows of one container, and how it changes it.
final class LeasingProxy {
  static final ObjectPath PATH = ObjectPath.container("a", "c");

  static final int STRONG = 1;

  private static final StoragePolicies POLICIES =
      new StoragePolicies(
          List.of(
              new StoragePolicy(0, "available", true, false, Consistency.AVAILABLE),
              new StoragePolicy(STRONG, "strong", false, false, Consistency.STRONG)));

  final LeasedListings servers;
  private final CachedInfo cache;

  LeasingProxy(
      String name, ListingReplicas replicas, Sleeper pause, Ticker ticker, Executor background) {
    this.servers =
        new LeasedListings(
            replicas,
            new WithoutMajority(POLICIES, InstantSource.system()),
            Set.of(0),
            name,
            pause);
    CachedInfo.Timing timing =
        new CachedInfo.Timing(Leases.TERM, Duration.ofMinutes(1), ticker, background);
    this.cache = new CachedInfo(servers, timing, 1 << 20);
  }

  static Ask ask(String method, long clock, String... headers) {
    Headers all = Headers.of(headers);
    all.set(BackendHeaders.TIMESTAMP, Timestamp.ofTicks(clock).internal());
    return new Ask(method, PATH, "", all, "-");
  }

  ContainerInfo info() {
    return cache.containerInfo("a", "c");
  }

  Response list() throws InterruptedException {
    return new CurrentListings(servers, cache).read(ask("GET", 0), false);
  }

  int delete(long clock) throws InterruptedException {
    Deleter deleter =
        new Deleter(() -> cache.forgetContainer("a", "c"), () -> Timestamp.ofTicks(clock));
    return servers.delete(ask("DELETE", clock), deleter).status();
  }

  int change(String method, long clock, String... headers) {
    try {
      return servers.change(ask(method, clock, headers)).status();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    } finally {
      cache.forgetContainer("a", "c");
    }
  }
}
