package org.martlet.storageservice.container;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListingPager;
import org.martlet.storageservice.policy.BucketRange;

/// One page of an account's listing for a caller who sees only some buckets. The page is short only
/// at the listing's end, as clients expect. Only the ranges that the caller's policies name are
/// read.
///
/// - Bounds: [#MOST_ROWS] rows and [#MOST_RANGES] ranges. The settings of [#MOST_CHECKED] buckets;
///   beyond them, the caller's own policies decide alone. If those compare tags, [#MOST_TAGGED].
/// - Errors: a [Failure], `INVALID` for a page that would cost more.
public final class OpenBuckets {
  static final int MOST_ROWS = 100_000;
  static final int MOST_CHECKED = 1000;
  private static final int MOST_TAGGED = 10_000;
  private static final int MOST_RANGES = 200;
  private static final int ROWS_AT_ONCE = 1000;
  private static final int AT_ONCE = 16;

  /// Which buckets of an account a caller sees.
  public interface Choice {
    /// All names that it may show, and perhaps more.
    List<BucketRange> ranges();

    /// Whether [#shows] depends on the tags of a bucket.
    boolean needsTags();

    /// @param settings missing if they were not looked up
    boolean shows(ObjectPath bucket, ContainerInfo settings);

    /// Refuses the listing with the caller's own exception.
    void refuse();
  }

  /// Lists a part of the whole account.
  @FunctionalInterface
  interface Source {
    Listing list(ListingPart part) throws InterruptedException;
  }

  private record Subdir(String subdir) {}

  private final Source source;
  private final InfoCache cache;
  private final String account;
  private final Choice choice;
  private final ListingPart wanted;

  /// Of buckets, and of their common prefixes.
  private final List<Record> page = new ArrayList<>();

  private int rowsRead;
  private int lookedUp;

  OpenBuckets(Source source, InfoCache cache, String account, Choice choice, ListingPart wanted) {
    this.source = source;
    this.cache = cache;
    this.account = account;
    this.choice = choice;
    this.wanted = wanted;
  }

  /// Has none of the account's counts and metadata. A caller who sees no bucket at all is refused.
  Listing read() throws InterruptedException {
    List<BucketRange> named = BucketRange.sorted(choice.ranges());
    List<BucketRange> ranges =
        (named.size() > MOST_RANGES ? List.of(BucketRange.ALL) : named)
            .stream().flatMap(range -> range.within(wanted.prefix()).stream()).toList();
    for (BucketRange range : wanted.reverse() ? ranges.reversed() : ranges) {
      if (isFull()) {
        break;
      }
      read(range, named);
    }
    if (page.isEmpty()
        && !isFull()
        && (wanted.marker() + wanted.endMarker() + wanted.prefix()).isEmpty()) {
      choice.refuse();
    }
    return new Listing(new Headers(), Body.of(Json.bytes(page)));
  }

  private void read(BucketRange range, List<BucketRange> named) throws InterruptedException {
    if (range.isExact()) {
      // Of the names with a beginning, that one comes first.
      ListingPart one = ListingPart.first(1).withPrefix(range.start());
      add(
          rows(
              wanted.reverse()
                  ? one.after(wanted.endMarker()).before(wanted.marker())
                  : one.after(wanted.marker()).before(wanted.endMarker())),
          List.of(range));
      return;
    }
    ListingPart part =
        new ListingPart(
            ROWS_AT_ONCE,
            wanted.marker(),
            wanted.endMarker(),
            range.start(),
            "",
            Optional.empty(),
            wanted.reverse());
    ListingPager<InterruptedException> rows =
        new ListingPager<>(
            ROWS_AT_ONCE, (after, version) -> rows(after.isEmpty() ? part : part.after(after)));
    while (!isFull() && rows.hasNext()) {
      add(rows.nextPage(), named);
    }
  }

  private List<ListedRow> rows(ListingPart part) throws InterruptedException {
    if (rowsRead >= MOST_ROWS) {
      throw tooMany();
    }
    List<ListedRow> rows = source.list(part).parsed();
    rowsRead += rows.size();
    return rows;
  }

  private void add(List<ListedRow> rows, List<BucketRange> ranges) throws InterruptedException {
    for (List<ListedRow> some : Lists.partition(rows, AT_ONCE)) {
      if (isFull()) {
        return;
      }
      List<ListedRow> likely =
          some.stream()
              .filter(row -> ranges.stream().anyMatch(range -> range.contains(row.name())))
              .filter(row -> choice.needsTags() || choice.shows(path(row), ContainerInfo.missing()))
              .toList();
      checked(likely).forEach(this::add);
    }
  }

  /// Those that the caller still sees by the buckets' own policies and tags.
  private List<ListedRow> checked(List<ListedRow> rows) throws InterruptedException {
    if (lookedUp >= MOST_CHECKED && !choice.needsTags()) {
      return rows;
    }
    lookedUp += rows.size();
    if (lookedUp > MOST_TAGGED) {
      throw tooMany();
    }
    return FewAtOnce.found(
        rows,
        AT_ONCE,
        row ->
            Optional.of(row).filter(any -> choice.shows(path(row), cache.containerOf(path(row)))));
  }

  /// Names with the delimiter become one row, as on the servers.
  private void add(ListedRow row) {
    String name = row.name();
    int at =
        wanted.delimiter().isEmpty()
            ? -1
            : name.indexOf(wanted.delimiter(), wanted.prefix().length());
    if (isFull()) {
      return;
    }
    if (at < 0) {
      page.add(row);
      return;
    }
    String common = name.substring(0, at + wanted.delimiter().length());
    Subdir subdir = new Subdir(common);
    if (!common.equals(wanted.marker()) && (page.isEmpty() || !page.getLast().equals(subdir))) {
      page.add(subdir);
    }
  }

  private boolean isFull() {
    return page.size() >= wanted.limit();
  }

  private ObjectPath path(ListedRow row) {
    return ObjectPath.container(account, row.name());
  }

  private static Failure tooMany() {
    return new Failure(
        Failure.Kind.INVALID,
        "The account has too many buckets to search for those that your policies open: give a prefix.");
  }
}
