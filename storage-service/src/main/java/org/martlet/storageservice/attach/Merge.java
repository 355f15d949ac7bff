package org.martlet.storageservice.attach;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.copy.StandIns;

/// Merges both sides forward, by the pages of the source.
///
/// For each page it asks which names are known here, and only then reads this cluster's rows. A
/// name never stops being known. So the source's entry was the truth at the first moment, or the
/// rows are the truth at the second, whatever clients and copies do between them.
///
/// A name with versions shows those that clients have written here, and then the source's in place
/// of their copies. A [KnownName#settled] one shows only its rows.
///
/// - Bound: a page of each kind.
/// - Threads: one; blocks.
final class Merge {
  private static final VersionMarker END = VersionMarker.after(RowNames.PAST_ALL);

  private final MergedListing listing;
  private final Sides sides;
  private final ListingPart part;
  private final String prefix;
  private final String delimiter;
  private final Predicate<Row> sink;

  /// All known names from the last one that was asked about, up to `knownUntil`.
  private final Map<String, KnownName> known = new HashMap<>();

  private String knownUntil = "";

  /// This cluster's rows go on after this name and version.
  private String name;

  private String version = "";

  /// Most listings end with their first pages, so those are no longer than needed.
  private int size;

  private boolean isFull;

  /// Whether the source has had something to add since this was last cleared.
  private boolean hasAdded;

  /// @param sink takes each row, and tells whether it wants more
  Merge(MergedListing listing, ListingPart part, Predicate<Row> sink) {
    this.listing = listing;
    this.sides = listing.sides();
    this.part = part;
    this.prefix =
        part.path()
            .map(path -> path.isEmpty() ? "" : CharMatcher.is('/').trimTrailingFrom(path) + "/")
            .orElse(part.prefix());
    this.delimiter = part.path().isPresent() ? "/" : part.delimiter();
    this.sink = sink;
    this.name = part.marker();
    this.size = (int) Math.min(listing.pageSize(), part.limit() + 1);
  }

  /// What the source adds under one name.
  ///
  /// @param versions none for a common prefix
  private record Addition(Optional<KnownName> known, List<ListedVersion> versions) {}

  /// @param after a version of the marker's name; empty for all of them
  void run(String after) throws InterruptedException {
    VersionMarker position = begin(after);
    VersionMarker coveredFrom = position;
    while (!isFull && !position.equals(END) && isBeforeEnd(position.name())) {
      Optional<VersionMarker> skipped = listing.covered().end(prefix, delimiter, position);
      hasAdded = false;
      listing.mustBeInTime();
      position =
          merge(
              skipped.isPresent()
                  ? new VersionPage(List.of(), List.of(), skipped)
                  : sides.there(prefix, delimiter, position, size));
      if (hasAdded) {
        coveredFrom = position;
      } else {
        listing.covered().add(prefix, delimiter, coveredFrom, position);
      }
      size = listing.pageSize();
    }
  }

  /// Lists the rest of the marker's own name or common prefix, which the source would skip.
  private VersionMarker begin(String after) throws InterruptedException {
    String marker = part.marker();
    int at =
        delimiter.isEmpty() || !marker.startsWith(prefix)
            ? -1
            : marker.indexOf(delimiter, prefix.length());
    if (at >= 0) {
      String common = marker.substring(0, at + delimiter.length());
      if (!common.equals(marker)) {
        below(common).ifPresent(this::emit);
      }
      name = common;
      return VersionMarker.after(common);
    }
    if (after.isEmpty() || !listing.hasHistory() || !marker.startsWith(prefix)) {
      return VersionMarker.after(marker);
    }
    VersionStart start = VersionStart.of(listing, marker, after);
    version = start.here();
    known.put(marker, start.known());
    knownUntil = marker;
    return merge(start.there());
  }

