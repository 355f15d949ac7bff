package org.martlet.control.capacity;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The samples of one policy, the oldest first.
///
/// - Shape: a line for each, with the four numbers of [Sample]; -1 is an unknown one. Readers skip
///   other lines.
/// - Bound: one sample an hour for a week, four a day for a month, one a day for 400 days.
record Series(List<Sample> samples) {
  static final long HOUR = 3600;
  static final long DAY = 24 * HOUR;
  static final Series EMPTY = new Series(List.of());

  private static final int MAX_SAMPLES = 1000;
  private static final Pattern LINE =
      Pattern.compile("(\\d{1,11}) (\\d{1,18}) (-1|\\d{1,18}) (\\d{1,18})");

  Series {
    samples = samples.stream().sorted(Comparator.comparingLong(Sample::time)).toList();
  }

  static Series read(byte[] stored) {
    return new Series(
        new String(stored, US_ASCII)
            .lines()
            .map(LINE::matcher)
            .filter(Matcher::matches)
            .limit(MAX_SAMPLES)
            .map(Series::sample)
            .toList());
  }

  private static Sample sample(Matcher line) {
    long free = Long.parseLong(line.group(3));
    return new Sample(
        Long.parseLong(line.group(1)),
        Long.parseLong(line.group(2)),
        free < 0 ? null : free,
        Long.parseLong(line.group(4)));
  }

  byte[] write() {
    return samples.stream().map(Series::line).collect(Collectors.joining()).getBytes(US_ASCII);
  }

  private static String line(Sample sample) {
    long free = sample.freeBytes() == null ? -1 : sample.freeBytes();
    return sample.time() + " " + sample.storedBytes() + " " + free + " " + sample.rawBytes() + "\n";
  }

  boolean hasHourOf(Sample sample) {
    return samples.stream().anyMatch(one -> one.time() / HOUR == sample.time() / HOUR);
  }

  /// Ends with this sample. Later ones are those of a clock that is ahead.
  Series upTo(Sample now) {
    return new Series(
        Stream.concat(samples.stream().filter(one -> one.time() < now.time()), Stream.of(now))
            .toList());
  }

  /// Adds a sample, and thins out old ones. Ages count from the first of the last 24 samples at
  /// the latest, so that a clock which is years ahead for some hours erases nothing.
  Series with(Sample added) {
    Series all = new Series(Stream.concat(samples.stream(), Stream.of(added)).toList());
    long now = Math.min(added.time(), all.samples.get(Math.max(0, all.samples.size() - 24)).time());
    return all.since(now - 400 * DAY).thinned(time -> step(now - time));
  }

  private static long step(long age) {
    if (age <= 7 * DAY) {
      return HOUR;
    }
    return age <= 31 * DAY ? 6 * HOUR : DAY;
  }

  Series since(long time) {
    return new Series(samples.stream().filter(one -> one.time() >= time).toList());
  }

  /// Keeps the first sample of each step.
  ///
  /// @param stepAt the seconds of a step, at a time
  Series thinned(LongUnaryOperator stepAt) {
    List<Sample> kept = new ArrayList<>();
    for (Sample sample : samples) {
      long step = stepAt.applyAsLong(sample.time());
      if (kept.isEmpty() || kept.getLast().time() / step != sample.time() / step) {
        kept.add(sample);
      }
    }
    return new Series(kept);
  }

  /// From the first sample to the last.
  long seconds() {
    return samples.isEmpty() ? 0 : samples.getLast().time() - samples.getFirst().time();
  }
}
