package org.martlet.storageservice.policy;

import java.util.IdentityHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The work of policies for one request, which may be about thousands of objects.
///
/// A condition is compared again only if its value is another one. A request whose judgements are
/// costly makes them in the JDK's common pool, where they wait for other costly ones only: the JVM
/// does not preempt virtual threads, and busy ones that yield or sleep still starve all others.
///
/// - Bounds: the results of [#MAX_REMEMBERED] conditions.
/// - Threads: any; they take turns, so a request uses one processor.
public final class Comparisons {
  /// More than fit into a policy.
  private static final int MAX_REMEMBERED = 2048;

  /// Many times what a judgement by an ordinary policy takes.
  private static final long USUAL_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

  private static final long MAX_EXCESS_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private record Result(String value, boolean isWanted) {}

  private final IdentityHashMap<Predicate<String>, Result> results = new IdentityHashMap<>(0);

  /// How much longer than usual the judgements have taken.
  private long excessNanos;

  /// Makes the judgement about one object.
  synchronized <T> T judge(Supplier<T> judgement) {
    if (excessNanos <= MAX_EXCESS_NANOS) {
      return timed(judgement);
    }
    try {
      return CompletableFuture.supplyAsync(() -> timed(judgement)).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException own ? own : e;
    }
  }

  private <T> T timed(Supplier<T> judgement) {
    long start = System.nanoTime();
    T result = judgement.get();
    excessNanos = Math.max(0, excessNanos + System.nanoTime() - start - USUAL_NANOS);
    return result;
  }

  /// Compares a value with those of a condition. Only for use within [#judge].
  boolean isWanted(Predicate<String> wanted, String value) {
    @Nullable Result result = results.get(wanted);
    if (result == null || !result.value.equals(value)) {
      result = new Result(value, wanted.test(value));
      if (results.size() == MAX_REMEMBERED) {
        results.clear();
      }
      results.put(wanted, result);
    }
    return result.isWanted;
  }
}
