package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.objectserver.store.MutationOutcome;

/// Random objects are replaced by others without end, so compaction takes volumes in no order.
@Tag("slow")
class GoneRecordsTest {
  private static final int OBJECTS = 300;
  private static final int GONE_BYTES = 72;

  private final Machine machine = Machine.fresh();
  private final int[] kept = IntStream.range(0, OBJECTS).toArray();
  private int next = OBJECTS;

  @Test
  void theyLevelOffAndNoRebuildBringsAnObjectBack() throws IOException {
    Random random = new Random(1);
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      Arrays.stream(kept).forEach(n -> put(store, n));
    }
    for (int round = 0; round < 20; round++) {
      try (LogDeviceStore store = machine.withoutIndex().open(Machine.smallConfig())) {
        assertThat(Everything.of(store).size()).as("objects after a rebuild").isEqualTo(OBJECTS);
        for (int step = 0; step < OBJECTS; step++) {
          replace(store, random.nextInt(OBJECTS));
          store.compact();
        }
        Checks.isConsistent(store);
        assertThat(store.volumes().goneBytes() / GONE_BYTES).isLessThan(5 * OBJECTS);
      }
    }
  }

  private void replace(LogDeviceStore store, int slot) throws IOException {
    CompactionTest.forget(store, kept[slot]);
    kept[slot] = next++;
    put(store, kept[slot]);
  }

  private static void put(LogDeviceStore store, int n) {
    assertThat(store.submit(Samples.put(n, 10, new byte[2000])).join())
        .isInstanceOf(MutationOutcome.Stored.class);
  }

  @Test
  void aQuietVolumeDoesNotKeepThoseOfAllObjectsThatWereThereInItsTime() throws IOException {
    int many = 1500;
    int quiet = 12;
    try (LogDeviceStore store = machine.open(Machine.smallConfig())) {
      IntStream.range(0, many).forEach(n -> store.submit(Samples.put(n, 10, new byte[1])).join());
      IntStream.range(many, many + quiet).forEach(n -> put(store, n));
      for (int n = 0; n < many; n++) {
        CompactionTest.forget(store, n);
      }

      store.compact();
      store.compact();

      Checks.isConsistent(store);
      assertThat(store.volumes().goneBytes() / GONE_BYTES).isLessThan(many / 5);
    }
    try (LogDeviceStore store = machine.withoutIndex().open(Machine.smallConfig())) {
      assertThat(Everything.of(store).size()).as("objects after a rebuild").isEqualTo(quiet);
    }
  }
}
