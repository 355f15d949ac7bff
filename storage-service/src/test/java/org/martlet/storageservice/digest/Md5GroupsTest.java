package org.martlet.storageservice.digest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.runtime.Waiting;

class Md5GroupsTest {
  private static final int BODIES = 64;

  /// No worker ever runs, so each upload goes on until there is no room for it.
  @ParameterizedTest
  @CsvSource({"2, 1", "7, 1", "32, 8"})
  void theSlabsThatMayWaitFollowTheCores(int cores, int queues) {
    Md5Groups groups = new Md5Groups(never -> {}, cores, CompletableFuture::new);
    AtomicInteger slabs = new AtomicInteger();
    List<Thread> uploads = new ArrayList<>();
    for (int i = 0; i < BODIES; i++) {
      Md5Stream stream = groups.open();
      Thread upload = Thread.ofVirtual().start(() -> feed(stream, slabs));
      Waiting.await("the upload to wait", () -> upload.getState() == Thread.State.WAITING);
      uploads.add(upload);
    }
    uploads.forEach(Thread::interrupt);

    assertThat(slabs.get()).isBetween(queues * Md5Queue.TOTAL, queues * Md5Queue.TOTAL + BODIES);
  }

  private static void feed(Md5Stream stream, AtomicInteger slabs) {
    try (stream) {
      while (true) {
        slabs.incrementAndGet();
        stream.update(ByteBuffer.allocate(Md5State.SLAB));
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }
}
