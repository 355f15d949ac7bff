package org.martlet.containerserver.listing;

import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;

/// Finds the rows on which a page depends: a change of any other row would not have changed it.
///
/// The span may be a little longer than that, so that its ends are short and valid names.
final class PageSpan {
  /// Longer names are cut, so that both ends fit into a header.
  private static final int MAX_CODE_POINTS = 256;

  /// Sorts after the NUL that begins the suffix of a version, and before all else.
  private static final String PAST_VERSIONS = "\1";

  /// For a page that no row can be on: a span cannot be empty.
  private static final RowSpan NONE = new RowSpan(PAST_VERSIONS, PAST_VERSIONS + '\0');

  /// The first name that counts.
  private String from;

  /// A name that no key which counts is above.
  private String to;

  private PageSpan(String prefix) {
    from = prefix;
    to = pastAllWith(prefix);
  }

  /// @param prefix of all names that the scan looks at
  /// @param last the last entry, if the page is full
  /// @param name the name in a row, without its version
  static <R> RowSpan of(
      ListingQuery query, String prefix, Optional<Listed<R>> last, Function<R, String> name) {
    PageSpan page = new PageSpan(prefix);
    page.notBelow(query.lowerMarker());
    if (!query.upperMarker().isEmpty()) {
      page.notAbove(query.upperMarker() + PAST_VERSIONS);
    }
    last.ifPresent(entry -> page.endWith(entry, name, query.reverse()));
    return query.limit() == 0 ? NONE : page.span();
  }

  private <R> void endWith(Listed<R> entry, Function<R, String> names, boolean reverse) {
    String name =
        switch (entry) {
          case Listed.Item<R> item -> names.apply(item.row());
          case Listed.Subdirectory<R> directory -> directory.name();
        };
    if (reverse) {
      notBelow(name);
    } else {
      notAbove(entry instanceof Listed.Item ? name + PAST_VERSIONS : pastAllWith(name));
    }
  }

  private void notBelow(String name) {
    from = RowNames.compare(name, from) > 0 ? name : from;
  }

  private void notAbove(String name) {
    to = RowNames.compare(name, to) < 0 ? name : to;
  }

  private RowSpan span() {
    if (RowNames.compare(from, to) > 0) {
      return NONE;
    }
    String last = cut(to).equals(to) ? to : pastAllWith(cut(to));
    return new RowSpan(before(cut(from)), RowNames.orEmpty(last));
  }

  private static String cut(String name) {
    return name.codePointCount(0, name.length()) <= MAX_CODE_POINTS
        ? name
        : name.substring(0, name.offsetByCodePoints(0, MAX_CODE_POINTS));
  }

  /// A name shortly before another one; empty if there is none.
  private static String before(String name) {
    if (name.isEmpty()) {
      return name;
    }
    int last = name.codePointBefore(name.length());
    String head = name.substring(0, name.length() - Character.charCount(last));
    int lower = last == Character.MAX_SURROGATE + 1 ? Character.MIN_SURROGATE - 1 : last - 1;
    return last == 0
        ? head
        : head + Character.toString(lower) + Character.toString(Character.MAX_CODE_POINT);
  }

  /// The first name after all that have a prefix; [RowNames#PAST_ALL] if there is none.
  private static String pastAllWith(String prefix) {
    int end = prefix.length();
    while (end > 0) {
      int last = prefix.codePointBefore(end);
      end -= Character.charCount(last);
      if (last < Character.MAX_CODE_POINT) {
        int higher = last == Character.MIN_SURROGATE - 1 ? Character.MAX_SURROGATE + 1 : last + 1;
        return prefix.substring(0, end) + Character.toString(higher);
      }
    }
    return RowNames.PAST_ALL;
  }
}
