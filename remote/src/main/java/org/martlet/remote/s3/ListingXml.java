package org.martlet.remote.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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

  static Pages.Sent versions(Element document, Query all) {
    ListingXml xml = new ListingXml(document.one("ListVersionsResult"));
    return xml.sent(
        xml.root.children().stream()
            .filter(child -> child.name().equals("Version") || child.name().equals("DeleteMarker"))
            .map(
                version ->
                    xml.entry(
                        version,
                        Optional.of(version.text("VersionId").orElse(ListedVersion.NULL)),
                        flag(version, "IsLatest"))),
        xml.root
            .text("NextKeyMarker")
            .map(
                key ->
                    after(
                        all,
                        new VersionMarker(xml.name(key), xml.root.text("NextVersionIdMarker")))),
        last -> after(all, last));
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
    String name =
        isEncoded
            ? PercentCoding.decode(
                new String(listed.replace('+', ' ').getBytes(UTF_8), StandardCharsets.ISO_8859_1))
            : listed;
    if (name == null) {
      throw new IllegalArgumentException("a name is not UTF-8: " + listed);
    }
    return name;
  }

  private static boolean flag(Element parent, String name) {
    return switch (parent.required(name)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException(name + " is neither true nor false");
    };
  }
}
