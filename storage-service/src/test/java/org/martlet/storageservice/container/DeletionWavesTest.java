package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeletionWavesTest {
  private static final Payer PAYER = Payer.of("a:user", "a");
  private static final List<Integer> NAMES = IntStream.range(0, 1000).boxed().toList();

  private final Set<Integer> deleted = ConcurrentHashMap.newKeySet();

  /// The sizes of the waves, if each deletion adds this much to the time of its wave.
  private List<Integer> waves(SharedMemory heap, int most, Duration each) throws Exception {
    List<Integer> sizes = new ArrayList<>();
    Ticker ticker =
        new Ticker() {
          private int seen;

          @Override
          public long read() {
            if (deleted.size() > seen) {
              sizes.add(deleted.size() - seen);
              seen = deleted.size();
            }
            return seen * each.toNanos();
          }
        };
    long free = heap.left();
    new DeletionWaves(heap, ticker)
        .each(PAYER, NAMES, most, name -> assertThat(deleted.add(name)).isTrue());
    assertThat(deleted).hasSameSizeAs(NAMES);
    assertThat(heap.left()).isEqualTo(free);
    return sizes;
  }

  @Test
  void quickWavesGrow() throws Exception {
    assertThat(waves(new SharedMemory(1 << 30), DeletionWaves.MOST, Duration.ofMillis(1)))
        .containsExactly(16, 64, 256, 256, 256, 152);
  }

  @Test
  void aWaveGrowsOnlyToWhatIsDoneInASecond() throws Exception {
    assertThat(waves(new SharedMemory(1 << 30), DeletionWaves.MOST, Duration.ofMillis(25)))
        .startsWith(16, 40, 40)
        .allMatch(size -> size <= 40);
  }

  @Test
  void manyVersionsOfOneNameKeepTheWavesSmall() {
    List<String> names = new ArrayList<>(NAMES.stream().map(String::valueOf).toList());
    names.addAll(Collections.nCopies(16, "often"));
    assertThat(DeletionWaves.mostFor(names)).isEqualTo(256);
    names.add("often");
    assertThat(DeletionWaves.mostFor(names)).isEqualTo(16);
  }

  @Test
  void slowWavesStaySmall() throws Exception {
    assertThat(waves(new SharedMemory(1 << 30), DeletionWaves.MOST, Duration.ofSeconds(1)))
        .containsOnly(16, 8);
  }

  @Test
  void theOperatorsLimitHolds() throws Exception {
    assertThat(waves(new SharedMemory(1 << 30), 24, Duration.ofMillis(1))).containsOnly(16, 24);
  }

  @Test
  void aLimitBelowTheFirstWaveIsTheNumberOfThreads() throws Exception {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    new DeletionWaves(new SharedMemory(1 << 30), Ticker.systemTicker())
        .each(
            PAYER,
            NAMES,
            2,
            name -> {
              threads.add(Thread.currentThread());
              deleted.add(name);
            });
    assertThat(threads).hasSizeBetween(1, 2);
    assertThat(deleted).hasSameSizeAs(NAMES);
  }

  @Test
  void aSenderWhoseShareIsUsedUpGoesOnWithSmallWaves() throws Exception {
    SharedMemory heap = new SharedMemory(64 << 20);
    assertThat(heap.part(PAYER).take(32 << 20)).isTrue();

    assertThat(waves(heap, DeletionWaves.MOST, Duration.ZERO)).containsOnly(16, 8);
  }

  @Test
  void aFailureEndsTheWorkAndFreesItsMemory() {
    SharedMemory heap = new SharedMemory(1 << 30);
    FewAtOnce.Task<Integer> failing =
        name -> {
          deleted.add(name);
          if (name == 20) {
            throw new IllegalStateException("a test says this");
          }
        };

    assertThatThrownBy(
            () -> new DeletionWaves(heap, Ticker.systemTicker()).each(PAYER, NAMES, 64, failing))
        .hasMessage("a test says this");

    assertThat(deleted).hasSizeLessThanOrEqualTo(80);
    assertThat(heap.left()).isEqualTo(1 << 30);
  }
}
