package org.martlet.e2e;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.martlet.common.runtime.Waiting;

/// Waits for what background services do. What a request has changed is asserted at once.
public final class Listings {
  private static final Duration PATIENCE = Duration.ofSeconds(180);

  private Listings() {}

  /// Asks for something until it is as wanted.
  public static <T> void await(Supplier<T> asked, T wanted) {
    AtomicReference<T> found = new AtomicReference<>();
    if (!Waiting.until(PATIENCE, () -> found.updateAndGet(old -> asked.get()).equals(wanted))) {
      throw new AssertionError(
          "after " + PATIENCE.toSeconds() + " s it is\n" + found.get() + "\nand not\n" + wanted);
    }
  }

  /// A time in whole seconds, as listings tell times: everything that was stored before this call
  /// is from then or earlier, and everything that is stored after it is later.
  public static Instant boundary() {
    Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    await(() -> Instant.now().isAfter(next), true);
    return next;
  }
}
