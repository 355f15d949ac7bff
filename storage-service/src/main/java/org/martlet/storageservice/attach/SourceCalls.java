package org.martlet.storageservice.attach;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.SharedPlaces;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs what clients' requests need of sources. Each remote has a share of the places, and no
/// request waits longer than the patience, so a dead source holds up only its own buckets.
///
/// - Errors: an [ImportFailure] for every fault of a source, also for something missing.
/// - Threads: any; blocks. Each call has a thread of its own, and keeps its place until it ends.
final class SourceCalls {
  private static final Logger LOG = LoggerFactory.getLogger(SourceCalls.class);

  private final Attachments.Sources sources;
  private final SharedPlaces places;
  private final Duration patience;
  private final Map<Object, CompletableFuture<?>> running = new ConcurrentHashMap<>();
  private final Cache<String, Boolean> logged =
      CacheBuilder.newBuilder().maximumSize(256).expireAfterWrite(Duration.ofSeconds(10)).build();

  @FunctionalInterface
  interface Call<T> {
    T run(Source source) throws SourceFault, InterruptedException;
  }

  /// @param forEach places of one remote
  SourceCalls(Attachments.Sources sources, int forEach, Duration patience) {
    this.sources = sources;
    this.places = new SharedPlaces(8 * forEach, forEach);
    this.patience = patience;
  }

  <T> T ask(BucketImport of, Call<T> call) throws InterruptedException {
    return ask(of, call, late -> {});
  }

  /// @param late gets a result for which nobody waits any more
  @SuppressWarnings("FutureReturnValueIgnored") // a late failure is in the log
  <T> T ask(BucketImport of, Call<T> call, Consumer<T> late) throws InterruptedException {
    CompletableFuture<T> result = start(of, call);
    try {
      return await(result, "The bucket is being imported, and its source is slow. Try again.");
    } catch (ImportFailure | InterruptedException e) {
      result.thenAccept(late);
      throw e;
    }
  }

  /// Runs long work once for all who ask with this key meanwhile. It goes on without them.
  void share(BucketImport of, Object key, Call<?> call) throws InterruptedException {
    running.values().removeIf(CompletableFuture::isDone);
    await(
        running.computeIfAbsent(key, absent -> start(of, call)),
        "The object is being imported for this request. Try again.");
  }

  private <T> CompletableFuture<T> start(BucketImport of, Call<T> call) {
    return CompletableFuture.supplyAsync(
        () -> Failure.ifInterrupted(() -> run(of, call)), Thread::startVirtualThread);
  }

  private <T> T run(BucketImport of, Call<T> call) throws InterruptedException {
    SharedPlaces.Place place =
        places
            .take(of.remote(), patience.dividedBy(10))
            .orElseThrow(
                () ->
                    ImportFailure.delay(
                        "The bucket is being imported, and too many requests wait for its source. Try again."));
    try (place) {
      Source source = sources.named(of.remote());
      return call.run(of.account().isEmpty() ? source : source.account(of.account()));
    } catch (SourceFault fault) {
      if (logged.asMap().putIfAbsent(of.remote(), true) == null) {
        LOG.warn(
            "clients get 503 for the bucket {} of the remote {}: {}",
            of.bucket(),
            of.remote(),
            fault.getMessage());
      }
      throw ImportFailure.ofSource();
    }
  }

  @CanIgnoreReturnValue
  private <T> T await(CompletableFuture<T> result, String ifLate) throws InterruptedException {
    try {
      return result.get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw ImportFailure.delay(ifLate);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
