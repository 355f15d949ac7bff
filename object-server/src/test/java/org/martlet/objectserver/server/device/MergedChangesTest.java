package org.martlet.objectserver.server.device;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectState;

class MergedChangesTest {
  private static final ObjectKey KEY = ObjectKey.whole(0, new ObjectHash(1, 2));

  private long now;
  private final MergedChanges merged =
      new MergedChanges(
          new Ticker() {
            @Override
            public long read() {
              return now;
            }
          });

  @Test
  void reachesBackOnlyToWhatItHasNotForgotten() {
    for (now = 1; now <= MergedChanges.MOST + 10; now++) {
      merged.add(KEY, deletion(now));
    }

    assertThat(notMergedFor(10)).contains(Duration.ofNanos(now - 10));
    assertThat(notMergedFor(11)).isEmpty();
  }

  @Test
  void knowsNothingOfAChangeWhoseMergeNobodyWatchesYet() {
    now = 50;
    assertThat(merged.whileSubmitting(KEY, deletion(1), () -> notMergedFor(1)))
        .contains(Duration.ZERO);
    assertThat(merged.whileSubmitting(KEY, deletion(2), () -> notMergedFor(1)))
        .contains(Duration.ofNanos(50));
  }

  private Optional<Duration> notMergedFor(long ticks) {
    return merged.notMergedFor(KEY, Optional.of(deletion(ticks)));
  }

  private static ObjectClocks deletion(long ticks) {
    return ObjectState.tombstone(Timestamp.ofTicks(ticks)).clocks();
  }
}
