package org.martlet.storageservice.container;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.Settings;
import org.martlet.clusterclient.lease.ListingHead;
import org.martlet.common.model.ObjectPath;

/// Holds leases on the settings of accounts or containers. A lease counts from the moment when its
/// request was sent. A lookup in its second half renews it in the background. That something is
/// missing is never cached.
///
/// - Bounds: the memory that all entries take, estimated from their headers.
/// - Errors: a [Failure] without a majority under `strong`; else if no server tells the
///   settings, and the last ones are too old.
/// - Threads: any; blocks without a lease.
///
/// @param <T> the settings, parsed
final class LeaseCache<T> {
  /// Memory for an entry besides its text: keys, nodes, records.
  private static final int ENTRY_BYTES = 400;

  /// The same for one header field.
  private static final int FIELD_BYTES = 150;

  /// @param since when the lease began
  /// @param read when servers last told these settings
  /// @param isConfirmed false if no majority has answered: then no change waits for it
  record Lease<T>(Settings settings, T parsed, long since, long read, boolean isConfirmed) {
    /// Whether later lookups may use it. No lease covers an absence.
    boolean isShared() {
      return settings.exists() && settings.basis() != Settings.Basis.UNLEASED;
    }
  }

  private record Load<T>(long sent, CompletableFuture<Lease<T>> result) {}

  private final ListingServers servers;
  private final Function<Settings, T> parser;
  private final CachedInfo.Timing timing;
  private final long term;
  private final Cache<ObjectPath, Lease<T>> leases;

  /// The running load of each name. One that was forgotten must not store its result.
  private final ConcurrentMap<ObjectPath, Load<T>> loads = new ConcurrentHashMap<>();

  /// @param memory the bytes that parsing adds
  LeaseCache(
      ListingServers servers,
      Function<Settings, T> parser,
      ToIntFunction<T> memory,
      CachedInfo.Timing timing,
      long maxBytes) {
    this.servers = servers;
    this.parser = parser;
    this.timing = timing;
    this.term = timing.term().toNanos();
    this.leases =
        CacheBuilder.newBuilder()
            .maximumWeight(maxBytes)
            .weigher(
                (ObjectPath path, Lease<T> lease) ->
                    weight(path, lease.settings) + memory.applyAsInt(lease.parsed))
            .build();
  }

  /// The approximate memory of an entry, with two bytes for each character.
  private static int weight(ObjectPath path, Settings settings) {
    long bytes = ENTRY_BYTES + 2L * path.toString().length();
    for (int i = 0; i < settings.headers().size(); i++) {
      int length = settings.headers().nameAt(i).length() + settings.headers().valueAt(i).length();
      bytes += FIELD_BYTES + 2L * length;
    }
    return (int) Math.min(Integer.MAX_VALUE, bytes);
  }

  Lease<T> get(ObjectPath path) {
    long now = timing.ticker().read();
    @Nullable Lease<T> held = leases.getIfPresent(path);
    if (held == null || !(covers(held, now) || outlastsItsTerm(path, held, now))) {
      return awaitLease(path, now);
    }
    if (now - held.since >= term / 2) {
      renew(path, now);
    }
    return held;
  }

  private boolean covers(Lease<T> lease, long moment) {
    return moment - lease.since < term;
  }

  /// Unconfirmed settings stay in use until their renewal ends. It waits longer than a term for
  /// silent servers, and so would most requests.
  private boolean outlastsItsTerm(ObjectPath path, Lease<T> held, long now) {
    @Nullable Load<T> renewal = loads.get(path);
    return !held.isConfirmed
        && renewal != null
        && covers(held, renewal.sent)
        && now - held.read < timing.outage().toNanos();
  }

  /// Shares the running load. If its lease had ended before this lookup, the next one will do.
  /// So it will if an earlier load fails: its cause may have ended before this lookup began.
  private Lease<T> awaitLease(ObjectPath path, long began) {
    while (true) {
      Load<T> mine = new Load<>(timing.ticker().read(), new CompletableFuture<>());
      @Nullable Load<T> running = loads.putIfAbsent(path, mine);
      if (running == null) {
        run(path, mine);
        return await(mine);
      }
      Lease<T> shared;
      try {
        shared = await(running);
      } catch (Failure failure) {
        if (running.sent - began >= 0 || Thread.currentThread().isInterrupted()) {
          throw failure;
        }
        loads.remove(path, running);
        continue;
      }
      if (!shared.isShared()) {
        return alone(path);
      }
      if (covers(shared, began)) {
        return shared;
      }
    }
  }

  private Lease<T> alone(ObjectPath path) {
    Load<T> load = new Load<>(timing.ticker().read(), new CompletableFuture<>());
    run(path, load);
    return await(load);
  }

  private void renew(ObjectPath path, long now) {
    Load<T> load = new Load<>(now, new CompletableFuture<>());
    if (loads.putIfAbsent(path, load) == null) {
      timing.background().execute(() -> run(path, load));
    }
  }

  /// Ends the lease, also one that is on its way.
  void forget(ObjectPath path) {
    loads.compute(
        path,
        (name, running) -> {
          leases.invalidate(name);
          return null;
        });
  }

  private void run(ObjectPath path, Load<T> load) {
    try {
      Lease<T> lease = load(path, load.sent);
      loads.computeIfPresent(
          path, (name, latest) -> latest.equals(load) ? store(name, lease) : latest);
      load.result.complete(lease);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      load.result.completeExceptionally(e);
    } finally {
      loads.remove(path, load);
      if (!load.result.isDone()) {
        load.result.completeExceptionally(
            Failure.unavailable("the lookup of settings ended without a result"));
      }
    }
  }

  /// @return no load: it has ended
  private @Nullable Load<T> store(ObjectPath path, Lease<T> lease) {
    if (lease.isShared()) {
      leases.put(path, lease);
    } else {
      leases.invalidate(path);
    }
    return null;
  }

  /// Without a majority there is no lease to keep to. If the policy allows it, the best state that
  /// can be had then counts from now on, so that requests do not wait for silent servers all the
  /// time.
  private Lease<T> load(ObjectPath path, long sent) throws InterruptedException {
    @Nullable Lease<T> last = leases.getIfPresent(path);
    Settings found =
        last == null ? servers.settings(path, true) : servers.renew(path, last.settings);
    boolean isTold = found.exists() || found.isMissing();
    if (isTold && found.isConfirmed()) {
      return new Lease<>(found, parser.apply(found), sent, sent, true);
    }
    if (found.basis() == Settings.Basis.REFUSED) {
      throw Failure.unavailable("no majority confirms the settings of the account or container");
    }
    long now = timing.ticker().read();
    if (last != null
        && now - last.read < timing.outage().toNanos()
        && (!isTold || ListingHead.of(found).isBehind(ListingHead.of(last.settings)))) {
      return new Lease<>(last.settings, last.parsed, now, last.read, false);
    }
    if (!isTold) {
      throw Failure.unavailable("no device tells the settings of the account or container");
    }
    return new Lease<>(found, parser.apply(found), now, now, false);
  }

  private static <T> Lease<T> await(Load<T> load) {
    try {
      return load.result.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failure.interrupted();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IllegalStateException("settings could not be read", e.getCause());
    }
  }
}
