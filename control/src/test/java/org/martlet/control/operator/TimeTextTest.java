package org.martlet.control.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.ByteSize;

class TimeTextTest {
  private static final Instant TIME = Instant.parse("2027-01-02T05:05:10Z");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-02T05:05:10Z",
        "2027-01-02 05:05:10 UTC",
        "[2027-01-02 05:05:10 UTC]",
        "2027-01-02T05:05:10.000Z",
        "2027-01-02T06:05:10+01:00",
        "2027-01-02 06:05:10 +0100",
        "2027-01-02t04:05:10-01",
        "Sat, 02 Jan 2027 05:05:10 GMT",
        "[02/Jan/2027:05:05:10 +0000]",
        "02/Jan/2027/05/05/10",
        "1798866310.00000"
      })
  void readsTheFormsOfCommandsLogsAndHeaders(String text) {
    assertThat(TimeText.parse(text)).isEqualTo(TIME);
    assertThat(TimeText.before(Instant.EPOCH, text)).isEqualTo(TIME);
    assertThat(TimeText.after(Instant.EPOCH, text)).isEqualTo(TIME);
  }

  @Test
  void aDayBeginsAtMidnightInUtc() {
    assertThat(TimeText.parse("2027-06-01")).isEqualTo("2027-06-01T00:00:00Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "5",
        "2027-01-02 05:05:10",
        "2027-01-02 05:05 CET",
        "2027-02-30",
        "30/Feb/2027/05/05/10",
        "2027-01-02T25:00Z",
        "999999999999 w"
      })
  void refusesWhatIsUnclearAndNamesTheUnits(String text) {
    assertThatThrownBy(() -> TimeText.before(TIME, text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("min, h, d or w");
  }

  @Test
  void allThatWordsPrintsIsReadAgain() {
    assertThat(TimeText.parse(Words.date(TIME))).isEqualTo(TIME);
    for (long seconds : new long[] {0, 59, 180, 7200, 3 * 86_400}) {
      Instant then = TIME.minusSeconds(seconds);
      assertThat(TimeText.before(TIME, Words.age(then, TIME) + " ago")).isEqualTo(then);
    }
    for (long seconds : new long[] {5, 61, 3660, 90_000}) {
      assertThat(TimeText.after(TIME, Words.duration(seconds)))
          .isEqualTo(TIME.plusSeconds(seconds));
    }
    for (int power = 0; power <= 60; power += 10) {
      assertThat(ByteSize.parse(Words.size(3L << power >> 1)).bytes()).isEqualTo(3L << power >> 1);
    }
  }
}
