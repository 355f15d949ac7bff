package org.martlet.objectserver.server.device;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DropResult;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.runtime.ManualClock;
import org.martlet.objectserver.store.StoreFault;

class BodyPinsTest {
  private static final Duration LIFE = Duration.ofMinutes(5);

  private final ManualClock clock = new ManualClock();
  private final BodyPins pins =
      new BodyPins(
          new Ticker() {
            @Override
            public long read() {
              return clock.getAsLong();
            }
          },
          LIFE);

  private static BodyName body(int number) {
    return new BodyName(new ObjectHash(0, number), BodyId.create(Instant.EPOCH, new Random(1)));
  }

  private DropResult drop(int number) throws StoreFault {
    return pins.unlessPinned(body(number), () -> CompletableFuture.completedFuture(DropResult.GONE))
        .join();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20_002})
  void aPinKeepsItsBodyForItsTime(int count) throws StoreFault {
    IntStream.rangeClosed(1, count).forEach(number -> pins.pin(body(number)));
    assertThat(List.of(drop(1), drop(count))).containsOnly(DropResult.KEPT);

    clock.advance(LIFE);
    assertThat(List.of(drop(1), drop(count))).containsOnly(DropResult.GONE);
  }

  @Test
  void aBodyThatIsBeingDroppedCannotBePinned() throws StoreFault {
    CompletableFuture<DropResult> commit = new CompletableFuture<>();
    assertThat(pins.unlessPinned(body(1), () -> commit)).isNotDone();
    assertThat(pins.pin(body(1))).isFalse();

    commit.complete(DropResult.KEPT);
    assertThat(pins.pin(body(1))).isTrue();
  }
}
