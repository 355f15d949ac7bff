package org.martlet.proxyserver.swift.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.FixedInfo;

class RateLimitsTest {
  private final AtomicLong now = new AtomicLong();
  private final List<Long> waits = new ArrayList<>();
  private final RateLimits filter =
      new RateLimits(
          new RateLimits.Config(
              2,
              RateCurve.parse("writes", List.of("0: 10")),
              RateCurve.parse("listings", List.of()),
              Duration.ofSeconds(1),
              Duration.ofSeconds(1),
              Set.of("free"),
              Set.of("bad")),
          new FixedInfo().container("a", "c"),
          new Ticker() {
            @Override
            public long read() {
              return now.get();
            }
          },
          time -> waits.add(time.toMillis()));

  private int ask(String method, String path, String... headers) throws Exception {
    try {
      return filter
          .handle(Requests.of(method, "/v1/" + path, headers), request -> Response.empty(204))
          .status();
    } catch (ApiException e) {
      return e.status();
    }
  }

  @Test
  void whoIsTooFastWaitsAndWhoIsMuchTooFastIsRefused() throws Exception {
    for (int i = 0; i < 3; i++) {
      assertThat(ask("PUT", "a/c" + i)).isEqualTo(204);
    }
    assertThat(waits).containsExactly(500L, 1000L);
    assertThat(ask("PUT", "a/c3")).isEqualTo(498);
    assertThat(ask("PUT", "other/c3")).isEqualTo(204);
    now.addAndGet(Duration.ofMillis(500).toNanos());
    assertThat(ask("DELETE", "a/c3")).isEqualTo(204);
  }

  @Test
  void aShortPauseIsMadeGoodForAndALongOneIsNot() throws Exception {
    ask("PUT", "a/c");
    now.addAndGet(Duration.ofMillis(1500).toNanos());
    ask("PUT", "a/c");
    ask("PUT", "a/c");
    ask("PUT", "a/c");
    assertThat(waits).isEmpty();
    now.addAndGet(Duration.ofMinutes(1).toNanos());
    ask("PUT", "a/c");
    ask("PUT", "a/c");
    assertThat(waits).containsExactly(500L);
  }

  @Test
  void eachContainerHasItsOwnRate() throws Exception {
    ask("PUT", "a/c/o");
    ask("POST", "a/c/o");
    ask("PUT", "a/d/o");
    ask("GET", "a/c/o");
    ask("GET", "a/c");
    assertThat(waits).containsExactly(100L);
  }

  @Test
  void aCopyCountsAtItsDestination() throws Exception {
    ask("COPY", "a/c/o", "Destination", "d/o");
    ask("PUT", "a/c/o");
    assertThat(waits).isEmpty();
    ask("PUT", "a/d/o");
    assertThat(waits).containsExactly(100L);
    assertThat(ask("COPY", "a/c/o", "Destination", "d/o", "Destination-Account", "bad"))
        .isEqualTo(497);
  }

  @Test
  void aRenameCountsAtBothNames() throws Exception {
    ask("COPY", "a/c/o", "X-Rename-To", "d/o");
    ask("PUT", "a/c/o");
    ask("PUT", "a/d/o");
    assertThat(waits).containsExactly(100L, 100L);
  }

  @Test
  void someAccountsAreFreeAndSomeGetNothing() throws Exception {
    for (int i = 0; i < 10; i++) {
      assertThat(ask("PUT", "free/c")).isEqualTo(204);
    }
    assertThat(waits).isEmpty();
    assertThat(ask("GET", "bad/c/o")).isEqualTo(497);
  }

  @ParameterizedTest
  @CsvSource({
    "0, Infinity",
    "99, Infinity",
    "100, 100",
    "150, 75",
    "200, 50",
    "500, 20",
    "9999, 20"
  })
  void betweenTwoSizesTheRateIsInBetween(long size, double rate) {
    RateCurve curve = RateCurve.parse("key", List.of("500: 20", "100: 100", "200:50"));
    assertThat(curve.rate(size)).isEqualTo(rate);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "x: 1", "1: x", "-1: 5", "1: 0", "1: NaN"})
  void whatIsNoCurveIsRefused(String entry) {
    assertThatThrownBy(() -> RateCurve.parse("key", List.of(entry)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("key");
  }
}
