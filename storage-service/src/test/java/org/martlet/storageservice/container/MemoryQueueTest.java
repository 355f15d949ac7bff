package org.martlet.storageservice.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Waiting;

class MemoryQueueTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final SharedMemory whole = new SharedMemory(1000);
  private final SharedMemory pool = whole.pool(100);

  private SharedMemory.Part holding(SharedMemory memory, String tenant, long bytes) {
    SharedMemory.Part part = memory.part(Payer.writersOf(tenant));
    assertThat(part.take(bytes)).isTrue();
    return part;
  }

  private Future<Boolean> waiting(String tenant, long bytes) {
    int before = pool.waiting();
    var task = new FutureTask<>(() -> pool.part(Payer.writersOf(tenant)).await(bytes, LONG));
    Thread.startVirtualThread(task);
    Waiting.await("a place in the queue", () -> pool.waiting() > before);
    return task;
  }

  @Test
  void aTenantsRequestsAreServedInTheirOrderAndHoldUpNoOtherTenant() throws Exception {
    holding(pool, "a", 20);
    SharedMemory.Part ending = holding(pool, "a", 25);
    Future<Boolean> large = waiting("a", 30);
    Future<Boolean> small = waiting("a", 1);
    try (SharedMemory.Part other = pool.part(Payer.writersOf("b"))) {
      assertThat(other.await(20, Duration.ZERO)).isTrue();
    }

    ending.close();

    assertThat(large.get()).isTrue();
    assertThat(small).isNotDone();
    small.cancel(true);
  }

  @Test
  void freeMemoryGoesToTheTenantThatHoldsLeast() throws Exception {
    holding(pool, "a", 10);
    SharedMemory.Part ending = holding(pool, "c", 45);
    Future<Boolean> first = waiting("a", 30);
    Future<Boolean> second = waiting("b", 40);

    ending.close();

    assertThat(second.get()).isTrue();
    assertThat(first).isNotDone();
    first.cancel(true);
  }

  @Test
  void memoryThatAnotherPoolReleasesEndsAWait() throws Exception {
    SharedMemory.Part elsewhere = holding(whole.pool(1000), "a", 500);
    Future<Boolean> upload = waiting("a", 10);

    elsewhere.resize(400);

    assertThat(upload.get()).isTrue();
  }

  @Test
  void aRequestThatGivesUpTakesNothingAndLetsTheNextOnePass() throws Exception {
    holding(pool, "a", 40);
    assertThat(pool.part(Payer.writersOf("a")).await(20, Duration.ofMillis(1))).isFalse();
    Future<Boolean> large = waiting("a", 20);
    Future<Boolean> small = waiting("a", 5);

    large.cancel(true);

    assertThat(small.get()).isTrue();
    assertThat(List.of(pool.left(), whole.left())).containsExactly(55L, 955L);
    assertThat(pool.waiting()).isZero();
  }

  @Test
  void manyRequestsWithAndWithoutPatienceLeaveNothingBehind() throws Exception {
    List<Callable<Boolean>> requests = new ArrayList<>();
    IntStream.range(0, 2000).forEach(i -> requests.add(() -> request(i)));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> result : threads.invokeAll(requests)) {
        assertThat(result.get()).isTrue();
      }
    }
    assertThat(List.of(pool.left(), whole.left())).containsExactly(100L, 1000L);
    assertThat(pool.waiting()).isZero();
  }

  private boolean request(int number) throws InterruptedException {
    boolean isPatient = number % 2 == 0;
    try (SharedMemory.Part part = pool.part(Payer.writersOf("t" + number % 7))) {
      boolean isServed = part.await(1 + number % 40, isPatient ? LONG : Duration.ofNanos(number));
      Thread.yield();
      return isServed || !isPatient;
    }
  }
}
