package org.martlet.storageservice.digest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.Md5;
import org.martlet.storageservice.digest.Md5Trial.Verdict;

class Md5WorkersTest {
  private static final int SLAB = Md5State.SLAB;

  private final Md5Kernel vectors = Md5Trial.vectorKernel().orElseThrow();
  private final AtomicInteger calls = new AtomicInteger();

  /// The real kernel, with a step after each call.
  private Md5Kernel then(Consumer<int[]> step) {
    return new Md5Kernel() {
      @Override
      public int lanes() {
        return vectors.lanes();
      }

      @Override
      public void compress(int[] registers, int[] words, int blocks) {
        vectors.compress(registers, words, blocks);
        step.accept(registers);
      }
    };
  }

  private CompletableFuture<Md5Kernel> counted() {
    return CompletableFuture.completedFuture(then(registers -> calls.incrementAndGet()));
  }

  private static byte[] bytes(int count, long seed) {
    byte[] bytes = new byte[count];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 55, 56, 63, 64, 119, 120, SLAB - 9, SLAB - 8, SLAB - 1})
  void padsAsTheJdkDoes(int rest) {
    byte[] first = bytes(SLAB, 1);
    byte[] last = bytes(SLAB, 2);
    Md5State ours = new LaneMd5();
    Md5State jdk = Md5State.ofJdk();
    ours.update(first);
    jdk.update(first);
    assertThat(ours.digest(last, rest)).isEqualTo(jdk.digest(last, rest));
  }

  @Test
  void bodiesThatWaitRideAlongWithTheOneThatEnds() throws InterruptedException {
    Md5Workers workers = new Md5Workers(Runnable::run, 2, this::counted);
    // The second body starts the trial.
    workers.open();
    workers.open();
    List<Md5Stream> streams = List.of(workers.open(), workers.open(), workers.open());
    for (int i = 0; i < streams.size(); i++) {
      streams.get(i).update(ByteBuffer.wrap(bytes(2 * SLAB + i, i)));
    }
    assertThat(calls).hasValue(0);

    assertThat(streams.getFirst().digest()).isEqualTo(Md5.digest().digest(bytes(2 * SLAB, 0)));
    int together = calls.get();
    assertThat(together).isPositive();
    for (int i = 1; i < streams.size(); i++) {
      assertThat(streams.get(i).digest()).isEqualTo(Md5.digest().digest(bytes(2 * SLAB + i, i)));
    }
    assertThat(calls).hasValue(together);
  }

  @Test
  void aBodyAloneStartsNoTrial() throws InterruptedException {
    Md5Workers workers =
        new Md5Workers(
            Runnable::run,
            2,
            () -> {
              throw new AssertionError("a trial");
            });
    for (int i = 0; i < 3; i++) {
      try (Md5Stream stream = workers.open()) {
        stream.update(ByteBuffer.wrap(bytes(20 * SLAB, i)));
        assertThat(stream.digest()).isEqualTo(Md5.digest().digest(bytes(20 * SLAB, i)));
      }
    }
  }

  /// Every third body is given up on its way.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachOfManyConcurrentBodiesGetsItsOwnDigest(boolean inLanes) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      Md5Workers workers =
          new Md5Workers(threads, 2, inLanes ? this::counted : CompletableFuture::new);
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        Random random = new Random(i);
        byte[] body = bytes(random.nextInt((inLanes ? 5 : 50) * SLAB), i);
        boolean ends = i % 3 != 0;
        Md5Stream stream = workers.open();
        all.add(requests.submit(() -> send(stream, body, random, ends)));
      }
      for (Future<?> each : all) {
        each.get();
      }
    }
  }

  private static Void send(Md5Stream stream, byte[] body, Random random, boolean ends)
      throws InterruptedException {
    try (stream) {
      for (int at = 0; at < body.length; ) {
        int count = Math.min(body.length - at, random.nextInt(3 * SLAB));
        stream.update(ByteBuffer.wrap(body, at, count));
        at += count;
      }
      if (ends) {
        assertThat(stream.digest()).isEqualTo(Md5.digest().digest(body));
      }
    }
    return null;
  }

  @Test
  void bodiesThatStandStillDoNotKeepTheRoomOfOthers() {
    Md5Queue queue = new Md5Queue();
    ArrayDeque<Md5Queue.Entry> still = new ArrayDeque<>();
    for (int i = 0; i < Md5Queue.TOTAL; i++) {
      still.add(queue.open(Md5State.ofJdk()));
      queue.add(still.getLast(), new byte[0]);
    }
    assertThat(queue.isFull(still.getLast())).isTrue();
    while (queue.hasWork(8)) {
      queue.done(queue.take(8));
    }
    assertThat(queue.isFull(still.getLast())).isFalse();
  }

  @Test
  void aBodyIsFullAtItsWindow() {
    Md5Queue queue = new Md5Queue();
    Md5Queue.Entry entry = queue.open(new LaneMd5());
    for (int i = 0; i < Md5Queue.WINDOW; i++) {
      assertThat(queue.isFull(entry)).isFalse();
      queue.add(entry, new byte[0]);
    }
    assertThat(queue.isFull(entry)).isTrue();
  }

  @Test
  void theTrialTakesOnlyAKernelThatIsRightAndFast() {
    AtomicLong nanos = new AtomicLong();
    assertThat(new Md5Trial(vectors, nanos::incrementAndGet).attempt()).isEqualTo(Verdict.GOOD);

    Md5Kernel slow = then(registers -> nanos.incrementAndGet());
    assertThat(new Md5Trial(slow, nanos::incrementAndGet).attempt()).isEqualTo(Verdict.SLOW);

    Md5Kernel wrong = then(registers -> registers[registers.length - 1]++);
    assertThat(new Md5Trial(wrong, nanos::incrementAndGet).attempt()).isEqualTo(Verdict.WRONG);
  }
}
