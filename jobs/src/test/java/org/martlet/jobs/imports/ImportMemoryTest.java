package org.martlet.jobs.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.BucketImport;

@Isolated
@Tag("import")
class ImportMemoryTest {
  private static final int NAMES = 200_000;

  /// One ten-thousandth of them are missing, so there are findings, too.
  @Test
  void theHeapIsTheSameAfterTenTimesTheObjects() throws Exception {
    MemorySides sides = new MemorySides();
    for (int n = 1; n <= NAMES; n++) {
      sides.source.bucket("b").put(name(n), "null", Instant.EPOCH, new byte[0]);
    }
    List<Long> heaps = new CopyOnWriteArrayList<>();
    Set<String> measured = Set.of(name(NAMES / 10), name(NAMES));
    sides.beforeComparison =
        name -> {
          if (measured.contains(name)) {
            System.gc();
            heaps.add(
                ManagementFactory.getMemoryPoolMXBeans().stream()
                    .map(pool -> pool.getCollectionUsage())
                    .filter(Objects::nonNull)
                    .mapToLong(usage -> usage.getUsed())
                    .sum());
          }
        };
    try (var jobs =
        new ImportJobs(
            new MemorySmallObjects(),
            sides,
            Timing.of(InstantSource.fixed(Instant.EPOCH)),
            Duration.ofMillis(100))) {
      jobs.resume(() -> 1);
      RemoteImport old = jobs.from("old");
      old.open(List.of(new BucketPair("", "b", "AUTH_a", "b")), BucketImport.State.COPYING);
      for (Purpose purpose : List.of(Purpose.COPY, Purpose.VERIFY)) {
        old.start(purpose, Selection.ALL, Limits.LimitChange.NONE);
        Waiting.await("the end", () -> old.status().orElseThrow().hasEnded());
        IntStream.range(0, 20).forEach(n -> sides.hollow.add(name(1 + n * 10_000)));
      }
      assertThat(old.status().orElseThrow().tally().problems()).isEqualTo(20);
    }
    assertThat(heaps).hasSize(2);
    assertThat(heaps.getLast() - heaps.getFirst()).isLessThan(4 << 20);
  }

  private static String name(int n) {
    return "n" + (1_000_000 + n);
  }
}
