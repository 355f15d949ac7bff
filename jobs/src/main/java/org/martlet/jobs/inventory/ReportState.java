package org.martlet.jobs.inventory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.martlet.common.lifecycle.Days;
import org.martlet.storageservice.container.WholeListing.Position;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// How far the last report of an inventory is.
///
/// @param inventory in its stored form, as it was when the report began
/// @param begun when it began
/// @param after the place in the listing up to which files have it
/// @param files that are complete
/// @param next the name of the file that is being made, which may be there already
record ReportState(
    Stage stage, String inventory, Instant begun, Position after, List<File> files, String next) {
  private static final int VERSION = 1;
  private static final JsonMapper JSON = new JsonMapper();

  /// The steps of a report.
  enum Stage {
    LISTING,
    /// All files are there. The manifest may be missing.
    LISTED,
    DONE
  }

  /// A file with a part of the list.
  ///
  /// @param md5 in hexadecimal
  record File(String name, long size, String md5) {}

  ReportState {
    files = List.copyOf(files);
  }

  static ReportState begin(String inventory, Instant now, String next) {
    return new ReportState(Stage.LISTING, inventory, now, Position.START, List.of(), next);
  }

  /// The day of the report.
  long day() {
    return Days.of(begun);
  }

  ReportState at(Stage other) {
    return new ReportState(other, inventory, begun, after, files, next);
  }

  /// The same with another name for the next file.
  ReportState withNext(String name) {
    return new ReportState(stage, inventory, begun, after, files, name);
  }

  /// The same with one more file.
  ///
  /// @param place up to which it has the listing
  ReportState with(File file, Position place, String name) {
    List<File> more = new ArrayList<>(files);
    more.add(file);
    return new ReportState(stage, inventory, begun, place, more, name);
  }

  /// The stored form. Of a report that is done, only the day matters.
  byte[] document() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("version", VERSION);
    fields.put("stage", stage.name());
    fields.put("begun", begun.toEpochMilli());
    if (stage != Stage.DONE) {
      fields.put("inventory", inventory);
      fields.put("key", after.key());
      fields.put("key_version", after.version());
      fields.put("next", next);
      fields.put("files", files.stream().map(ReportState::line).toList());
    }
    return JSON.writeValueAsBytes(fields);
  }

  private static String line(File file) {
    return file.name + " " + file.size + " " + file.md5;
  }

  /// Reads the result of [#document].
  ///
  /// @throws IllegalArgumentException if it is damaged, or of a later version
  static ReportState parse(byte[] document) {
    try {
      JsonNode fields = JSON.readTree(document);
      if (fields.path("version").asInt(0) != VERSION) {
        throw new IllegalArgumentException("the state of a report is of another version");
      }
      List<File> files = new ArrayList<>();
      for (JsonNode line : fields.path("files")) {
        String[] parts = line.asString("").split(" ", 3);
        files.add(new File(parts[0], Long.parseLong(parts[1]), parts[2]));
      }
      return new ReportState(
          Stage.valueOf(fields.path("stage").asString("")),
          fields.path("inventory").asString(""),
          Instant.ofEpochMilli(fields.path("begun").asLong(0)),
          new Position(fields.path("key").asString(""), fields.path("key_version").asString("")),
          files,
          fields.path("next").asString(""));
    } catch (JacksonException | ArrayIndexOutOfBoundsException e) {
      throw new IllegalArgumentException("the state of a report is damaged", e);
    }
  }
}
