package org.martlet.storageservice.seal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SealCheckTest {
  private final SealingKeys keys = new SealingKeys(List.of(new byte[] {1}));
  private long nanos;
  private int pagesRead;
  private boolean isOpened = true;
  private boolean isDown;

  private final SealCheck check =
      new SealCheck(
          () -> Map.of("users", this::page),
          keys,
          new Ticker() {
            @Override
            public long read() {
              return nanos;
            }
          },
          Runnable::run);

  /// Two pages of seven users.
  private SealCheck.Page page(String after) {
    pagesRead++;
    if (isDown) {
      throw new IllegalStateException("no majority");
    }
    return SealCheck.Page.of(
        IntStream.range(0, 7).mapToObj(number -> after + number).toList(),
        name -> name,
        name -> isOpened,
        Optional.of("b").filter(next -> after.isEmpty()));
  }

  private List<SealCheck.Finding> after(Duration time) {
    nanos += time.toNanos();
    return check.findings().join();
  }

  @Test
  void aSoundResultIsKeptUntilTheKeysChange() {
    assertThat(after(Duration.ZERO)).isEmpty();
    isOpened = false;
    assertThat(after(Duration.ofMinutes(5))).isEmpty();
    assertThat(pagesRead).isEqualTo(2);

    keys.change(List.of(new byte[] {2}));

    SealCheck.Finding finding = after(Duration.ZERO).getFirst();
    assertThat(finding.count()).isEqualTo(14);
    assertThat(finding.names()).hasSize(10).endsWith("b2");
  }

  @Test
  void aFindingOutlastsAFailedCheckAndEndsSoonAfterItsRemedy() {
    isOpened = false;
    assertThat(after(Duration.ZERO)).hasSize(1);
    isOpened = true;
    isDown = true;
    assertThat(after(Duration.ofSeconds(2))).hasSize(1);
    isDown = false;
    assertThat(after(Duration.ofSeconds(2))).isEmpty();
  }
}
