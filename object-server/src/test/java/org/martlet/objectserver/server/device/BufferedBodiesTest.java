package org.martlet.objectserver.server.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class BufferedBodiesTest {
  private static final int BODY = 4 << 20;

  private final BufferedBodies.Memory memory =
      new BufferedBodies.Memory(
          new Semaphore((int) BufferedBodies.HELD_BYTES + BODY), new HeapBuffers());
  private final BufferedBodies disk = new BufferedBodies(memory);

  @Test
  void eachDiskHasABoundAndAllHaveOneTogether() {
    BufferedBodies other = new BufferedBodies(memory);
    assertThat(disk.reserve(BufferedBodies.HELD_BYTES)).isTrue();
    assertThat(disk.reserve(BODY)).isFalse();
    assertThat(other.reserve(BODY)).isTrue();
    assertThat(other.reserve(BODY)).isFalse();
    disk.release(BODY);
    assertThat(disk.reserve(BODY)).isTrue();
  }

  @Test
  void aCommitThatEndsInAnyWayLetsTheNextOneBegin() {
    CompletableFuture<String> first = new CompletableFuture<>();
    var full = disk.inTurn(BufferedBodies.COMMITTING_BYTES, () -> first);
    var throwing =
        disk.inTurn(
            BufferedBodies.COMMITTING_BYTES,
            () -> {
              throw new IllegalStateException();
            });
    var last = disk.inTurn(BODY, () -> CompletableFuture.completedFuture("stored"));
    assertThat(last).isNotDone();

    first.completeExceptionally(new IOException());

    assertThat(full).isCompletedExceptionally();
    assertThat(throwing).isCompletedExceptionally();
    assertThat(last).isCompletedWithValue("stored");
  }
}
