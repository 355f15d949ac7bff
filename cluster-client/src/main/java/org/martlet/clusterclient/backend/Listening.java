package org.martlet.clusterclient.backend;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Continues work when a future completes.
public final class Listening {
  private Listening() {}

  /// Calls back once, with a value or an exception: at once, or on the thread that completes the
  /// future. The callback must handle its own failures: its exceptions are lost.
  @CanIgnoreReturnValue
  public static <T> CompletableFuture<T> to(
      CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> callback) {
    return future.whenComplete(callback);
  }
}
