package org.martlet.e2e.operations;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The commands of the handbook's appendix for clusters by hand, in their order. What they printed,
/// and how long each took, is in `target/by-hand.txt` afterwards.
@Tag("handbook")
class ByHandIT {
  private static final List<String> MACHINES = List.of("s1", "s2", "s3", "s4");

  private static final Path TRANSCRIPT = Path.of("target", "by-hand.txt");

  @TempDir Path work;

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void everyCommandOfTheAppendixDoesWhatItSays() throws IOException {
    Optional<String> missing = Hosts.missing();
    assumeTrue(missing.isEmpty(), missing.orElse(""));
    try (Hosts machines = Hosts.start(work, MACHINES)) {
      Operator operator = new Operator(machines, TRANSCRIPT);
      operator.follow("by-hand", block -> true);
    }
  }
}
