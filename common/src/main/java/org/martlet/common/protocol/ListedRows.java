package org.martlet.common.protocol;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;
import org.martlet.common.json.Json;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;

/// Reads the JSON of a listing one row at a time, so that no whole listing is in memory. Clients
/// wait for this, and the mapper would take twice as long for a record with so many fields.
///
/// - Errors: a [tools.jackson.core.JacksonException] if it breaks off, or is no listing. An empty
///   body is none.
/// - Threads: one at a time; blocks.
public final class ListedRows implements AutoCloseable {
  private final JsonParser in;

  /// @param listing is closed with this
  public ListedRows(InputStream listing) {
    this(Json.MAPPER.createParser(listing));
  }

  public ListedRows(byte[] listing) {
    this(Json.MAPPER.createParser(listing));
  }

  private ListedRows(JsonParser in) {
    this.in = in;
    require(in.nextToken() == JsonToken.START_ARRAY);
    in.clearCurrentToken();
  }

  /// All rows; nothing may follow them.
  public static List<ListedRow> page(byte[] listing) {
    List<ListedRow> page = new ArrayList<>();
    try (ListedRows rows = new ListedRows(listing)) {
      while (rows.hasNext()) {
        page.add(rows.next());
      }
      rows.require(rows.in.nextToken() == null);
    }
    return page;
  }

  /// @throws HttpFault if the body breaks off, or is longer
  public static List<ListedRow> page(Body listing, int maxBytes) throws HttpFault {
    return page(BlockingHandlers.await(Bodies.readAll(listing, maxBytes)));
  }

  public boolean hasNext() {
    JsonToken token = in.hasCurrentToken() ? in.currentToken() : in.nextToken();
    require(token == JsonToken.START_OBJECT || token == JsonToken.END_ARRAY);
    return token == JsonToken.START_OBJECT;
  }

  /// The next row, after [#hasNext].
  public ListedRow next() {
    Fields fields = new Fields();
    for (String name = in.nextName(); name != null; name = in.nextName()) {
      in.nextToken();
      fields.take(name);
    }
    in.clearCurrentToken();
    require(!fields.subdir.orElse(fields.item.orElse("")).isEmpty());
    return fields.row();
  }

  private Optional<String> text() {
    require(in.hasToken(JsonToken.VALUE_STRING));
    return Optional.of(in.getString());
  }

  private void require(boolean holds) {
    if (!holds) {
      throw new StreamReadException(in, "not a listing");
    }
  }

  @Override
  public void close() {
    in.close();
  }

  private final class Fields {
    Optional<String> subdir = Optional.empty();
    Optional<String> item = Optional.empty();
    Optional<Long> count = Optional.empty();
    Optional<Long> bytes = Optional.empty();
    Optional<String> hash = Optional.empty();
    Optional<String> sealedWith = Optional.empty();
    Optional<String> storageClass = Optional.empty();
    Optional<String> s3Etag = Optional.empty();
    Optional<String> sloEtag = Optional.empty();
    Optional<String> symlinkPath = Optional.empty();
    Optional<Long> symlinkBytes = Optional.empty();
    Optional<String> symlinkEtag = Optional.empty();
    Optional<String> contentType = Optional.empty();
    Optional<String> lastModified = Optional.empty();
    Optional<Integer> storagePolicyIndex = Optional.empty();
    Optional<String> created = Optional.empty();
    Optional<Boolean> versionSymlink = Optional.empty();
    Optional<String> versionId = Optional.empty();
    Optional<Boolean> isLatest = Optional.empty();

    void take(String name) {
      switch (name) {
        case "subdir" -> subdir = text();
        case "name" -> item = text();
        case "count" -> count = Optional.of(in.getLongValue());
        case "bytes" -> bytes = Optional.of(in.getLongValue());
        case "hash" -> hash = text();
        case "sealed_with" -> sealedWith = text();
        case "storage_class" -> storageClass = text();
        case "s3_etag" -> s3Etag = text();
        case "slo_etag" -> sloEtag = text();
        case "symlink_path" -> symlinkPath = text();
        case "symlink_bytes" -> symlinkBytes = Optional.of(in.getLongValue());
        case "symlink_etag" -> symlinkEtag = text();
        case "content_type" -> contentType = text();
        case "last_modified" -> lastModified = text();
        case "storage_policy_index" -> storagePolicyIndex = Optional.of(in.getIntValue());
        case "created" -> created = text();
        case "version_symlink" -> versionSymlink = Optional.of(in.getBooleanValue());
        case "version_id" -> versionId = text();
        case "is_latest" -> isLatest = Optional.of(in.getBooleanValue());
        default -> in.skipChildren();
      }
    }

    ListedRow row() {
      return new ListedRow(
          subdir,
          item,
          count,
          bytes,
          hash,
          sealedWith,
          storageClass,
          s3Etag,
          sloEtag,
          symlinkPath,
          symlinkBytes,
          symlinkEtag,
          contentType,
          lastModified,
          storagePolicyIndex,
          created,
          versionSymlink,
          versionId,
          isLatest);
    }
  }
}
