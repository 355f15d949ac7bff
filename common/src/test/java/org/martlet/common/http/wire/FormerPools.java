package org.martlet.common.http.wire;

import io.netty.util.internal.PlatformDependent;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.martlet.common.runtime.Waiting;

/// For tests that start many servers in one JVM, each with buffer pools of its own. Netty frees a
/// pool only by a finalizer, and a stopped server stays reachable for up to a minute.
public final class FormerPools {
  private FormerPools() {}

  /// Returns when a third of the direct memory is free. Without that, a new server answers 503.
  public static void awaitRoom() {
    Waiting.await(
        "the pools of stopped servers to be freed",
        Duration.ofMinutes(3),
        () -> {
          if (PlatformDependent.usedDirectMemory() < NetworkBuffers.limit() / 3 * 2) {
            return true;
          }
          System.gc();
          LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
          return false;
        });
  }
}
