package org.martlet.storageservice.keystore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.storageservice.container.KeyFailure.Reason.LOST;
import static org.martlet.storageservice.container.KeyFailure.Reason.UNAVAILABLE;
import static org.martlet.storageservice.keystore.KeyCase.assertFails;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.ManualClock;

class KeyCacheTest {
  private final ManualClock clock = new ManualClock();
  private final BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
  private Executor background = Runnable::run;
  private KeyProblem problem;
  private int loads;

  private final KeyCache<String, Integer> cache =
      new KeyCache<>(
          this::load,
          (name, value) -> name.substring(0, 1),
          new KeyCache.Rules(
              Duration.ofMinutes(60),
              Duration.ofMinutes(10),
              20,
              KeyCase.ticker(clock),
              task -> background.execute(task)));

  private int load(String name) {
    loads++;
    if (problem != null) {
      throw problem;
    }
    return loads;
  }

  private int after(int minutes) {
    clock.advance(Duration.ofMinutes(minutes));
    return cache.get("a");
  }

  @BeforeEach
  void fill() {
    cache.get("a");
  }

  @Test
  void oneLoadRenewsAheadAndNobodyWaits() {
    background = held::add;
    assertThat(after(29)).isOne();
    assertThat(held).isEmpty();
    assertThat(List.of(after(1), after(1))).containsOnly(1);
    assertThat(held).hasSize(1).allSatisfy(Runnable::run);
    assertThat(after(0)).isEqualTo(2);
  }

  @Test
  void aStaleValueServesOnlyWhileTheSourceIsAway() {
    problem = KeyProblem.refused("away");
    assertThat(List.of(after(69), after(0))).containsOnly(1);
    assertFails(UNAVAILABLE, () -> after(1));
    assertFails(UNAVAILABLE, () -> after(0));
    problem = null;
    assertThat(after(1)).isEqualTo(4);
    problem = KeyProblem.lost("destroyed");
    assertFails(LOST, () -> after(60));
  }

  @Test
  void requestsDoNotWaitForASourceThatFailsSlowlyAgain() throws Exception {
    problem = KeyProblem.lost("not copied yet");
    assertFails(LOST, () -> after(60));
    background = held::add;
    CompletableFuture<Integer> first =
        CompletableFuture.supplyAsync(() -> after(1), Thread::startVirtualThread);
    Runnable load = held.take();
    assertFails(LOST, () -> after(1));
    problem = null;
    load.run();
    assertThat(first.get()).isEqualTo(3);
  }

  @Test
  void aLoadThatWasForgottenStoresNothing() {
    background = held::add;
    after(30);
    cache.forget("a");
    held.remove().run();
    assertThat(cache.size()).isZero();
  }

  @Test
  void aTenantWithManyKeysPushesOutOnlyItsOwn() {
    after(1);
    IntStream.range(0, 200).forEach(i -> cache.get("b" + i));
    assertThat(cache.size()).isLessThanOrEqualTo(20);
    assertThat(after(0)).isOne();
  }

  @Test
  void anUnusedValueLeavesMemory() {
    clock.advance(Duration.ofMinutes(70));
    cache.sweep();
    assertThat(cache.size()).isZero();
  }
}
