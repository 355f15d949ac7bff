package org.martlet.storageservice.attach;

import java.nio.ByteBuffer;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.martlet.common.json.Json;
import org.martlet.common.model.Md5;
import org.martlet.common.protocol.KnownName;
import org.martlet.remote.ListedVersion;
import org.martlet.storageservice.Archive;
import org.martlet.storageservice.container.ContainerInfo;
import tools.jackson.databind.node.ObjectNode;

/// Swift's JSON. The rows of this cluster keep all their fields.
///
/// @param isDetailed whether rows say when their content was written
record JsonForm(boolean isDetailed) implements RowForm {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  @Override
  public String parameters() {
    return "&" + KnownName.OWN_ID + "=true" + (isDetailed ? "&details=true" : "");
  }

  @Override
  public List<Row> split(byte[] page) {
    List<Row> rows = new ArrayList<>();
    for (ObjectNode row : Json.MAPPER.readValue(page, ObjectNode[].class)) {
      String version = row.path(KnownName.OWN_ID).stringValue("");
      rows.add(encoded(row.without(KnownName.OWN_ID), version));
    }
    return rows;
  }

  @Override
  public Row of(ListedVersion version, boolean isLatest) {
    String date = TIME.format(RowForm.dateOf(version).toInstant());
    ObjectNode row =
        Json.MAPPER
            .createObjectNode()
            .put("name", version.name())
            .put("bytes", version.size())
            .put("hash", version.deleteMarker() ? Md5.hex(new byte[0]) : version.etag())
            .put(
                "content_type",
                version.deleteMarker() ? Archive.DELETED : "application/octet-stream")
            .put("last_modified", date);
    version.swift().forEach(row::put);
    if (row.has("symlink_bytes")) {
      row.put("symlink_bytes", ContainerInfo.number(version.swift().get("symlink_bytes")));
    }
    version.id().ifPresent(id -> row.put("version_id", id).put("is_latest", isLatest));
    return encoded(isDetailed ? row.put("written", date) : row, RowForm.idOf(version));
  }

  @Override
  public Row prefix(String name) {
    return encoded(Json.MAPPER.createObjectNode().put("subdir", name), "");
  }

  private static Row encoded(ObjectNode row, String version) {
    return new Row(
        row.path(row.has("subdir") ? "subdir" : "name").stringValue(),
        version,
        row.path("is_latest").booleanValue(false),
        ByteBuffer.wrap(Json.bytes(row)));
  }

  @Override
  public byte[] join(List<Row> rows) {
    ByteBuffer out =
        ByteBuffer.allocate(
            Math.max(2, 1 + rows.stream().mapToInt(row -> row.encoded().remaining() + 1).sum()));
    rows.forEach(row -> out.put((byte) ',').put(row.encoded().duplicate()));
    return out.put(0, (byte) '[').put(out.capacity() - 1, (byte) ']').array();
  }
}
