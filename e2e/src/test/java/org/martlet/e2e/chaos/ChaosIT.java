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
import org.martlet.e2e.Ext4Image;

/// One round of what `e2e/chaos` does for hours. `mvn verify -Pchaos` for a long one,
/// `-Dchaos.seed=` for another.
@Order(3)
@ResourceLock(ClassOrder.INTERFACES)
@Tag("gate")
@Tag("chaos")
class ChaosIT {
  private static final int SECONDS = Integer.getInteger("chaos.seconds", 0);
  private static final long SEED = Long.getLong("chaos.seed", 20270525L);

  /// A fault of each family, and one that takes the majority away.
  private static final String GATE = "RING,ISOLATE,POWER+FREEZE,FULL,WIPE";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path work;

  @Test
  void acknowledgedWritesAreKeptAndNothingElseIsServedWhateverBreaks() throws IOException {
    boolean namespaces = NamespaceNetwork.missing().isEmpty();
    boolean isGate =
        SECONDS == 0
            && System.getProperty("chaos.seed") == null
            && namespaces
            && Ext4Image.missing().isEmpty();
    ChaosOptions options =
        new ChaosOptions(
            SEED,
            Duration.ofSeconds(SECONDS),
            Consistency.STRONG,
            1,
            namespaces,
            3,
            Optional.of(new Scheme(4, 2)),
            true,
            OptionalInt.of(3),
            isGate ? Events.parse(GATE) : Events.BY_LOT,
            work);
    assertThat(new ChaosRun(options, System.out).run())
        .as("seed %d; replay: %s", SEED, options.replay())
        .isEmpty();
  }
}
