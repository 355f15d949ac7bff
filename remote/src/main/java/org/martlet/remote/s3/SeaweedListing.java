package org.martlet.remote.s3;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.http.Headers;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectPage;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.VersionPage;
import org.martlet.remote.wire.Entry;
import org.martlet.remote.wire.Pages;
import org.martlet.remote.wire.Pages.Sent;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Read;
import org.martlet.remote.wire.Reply;

/// Lists a bucket of SeaweedFS completely, and in order.
///
/// SeaweedFS 4.18 fills a page in the order of its directories, where `d/1` comes before `d-1`, and
/// the versions of `p` lie in `p.versions`, after `p-1`. It sorts only the page, so following its
/// markers skips names. What a truncated page lacks always begins with a *stem* of its last name:
/// the part before a character up to `/`, or all of it. So a page is trusted up to the first stem
/// that the marker has not passed, and the names around a stem are asked for by themselves.
record SeaweedListing(S3Requests requests, String bucket, String delimiter) {

  /// From the versions, since the list of objects has the order of directories, and stale entries.
  ObjectPage objects(String prefix, String after, int limit) throws SourceFault {
    VersionMarker start = VersionMarker.after(after);
    return Pages.ofObjects(
        Pages.read(
            query -> {
              VersionPage page = versions(prefix, marker(query), limit);
              return new Sent(
                  entries(page).stream().flatMap(SeaweedListing::current).toList(),
                  page.next().flatMap(next -> from(VersionMarker.after(next.name()))));
            },
            ListingXml.after(Query.NONE, start),
            start,
            limit));
  }

  private static Stream<Entry> current(Entry entry) {
    return entry.version().isEmpty()
        ? Stream.of(entry)
        : entry.version().stream()
            .filter(one -> one.latest() && !one.deleteMarker())
            .map(one -> Entry.of(one.as(Optional.empty(), true)));
  }

  VersionPage versions(String prefix, VersionMarker after, int limit) throws SourceFault {
    return Pages.read(
        query -> withOneLatest(step(prefix, marker(query), limit), marker(query)),
        ListingXml.after(Query.NONE, after),
        after,
        limit);
  }

  /// SeaweedFS can call several versions of a name the latest.
  private static Sent withOneLatest(Sent page, VersionMarker after) {
    Set<String> names = new HashSet<>(Set.of(after.name()));
    List<Entry> entries = new ArrayList<>();
    page.entries()
        .forEach(entry -> entries.add(names.add(entry.name()) ? entry : entry.noncurrent()));
    return new Sent(entries, page.next());
  }

  private Sent step(String prefix, VersionMarker after, int limit) throws SourceFault {
    if (after.id().isPresent()) {
      return ofName(after.name(), after.id());
    }
    Sent page = fetch(prefix, delimiter, after, limit);
    if (page.next().isEmpty() || page.entries().isEmpty()) {
      return page;
    }
    String stem = openStem(page.entries().getLast().name(), prefix.length(), after.name());
    List<Entry> whole =
        page.entries().stream().filter(entry -> isBefore(entry.name(), stem)).toList();
    if (!whole.isEmpty()) {
      return new Sent(whole, from(VersionMarker.after(whole.getLast().name())));
    }
    if (isBefore(after.name(), stem)) {
      return page.entries().contains(Entry.prefix(stem))
          ? new Sent(List.of(Entry.prefix(stem)), from(VersionMarker.after(stem)))
          : ofName(stem, Optional.empty());
    }
    List<Entry> neighbours = beforeDirectory(stem, after, limit);
    return neighbours.isEmpty()
        ? new Sent(named(page, stem + "/"), from(VersionMarker.after(stem + "/")))
        : new Sent(neighbours, from(neighbours.getLast().marker()));
  }

  private static String openStem(String last, int shortest, String after) {
    for (int i = shortest; i < last.length(); i++) {
      char next = last.charAt(i);
      if (next <= '/' && isBefore(after, last.substring(0, next == '/' ? i + 1 : i))) {
        return last.substring(0, i);
      }
    }
    return last;
  }

