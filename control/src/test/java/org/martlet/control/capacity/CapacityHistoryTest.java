package org.martlet.control.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.capacity.Series.DAY;
import static org.martlet.control.capacity.Series.HOUR;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.ManualClock;
import org.martlet.control.capacity.CapacityHistory.Reading;
import org.martlet.control.capacity.CapacityHistory.Trend;
import org.martlet.control.capacity.Forecast.Outlook;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;

class CapacityHistoryTest {
  private static final long GB = 1_000_000_000;

  private final ManualClock clock = new ManualClock(Instant.parse("2030-01-01T00:00:00Z"));
  private final Stored objects = new Stored();
  private final CapacityHistory history = new CapacityHistory(objects);
  private long stored = 1000 * GB;
  private Long free = 2400 * GB;
  private long raw = 12_000 * GB;

  private long inDays(int days) {
    return clock.instant().getEpochSecond() + days * DAY;
  }

  private Reading now() {
    return new Reading(0, "gold", new Sample(inDays(0), stored, free, raw));
  }

  private void pass(int hours, long bytesPerHour) throws InterruptedException {
    for (int i = 0; i < hours; i++) {
      history.add(now());
      clock.advance(Duration.ofHours(1));
      stored += bytesPerHour;
      free -= bytesPerHour;
    }
  }

  private Forecast forecast() {
    return history.trend(now()).forecast();
  }

  @Test
  void steadyGrowthGivesADateAfterADay() throws Exception {
    pass(23, GB);
    assertThat(forecast().outlook()).isEqualTo(Outlook.TOO_SHORT);
    pass(1, GB);
    assertThat(forecast()).isEqualTo(new Forecast(Outlook.FILLING, DAY, 24 * GB, inDays(99), null));
  }

  @Test
  void twoSamplesAreNoHistory() throws Exception {
    pass(1, GB);
    clock.advance(Duration.ofDays(9));
    assertThat(forecast().outlook()).isEqualTo(Outlook.TOO_SHORT);
  }

  @Test
  void withoutGrowthOrKnownSpaceThereIsNoDate() throws Exception {
    pass(48, 0);
    assertThat(forecast()).isEqualTo(new Forecast(Outlook.NOT_GROWING, 2 * DAY, 0, null, null));
    pass(48, -1000);
    assertThat(forecast().outlook()).isEqualTo(Outlook.NOT_GROWING);
    pass(240, 1000);
    assertThat(forecast().outlook()).isEqualTo(Outlook.DISTANT);
    free = null;
    assertThat(forecast().outlook()).isEqualTo(Outlook.UNKNOWN);
    free = 0L;
    assertThat(forecast().outlook()).isEqualTo(Outlook.FULL);
  }

  @Test
  void aRemovedDiskAndAWrongSampleLeaveThePaceAlone() throws Exception {
    pass(120, GB);
    history.add(new Reading(0, "gold", new Sample(inDays(0), 0, null, 0)));
    free -= 1200 * GB;
    raw -= 3600 * GB;
    pass(120, GB);
    assertThat(forecast().full()).isEqualTo(inDays(40));
  }

  @Test
  void spaceThatOthersTakeCounts() throws Exception {
    for (int i = 0; i < 48; i++) {
      pass(1, 0);
      free -= GB;
    }
    assertThat(forecast().full()).isEqualTo(inDays(98));
  }

  @Test
  void aQuietMonthDoesNotHideThreeBusyDays() throws Exception {
    pass(27 * 24, 0);
    pass(3 * 24, 10 * GB);
    assertThat(forecast().sooner()).isEqualTo(inDays(7));
  }

  @Test
  void anotherProcessHasTheSameHistoryOrSaysThatItCannotReadIt() throws Exception {
    pass(48, GB);
    CapacityHistory other = new CapacityHistory(objects);
    objects.isDown = true;
    other.add(now());
    assertThat(other.trend(now()).forecast()).isNull();
    Trend known = history.trend(now());
    objects.isDown = false;
    assertThat(other.trend(now())).isEqualTo(known);
    other.add(now());
    history.add(now());
    assertThat(objects.writes).isEqualTo(49);
  }

  @Test
  void yearsStaySmallAndAWrongClockErasesNothing() {
    Series series = Series.EMPTY;
    for (long time = 0; time < 450 * DAY; time += time < 440 * DAY ? 6 * HOUR : HOUR) {
      series = series.with(new Sample(time, GB, null, GB));
    }
    assertThat(series.samples()).hasSizeBetween(600, 700);
    assertThat(Series.read(series.write())).isEqualTo(series);
    assertThat(series.with(new Sample(9000 * DAY, 0, 0L, 0)).samples()).hasSizeGreaterThan(600);
  }

  @Test
  void aDamagedHistoryLosesOnlyItsDamagedLines() throws Exception {
    pass(48, GB);
    Random random = new Random(35);
    for (int round = 0; round < 500; round++) {
      byte[] damaged = objects.read("policy-0").orElseThrow().clone();
      for (int i = 0; i < 5; i++) {
        damaged[random.nextInt(damaged.length)] = (byte) "09- \n\u00ff".charAt(random.nextInt(6));
      }
      Series series = Series.read(damaged);
      assertThat(series.samples()).hasSizeGreaterThan(37);
      assertThat(Forecast.of(series, now().sample()).bytesPerDay()).isNotNegative();
    }
  }

  private static final class Stored implements SmallObjects {
    private final Map<String, byte[]> all = new HashMap<>();
    boolean isDown;
    int writes;

    @Override
    public Optional<byte[]> read(String name) {
      if (isDown) {
        throw Failure.unavailable("a fault of the test");
      }
      return Optional.ofNullable(all.get(name));
    }

    @Override
    public boolean replace(
        String name, Optional<byte[]> known, byte[] content, Optional<Instant> until) {
      assertThat(all.put(name, content)).isEqualTo(known.orElse(null));
      writes++;
      return true;
    }

    @Override
    public void write(String name, byte[] content, Optional<Instant> until) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean delete(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<String> list(String prefix, String after, int limit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String mark(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void changeMarks(Collection<String> names) {
      throw new UnsupportedOperationException();
    }
  }
}
