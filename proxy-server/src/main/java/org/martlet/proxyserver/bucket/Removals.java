package org.martlet.proxyserver.bucket;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Rules;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.S3Row;

/// Counts what lifecycle rules would remove from a bucket as it is. It knows neither locks, nor
/// what becomes due through an earlier removal.
final class Removals {
  private static final int EXAMPLES = 10;

  private enum Kind {
    OBJECT,
    VERSION,
    MARKER,
    UPLOAD;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  record Total(String kind, long count, long bytes) {}

  record Example(String kind, String key, String rule, String date, boolean due) {}

  private record Removal(Kind kind, String key, Rules.End end) {}

  private final Rules rules;
  private final long today;
  private final PlannedMoves moves;
  private final Map<Kind, Total> due = new EnumMap<>(Kind.class);
  private final Map<Kind, Total> later = new EnumMap<>(Kind.class);
  private final List<Removal> first = new ArrayList<>();

  // About the rows of the last name.
  private @Nullable S3Row previous;
  private int noncurrent;
  private boolean isLoneMarker;

  Removals(Rules rules, long today) {
    this.rules = rules;
    this.today = today;
    this.moves = new PlannedMoves(rules, today);
  }

  /// Takes the next row of a listing, which has the newest version of each name first.
  void add(S3Row row, Map<String, String> tags) {
    if (previous != null && !previous.name().equals(row.name())) {
      endOfName();
    }
    if (!isCurrent(row)) {
      addNoncurrent(row, tags);
    } else if (!row.isDeletion()) {
      Optional<Rules.End> end = rules.end(row.name(), row.sizeForRules(), tags, written(row));
      count(Kind.OBJECT, row.name(), row.bytes(), end);
      moves.add(row, tags, Days.of(written(row)), 0, end.filter(any -> row.version().isEmpty()));
    }
    isLoneMarker = previous == null && row.isLatest() && row.isDeletion();
    previous = row;
  }

  /// A listing without versions has current objects only.
  static boolean isCurrent(S3Row row) {
    return row.isLatest() || row.version().isEmpty();
  }

  private void addNoncurrent(S3Row row, Map<String, String> tags) {
    // A listing does not say when an older version was made current again: it may be long ago.
    long since = Days.of(written(previous == null ? row : previous));
    Optional<Rules.End> end =
        earliest(
            row,
            since,
            rule ->
                rule.versions().stream()
                    .filter(versions -> noncurrent >= versions.newer() && rule.filter().takes(tags))
                    .mapToInt(versions -> versions.days())
                    .findAny());
    count(row.isDeletion() ? Kind.MARKER : Kind.VERSION, row.name(), row.bytes(), end);
    moves.add(row, tags, since, noncurrent, end);
    noncurrent += row.isDeletion() ? 0 : 1;
  }

  /// Says that the last name has no further rows.
  void endOfName() {
    S3Row last = previous;
    if (last != null && isLoneMarker) {
      count(Kind.MARKER, last.name(), 0, earliest(last, Days.of(written(last)), Rule::loneMarkers));
    }
    previous = null;
    noncurrent = 0;
  }

  void addUpload(String key, Timestamp begun) {
    count(Kind.UPLOAD, key, 0, rules.endOfUpload(key, begun));
  }

  private Optional<Rules.End> earliest(S3Row row, long since, Function<Rule, OptionalInt> age) {
    return rules.all().stream()
        .filter(rule -> rule.enabled() && rule.filter().takes(row.name(), row.sizeForRules()))
        .flatMap(
            rule ->
                age.apply(rule).stream()
                    .mapToObj(days -> new Rules.End(Days.due(since, days), rule.id())))
        .min(Comparator.comparingLong(Rules.End::day));
  }

  /// The time of a row is rounded up, which must not move it to the next day.
  private static Timestamp written(S3Row row) {
    return Timestamp.ofTicks(Math.max(0, row.modified() * Timestamp.TICKS_PER_SECOND - 1));
  }

  private void count(Kind kind, String key, long bytes, Optional<Rules.End> end) {
    if (end.isEmpty()) {
      return;
    }
    Map<Kind, Total> totals = end.get().day() <= today ? due : later;
    Total before = totals.getOrDefault(kind, new Total(kind.word(), 0, 0));
    totals.put(kind, new Total(kind.word(), before.count + 1, before.bytes + bytes));
    first.add(new Removal(kind, key, end.get()));
    first.sort(Comparator.comparingLong(removal -> removal.end.day()));
    if (first.size() > EXAMPLES) {
      first.removeLast();
    }
  }

  List<Total> due() {
    return List.copyOf(due.values());
  }

  List<Total> later() {
    return List.copyOf(later.values());
  }

  List<PlannedMoves.Total> transitions() {
    return moves.totals();
  }

  /// What goes first.
  List<Example> first() {
    return first.stream()
        .map(
            one ->
                new Example(
                    one.kind.word(),
                    one.key,
                    one.end.rule(),
                    LocalDate.ofEpochDay(one.end.day()).toString(),
                    one.end.day() <= today))
        .toList();
  }
}
