package org.martlet.containerserver.server;

import static org.martlet.common.http.Markup.XML;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ContainerStat;
import org.martlet.common.protocol.ContainerStat.Usage;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.containerserver.listing.Listed;
import org.martlet.containerserver.listing.row.ListedSize;
import org.martlet.containerserver.listing.row.VersionRow;
import org.martlet.containerserver.server.device.ListingFormat;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.ObjectWriter;

/// Writes listings in Swift's forms, one page of entries at a time: as text with one name per line,
/// JSON, or XML. Proxies can ask for [S3Rows] instead.
final class ListingWriter<R> {
  /// Writes each entry as a value of its own, with commas between them.
  private static final ObjectWriter JSON = Json.MAPPER.writer().withRootValueSeparator(",");

  private static final SerializedString NAME = new SerializedString("name");
  private static final SerializedString BYTES = new SerializedString("bytes");
  private static final SerializedString CONTENT_TYPE = new SerializedString("content_type");
  private static final SerializedString LAST_MODIFIED = new SerializedString("last_modified");
  private static final String DELETE_MARKER = "application/x-deleted;swift_versions_deleted=1";
  private static final String XML_HEAD = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  private final String type;
  private final String start;
  private final Form<R> form;
  private final String separator;
  private final String end;

  private ListingWriter(String type, String start, Form<R> form, String separator, String end) {
    this.type = type;
    this.start = start;
    this.form = form;
    this.separator = separator;
    this.end = end;
  }

  /// Writes some entries of a listing.
  private interface Form<R> {
    byte[] write(List<Listed<R>> entries);
  }

  /// For a container's listing. JSON shows a current version as a link to it, as Swift does.
  ///
  /// @param path that of the container
  static ListingWriter<ListingRow> objects(ListingFormat format, ObjectPath path) {
    return switch (format) {
      case PLAIN ->
          new ListingWriter<>(
              format.contentType(), "", page -> plain(page, ListingRow::name), "", "");
      case JSON ->
          new ListingWriter<>(
              format.contentType(),
              "[",
              page -> json(page, (out, row) -> writeListed(out, row, path)),
              ",",
              "]");
      case XML, TEXT_XML ->
          new ListingWriter<>(
              format.contentType(),
              attribute(
                      new StringBuilder(XML_HEAD).append("<container"),
                      String.valueOf(path.container()))
                  + ">",
              ListingWriter::objectsXml,
              "",
              "</container>");
    };
  }

  /// For a container's listing in JSON with the time of each object's content, which a POST does
  /// not move.
  static ListingWriter<ListingRow> detailed(ObjectPath path) {
    EntryWriter<ListingRow> entry =
        (out, row) -> {
          writeListed(out, row, path);
          out.writeStringProperty("written", IsoTime.of(row.data()));
        };
    return new ListingWriter<>(
        ListingFormat.JSON.contentType(), "[", page -> json(page, entry), ",", "]");
  }

  /// For a container's listing of versions, always in JSON.
  ///
  /// @param path that of the container
  /// @param foreign whether imported versions show the ids that they had at their source
  static ListingWriter<VersionRow> versions(ObjectPath path, boolean foreign) {
    return new ListingWriter<>(
        ListingFormat.JSON.contentType(),
        "[",
        page -> json(page, (out, row) -> writeVersion(out, row, path.account(), foreign)),
        ",",
        "]");
  }

  /// The same with old ids, and with [KnownName#OWN_ID].
  static ListingWriter<VersionRow> versionsWithBothIds(ObjectPath path) {
    EntryWriter<VersionRow> entry =
        (out, version) -> {
          writeVersion(out, version, path.account(), true);
          out.writeStringProperty(KnownName.OWN_ID, S3Views.idOf(version.row()));
        };
    return new ListingWriter<>(
        ListingFormat.JSON.contentType(), "[", page -> json(page, entry), ",", "]");
  }

