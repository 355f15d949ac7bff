package org.martlet.proxyserver.auth.keys;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import org.martlet.common.runtime.CachedLookup;
import org.martlet.common.runtime.CachedLookup.Known;
import org.martlet.common.runtime.CachedLookup.Load;
import org.martlet.storageservice.ChangeMarks;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches access keys or users, and also that one does not exist, so that requests need no lookup
/// in the cluster.
///
/// A lookup stays valid until a proxy changes the name's mark, and no longer than `recheck`. In the
/// second half of that time, a request with the key starts a new lookup in the background.
/// While the cluster does not answer, the last result stays valid for longer, unless the default
/// policy is `strong`.
///
/// - Bound: a fixed number of names, of which the least used are dropped first; names that were not
///   used for as long as an outage may last are dropped, too.
/// - Errors: a [Failure] if the cluster does not answer and nothing is cached; this is never
///   reported as a missing entry.
/// - Threads: any; blocks if nothing is cached, and briefly if the cached result is too old.
///
/// @param <T> what is stored under a name
public final class KnownEntries<T> {
  /// How long to wait for the lookup of a cached entry before the last result is used.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// The same if the name's mark has changed.
  private static final Duration PATIENCE_AFTER_CHANGE = Duration.ofSeconds(10);

  /// How long after a failure no new lookup starts.
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// For so much memory, an entry counts as one more name.
  private static final int PLACE_BYTES = 3 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(KnownEntries.class);

  private final Source<T> source;
  private final ToIntFunction<T> memory;
  private final ChangeMarks marks;
  private final CachedLookup.Rules rules;
  private final long recheck;
  private final long outage;
  private final Cache<String, Entry<T>> entries;

  /// Looks up entries; may block.
  @FunctionalInterface
  public interface Source<T> {
    Optional<T> find(String name) throws InterruptedException;
  }

  /// @param content empty if there is no such entry
  /// @param mark the name's mark before the lookup
  private record Answer<T>(Optional<T> content, String mark) {}

  /// The lookups under one mark of a name.
  private record Marked<T>(String mark, CachedLookup<Answer<T>> lookup) {}

  private static final class Entry<T> {
    private volatile Marked<T> latest;
    private volatile int places = 1;

    Entry(CachedLookup.Rules rules) {
      latest = new Marked<>("", new CachedLookup<>(rules));
    }

    /// A changed mark shows that the cluster answers, so earlier lookups and failures do not count.
    synchronized CachedLookup<Answer<T>> under(String mark) {
      if (!latest.mark.equals(mark)) {
        latest = new Marked<>(mark, latest.lookup.successor());
      }
      return latest.lookup;
    }
  }

  /// @param executor runs each task on a thread of its own
  /// @param ticker nanoseconds since any moment
  public KnownEntries(
      Source<T> source,
      ChangeMarks marks,
      AccessKeyConfig config,
      Executor executor,
      Ticker ticker) {
    this(source, content -> 0, marks, config, executor, ticker);
  }

  /// @param memory the bytes of an entry's policies
  public KnownEntries(
      Source<T> source,
      ToIntFunction<T> memory,
      ChangeMarks marks,
      AccessKeyConfig config,
      Executor executor,
      Ticker ticker) {
    this.memory = memory;
    this.marks = marks;
    this.source = source;
    this.rules = new CachedLookup.Rules(ticker, executor, PAUSE);
    this.recheck = config.recheck().toNanos();
    this.outage = config.outage().toNanos();
    this.entries =
        CacheBuilder.newBuilder()
            .maximumWeight(config.maxCached())
            .<String, Entry<T>>weigher((name, entry) -> entry.places)
            .expireAfterAccess(config.outage())
            .ticker(ticker)
            .build();
  }

  public Optional<T> find(String name) throws InterruptedException {
    return find(name, recheck);
  }

