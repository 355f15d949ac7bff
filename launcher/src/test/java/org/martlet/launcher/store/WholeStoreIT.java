package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.runtime.Seeds;
import org.martlet.launcher.store.steps.Run;

/// Random steps on real machines, against one model of the manual's promises.
///
/// - Source: `docs/internals/durability/whole-store.md`.
@Tag("store")
@Tag("short")
@Isolated
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class WholeStoreIT {
  static final int STEPS = Integer.getInteger("store.steps", 200);

  private static final Duration SHRINKING = Duration.ofSeconds(Long.getLong("store.shrink", 120));

  @Test
  @Timeout(value = 1, unit = TimeUnit.DAYS)
  void seedsKeepThePromises() {
    long[] seeds = Seeds.from(11, 3, 30);
    long acknowledged = 0;
    int ended = 0;
    SafeguardTable safeguards = new SafeguardTable();
    for (long seed : seeds) {
      Run run = Run.patiently(() -> Run.of(seed, STEPS));
      if (run.broken().isPresent()) {
        throw new AssertionError(
            "-Dsim.seed=" + seed + ": " + Shrinker.shrink(run, SHRINKING).report());
      }
      System.out.printf(
          "seed %d: %d steps, %d of %d changes acknowledged%s%n",
          seed,
          run.script.size(),
          run.acknowledged(),
          run.changes(),
          run.hasTimedOut() ? "; " + run.report() : "");
      acknowledged += run.acknowledged();
      if (!run.hasTimedOut()) {
        ended++;
        safeguards.addSeed(run.refusals());
      }
    }
    System.out.print(safeguards);
    assertThat(acknowledged).as("acknowledged changes").isGreaterThan(seeds.length * (STEPS / 8L));
    assertThat(ended).as("seeds that have reached their end").isGreaterThan(seeds.length / 2);
    // Chosen features may leave out the clusters that some rules need.
    if (System.getProperty("store.features") == null) {
      assertThat(safeguards.reachedTooRarely()).as("rules that are reached too rarely").isEmpty();
    }
  }

  static List<Path> found() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/store/found"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("found")
  void whatWasFoundStaysMended(Path script) throws IOException {
    List<String> lines = Files.readAllLines(script);
    Run run = Run.patiently(() -> Run.replay(lines));

    assertThat(run.broken()).as(run::report).isEmpty();
  }

  @Test
  void theModelSharesNoCodeWithTheProduct() throws IOException {
    try (Stream<Path> files =
        Files.list(Path.of("src/test/java/org/martlet/launcher/store/model"))) {
      assertThat(files)
          .isNotEmpty()
          .allSatisfy(
              file ->
                  assertThat(Files.readAllLines(file))
                      .filteredOn(line -> line.contains("org.martlet"))
                      .hasSize(1));
    }
  }
}