  static ListingWriter<KnownName> knownNames() {
    Function<Listed<KnownName>, KnownName> view =
        entry ->
            switch (entry) {
              case Listed.Item<KnownName> item -> item.row();
              case Listed.Subdirectory<KnownName> directory -> KnownName.of(directory.name());
            };
    return records(KnownName.TYPE, view);
  }

  static ListingWriter<ListingRow> rowClocks() {
    return records(
        RowClocks.TYPE,
        entry -> {
          ListingRow row = ((Listed.Item<ListingRow>) entry).row();
          return RowClocks.of(row, ListedSize.of(row).bytes());
        });
  }

  private static <R> ListingWriter<R> records(
      String type, Function<Listed<R>, ? extends Record> view) {
    return new ListingWriter<>(
        type,
        "[",
        page ->
            page.stream()
                .map(view)
                .map(Json::text)
                .collect(Collectors.joining(","))
                .getBytes(StandardCharsets.UTF_8),
        ",",
        "]");
  }

  /// For a container's listing as [S3Rows].
  static <R> ListingWriter<R> s3(Function<R, S3Row> view) {
    String end = new String(S3Rows.end(), StandardCharsets.UTF_8);
    return new ListingWriter<>(S3Rows.TYPE, "", page -> S3Views.group(page, view), "", end);
  }

  /// For an account's listing.
  static ListingWriter<ContainerStat> containers(ListingFormat format, String account) {
    return switch (format) {
      case PLAIN ->
          new ListingWriter<>(
              format.contentType(), "", page -> plain(page, ContainerStat::name), "", "");
      case JSON ->
          new ListingWriter<>(
              format.contentType(),
              "[",
              page -> json(page, ListingWriter::writeContainer),
              ",",
              "]");
      case XML, TEXT_XML ->
          new ListingWriter<>(
              format.contentType(),
              attribute(new StringBuilder(XML_HEAD).append("<account"), account) + ">\n",
              ListingWriter::containersXml,
              "",
              "</account>");
    };
  }

  String contentType() {
    return type;
  }

  /// The text before the first entry.
  byte[] start() {
    return start.getBytes(StandardCharsets.UTF_8);
  }

  /// @param entries one or more
  byte[] entries(List<Listed<R>> entries) {
    return form.write(entries);
  }

  /// The text between two calls of [#entries].
  byte[] separator() {
    return separator.getBytes(StandardCharsets.UTF_8);
  }

  /// The text after the last entry.
  byte[] end() {
    return end.getBytes(StandardCharsets.UTF_8);
  }

