package org.martlet.storageservice.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectPath;

class FinalizedKeysTest {
  private static final ObjectPath BUCKET = ObjectPath.container("AUTH_a", "c");

  private OptionalInt oldest = OptionalInt.of(2);
  private boolean hasBegun;
  private long seconds;
  private final ScopeKeys keys =
      new FinalizedKeys(
          new MemoryScopeKeys(),
          () -> oldest,
          () -> hasBegun,
          new Ticker() {
            @Override
            public long read() {
              return Duration.ofSeconds(seconds).toNanos();
            }
          });

  private boolean canEncryptLater(OptionalInt format) {
    oldest = format;
    seconds++;
    return keys.canEncrypt();
  }

  @Test
  void writesAreRefusedUntilAllDevicesHaveFormat3() {
    assertThatThrownBy(() -> keys.forWriting(BUCKET, Optional.empty()))
        .hasMessageContaining("martlet finalize");
    oldest = OptionalInt.of(3);
    assertThat(keys.canEncrypt()).as("not each write asks all devices").isFalse();
    assertThat(canEncryptLater(oldest)).isTrue();
    assertThat(canEncryptLater(OptionalInt.of(2))).as("with a disk that came later").isTrue();
  }

  @Test
  void silenceSettlesNothing() {
    assertThat(canEncryptLater(OptionalInt.empty())).isTrue();
    assertThat(canEncryptLater(OptionalInt.of(2))).isFalse();
  }

  @Test
  void aProxyThatStartsInAClusterWithScopeKeysIsReady() {
    hasBegun = true;
    assertThat(keys.canEncrypt()).isTrue();
  }
}
