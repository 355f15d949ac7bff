package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.storageservice.container.FragmentsAway;
import org.martlet.storageservice.container.MemoryFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;

class UploadMemoryTest {
  private static final Payer PAYER = Payer.writersOf("a");
  private static final Duration BRIEF = Duration.ofMillis(1);

  private final AtomicLong nanos = new AtomicLong();
  private final UploadMemory memory =
      new UploadMemory(
          new SharedMemory(200),
          new Ticker() {
            @Override
            public long read() {
              return nanos.get();
            }
          });
  private final UploadMemory.Part holder = memory.part(PAYER);

  @BeforeEach
  void takeAll() throws InterruptedException {
    holder.take(100, BRIEF);
  }

  private void receive(int bytes, int millis) throws InterruptedException {
    holder.read(() -> nanos.addAndGet(millis * 1_000_000L), any -> bytes);
  }

  private Throwable refusal() {
    return catchThrowable(() -> memory.part(PAYER).take(100, BRIEF));
  }

  @Test
  void nobodyWaitsForAClientUntilItIsFastAgain() throws InterruptedException {
    receive(1 << 20, 900);
    assertThat(refusal()).isInstanceOf(MemoryFailure.class);
    receive(2048, 600);
    receive(2048, 600);
    assertThat(refusal()).isInstanceOf(FragmentsAway.class);
    receive(1 << 20, 10);
    assertThat(refusal()).isInstanceOf(MemoryFailure.class);
  }

  @Test
  void aSilentClientIsSlowButASlowDeviceIsNot() throws InterruptedException {
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(refusal()).isInstanceOf(MemoryFailure.class);
    Throwable meanwhile =
        holder.read(
            () -> {
              nanos.addAndGet(Duration.ofSeconds(2).toNanos());
              return refusal();
            },
            any -> 0);
    assertThat(meanwhile).isInstanceOf(FragmentsAway.class);
  }
}