  private static <R> byte[] plain(List<Listed<R>> entries, Function<R, String> name) {
    StringBuilder text = new StringBuilder();
    for (Listed<R> entry : entries) {
      switch (entry) {
        case Listed.Item<R> item -> text.append(name.apply(item.row()));
        case Listed.Subdirectory<R> directory -> text.append(directory.name());
      }
      text.append('\n');
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private interface EntryWriter<R> {
    void write(JsonGenerator out, R row);
  }

  private static <R> byte[] json(List<Listed<R>> entries, EntryWriter<R> writer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(64 + 192 * entries.size());
    try (JsonGenerator out = JSON.createGenerator(bytes)) {
      for (Listed<R> entry : entries) {
        out.writeStartObject();
        switch (entry) {
          case Listed.Item<R> item -> writer.write(out, item.row());
          case Listed.Subdirectory<R> directory ->
              out.writeStringProperty("subdir", directory.name());
        }
        out.writeEndObject();
      }
    }
    return bytes.toByteArray();
  }

  private static void writeVersion(
      JsonGenerator out, VersionRow version, String account, boolean foreign) {
    ListingRow row = version.row();
    if (row.deleted()) {
      out.writeStringProperty("name", row.name());
      out.writeNumberProperty("bytes", 0);
      out.writeStringProperty("hash", ListedEtag.OF_NOTHING);
      out.writeStringProperty("content_type", DELETE_MARKER);
      out.writeStringProperty("last_modified", IsoTime.of(row.data()));
    } else {
      writeObject(out, row, account, true);
    }
    String id = foreign ? S3Views.foreignId(row) : "";
    out.writeStringProperty("version_id", id.isEmpty() ? S3Views.idOf(row) : id);
    out.writeBooleanProperty("is_latest", version.isLatest());
  }

  private static void writeListed(JsonGenerator out, ListingRow row, ObjectPath path) {
    Timestamp moment = row.version().moment();
    boolean isLink = !moment.equals(Timestamp.ZERO);
    writeObject(out, row, path.account(), !isLink);
    if (!isLink) {
      return;
    }
    String object = PercentCoding.encodePath(path + "/" + row.name());
    out.writeStringProperty("symlink_path", "/v1" + object + "?version-id=" + moment.internal());
    out.writeBooleanProperty("version_symlink", true);
  }

  /// A listing spends most of its time here. So field names are encoded only once, and text that
  /// needs no escaping is written unchanged.
  private static void writeObject(
      JsonGenerator out, ListingRow row, String account, boolean withTarget) {
    ListedSize listed = ListedSize.of(row);
    out.writeName(NAME).writeString(row.name());
    out.writeName(BYTES).writeNumber(listed.bytes());
    ListedEtag.of(row.etag()).write(out, account, withTarget);
    out.writeName(CONTENT_TYPE).writeString(listed.contentType());
    byte[] modified = IsoTime.bytes(row.metadata());
    out.writeName(LAST_MODIFIED).writeRawUTF8String(modified, 0, modified.length);
  }

  private static void writeContainer(JsonGenerator out, ContainerStat stat) {
    Usage all = usage(stat);
    out.writeStringProperty("name", stat.name());
    out.writeNumberProperty("count", all.objects());
    out.writeNumberProperty("bytes", all.bytes());
    out.writeStringProperty("last_modified", IsoTime.of(stat.put()));
    out.writeNumberProperty("storage_policy_index", stat.policy());
    out.writeStringProperty("created", IsoTime.of(stat.incarnation().at()));
  }

  private static Usage usage(ContainerStat stat) {
    return stat.usage().values().stream().reduce(Usage.NONE, Usage::plus);
  }

  private static byte[] objectsXml(List<Listed<ListingRow>> entries) {
    StringBuilder out = new StringBuilder();
    for (Listed<ListingRow> entry : entries) {
      switch (entry) {
        case Listed.Item<ListingRow> item -> {
          ListingRow row = item.row();
          ListedSize listed = ListedSize.of(row);
          out.append("<object>");
          XML.element(out, "name", row.name());
          XML.element(out, "hash", ListedEtag.of(row.etag()).hash());
          XML.element(out, "bytes", Long.toString(listed.bytes()));
          XML.element(out, "content_type", listed.contentType());
          XML.element(out, "last_modified", IsoTime.of(row.metadata()));
          out.append("</object>");
        }
        case Listed.Subdirectory<ListingRow> directory -> {
          attribute(out.append("<subdir"), directory.name()).append('>');
          XML.element(out, "name", directory.name()).append("</subdir>");
        }
      }
    }
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] containersXml(List<Listed<ContainerStat>> entries) {
    StringBuilder out = new StringBuilder();
    for (Listed<ContainerStat> entry : entries) {
      switch (entry) {
        case Listed.Item<ContainerStat> item -> {
          ContainerStat stat = item.row();
          Usage all = usage(stat);
          out.append("<container>");
          XML.element(out, "name", stat.name());
          XML.element(out, "count", Long.toString(all.objects()));
          XML.element(out, "bytes", Long.toString(all.bytes()));
          XML.element(out, "last_modified", IsoTime.of(stat.put()));
          out.append("</container>\n");
        }
        case Listed.Subdirectory<ContainerStat> directory ->
            attribute(out.append("<subdir"), directory.name()).append(" />\n");
      }
    }
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static StringBuilder attribute(StringBuilder out, String name) {
    return XML.escape(out.append(" name=\""), name).append('"');
  }
}
