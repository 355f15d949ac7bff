package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;
import org.martlet.e2e.ClassOrder;

/// One round of what `e2e/chaos` does for hours. `mvn verify -Pchaos` for a long one,
/// `-Dchaos.seed=` for another.
@Order(3)
@ResourceLock(ClassOrder.INTERFACES)
@Tag("gate")
@Tag("chaos")
class ChaosIT {
  private static final int SECONDS = Integer.getInteger("chaos.seconds", 0);
  private static final long SEED = Long.getLong("chaos.seed", 20270525L);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path work;

  @Test
  void acknowledgedWritesAreKeptAndNothingElseIsServedWhateverBreaks() throws IOException {
    boolean namespaces = NamespaceNetwork.missing().isEmpty();
    ChaosOptions options =
        new ChaosOptions(
            SEED,
            Duration.ofSeconds(SECONDS),
            Consistency.STRONG,
            1,
            namespaces,
            Optional.of(new Scheme(3, 2)),
            OptionalInt.of(5),
            work);
    assertThat(new ChaosRun(options, System.out).run())
        .as("seed %d; replay: %s", SEED, options.replay())
        .isEmpty();
  }
}
