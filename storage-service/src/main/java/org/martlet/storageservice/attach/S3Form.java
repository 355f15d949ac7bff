package org.martlet.storageservice.attach;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.common.http.Conditions;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.remote.ListedVersion;
import org.martlet.storageservice.container.ContainerInfo;

/// [S3Rows], with a group for each row.
record S3Form() implements RowForm {
  @Override
  public String parameters() {
    return "";
  }

  @Override
  public List<Row> split(byte[] page) throws IOException {
    List<Row> rows = new ArrayList<>();
    S3Rows.read(new ByteArrayInputStream(page), row -> rows.add(encoded(row)));
    return rows;
  }

  @Override
  public Row of(ListedVersion version, boolean isLatest) {
    Map<String, String> swift = version.swift();
    String etag =
        S3Etags.of(
            version.etag(),
            Conditions.unquoted(swift.getOrDefault("slo_etag", "")),
            swift.getOrDefault("symlink_etag", ""),
            swift.containsKey("symlink_path"));
    return encoded(
        new S3Row(
            version.name(),
            false,
            swift.containsKey("symlink_bytes")
                ? ContainerInfo.number(swift.get("symlink_bytes"))
                : version.size(),
            '"' + etag + '"',
            RowForm.dateOf(version).secondsRoundedUp(),
            RowForm.idOf(version),
            isLatest,
            version.deleteMarker(),
            "",
            version.id().orElse(""),
            mayBeIndirect(version)));
  }

  /// Swift lists a dynamic large object like an empty one, and S3's stores have neither kind.
  private static boolean mayBeIndirect(ListedVersion version) {
    Map<String, String> swift = version.swift();
    return !version.deleteMarker()
        && (swift.containsKey("symlink_path") || (!swift.isEmpty() && version.size() == 0));
  }

  @Override
  public Row prefix(String name) {
    return encoded(S3Row.prefix(name));
  }

  static Row encoded(S3Row row) {
    return new Row(
        row.name(), row.version(), row.isLatest(), ByteBuffer.wrap(S3Rows.group(List.of(row))));
  }

  @Override
  public byte[] join(List<Row> rows) {
    ByteBuffer out =
        ByteBuffer.allocate(
            S3Rows.end().length + rows.stream().mapToInt(row -> row.encoded().remaining()).sum());
    rows.forEach(row -> out.put(row.encoded().duplicate()));
    return out.put(S3Rows.end()).array();
  }
}
