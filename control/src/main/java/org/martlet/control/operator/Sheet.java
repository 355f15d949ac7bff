package org.martlet.control.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Text in aligned columns for a terminal: sections of labels and values, and tables.
///
/// Text from clients (names, headers) cannot move the cursor or colour the screen: control
/// characters are written as `\xNN`.
public final class Sheet {
  /// Fits into a terminal and into a mail.
  public static final int WIDTH = 100;

  private static final String GAP = "  ";

  private final StringBuilder text = new StringBuilder();

  /// Begins a section, after an empty line.
  public Sheet section(String title) {
    if (!text.isEmpty()) {
      text.append('\n');
    }
    text.append(title).append('\n');
    return this;
  }

  /// Labels with values, one per line; a label without a value is left out.
  public Sheet rows(Map<String, String> rows) {
    List<List<String>> lines = new ArrayList<>();
    rows.forEach(
        (label, value) -> {
          if (!value.isEmpty()) {
            lines.add(List.of(label, value));
          }
        });
    return table(lines);
  }

  /// Rows of cells. Each column is as wide as its widest cell; numbers are aligned to the right,
  /// together with their heading.
  public Sheet table(List<List<String>> rows) {
    int columns = rows.stream().mapToInt(List::size).max().orElse(0);
    int[] widths = new int[columns];
    boolean[] right = new boolean[columns];
    for (int c = 0; c < columns; c++) {
      right[c] = isNumeric(rows, c);
      for (List<String> row : rows) {
        if (c < row.size()) {
          widths[c] = Math.max(widths[c], shown(row.get(c)).length());
        }
      }
    }
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int c = 0; c < row.size(); c++) {
        String cell = shown(row.get(c));
        String pad = " ".repeat(widths[c] - cell.length());
        line.append(GAP).append(right[c] ? pad + cell : cell + pad);
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return this;
  }

  /// Whether a column of a table with a heading has only numbers.
  private static boolean isNumeric(List<List<String>> rows, int column) {
    boolean any = false;
    for (List<String> row : rows.subList(Math.min(1, rows.size()), rows.size())) {
      if (column < row.size() && !row.get(column).isEmpty()) {
        if (column == 0 || !row.get(column).matches("-|[0-9][0-9.,]*( ?%| [KMGTP]?i?B)?")) {
          return false;
        }
        any = true;
      }
    }
    return any && rows.size() > 2;
  }

  public Sheet line(String line) {
    text.append(wrapped(GAP, line, GAP + GAP));
    return this;
  }

  /// Text with its control characters made visible, broken between words into lines that fit; a
  /// word that is longer than a line is not broken, so that it can be copied.
  ///
  /// @param first comes before the first line; it may have escapes after its text, which need no
  ///     space
  /// @param rest comes before all other lines
  public static String wrapped(String first, String text, String rest) {
    StringBuilder lines = new StringBuilder();
    StringBuilder line = new StringBuilder(first);
    int taken = first.replaceAll("\u001b\\[[0-9;]*m", "").length();
    boolean begun = false;
    for (String word : shown(text).split(" ", -1)) {
      if (begun && taken + 1 + word.length() > WIDTH) {
        lines.append(line).append('\n');
        line.setLength(0);
        line.append(rest).append(word);
        taken = rest.length() + word.length();
      } else {
        line.append(begun ? " " : "").append(word);
        taken += (begun ? 1 : 0) + word.length();
      }
      begun = true;
    }
    return lines.append(line).append('\n').toString();
  }

  /// The text with visible control characters.
  public static String shown(String value) {
    StringBuilder safe = new StringBuilder(value.length());
    value
        .codePoints()
        .forEach(
            c -> {
              if (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT) {
                safe.append(c <= 0xff ? "\\x%02x".formatted(c) : "\\u%04x".formatted(c));
              } else {
                safe.appendCodePoint(c);
              }
            });
    return safe.toString();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
