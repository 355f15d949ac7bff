package org.martlet.proxyserver.auth.keys;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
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
  private final Executor executor;
  private final Ticker ticker;
  private final long recheck;
  private final long outage;
  private final Cache<String, Entry<T>> entries;

  /// Looks up entries; may block.
  @FunctionalInterface
  public interface Source<T> {
    Optional<T> find(String name) throws InterruptedException;
  }

  /// @param content empty if there is no such entry
  /// @param asked when the lookup began
  /// @param mark the name's mark before that
  private record Answer<T>(Optional<T> content, long asked, String mark) {}

  /// The cached result for a name, and the latest lookup with its mark. The entry's lock guards
  /// its fields.
  private static final class Entry<T> {
    private @Nullable Answer<T> last;
    private @Nullable CompletableFuture<Answer<T>> next;
    private String mark = "";
    private boolean failing;
    private long failed;
    private volatile int places = 1;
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
    this.executor = executor;
    this.ticker = ticker;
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
    Answer<T> last;
    CompletableFuture<Answer<T>> next;
    boolean isEarlier;
    String mark;
    synchronized (entry) {
      long now = ticker.read();
      mark = present.orElse(entry.mark);
      last = entry.last;
      if (last != null && now - last.asked() >= outage) {
        last = null;
      }
      boolean isCurrent = last != null && last.mark().equals(mark);
      if (last != null && isCurrent && now - last.asked() < valid / 2) {
        return last.content();
      }
      Optional<CompletableFuture<Answer<T>>> earlier = running(entry, now, mark);
      isEarlier = earlier.isPresent();
      next = isEarlier ? earlier.get() : begin(name, entry, now, mark);
      boolean isAway = !isStrong && entry.failing && now - entry.failed < recheck;
      if (last != null && (isAway || (isCurrent && now - last.asked() < valid))) {
        return last.content();
      }
    }
    if (isStrong && isEarlier) {
      return awaitOrFind(next, name);
    }
    if (last == null || isStrong) {
      return await(next);
    }
    return await(next, entry, last, mark);
  }

  /// Guava's `computeIfAbsent` takes a lock even if the entry is there.
  private Entry<T> entry(String name) {
    Entry<T> known = entries.getIfPresent(name);
    return known != null ? known : entries.asMap().computeIfAbsent(name, key -> new Entry<>());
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

  /// What has failed another request's lookup may have ended before this request began.
  private Optional<T> awaitOrFind(CompletableFuture<Answer<T>> earlier, String name)
      throws InterruptedException {
    try {
      return earlier.get().content();
    } catch (ExecutionException e) {
      return source.find(name);
    }
  }

  private static <T> Optional<T> await(CompletableFuture<Answer<T>> next)
      throws InterruptedException {
    try {
      return next.get().content();
    } catch (ExecutionException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE);
    }
  }

  private Optional<T> await(
      CompletableFuture<Answer<T>> next, Entry<T> entry, Answer<T> last, String mark)
      throws InterruptedException {
    Duration patience = last.mark().equals(mark) ? PATIENCE : PATIENCE_AFTER_CHANGE;
    try {
      return next.get(patience.toNanos(), TimeUnit.NANOSECONDS).content();
    } catch (TimeoutException e) {
      synchronized (entry) {
        if (!next.isDone()) {
          noteFailure(entry, mark);
        }
      }
      return last.content();
    } catch (ExecutionException e) {
      return last.content();
    }
  }

  /// A lookup under an earlier mark does not count. The caller holds the entry's lock.
  private void noteFailure(Entry<T> entry, String mark) {
    if (mark.equals(entry.mark)) {
      entry.failing = true;
      entry.failed = ticker.read();
    }
  }

  /// The lookup under this mark that runs, or has just failed. The caller holds the entry's lock.
  private Optional<CompletableFuture<Answer<T>>> running(Entry<T> entry, long now, String mark) {
    boolean pauses = entry.failing && now - entry.failed < PAUSE.toNanos();
    return Optional.ofNullable(entry.next)
        .filter(before -> entry.mark.equals(mark) && (!before.isDone() || pauses));
  }

  /// The caller holds the entry's lock.
  private CompletableFuture<Answer<T>> begin(String name, Entry<T> entry, long now, String mark) {
    CompletableFuture<Answer<T>> next = new CompletableFuture<>();
    entry.next = next;
    // A changed mark shows that the cluster answers, whatever became of earlier lookups.
    entry.failing &= entry.mark.equals(mark);
    entry.mark = mark;
    try {
      executor.execute(() -> ask(name, entry, next, now, mark));
    } catch (RejectedExecutionException e) {
      next.completeExceptionally(e);
    }
    return next;
  }

  private void ask(
      String name, Entry<T> entry, CompletableFuture<Answer<T>> next, long now, String mark) {
    try {
      Answer<T> answer = new Answer<>(source.find(name), now, mark);
      int places = 1 + answer.content().map(memory::applyAsInt).orElse(0) / PLACE_BYTES;
      if (places > entry.places) {
        entry.places = places;
        // The cache weighs an entry when it is put.
        entries.asMap().replace(name, entry, entry);
      }
      synchronized (entry) {
        if (mark.equals(entry.mark)) {
          entry.last = answer;
        }
        entry.failing = false;
        next.complete(answer);
      }
    } catch (InterruptedException | RuntimeException e) {
      synchronized (entry) {
        noteFailure(entry, mark);
        next.completeExceptionally(e);
      }
    }
  }
}
