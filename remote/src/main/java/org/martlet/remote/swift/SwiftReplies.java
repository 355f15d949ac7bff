package org.martlet.remote.swift;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.http.ByteRange;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.ObjectRef;
import org.martlet.remote.SourceBucket;
import org.martlet.remote.SourceVersion;
import org.martlet.remote.wire.Entry;
import org.martlet.remote.wire.Reply;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads Swift's listings, and the headers of its objects.
final class SwiftReplies {
  private static final String DELETE_MARKER = "application/x-deleted;swift_versions_deleted=1";
  private static final JsonMapper BOUNDED =
      new JsonMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(16)
                      .maxTokenCount(500_000)
                      .build())
              .build());

  private SwiftReplies() {}

  static JsonNode json(Reply reply) {
    return BOUNDED.readTree(reply.content());
  }

  static String text(JsonNode node, String field) {
    return node.path(field)
        .stringValueOpt()
        .filter(text -> !text.isEmpty())
        .orElseThrow(() -> new IllegalArgumentException("an entry has no " + field));
  }

  private static Stream<JsonNode> rows(Reply reply) {
    if (reply.status() == 204) {
      return Stream.empty();
    }
    JsonNode rows = json(reply);
    if (!rows.isArray()) {
      throw new IllegalArgumentException("it is no listing");
    }
    return rows.valueStream();
  }

  static List<SourceBucket> buckets(Reply reply, String after) {
    List<SourceBucket> buckets =
        rows(reply)
            .map(
                row ->
                    new SourceBucket(
                        text(row, "name"),
                        Optional.empty(),
                        row.path("count").longValueOpt(),
                        row.path("bytes").longValueOpt()))
            .toList();
    if (buckets.stream().anyMatch(bucket -> RowNames.compare(bucket.name(), after) <= 0)) {
      throw new IllegalArgumentException("it does not begin after its marker");
    }
    return buckets;
  }

  static List<Entry> entries(Reply reply, boolean ofVersions) {
    return rows(reply)
        .map(
            row ->
                row.has("subdir")
                    ? Entry.prefix(text(row, "subdir"))
                    : Entry.of(listed(row, ofVersions)))
        .toList();
  }

  private static ListedVersion listed(JsonNode row, boolean ofVersions) {
    String name = text(row, "name");
    String id = row.path("version_id").stringValueOpt().orElse(ListedVersion.NULL);
    // In an archive of the older versioning, such a marker is an ordinary object.
    boolean marker =
        !id.equals(ListedVersion.NULL)
            && row.path("content_type").stringValueOpt().equals(Optional.of(DELETE_MARKER));
    String modified = text(row, "last_modified");
    return new ListedVersion(
        name,
        ofVersions ? Optional.of(id) : Optional.empty(),
        row.path("is_latest").booleanValue(true),
        marker,
        Instant.parse(modified.endsWith("Z") ? modified : modified + "Z"),
        marker ? "" : Reply.unquoted(text(row, "hash")),
        Reply.count(row.path("bytes").asString()),
        "",
        furtherFields(row));
  }

  /// Without the link by which Swift lists a current version.
  private static Map<String, String> furtherFields(JsonNode row) {
    return Stream.of("content_type", "slo_etag", "symlink_path", "symlink_etag", "symlink_bytes")
        .filter(field -> row.path(field).isString() || row.path(field).isNumber())
        .filter(field -> !field.startsWith("symlink") || !row.has("version_symlink"))
        .collect(Collectors.toUnmodifiableMap(field -> field, field -> row.path(field).asString()));
  }

  static SourceVersion version(Reply reply, ObjectRef object, Optional<ByteRange> range) {
    Timestamp timestamp = Timestamp.parse(reply.required("X-Timestamp"));
    boolean isEndless =
        object.followed()
            && reply.header("X-Object-Manifest").isPresent()
            && (reply.header("Content-Length").isEmpty() || reply.header("ETag").isEmpty());
    return new SourceVersion(
        object.bucket(),
        object.name(),
        // A symlink that is followed shows the id of its target.
        object
            .id()
            .filter(id -> object.followed())
            .or(() -> reply.header("X-Object-Version-Id"))
            .orElse(ListedVersion.NULL),
        timestamp.toInstant(),
        isEndless ? "" : Reply.unquoted(reply.required("ETag")),
        isEndless ? -1 : reply.size(range),
        reply.contentHeaders(),
        reply.withPrefix("x-object-meta-"),
        new SourceVersion.Swift(
            timestamp,
            reply.header("X-Delete-At").map(at -> Instant.ofEpochSecond(Reply.count(at))),
            object.followed() && isStaticManifest(reply)
                ? new SourceVersion.Joined()
                : form(reply)));
  }

  static boolean isStaticManifest(Reply reply) {
    return reply.header("X-Static-Large-Object").filter("true"::equalsIgnoreCase).isPresent();
  }

  /// Asked for a static manifest, Ceph sends an empty object; after a POST, no header tells it from
  /// a true one. For a multipart object, Martlet sends `[]`.
  static boolean mayHideContent(Reply stored) {
    String length = stored.header("Content-Length").orElse("");
    return isStaticManifest(stored)
        ? length.matches("[02]")
        : length.equals("0") && form(stored) instanceof SourceVersion.Plain;
  }

  private static SourceVersion.Form form(Reply reply) {
    Optional<String> target = reply.header("X-Symlink-Target");
    if (target.isPresent()) {
      return new SourceVersion.Symlink(
          target.get(),
          reply.header("X-Symlink-Target-Account"),
          reply.header("X-Symlink-Target-Etag"),
          reply.header("X-Symlink-Target-Bytes").stream().mapToLong(Reply::count).findFirst());
    }
    if (isStaticManifest(reply)) {
      return new SourceVersion.StaticManifest();
    }
    return reply
        .header("X-Object-Manifest")
        .<SourceVersion.Form>map(SourceVersion.DynamicManifest::new)
        .orElseGet(SourceVersion.Plain::new);
  }
}
