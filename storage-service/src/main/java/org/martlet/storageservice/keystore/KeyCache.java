package org.martlet.storageservice.keystore;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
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

  /// @param since when the load of the value began
  /// @param failure of the last load
  /// @param tried when the last load ended
  private record Entry<V>(
      @Nullable V value, long since, @Nullable KeyFailure failure, long tried) {}

  private record Load<V>(long began, CompletableFuture<Entry<V>> result) {}

  private final Source<K, V> source;
  private final BiFunction<K, V, String> tenant;
  private final Rules rules;
  private final long term;
  private final long longest;
  private final Map<K, Entry<V>> entries = new ConcurrentHashMap<>();
  private final Map<K, Load<V>> loads = new ConcurrentHashMap<>();

  KeyCache(Source<K, V> source, BiFunction<K, V, String> tenant, Rules rules) {
    this.source = source;
    this.tenant = tenant;
    this.rules = rules;
    this.term = rules.term.toNanos();
    this.longest = term + rules.stale.toNanos();
  }

  V get(K name) {
    long now = rules.ticker.read();
    Entry<V> known = entries.get(name);
    if (known == null) {
      return await(start(name, now));
    }
    long age = now - known.since;
    KeyFailure failure = known.failure;
    boolean pauses = failure != null && now - known.tried < Math.min(PAUSE, term);
    boolean isFailing = failure != null && now - known.tried < PATIENCE;
    if (known.value != null && age < (isFailing ? longest : term)) {
      if (age >= term / 2 && !pauses) {
        start(name, now);
      }
      return known.value;
    }
    if (failure != null && (pauses || hangs(name, now))) {
      throw failure;
    }
    return await(start(name, now));
  }

  /// Requests do not pile up behind a source that has failed, and is slow again.
  private boolean hangs(K name, long now) {
    Load<V> running = loads.get(name);
    return running != null && now - running.began >= PAUSE;
  }

  private Load<V> start(K name, long now) {
    Load<V> mine = new Load<>(now, new CompletableFuture<>());
    Load<V> running = loads.putIfAbsent(name, mine);
    if (running != null) {
      return running;
    }
    rules.background.execute(() -> run(name, mine));
    return mine;
  }

  private void run(K name, Load<V> load) {
    Entry<V> entry = new Entry<>(null, load.began, unavailable(), load.began);
    try {
      Entry<V> loaded = load(name, load.began);
      entry = loaded;
      // A load that was forgotten meanwhile stores nothing.
      loads.computeIfPresent(
          name, (same, latest) -> latest.equals(load) ? store(name, loaded) : latest);
      if (entries.size() > rules.maxEntries) {
        evict();
      }
    } finally {
      loads.remove(name, load);
      load.result.complete(entry);
    }
  }

  /// @return no load: it has ended
  private @Nullable Load<V> store(K name, Entry<V> entry) {
    entries.put(name, entry);
    return null;
  }

  private Entry<V> load(K name, long began) {
    KeyFailure failure = unavailable();
    try {
      return new Entry<>(source.load(name), began, null, began);
    } catch (KeyProblem problem) {
      LOG.warn("no scope key for {}: {}", name, problem.text());
      failure = problem.forClients();
    } catch (Failure e) {
      LOG.warn("no scope key for {}: its storage servers fail: {}", name, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("no scope key for {}", name, e);
    }
    long now = rules.ticker.read();
    Entry<V> last = entries.get(name);
    return last != null && failure.reason() == Reason.UNAVAILABLE && now - last.since < longest
        ? new Entry<>(last.value, last.since, failure, now)
        : new Entry<>(null, began, failure, now);
  }

  private V await(Load<V> load) {
    try {
      Entry<V> entry = load.result.get(PATIENCE, TimeUnit.NANOSECONDS);
      if (entry.value == null) {
        throw Objects.requireNonNull(entry.failure);
      }
      return entry.value;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unavailable();
    } catch (ExecutionException | TimeoutException e) {
      throw unavailable();
    }
  }

  private static KeyFailure unavailable() {
    return new KeyFailure(Reason.UNAVAILABLE);
  }

  /// Frees a tenth, so that this runs seldom.
  private synchronized void evict() {
    if (entries.size() <= rules.maxEntries) {
      return;
    }
    List<Map.Entry<K, Entry<V>>> all = new ArrayList<>(entries.entrySet());
    all.sort(Comparator.comparingLong(one -> -one.getValue().since));
    Map<String, Integer> counts = new HashMap<>();
    Map<K, Integer> ranks = new HashMap<>();
    for (Map.Entry<K, Entry<V>> one : all) {
      V value = one.getValue().value;
      String owner = value == null ? "" : tenant.apply(one.getKey(), value);
      ranks.put(one.getKey(), counts.merge(owner, 1, Integer::sum));
    }
    ranks.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .skip(rules.maxEntries * 9L / 10)
        .forEach(one -> entries.remove(one.getKey()));
  }

  void forget(K name) {
    loads.remove(name);
    entries.remove(name);
  }

  void forgetAll(Predicate<K> which) {
    loads.keySet().removeIf(which);
    entries.keySet().removeIf(which);
  }

  void forgetValues(Predicate<V> which) {
    entries.values().removeIf(entry -> entry.value != null && which.test(entry.value));
  }

  /// Drops what can serve no more.
  void sweep() {
    long now = rules.ticker.read();
    entries
        .values()
        .removeIf(entry -> now - entry.since >= longest && now - entry.tried >= PATIENCE);
  }

  int size() {
    return entries.size();
  }
}
