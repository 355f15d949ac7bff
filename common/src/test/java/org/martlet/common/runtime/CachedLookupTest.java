package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.CachedLookup.Known;
import org.martlet.common.runtime.CachedLookup.Load;

class CachedLookupTest {
  private static final RuntimeException AWAY = new IllegalStateException("away");

  private final Queue<Runnable> held = new ArrayDeque<>();
  private long now = 1000;
  private final CachedLookup<String> lookup =
      new CachedLookup<>(
          new CachedLookup.Rules(() -> now, held::add, Duration.ofNanos(10), AWAY::equals));

  private Load<String> renew(Supplier<String> source) {
    return lookup.renew(lookup.known(), source);
  }

  private Known<String> load(Supplier<String> source) {
    Load<String> load = renew(source);
    held.remove().run();
    return load.join();
  }

  private static Supplier<String> throwing(RuntimeException failure) {
    return () -> {
      throw failure;
    };
  }

  @Test
  void callersShareALoadAlsoIfItHasEndedSinceTheyLooked() {
    Known<String> seen = lookup.known();
    Load<String> first = renew(() -> "first");
    Load<String> second = renew(() -> "second");
    held.remove().run();

    assertThat(first.isShared()).isFalse();
    assertThat(second.isShared()).isTrue();
    assertThat(second.join().orThrow()).isEqualTo("first");
    assertThat(lookup.renew(seen, () -> "third").join().orThrow()).isEqualTo("first");
    assertThat(held).isEmpty();
  }

  @Test
  void aValueAgesFromTheStartOfItsLoadAndFailuresDoNotRenewIt() {
    renew(() -> "old");
    now += 40;
    held.remove().run();
    Known<String> failed = load(throwing(AWAY));

    assertThat(failed.within(41, now)).isEqualTo("old");
    assertThat(failed.within(40, now)).isNull();
    assertThat(failed.within(41, now - 500)).as("with a clock that was set back").isNull();
    assertThatThrownBy(failed::orThrow).isSameAs(AWAY);
  }

  @Test
  void noLoadBeginsDuringThePauseAfterAFailure() {
    load(throwing(AWAY));
    now += 9;
    assertThat(renew(() -> "early").join().failure()).isSameAs(AWAY);
    now++;
    assertThat(load(() -> "back").orThrow()).isEqualTo("back");
  }

  @Test
  void anotherExceptionIsNoOutage() {
    load(() -> "old");
    assertThatThrownBy(() -> load(throwing(new ArithmeticException())))
        .isInstanceOf(ArithmeticException.class);

    assertThat(lookup.known().failure()).isNull();
    assertThat(load(() -> "new").orThrow()).isEqualTo("new");
  }

  @Test
  void aSlowLoadCountsAsFailedUntilItEnds() {
    renew(() -> "slow");
    lookup.giveUp(lookup.known(), AWAY);
    assertThat(lookup.known().hasFailedWithin(1, now)).isTrue();
    held.remove().run();
    assertThat(lookup.known().orThrow()).isEqualTo("slow");
  }

  @Test
  void aSuccessorGetsNothingFromTheLoadThatWasRunning() {
    load(() -> "old");
    renew(() -> "read before the change");
    CachedLookup<String> next = lookup.successor();
    held.remove().run();

    assertThat(next.known().value()).isEqualTo("old");
  }
}
