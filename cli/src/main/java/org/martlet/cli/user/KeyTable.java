package org.martlet.cli.user;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;

/// CSV (RFC 4180) whose heading names the columns of access keys and their secrets. Commas,
/// semicolons, tabs or bars separate them.
///
/// @param start the index of the heading's line: titles may stand above it
record KeyTable(int start, char separator, List<String> columns) {
  private static final CsvMapper CSV = new CsvMapper();
  private static final int MAX_TITLES = 20;

  /// @param line from 1
  record Row(int line, List<String> cells) {}

  /// A row that cannot be read.
  static final class Broken extends Exception {
    private static final long serialVersionUID = 1;

    final int line;

    private Broken(int line, String message) {
      super(message);
      this.line = line;
    }
  }

  /// Empty if the text has no such heading.
  static Optional<KeyTable> in(List<String> lines) {
    for (int i = 0; i < Math.min(lines.size(), MAX_TITLES); i++) {
      for (char separator : ",;\t|".toCharArray()) {
        List<String> names = heading(lines.get(i), separator);
        List<KeyField> fields = names.stream().map(KeyField::of).toList();
        if (fields.contains(KeyField.ID) && fields.contains(KeyField.SECRET)) {
          return Optional.of(new KeyTable(i, separator, names));
        }
      }
    }
    return Optional.empty();
  }

  private static List<String> heading(String line, char separator) {
    try {
      return line.isBlank() || line.stripLeading().startsWith("#")
          ? List.of()
          : rows(line, separator, 1).getFirst().cells;
    } catch (Broken e) {
      return List.of();
    }
  }

  /// The rows below the heading, without blank ones, comments and repetitions of the heading.
  List<Row> rows(List<String> lines) throws Broken {
    String text = String.join("\n", lines.subList(start + 1, lines.size()));
    return rows(text, separator, start + 2).stream()
        .filter(row -> !row.cells.stream().allMatch(String::isEmpty))
        .filter(row -> !row.cells.equals(columns) && !row.cells.getFirst().startsWith("#"))
        .toList();
  }

  private static List<Row> rows(String text, char separator, int firstLine) throws Broken {
    List<Row> rows = new ArrayList<>();
    int line = firstLine;
    CsvSchema schema = CsvSchema.emptySchema().withColumnSeparator(separator);
    try (JsonParser parser = CSV.readerForListOf(String.class).with(schema).createParser(text)) {
      List<String> cells = new ArrayList<>();
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isScalarValue()) {
          cells.add(parser.getString());
        } else if (token == JsonToken.END_ARRAY) {
          rows.add(new Row(line, cells.stream().map(KeyTable::stripped).toList()));
          line += 1 + (int) String.join("", cells).chars().filter(c -> c == '\n').count();
          cells.clear();
        }
      }
    } catch (JacksonException e) {
      // Jackson's message would quote the text.
      throw new Broken(line, "this is not valid CSV: look at its quotes");
    }
    return rows;
  }

  /// The parser takes quotes after a space for a part of the value.
  private static String stripped(String cell) {
    String text = cell.replace('\u00a0', ' ').strip();
    boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    return isQuoted && !cell.startsWith("\"")
        ? text.substring(1, text.length() - 1).replace("\"\"", "\"")
        : text;
  }

  /// The cells by the names of their columns; without empty ones.
  ObjectNode fields(Row row) throws Broken {
    if (row.cells.size() < columns.stream().filter(name -> !name.isEmpty()).count()) {
      throw new Broken(row.line, "it has fewer cells than the heading");
    }
    ObjectNode fields = Json.MAPPER.createObjectNode();
    for (int i = 0; i < row.cells.size(); i++) {
      String cell = row.cells.get(i);
      if (cell.isEmpty()) {
        continue;
      }
      if (i >= columns.size()) {
        throw new Broken(row.line, "it has more cells than the heading");
      }
      if (fields.has(columns.get(i))) {
        throw new Broken(start + 1, "two columns have the same name");
      }
      fields.put(columns.get(i), cell);
    }
    return fields;
  }
}
