package org.martlet.keymanager;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.martlet.common.config.DurationText;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.Failures;
import org.martlet.keymanager.KeyManagerException.Kind;

/// What all managers have in common: a call has one deadline, is repeated while the manager is
/// unavailable, and names the manager if it fails.
///
/// - Threads: any. Calls read files with keys, tokens and certificates, so they run on a few
///   platform threads. A hung disk or server holds only these.
final class BoundedManager implements KeyManager {
  static final int RUNNING = 8;
  private static final int WAITING = 256;
  private static final int RETRIES = 3;
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(25), Duration.ofMillis(400), 4);
  private static final Duration LAST_RETRY = Duration.ofSeconds(2);

  private final String name;
  private final KeyManagerConfig config;
  private final KeyManager manager;
  private final Duration timeout;
  private final ThreadPoolExecutor threads;

  BoundedManager(String name, KeyManagerConfig config, KeyManager manager) {
    this.name = name;
    this.config = config;
    this.manager = manager;
    this.timeout = config.timeout();
    this.threads =
        new ThreadPoolExecutor(
            RUNNING,
            RUNNING,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING),
            Thread.ofPlatform().daemon().name("key-manager-" + name + "-", 1).factory());
    threads.allowCoreThreadTimeOut(true);
  }

  @Override
  public String wrap(String key, byte[] secret) throws KeyManagerException, InterruptedException {
    return repeated(key, () -> manager.wrap(key, secret));
  }

  @Override
  public byte[] unwrap(String key, String wrapped)
      throws KeyManagerException, InterruptedException {
    return repeated(key, () -> manager.unwrap(key, wrapped));
  }

  private <T> T repeated(String key, Callable<T> call)
      throws KeyManagerException, InterruptedException {
    try {
      config.checkKeyName(key);
    } catch (IllegalArgumentException e) {
      throw failure(Kind.NO_KEY, Failures.reason(e));
    }
    Stopwatch time = Stopwatch.createStarted();
    for (int retry = 0; ; retry++) {
      Duration pause = BACKOFF.pause(retry);
      try {
        return once(call, timeout.minus(time.elapsed()));
      } catch (KeyManagerException e) {
        if (e.kind() != Kind.UNAVAILABLE
            || retry == RETRIES
            || time.elapsed().plus(pause).compareTo(Comparators.min(timeout, LAST_RETRY)) >= 0) {
          throw e;
        }
        Thread.sleep(pause);
      }
    }
  }

  private <T> T once(Callable<T> call, Duration left)
      throws KeyManagerException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(call);
    try {
      threads.execute(task);
      return task.get(left.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      throw failure(
          Kind.UNAVAILABLE,
          threads.isShutdown() ? "the proxy is stopping" : "too many requests are waiting for it");
    } catch (TimeoutException e) {
      throw failure(Kind.UNAVAILABLE, "it did not respond within " + DurationText.format(timeout));
    } catch (ExecutionException e) {
      throw switch (Failures.cause(e)) {
        case KeyManagerException refusal -> failure(refusal.kind(), Failures.reason(refusal));
        case InterruptedException closed -> failure(Kind.UNAVAILABLE, "the proxy is stopping");
        default -> throw new IllegalStateException("key manager " + name, e);
      };
    } finally {
      task.cancel(true);
      threads.remove(task);
    }
  }

  private KeyManagerException failure(Kind kind, String problem) {
    return new KeyManagerException(kind, "key manager " + name + ": " + problem);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    manager.close();
  }
}
