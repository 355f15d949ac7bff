package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ReadinessTest {
  @Test
  void aProcessIsReadyBetweenStartAndStop() {
    Readiness readiness = new Readiness();
    assertThat(readiness.whyNot()).singleElement().asString().startsWith("starting");
    readiness.started();
    assertThat(readiness.whyNot()).isEmpty();
    readiness.stopping();
    readiness.started();
    assertThat(readiness.whyNot()).singleElement().asString().startsWith("stopping");
  }

  @Test
  void eachPartThatCannotWorkIsAReason() {
    AtomicReference<Optional<String>> devices = new AtomicReference<>(Optional.of("no device"));
    Readiness readiness = new Readiness();
    readiness.add(devices::get);
    readiness.add(() -> Optional.of("no sun"));
    readiness.started();
    assertThat(readiness.whyNot()).containsExactly("no device", "no sun");
    devices.set(Optional.empty());
    assertThat(readiness.whyNot()).containsExactly("no sun");
  }

  @Test
  void aPartThatIsNotNeededIsAReasonOnlyForAWhile() {
    Readiness readiness = new Readiness();
    readiness.addForAWhile(Duration.ZERO, () -> Optional.of("d1 is being opened"));
    readiness.addForAWhile(Duration.ofDays(1), () -> Optional.of("d2 is being opened"));
    readiness.started();
    assertThat(readiness.whyNot()).containsExactly("d2 is being opened");
  }

  @Test
  void whoWaitsGoesOnWhenThePartsCanWorkAndNotForeverElse() throws InterruptedException {
    AtomicInteger looks = new AtomicInteger();
    Readiness readiness = new Readiness();
    readiness.add(
        () -> looks.incrementAndGet() < 3 ? Optional.of("being opened") : Optional.empty());
    readiness.started();
    assertThat(readiness.await(Duration.ofDays(1))).isTrue();
    assertThat(looks).hasValue(3);
    readiness.add(() -> Optional.of("no device"));
    assertThat(readiness.await(Duration.ofMillis(1))).isTrue();
    readiness.stopping();
    assertThat(readiness.await(Duration.ofDays(1))).isFalse();
  }
}
