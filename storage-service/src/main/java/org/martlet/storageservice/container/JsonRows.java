package org.martlet.storageservice.container;

import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.function.Consumer;
import org.martlet.common.http.Conditions;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.S3Row;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Reads a listing in JSON as a stream: that of an account, or of a container on a server of an
/// earlier release.
final class JsonRows {
  private static final JsonFactory JSON = new JsonFactory();
  private static final String DELETION = "application/x-deleted;swift_versions_deleted=1";

  private String name = "";
  private boolean isPrefix;
  private long bytes;
  private long linkedBytes = -1;
  private String hash = "";
  private String ofLink = "";
  private String ofLarge = "";
  private String ofParts = "";
  private String modified = "";
  private String created = "";
  private String type = "";
  private String version = "";
  private boolean isLatest;
  private boolean isLink;
  private boolean isLinkToVersion;

  private JsonRows() {}

  /// @throws IOException if it is no listing or breaks off; or a [JacksonException], or a
  ///     `DateTimeException` for an invalid time
  static void read(InputStream listing, Consumer<S3Row> rows) throws IOException {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), listing)) {
      JsonToken token = in.nextToken();
      if (token != JsonToken.START_ARRAY) {
        throw new IOException("a server's listing begins with " + token);
      }
      while (in.nextToken() == JsonToken.START_OBJECT) {
        JsonRows row = new JsonRows();
        while (in.nextToken() == JsonToken.PROPERTY_NAME) {
          String field = in.currentName();
          in.nextToken();
          row.take(field, in);
        }
        rows.accept(row.row());
      }
    }
  }

  private void take(String field, JsonParser in) {
    switch (field) {
      case "name" -> name = in.getString();
      case "subdir" -> {
        name = in.getString();
        isPrefix = true;
      }
      case "bytes" -> bytes = in.getLongValue();
      case "hash" -> hash = in.getString();
      case "content_type" -> type = in.getString();
      case "last_modified" -> modified = in.getString();
      case "created" -> created = in.getString();
      case "symlink_bytes" -> linkedBytes = in.getLongValue();
      case "symlink_path" -> isLink = true;
      case "version_symlink" -> isLinkToVersion = in.getBooleanValue();
      case "symlink_etag" -> ofLink = in.getString();
      case "slo_etag" -> ofLarge = in.getString();
      case "s3_etag" -> ofParts = in.getString();
      case "version_id" -> version = in.getString();
      case "is_latest" -> isLatest = in.getBooleanValue();
      default -> in.skipChildren();
    }
  }

  private S3Row row() {
    return new S3Row(
        name,
        isPrefix,
        linkedBytes < 0 ? bytes : linkedBytes,
        isPrefix ? "" : etag(),
        isPrefix ? 0 : secondsRoundedUp(created.isEmpty() ? modified : created),
        version,
        isLatest,
        !version.isEmpty() && type.equals(DELETION));
  }

  /// @param listed `2026-12-18T01:02:02.054580`, in UTC
  private static long secondsRoundedUp(String listed) {
    LocalDateTime time = LocalDateTime.parse(listed);
    return time.toEpochSecond(ZoneOffset.UTC) + (time.get(ChronoField.NANO_OF_SECOND) > 0 ? 1 : 0);
  }

  /// The ETag that a GET of the object would show: a large object has its own, and a link shows its
  /// target's, if the row names it.
  private String etag() {
    String large = ofParts.isEmpty() ? ofLarge : ofParts;
    return '"'
        + S3Etags.of(bare(hash), bare(large), bare(ofLink), isLink && !isLinkToVersion)
        + '"';
  }

  private static String bare(String etag) {
    int end = etag.indexOf(';');
    return Conditions.unquoted(end < 0 ? etag : etag.substring(0, end));
  }
}
