package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChoresTest {
  private static final Duration OFTEN = Duration.ofMillis(1);
  private static final Duration LONG = Duration.ofMinutes(1);

  private final Chores chores = new Chores();
  private final List<Chore> begun = new ArrayList<>();
  private final CountDownLatch goOn = new CountDownLatch(1);
  private final AtomicInteger hanging = new AtomicInteger();

  @AfterEach
  void end() {
    begun.forEach(Chore::close);
    goOn.countDown();
  }

  private Chore often(Runnable task) {
    begun.add(chores.every("test", OFTEN, task));
    return begun.getLast();
  }

  private void hang() {
    hanging.incrementAndGet();
    Uninterruptibles.awaitUninterruptibly(goOn);
  }

  private void awaitTurnsOfAnother() {
    AtomicInteger turns = new AtomicInteger();
    often(turns::incrementAndGet);
    Waiting.await("some turns", () -> turns.get() > 5);
  }

  private static long dueMillis(long now, long pause) {
    return TimeUnit.NANOSECONDS.toMillis(
        Chores.due(TimeUnit.MILLISECONDS.toNanos(now), TimeUnit.MILLISECONDS.toNanos(pause)));
  }

  @Test
  void turnsOfDifferentChoresFallTogether() {
    assertThat(List.of(dueMillis(3, 10_000), dueMillis(9040, 1000), dueMillis(9502, 500)))
        .containsOnly(10_000L);
    assertThat(dueMillis(9600, 1000)).isEqualTo(11_000);
    assertThat(dueMillis(9600, 0)).isEqualTo(9600);
  }

  @Test
  void choresThatHangHoldUpNoOtherAndGetNoSecondTurn() {
    for (int disk = 0; disk < 20; disk++) {
      often(this::hang);
    }
    awaitTurnsOfAnother();
    Waiting.await("each has its turn", () -> hanging.get() >= 20);
    awaitTurnsOfAnother();
    assertThat(hanging).hasValue(20);
  }

  @Test
  void aChoreThatFailsIsTriedAgain() {
    AtomicInteger turns = new AtomicInteger();
    often(
        () -> {
          if (turns.incrementAndGet() == 1) {
            throw new IllegalStateException("of the test");
          }
        });
    Waiting.await("another turn", () -> turns.get() > 1);
  }

  @Test
  void aClosedChoreEndsItsTurnAndGetsNoOther() throws InterruptedException {
    Chore chore = often(this::hang);
    Waiting.await("its turn", () -> hanging.get() == 1);
    chore.close();
    assertThat(chore.join(OFTEN)).isFalse();
    goOn.countDown();
    assertThat(chore.join(LONG)).isTrue();
    awaitTurnsOfAnother();
    assertThat(hanging).hasValue(1);
  }

  @Test
  void anInterruptReachesOnlyItsOwnChore() throws InterruptedException {
    AtomicBoolean hasLeaked = new AtomicBoolean();
    Chore chore =
        often(
            () -> {
              hanging.incrementAndGet();
              while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
              }
            });
    often(() -> hasLeaked.compareAndSet(false, Thread.currentThread().isInterrupted()));
    Waiting.await("its turn", () -> hanging.get() == 1);
    chore.abort();
    assertThat(chore.join(LONG)).isTrue();
    awaitTurnsOfAnother();
    assertThat(hasLeaked).isFalse();
  }
}
