package org.martlet.storageservice.seal;

import com.google.common.base.Ticker;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the stored credentials that no sealing key of this process opens. It reads them only when
/// it is asked, and the more there are, the longer it keeps its result.
///
/// - Threads: any; one check at a time runs on the executor.
public final class SealCheck {
  private static final Logger LOG = LoggerFactory.getLogger(SealCheck.class);
  private static final int NAMED = 10;

  /// An answer waits so long for a check that has just begun.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// The rest after a check, and its increase for each entry.
  private record Rest(Duration least, Duration perEntry) {}

  private static final Rest IF_SOUND = new Rest(Duration.ofMinutes(10), Duration.ofSeconds(1));
  private static final Rest IF_NOT = new Rest(Duration.ofSeconds(1), Duration.ofMillis(20));

  /// The entries of one kind that cannot be opened.
  ///
  /// @param names the first of them
  public record Finding(String kind, long count, List<String> names) {}

  /// Some of the stored entries of one kind.
  ///
  /// @param isOpened by the name of each entry
  /// @param next the position of the next page; empty at the end
  public record Page(Map<String, Boolean> isOpened, Optional<String> next) {
    public static <T> Page of(
        List<T> entries, Function<T, String> name, Predicate<T> isOpened, Optional<String> next) {
      Map<String, Boolean> byName = new TreeMap<>();
      entries.forEach(entry -> byName.put(name.apply(entry), isOpened.test(entry)));
      return new Page(byName, next);
    }
  }

  /// Reads the stored entries of one kind.
  @FunctionalInterface
  public interface Source {
    /// @param after empty for the first page
    Page read(String after) throws InterruptedException;
  }

  private final Supplier<Map<String, Source>> sources;
  private final SealingKeys keys;
  private final Ticker ticker;
  private final Executor executor;
  private volatile List<Finding> findings = List.of();
  private CompletableFuture<Void> awaited = CompletableFuture.completedFuture(null);
  private long checkedWith = -1;
  private boolean isRunning;
  private long due;

  /// @param sources by the plural of their kind, such as `access keys`
  public SealCheck(
      Supplier<Map<String, Source>> sources, SealingKeys keys, Ticker ticker, Executor executor) {
    this.sources = sources;
    this.keys = keys;
    this.ticker = ticker;
    this.executor = executor;
  }

  /// Begins a check if one is due, and gives the latest result within about a second.
  public synchronized CompletableFuture<List<Finding>> findings() {
    if (!isRunning && (keys.revision() != checkedWith || ticker.read() - due >= 0)) {
      isRunning = true;
      checkedWith = keys.revision();
      awaited =
          CompletableFuture.runAsync(this::check, executor)
              .completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }
    return awaited.thenApply(ended -> findings);
  }

  private void check() {
    Duration pause = IF_NOT.least;
    try {
      List<Finding> found = new ArrayList<>();
      long entries = 0;
      for (Map.Entry<String, Source> source : new TreeMap<>(sources.get()).entrySet()) {
        entries += check(source.getKey(), source.getValue(), found);
      }
      findings = List.copyOf(found);
      Rest rest = found.isEmpty() ? IF_SOUND : IF_NOT;
      pause = rest.least.plus(rest.perEntry.multipliedBy(entries));
    } catch (RuntimeException e) {
      LOG.debug("the sealed entries cannot be checked now", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      restFor(pause);
    }
  }

  /// @return how many entries it has read
  private static long check(String kind, Source source, List<Finding> found)
      throws InterruptedException {
    long entries = 0;
    long count = 0;
    List<String> names = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent(); ) {
      Page page = source.read(after.get());
      List<String> closed = List.copyOf(Maps.filterValues(page.isOpened, is -> !is).keySet());
      entries += page.isOpened.size();
      count += closed.size();
      closed.stream().limit(NAMED - names.size()).forEach(names::add);
      after = page.next;
    }
    if (count > 0) {
      found.add(new Finding(kind, count, List.copyOf(names)));
    }
    return entries;
  }

  private synchronized void restFor(Duration pause) {
    due = ticker.read() + pause.toNanos();
    isRunning = false;
  }
}
