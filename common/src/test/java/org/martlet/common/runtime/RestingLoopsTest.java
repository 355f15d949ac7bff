package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class RestingLoopsTest {
  private final RestingLoops loops = new RestingLoops(new Chores(), Duration.ofMillis(1));
  private final AtomicBoolean hasWork = new AtomicBoolean();
  private final AtomicInteger looks = new AtomicInteger();

  private CompletableFuture<?> rest(LoopTimer timer, BooleanSupplier condition) {
    CompletableFuture<Boolean> turn = new CompletableFuture<>();
    Thread.startVirtualThread(
        () -> {
          try {
            timer.awaitWork(Duration.ZERO, condition);
            turn.complete(true);
          } catch (InterruptedException e) {
            turn.completeExceptionally(e);
          }
        });
    return turn;
  }

  private CompletableFuture<?> restForSomeLooks(LoopTimer timer) {
    looks.set(0);
    CompletableFuture<?> turn = rest(timer, () -> looks.incrementAndGet() > 0 && hasWork.get());
    Waiting.await("some looks", () -> looks.get() > 5);
    return turn;
  }

  @Test
  void aLoopRestsUntilItHasWorkEachTime() {
    LoopTimer timer = loops.timer();
    for (int round = 0; round < 3; round++) {
      hasWork.set(false);
      CompletableFuture<?> turn = restForSomeLooks(timer);
      assertThat(turn).isNotDone();
      hasWork.set(true);
      assertThat(turn).succeedsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void aRestingLoopCanBeWoken() {
    LoopTimer timer = loops.timer();
    CompletableFuture<?> turn = restForSomeLooks(timer);
    timer.wake();
    assertThat(turn).succeedsWithin(Duration.ofMinutes(1));
  }

  @Test
  void aConditionThatFailsGivesItsLoopATurnAndHarmsNoOther() {
    CompletableFuture<?> other = restForSomeLooks(loops.timer());
    AtomicBoolean wasAsked = new AtomicBoolean();
    BooleanSupplier broken =
        () -> {
          if (wasAsked.getAndSet(true)) {
            throw new IllegalStateException("of the test");
          }
          return false;
        };
    assertThat(rest(loops.timer(), broken)).succeedsWithin(Duration.ofMinutes(1));
    hasWork.set(true);
    assertThat(other).succeedsWithin(Duration.ofMinutes(1));
  }
}
