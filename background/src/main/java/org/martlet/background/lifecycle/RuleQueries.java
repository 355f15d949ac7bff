package org.martlet.background.lifecycle;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.background.lifecycle.AgedSource.Part;
import org.martlet.background.lifecycle.AgedSource.Wanted;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.lifecycle.Expiration;
import org.martlet.common.lifecycle.Move;
import org.martlet.common.lifecycle.NoncurrentVersionExpiration;
import org.martlet.common.lifecycle.Rule;
import org.martlet.common.lifecycle.Transition;

/// What devices are asked for, so that all is found that a rule may remove or move on a day.
///
/// @param isKnown whether all older days were looked at before
/// @param missed the days without a complete pass since then
record RuleQueries(Rule rule, long today, boolean isKnown, long missed) {
  /// Devices always list the objects of this many days.
  static final int RECENT_DAYS = 7;

  /// More than any object has.
  private static final long ANY_SIZE = 1L << 56;

  /// Old versions come before delete markers, which may then hide nothing any more.
  List<Wanted> all() {
    List<Wanted> all = new ArrayList<>();
    if (rule.enabled()) {
      boolean isTagged = !rule.filter().tags().isEmpty();
      rule.expiration()
          .ifPresent(when -> add(all, Part.OBJECTS, 0, last(when), isKnown && isTagged));
      rule.versions().ifPresent(versions -> add(all, versions));
      OptionalInt markers = rule.loneMarkers();
      if (markers.isPresent()) {
        add(all, Part.MARKERS, 0, Days.lastDue(today, markers.getAsInt()), false);
      }
    }
    return all;
  }

  private long last(Expiration expiration) {
    return switch (expiration) {
      case Expiration.After after -> Days.lastDue(today, after.days());
      case Expiration.From from -> from.day() <= today ? today : -1;
      case Expiration.LoneMarkers markers -> -1;
    };
  }

  /// An old version that is due and stays is locked or has other tags. But where newer ones are
  /// counted, it may be due at any time.
  private void add(List<Wanted> all, NoncurrentVersionExpiration versions) {
    boolean isSeldom = isKnown && versions.newer() == 0;
    add(all, Part.VERSIONS, versions.newer(), Days.lastDue(today, versions.days()), isSeldom);
  }

  private void add(List<Wanted> all, Part part, int newer, long last, boolean isSeldom) {
    long least = rule.filter().greaterThan().orElse(-1) + 1;
    wanted(part, newer, last, isSeldom, least, Optional.empty()).ifPresent(all::add);
  }

  /// The query for one of the rule's transitions; empty if nothing can be due yet.
  Optional<Wanted> of(Move move) {
    Optional<String> to = Optional.of(move.storageClass());
    return switch (move.transition()) {
      case Transition.After after ->
          wanted(Part.OBJECTS, 0, Days.lastDue(today, after.days()), isKnown, move.least(), to);
      case Transition.From from -> {
        // The last search may have been before the date.
        boolean isSeldom = isKnown && today - from.day() >= RECENT_DAYS;
        // The service's day begins some minutes after that of new objects.
        yield wanted(
            Part.OBJECTS, 0, from.day() <= today ? today + 1 : -1, isSeldom, move.least(), to);
      }
      case Transition.Noncurrent old ->
          wanted(
              Part.VERSIONS,
              old.newer(),
              Days.lastDue(today, old.days()),
              isKnown && old.newer() == 0,
              move.least(),
              to);
    };
  }

  private Optional<Wanted> wanted(
      Part part, int newer, long last, boolean isSeldom, long least, Optional<String> warmerThan) {
    String prefix = rule.filter().prefix().orElse("");
    long most = rule.filter().lessThan().orElse(ANY_SIZE) - 1;
    return last < 0
        ? Optional.empty()
        : Optional.of(
            new Wanted(part, newer, last, prefix, least, most, isSeldom, missed, warmerThan));
  }
}
