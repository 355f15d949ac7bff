package org.martlet.remote.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.http.PercentCoding;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.VersionMarker;
import org.martlet.remote.wire.Entry;
import org.martlet.remote.wire.Pages;
import org.martlet.remote.wire.Query;
import org.martlet.remote.wire.Reply;

/// Reads the responses of ListObjectsV2 and ListObjectVersions.
record ListingXml(Element root, boolean isEncoded) {
  private ListingXml(Element root) {
    this(root, root.text("EncodingType").isPresent());
  }

  /// @param all the request without its marker
  static Pages.Sent objects(Element document, Query all, Optional<String> id) {
    ListingXml xml = new ListingXml(document.one("ListBucketResult"));
    return xml.sent(
        xml.root.all("Contents").map(object -> xml.entry(object, id, true)),
        xml.root.text("NextContinuationToken").map(token -> all.and("continuation-token", token)),
        last -> all.and("start-after", last.name()));
  }

  /// @param mayBeApart whether the store may list versions and delete markers one after the other
  static Pages.Sent versions(Element document, Query all, boolean mayBeApart) {
    ListingXml xml = new ListingXml(document.one("ListVersionsResult"));
    List<Entry> listed =
        xml.root.children().stream()
            .filter(child -> child.name().equals("Version") || child.name().equals("DeleteMarker"))
            .map(
                version ->
                    xml.entry(
                        version,
                        Optional.of(version.text("VersionId").orElse(ListedVersion.NULL)),
                        flag(version, "IsLatest")))
            .toList();
    Optional<VersionMarker> next =
        xml.root
            .text("NextKeyMarker")
            .flatMap(key -> xml.marker(key, listed))
            .map(key -> new VersionMarker(key, xml.root.text("NextVersionIdMarker")));
    return xml.sent(
        (mayBeApart ? merged(listed, next) : listed).stream(),
        next.map(marker -> after(all, marker)),
        last -> after(all, last));
  }

  /// Ceph 16 and Swift do not encode it. Empty if the listing must go on from its last entry.
  private Optional<String> marker(String key, List<Entry> listed) {
    if (listed.stream().anyMatch(entry -> entry.name().equals(key))) {
      return Optional.of(key);
    }
    return decoded(key);
  }

  /// Versity's gateway and RustFS send two lists, each in order. Other pages stay as they are.
  private static List<Entry> merged(List<Entry> listed, Optional<VersionMarker> last) {
    int[] turns =
        IntStream.range(1, listed.size())
            .filter(i -> of(listed.get(i)).deleteMarker() != of(listed.get(i - 1)).deleteMarker())
            .toArray();
    if (turns.length != 1) {
      return listed;
    }
    Comparator<Entry> order =
        Entry.BY_NAME
            .thenComparing(entry -> !of(entry).latest())
            .thenComparing(entry -> last.equals(Optional.of(entry.marker())))
            .thenComparing(entry -> of(entry).modified(), Comparator.reverseOrder());
    Deque<Entry> first = new ArrayDeque<>(listed.subList(0, turns[0]));
    List<Entry> all = new ArrayList<>();
    for (Entry other : listed.subList(turns[0], listed.size())) {
      while (!first.isEmpty() && order.compare(first.getFirst(), other) <= 0) {
        all.add(first.removeFirst());
      }
      all.add(other);
    }
    all.addAll(first);
    return all;
  }

  private static ListedVersion of(Entry entry) {
    return entry.version().orElseThrow();
  }

  static Query after(Query all, VersionMarker marker) {
    return all.and("key-marker", marker.name()).and("version-id-marker", marker.id().orElse(""));
  }

  private Pages.Sent sent(
      Stream<Entry> objects, Optional<Query> named, Function<VersionMarker, Query> after) {
    List<Entry> prefixes =
        root.all("CommonPrefixes")
            .map(common -> Entry.prefix(name(common.required("Prefix"))))
            .toList();
    List<Entry> entries =
        ImmutableList.copyOf(
            Iterables.mergeSorted(List.of(objects.toList(), prefixes), Entry.BY_NAME));
    if (!flag(root, "IsTruncated")) {
      return new Pages.Sent(entries, Optional.empty());
    }
    if (named.isEmpty() && entries.isEmpty()) {
      throw new IllegalArgumentException("an empty page is truncated, but has no marker");
    }
    return new Pages.Sent(
        entries, Optional.of(named.orElseGet(() -> after.apply(entries.getLast().marker()))));
  }

  private Entry entry(Element object, Optional<String> id, boolean latest) {
    boolean marker = object.name().equals("DeleteMarker");
    return Entry.of(
        new ListedVersion(
            name(object.required("Key")),
            id,
            latest,
            marker,
            Instant.parse(object.required("LastModified")),
            marker ? "" : Reply.unquoted(object.text("ETag").orElse("")),
            marker ? 0 : Reply.count(object.required("Size")),
            object.text("StorageClass").orElse("")));
  }

  private String name(String listed) {
    return decoded(listed)
        .orElseThrow(() -> new IllegalArgumentException("a name is not UTF-8: " + listed));
  }

  private Optional<String> decoded(String listed) {
    return Optional.ofNullable(
        isEncoded
            ? PercentCoding.decode(
                new String(listed.replace('+', ' ').getBytes(UTF_8), StandardCharsets.ISO_8859_1))
            : listed);
  }

  private static boolean flag(Element parent, String name) {
    return switch (parent.required(name)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException(name + " is neither true nor false");
    };
  }
}
