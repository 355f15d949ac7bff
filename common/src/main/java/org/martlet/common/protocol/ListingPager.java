package org.martlet.common.protocol;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.martlet.common.http.PercentCoding;

/// Goes through a listing. It asks for a page only when the caller has taken the one before.
///
/// - Bound: one page is in memory.
/// - Threads: one at a time; blocks.
///
/// @param <E> what reading a page throws
public final class ListingPager<E extends Exception> {
  private final int full;
  private final Source<E> source;
  private final Deque<ListedRow> page = new ArrayDeque<>();
  private String marker = "";
  private String version = "";
  private boolean ended;

  /// Reads one page.
  @FunctionalInterface
  public interface Source<E extends Exception> {
    /// @param marker the name of the last row; empty for the first page
    /// @param version the id of that row in a listing of versions; else empty
    List<ListedRow> after(String marker, String version) throws E;
  }

  /// @param full the rows of a page; a shorter one is the last
  public ListingPager(int full, Source<E> source) {
    this.full = full;
    this.source = source;
  }

  /// For callers who must miss no row, whatever the size of the pages: only an empty one ends it.
  public static <E extends Exception> ListingPager<E> untilEmpty(Source<E> source) {
    return new ListingPager<>(1, source);
  }

  /// The end of a query that lists versions.
  ///
  /// @param version the last to skip under the marker's name; empty to skip all of them
  public static String versionsAfter(String version) {
    return "&versions=true"
        + (version.isEmpty() ? "" : "&version_marker=" + PercentCoding.encode(version));
  }

  public boolean hasNext() throws E {
    if (page.isEmpty() && !ended) {
      page.addAll(source.after(marker, version));
      ended = page.size() < full;
      if (!page.isEmpty()) {
        marker = page.getLast().name();
        version = page.getLast().versionId().orElse("");
      }
    }
    return !page.isEmpty();
  }

  /// The next row, after [#hasNext].
  public ListedRow next() {
    return page.remove();
  }

  /// The rest of the page, after [#hasNext].
  public List<ListedRow> nextPage() {
    List<ListedRow> rows = List.copyOf(page);
    page.clear();
    return rows;
  }
}
