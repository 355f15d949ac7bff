package org.martlet.objectserver.server.device;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.store.StoreFault;

/// Gives a device a batch of writes in slices, each a piece of work of its own on the lane. On a
/// quiet disk they run at once and share their syncs; on a busy one, clients get between them.
public final class Slices {
  private static final long BYTES = 1 << 20;

  /// Queues one write; blocks.
  public interface Submit<T, R> {
    CompletableFuture<R> apply(T item) throws StoreFault;
  }

  private Slices() {}

  /// Continues an admitted request.
  ///
  /// @return the results in order. Even after a failure it completes only when all writes have
  ///     ended, so their memory may then be freed
  public static <T, R> CompletableFuture<List<R>> submit(
      DeviceLane lane, List<T> items, ToLongFunction<T> bytes, Submit<T, R> submit) {
    List<CompletableFuture<List<R>>> slices = new ArrayList<>();
    int from = 0;
    long sum = 0;
    for (int i = 0; i < items.size(); i++) {
      sum += bytes.applyAsLong(items.get(i));
      if (sum >= BYTES || i == items.size() - 1) {
        List<T> slice = items.subList(from, i + 1);
        slices.add(
            lane.resumeAsync(() -> all(slice.stream().map(one -> begin(submit, one)).toList())));
        from = i + 1;
        sum = 0;
      }
    }
    return all(slices).thenApply(each -> each.stream().flatMap(List::stream).toList());
  }

  private static <T, R> CompletableFuture<R> begin(Submit<T, R> submit, T item) {
    try {
      return submit.apply(item);
    } catch (StoreFault | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static <R> CompletableFuture<List<R>> all(List<CompletableFuture<R>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
        .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
  }
}