  /// Lists everything up to the end of a source's page.
  private VersionMarker merge(VersionPage page) throws InterruptedException {
    VersionMarker end = page.next().orElse(END);
    NavigableMap<String, Addition> additions = additions(page);
    for (boolean more = true; more && !isFull; size = listing.pageSize()) {
      List<Row> rows = sides.here(part.after(name).withLimit(size), version);
      more = rows.size() == size;
      for (Row row : rows) {
        if (isFull || RowNames.compare(row.name(), end.name()) > 0) {
          more = false;
          break;
        }
        add(additions.headMap(row.name(), false));
        take(row, additions);
      }
      if (more && !isFull) {
        listing.mustBeInTime();
      }
    }
    add(additions);
    name = end.name();
    version = "";
    return end;
  }

  private NavigableMap<String, Addition> additions(VersionPage page) throws InterruptedException {
    NavigableMap<String, List<ListedVersion>> names = new TreeMap<>(RowNames::compare);
    page.prefixes().forEach(common -> names.put(common, new ArrayList<>()));
    page.versions()
        .forEach(one -> names.computeIfAbsent(one.name(), absent -> new ArrayList<>()).add(one));
    NavigableMap<String, Addition> additions = new TreeMap<>(RowNames::compare);
    for (var entry : names.entrySet()) {
      Optional<KnownName> here = known(entry.getKey());
      if (here.isEmpty()
          || entry.getValue().isEmpty()
          || (listing.hasHistory() && !here.get().settled())) {
        additions.put(entry.getKey(), new Addition(here, entry.getValue()));
      }
    }
    return additions;
  }

  private Optional<KnownName> known(String wanted) throws InterruptedException {
    if (RowNames.compare(wanted, knownUntil) > 0) {
      listing.mustBeInTime();
      List<KnownName> page =
          sides.known(
              new ListingPart(size, wanted, "", prefix, delimiter, Optional.empty(), false));
      known.clear();
      page.forEach(one -> known.put(one.name(), one));
      knownUntil = page.size() < size ? RowNames.PAST_ALL : page.getLast().name();
    }
    return Optional.ofNullable(known.get(wanted));
  }

  private void take(Row row, Map<String, Addition> additions) {
    name = row.name();
    version = row.version();
    Addition addition = additions.get(name);
    if (addition == null || !listing.hasHistory() || version.isEmpty()) {
      hasAdded |= additions.remove(name) != null;
      emit(row);
    } else if (addition.known.filter(here -> here.ownCurrent() && row.isOwn(here)).isPresent()) {
      emit(row);
    }
  }

  /// Lists these, and removes them.
  private void add(Map<String, Addition> additions) throws InterruptedException {
    for (var entry : additions.entrySet()) {
      String key = entry.getKey();
      Addition addition = entry.getValue();
      if (isFull || !isBeforeEnd(key) || (part.path().isPresent() && key.equals(prefix))) {
        hasAdded = true;
      } else if (addition.versions.isEmpty()) {
        addPrefix(key, addition.known.isPresent());
      } else {
        hasAdded = true;
        KnownName here = addition.known.orElse(KnownName.of(key));
        addition.versions.stream()
            .filter(one -> !here.ownNull() || !StandIns.of(one).isNull())
            .forEach(one -> emit(sides.form().of(one, one.latest() && !here.ownCurrent())));
      }
    }
    additions.clear();
  }

  private void addPrefix(String common, boolean isKnown) throws InterruptedException {
    boolean isCut = part.path().isPresent() || part.endMarker().startsWith(common);
    Optional<Row> row = isKnown || isCut ? below(common) : Optional.of(sides.form().prefix(common));
    hasAdded |= isCut || row.isPresent();
    row.ifPresent(this::emit);
  }

  /// A common prefix needs one name that is not deleted. A listing by path has the object of that
  /// very name instead.
  private Optional<Row> below(String common) throws InterruptedException {
    ListingPart first =
        ListingPart.first(1)
            .withPrefix(common)
            .after(part.marker().startsWith(common) ? part.marker() : "")
            .before(part.path().isPresent() ? common + '\1' : part.endMarker());
    return listing.list(first, "", row -> {}).stream()
        .findFirst()
        .map(row -> part.path().isPresent() ? row : sides.form().prefix(common));
  }

  private boolean isBeforeEnd(String other) {
    return part.endMarker().isEmpty() || RowNames.compare(other, part.endMarker()) < 0;
  }

  private void emit(Row row) {
    isFull = isFull || !sink.test(row);
  }
}
