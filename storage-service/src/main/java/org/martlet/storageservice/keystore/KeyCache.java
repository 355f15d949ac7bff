package org.martlet.storageservice.keystore;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.martlet.common.runtime.CachedLookup;
import org.martlet.common.runtime.CachedLookup.Known;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.KeyFailure.Reason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps values for a term, which counts from the start of their load. A lookup in its second half
/// renews a value in the background. Each name has one load at a time, and a pause after a failure.
///
/// If the source is unavailable, the old value serves until its term and the stale time have
/// passed. If the source says that it is lost, it is dropped at once.
///
/// - Bounds: past the limit, the tenants with the most entries lose their oldest.
/// - Errors: a [KeyFailure].
/// - Threads: any; a lookup of a cached value takes no lock.
final class KeyCache<K, V> {
  private static final Logger LOG = LoggerFactory.getLogger(KeyCache.class);
  private static final long PAUSE = TimeUnit.SECONDS.toNanos(KeyFailure.RETRY_AFTER_SECONDS);
  private static final long PATIENCE = TimeUnit.SECONDS.toNanos(30);

  /// Throws a [KeyProblem] or a [Failure].
  @FunctionalInterface
  interface Source<K, V> {
    V load(K name) throws InterruptedException;
  }

  /// @param background runs the loads, so that none ends with the request that began it
  record Rules(Duration term, Duration stale, int maxEntries, Ticker ticker, Executor background) {}

  private final Source<K, V> source;
  private final BiFunction<K, V, String> tenant;
  private final Rules rules;
  private final long term;
  private final long longest;
  private final CachedLookup.Rules loads;
  private final Map<K, CachedLookup<V>> entries = new ConcurrentHashMap<>();

  KeyCache(Source<K, V> source, BiFunction<K, V, String> tenant, Rules rules) {
    this.source = source;
    this.tenant = tenant;
    this.rules = rules;
    this.term = rules.term.toNanos();
    this.longest = term + rules.stale.toNanos();
    this.loads =
        new CachedLookup.Rules(
            rules.ticker, rules.background, Duration.ofNanos(Math.min(PAUSE, term)));
  }

  V get(K name) {
    CachedLookup<V> entry = entry(name);
    Known<V> known = entry.known();
    long now = loads.now();
    V value = known.within(known.hasFailedWithin(PATIENCE, now) ? longest : term, now);
    if (value != null) {
      if (now - known.began() >= term / 2) {
        entry.renew(known, () -> load(name, entry));
      }
      return value;
    }
    // Requests do not pile up behind a source that has failed, and is slow again.
    if (known.failure() != null && entry.hasLoadedFor(PAUSE, now)) {
      throw known.failure();
    }
    return await(entry.renew(known, () -> load(name, entry)));
  }

  private CachedLookup<V> entry(K name) {
    CachedLookup<V> entry = entries.get(name);
    return entry != null ? entry : entries.computeIfAbsent(name, key -> new CachedLookup<>(loads));
  }

  private V load(K name, CachedLookup<V> entry) {
    KeyFailure failure = new KeyFailure(Reason.UNAVAILABLE);
    try {
      return source.load(name);
    } catch (KeyProblem problem) {
      LOG.warn("no scope key for {}: {}", name, problem.text());
      failure = problem.forClients();
    } catch (Failure e) {
      LOG.warn("no scope key for {}: its storage servers fail: {}", name, e.getMessage());
      failure = new KeyFailure(Reason.UNAVAILABLE, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("no scope key for {}", name, e);
    } finally {
      if (entries.size() > rules.maxEntries) {
        evict();
      }
    }
    boolean isForgotten = !entry.equals(entries.get(name));
    if (isForgotten
        || failure.reason() != Reason.UNAVAILABLE
        || entry.known().within(longest, loads.now()) == null) {
      entry.dropValue();
    }
    throw failure;
  }

  private V await(CachedLookup.Load<V> load) {
    try {
      Known<V> known = load.result().get(PATIENCE, TimeUnit.NANOSECONDS);
      V usable = known.within(longest, loads.now());
      return usable != null ? usable : known.orThrow();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KeyFailure(Reason.UNAVAILABLE, e);
    } catch (ExecutionException | TimeoutException e) {
      throw new KeyFailure(Reason.UNAVAILABLE, e);
    }
  }

  /// Frees a tenth, so that this runs seldom.
  private synchronized void evict() {
    if (entries.size() <= rules.maxEntries) {
      return;
    }
    long now = loads.now();
    List<Map.Entry<K, Known<V>>> all =
        entries.entrySet().stream()
            .filter(one -> !one.getValue().hasLoadedFor(0, now))
            .map(one -> Map.entry(one.getKey(), one.getValue().known()))
            .sorted(Comparator.comparingLong(one -> -newest(one.getValue())))
            .toList();
    Map<String, Integer> counts = new HashMap<>();
    Map<K, Integer> ranks = new HashMap<>();
    for (Map.Entry<K, Known<V>> one : all) {
      V value = one.getValue().value();
      String owner = value == null ? "" : tenant.apply(one.getKey(), value);
      ranks.put(one.getKey(), counts.merge(owner, 1, Integer::sum));
    }
    ranks.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .skip(rules.maxEntries * 9L / 10)
        .forEach(one -> entries.remove(one.getKey()));
  }

  private static long newest(Known<?> known) {
    return known.value() == null ? known.ended() : known.began();
  }

  void forget(K name) {
    entries.remove(name);
  }

  void forgetAll(Predicate<K> which) {
    entries.keySet().removeIf(which);
  }

  void forgetValues(Predicate<V> which) {
    entries
        .values()
        .removeIf(entry -> Optional.ofNullable(entry.known().value()).filter(which).isPresent());
  }

  /// Drops what can serve no more.
  void sweep() {
    long now = loads.now();
    entries
        .values()
        .removeIf(
            entry ->
                !entry.hasLoadedFor(0, now)
                    && entry.known().within(longest, now) == null
                    && !entry.known().hasFailedWithin(PATIENCE, now));
  }

  int size() {
    return entries.size();
  }
}