  /// The first entries between `stem` and `stem/`.
  private List<Entry> beforeDirectory(String stem, VersionMarker after, int limit)
      throws SourceFault {
    if (fetch(stem, "/", VersionMarker.after(stem), 2).entries().stream()
        .noneMatch(entry -> isBefore(entry.name(), stem + "/"))) {
      return List.of();
    }
    for (char next = after.name().length() > stem.length() ? after.name().charAt(stem.length()) : 1;
        next < '/';
        next++) {
      List<Entry> found = entries(versions(stem + next, after, limit));
      if (!found.isEmpty()) {
        return (stem + next).endsWith(delimiter) && !delimiter.isEmpty()
            ? rolledUp(stem, next, after, limit)
            : found;
      }
    }
    return List.of();
  }

  /// Where the delimiter ends with that character, its entries are one common prefix.
  private List<Entry> rolledUp(String stem, char next, VersionMarker after, int limit)
      throws SourceFault {
    return isBefore(after.name(), stem + next)
        ? List.of(Entry.prefix(stem + next))
        : beforeDirectory(
            stem,
            VersionMarker.after(stem + next + Character.toString(Character.MAX_CODE_POINT)),
            limit);
  }

  /// The versions of one name, after an id.
  private Sent ofName(String name, Optional<String> id) throws SourceFault {
    Sent page = fetch(name, "/", VersionMarker.START, Source.MAX_PAGE);
    List<Entry> own = named(page, name);
    if (page.next().isPresent() && own.stream().allMatch(entry -> isNull(entry.marker().id()))) {
      requireNoVersions(name);
    }
    VersionMarker after = new VersionMarker(name, id);
    int from = own.stream().map(Entry::marker).toList().indexOf(after) + 1;
    if (id.isPresent() && (from == 0 || (from == own.size() && page.next().isPresent()))) {
      own = named(fetch(name, "/", after, Source.MAX_PAGE), name);
      from = 0;
    }
    boolean goesOn =
        page.next().isPresent() && from < own.size() && !isNull(own.getLast().marker().id());
    return new Sent(
        own.subList(from, own.size()),
        from(goesOn ? own.getLast().marker() : VersionMarker.after(name)));
  }

  private void requireNoVersions(String name) throws SourceFault {
    Reply head = requests.send(Read.HEAD, bucket, name, Query.NONE, new Headers());
    if (!head.isSuccess() && head.status() != 404) {
      throw head.unexpected("the object cannot be described");
    }
    if (!isNull(head.header("x-amz-version-id"))
        || head.header("x-amz-delete-marker").isPresent()) {
      throw head.fault(
          SourceFault.Kind.REFUSED,
          "SeaweedFS cannot list the versions of this name, since over 1000 others begin with it");
    }
  }

  private Sent fetch(String prefix, String cut, VersionMarker after, int limit) throws SourceFault {
    Query all = S3Listings.query(Query.flag("versions"), prefix, cut, limit);
    return S3Listings.page(
        requests.get(bucket, ListingXml.after(all, after)),
        xml -> ListingXml.versions(xml, all, false));
  }

  private static List<Entry> entries(VersionPage page) {
    return Stream.concat(
            page.versions().stream().map(Entry::of), page.prefixes().stream().map(Entry::prefix))
        .sorted(Entry.BY_NAME)
        .toList();
  }

  private static List<Entry> named(Sent page, String name) {
    return page.entries().stream().filter(entry -> entry.name().equals(name)).toList();
  }

  private static Optional<Query> from(VersionMarker marker) {
    return Optional.of(ListingXml.after(Query.NONE, marker));
  }

  private static VersionMarker marker(Query query) {
    return new VersionMarker(
        query.get("key-marker"), Optional.ofNullable(query.parameters().get("version-id-marker")));
  }

  private static boolean isNull(Optional<String> id) {
    return id.orElse(ListedVersion.NULL).equals(ListedVersion.NULL);
  }

  private static boolean isBefore(String name, String other) {
    return RowNames.compare(name, other) < 0;
  }
}