  /// Asks the cluster now, whatever is cached. The last result counts only as in [#find].
  public Optional<T> latest(String name) throws InterruptedException {
    return find(name, 0);
  }

  /// @param valid how long a result is used without waiting for a new one
  private Optional<T> find(String name, long valid) throws InterruptedException {
    Entry<T> entry = entry(name);
    Optional<String> present = mark(name);
    boolean isStrong = marks.isStrong();
    if (isStrong && present.isEmpty()) {
      return source.find(name);
    }
    Marked<T> latest = entry.latest;
    String mark = present.orElse(latest.mark);
    long now = rules.now();
    CachedLookup<Answer<T>> lookup = latest.mark.equals(mark) ? latest.lookup : entry.under(mark);
    Known<Answer<T>> known = lookup.known();
    Answer<T> last = known.within(outage, now);
    boolean isCurrent = last != null && last.mark.equals(mark);
    if (last != null && isCurrent && known.within(valid / 2, now) != null) {
      return last.content;
    }
    Load<Answer<T>> next = lookup.renew(known, () -> ask(name, entry, mark));
    boolean isAway = !isStrong && lookup.known().hasFailedWithin(recheck, now);
    if (last != null && (isAway || (isCurrent && known.within(valid, now) != null))) {
      return last.content;
    }
    if (last == null || isStrong) {
      return await(next, name, isStrong);
    }
    Duration patience = isCurrent ? PATIENCE : PATIENCE_AFTER_CHANGE;
    try {
      Answer<T> newest = next.result().get(patience.toNanos(), TimeUnit.NANOSECONDS).value();
      return Objects.requireNonNull(newest).content;
    } catch (TimeoutException | ExecutionException e) {
      lookup.giveUp(known, Failure.unavailable("a user or key was not looked up in time", e));
      return last.content;
    }
  }

  /// Guava's `computeIfAbsent` takes a lock even if the entry is there.
  private Entry<T> entry(String name) {
    Entry<T> known = entries.getIfPresent(name);
    return known != null ? known : entries.asMap().computeIfAbsent(name, key -> new Entry<>(rules));
  }

  /// Empty if the cluster does not tell.
  private Optional<String> mark(String name) {
    try {
      return Optional.of(marks.mark(name));
    } catch (Failure unknown) {
      return Optional.empty();
    }
  }

  /// Drops the cached result of this proxy alone.
  public void forget(String name) {
    entries.invalidate(name);
  }

  /// Returns when no proxy uses what it has cached for these names before this call.
  public void forgetEverywhere(Collection<String> names) throws InterruptedException {
    if (names.isEmpty()) {
      return;
    }
    entries.invalidateAll(names);
    try {
      marks.changeMarks(names);
    } catch (Failure failure) {
      LOG.warn("cannot tell other proxies of a changed user or key: waiting until they ask again");
      Thread.sleep(Comparators.min(Duration.ofNanos(recheck), AccessKeyConfig.DEFAULT.recheck()));
    }
  }

  private Optional<T> await(Load<Answer<T>> next, String name, boolean isStrong)
      throws InterruptedException {
    try {
      Known<Answer<T>> known = next.result().get();
      if (known.failure() == null) {
        return known.orThrow().content;
      }
    } catch (ExecutionException e) {
      LOG.debug("a lookup could not run", e);
    }
    // What has failed another request's lookup may have ended before this request began.
    if (isStrong && next.isShared()) {
      return source.find(name);
    }
    throw Failure.unavailable("the lookup of a user or key has failed");
  }

  private Answer<T> ask(String name, Entry<T> entry, String mark) {
    Optional<T> content = Failure.ifInterrupted(() -> source.find(name));
    int places = 1 + content.map(memory::applyAsInt).orElse(0) / PLACE_BYTES;
    if (places > entry.places) {
      entry.places = places;
      // The cache weighs an entry when it is put.
      entries.asMap().replace(name, entry, entry);
    }
    return new Answer<>(content, mark);
  }
}
