package org.martlet.common.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The threads that may block on one device, with the queue of work for them.
///
/// - New work waits in a bounded queue, for a bounded time. Beyond either bound it is refused, even
///   while every thread hangs in the device ([#refuseOverdue], which a timer calls).
/// - Work that continues an admitted request ([#resume]) is never refused: the number of running
///   requests bounds it. It goes first, because it frees the memory and files of these requests.
/// - Threads: platform threads, which start when work finds none idle. They are never interrupted:
///   that would close the files they use.
public final class DeviceLane implements Executor {
  /// A call that blocks on the device.
  @FunctionalInterface
  public interface Call<T extends @Nullable Object> {
    T run() throws Exception;
  }

  /// The bounds of one lane.
  ///
  /// @param threads that may block on the device
  /// @param queue how much new work may wait for them
  /// @param waitMax how long it may wait
  public record Limits(int threads, int queue, Duration waitMax) {
    public Limits {
      if (threads < 1 || queue < 1 || !waitMax.isPositive()) {
        throw new IllegalArgumentException(
            "no threads, no queue or no time: " + threads + ", " + queue + ", " + waitMax);
      }
    }
  }

  /// Decides when work goes to the threads, and learns of its end.
  @FunctionalInterface
  public interface Gate {
    Gate OPEN = work -> work.accept(() -> {});

    /// Calls the work now or later; neither blocks.
    ///
    /// @param work runs its argument when it has ended
    void pass(Consumer<Runnable> work);
  }

  private final LaneThreads threads;
  private final Gate gate;

  /// @param name of the threads, before their numbers
  /// @param nanos counts up from an arbitrary number, like [System#nanoTime]
  /// @param busy makes the exception for refused work
  public DeviceLane(
      String name, Limits limits, LongSupplier nanos, Supplier<? extends Exception> busy) {
    this(new LaneThreads(name, limits, nanos, busy), Gate.OPEN);
  }

  private DeviceLane(LaneThreads threads, Gate gate) {
    this.threads = threads;
    this.gate = gate;
  }

  /// The same threads and queue, behind another gate.
  public DeviceLane through(Gate other) {
    return new DeviceLane(threads, other);
  }

  /// Runs new work. If there is no room or time for it, the future fails with the exception from
  /// `busy`.
  public <T extends @Nullable Object> CompletableFuture<T> call(Call<T> call) {
    return gated(result -> threads.enqueue(() -> complete(result, call), result));
  }

  /// Runs new work that starts something; completes with the result of that.
  public <T> CompletableFuture<T> callAsync(Call<CompletableFuture<T>> call) {
    return gated(result -> threads.enqueue(() -> follow(result, call), result));
  }

  /// Continues work that was admitted before.
  public <T extends @Nullable Object> CompletableFuture<T> resume(Call<T> call) {
    return gated(result -> threads.execute(() -> complete(result, call)));
  }

  /// Continues work that starts something; completes with the result of that.
  public <T> CompletableFuture<T> resumeAsync(Call<CompletableFuture<T>> call) {
    return gated(result -> threads.execute(() -> follow(result, call)));
  }

  /// Continues work that was admitted before, past the gate: it is for freeing what a request has
  /// held. After [#close], runs it on the caller's thread.
  @Override
  public void execute(Runnable work) {
    threads.execute(work);
  }

  /// The gate learns of the end before the caller does, whose next work may have to pass it.
  @SuppressWarnings("FutureReturnValueIgnored") // both ends are passed on
  private <T extends @Nullable Object> CompletableFuture<T> gated(
      Consumer<CompletableFuture<T>> start) {
    CompletableFuture<T> result = new CompletableFuture<>();
    gate.pass(
        ended -> {
          CompletableFuture<T> work = new CompletableFuture<>();
          work.whenComplete(
              (value, failure) -> {
                try {
                  ended.run();
                } finally {
                  passOn(result, value, failure);
                }
              });
          try {
            start.accept(work);
          } catch (RuntimeException | Error e) {
            work.completeExceptionally(e);
          }
        });
    return result;
  }

  private static <T extends @Nullable Object> void passOn(
      CompletableFuture<T> result, T value, @Nullable Throwable failure) {
    if (failure == null) {
      result.complete(value);
    } else {
      result.completeExceptionally(failure);
    }
  }

  private static <T extends @Nullable Object> void complete(
      CompletableFuture<T> result, Call<T> call) {
    try {
      result.complete(call.run());
    } catch (Throwable e) {
      result.completeExceptionally(e);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // both ends are passed on
  private static <T> void follow(CompletableFuture<T> result, Call<CompletableFuture<T>> call) {
    try {
      call.run().whenComplete((value, failure) -> passOn(result, value, failure));
    } catch (Throwable e) {
      result.completeExceptionally(e);
    }
  }

  /// Refuses work that has waited too long; a timer calls this regularly.
  public void refuseOverdue() {
    threads.refuseOverdue();
  }

  /// How many pieces of work wait for a thread.
  public int depth() {
    return threads.depth();
  }

  /// Accepts no new work, finishes the queue, and waits for the threads to end.
  ///
  /// @param limit a thread that hangs in the device is left behind after this time
  /// @return whether all threads have ended
  public boolean close(Duration limit) {
    return threads.close(limit);
  }
}
