package org.martlet.control.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.json.Json;

/// A TOML file in which Martlet and the operator both write. Martlet's lines end with a mark, and
/// it changes no others: a key without the mark is the operator's.
public final class ManagedToml {
  private static final String NOTE = "  # ";
  private static final String MARK = "  # managed";
  private static final Pattern TABLE =
      Pattern.compile("\\s*\\[+\\s*([\\w.\" -]+?)\\s*]+\\s*(#.*)?");

  private final List<String> lines;

  ManagedToml(String text) {
    this.lines = new ArrayList<>(text.lines().toList());
  }

  /// Sets a key, unless the operator has set it.
  ///
  /// @param value a text, a number, a boolean or a list of them, which TOML writes as JSON does
  public ManagedToml set(String table, String key, Object value) {
    String line = key + " = " + Json.text(value) + MARK;
    int known = find(table, key);
    if (known < 0) {
      lines.add(endOfManaged(table), line);
    } else if (isManaged(known)) {
      lines.set(known, line);
    }
    return this;
  }

  /// Sets a key, also if the operator has set it: for a command whose purpose that is.
  public ManagedToml replace(String table, String key, Object value) {
    return replace(table, key, value, "");
  }

  /// @param note a comment for the end of the line, if it is not empty
  public ManagedToml replace(String table, String key, Object value, String note) {
    String line = key + " = " + Json.text(value) + (note.isEmpty() ? "" : NOTE + note);
    int known = find(table, key);
    if (known < 0) {
      lines.add(endOfManaged(table), line);
    } else {
      lines.set(known, line);
    }
    return this;
  }

  /// Whether the key has a line of its own.
  public boolean has(String table, String key) {
    return find(table, key) >= 0;
  }

  /// The note with which a key was replaced; empty if it has none.
  public String noteOf(String table, String key) {
    int known = find(table, key);
    String line = known < 0 ? "" : lines.get(known);
    return line.contains(NOTE)
        ? line.substring(line.lastIndexOf(NOTE) + NOTE.length()).strip()
        : "";
  }

  /// Removes a key, also if the operator has set it.
  public ManagedToml delete(String table, String key) {
    int known = find(table, key);
    if (known >= 0) {
      lines.remove(known);
    }
    return this;
  }

  /// Removes a key, unless the operator has set it.
  public ManagedToml remove(String table, String key) {
    int known = find(table, key);
    if (known >= 0 && isManaged(known)) {
      lines.remove(known);
    }
    return this;
  }

  /// Replaces Martlet's tables `[[table]]`. The operator's keys in one stay as long as it does.
  ///
  /// @param byName the keys of each table, by its key `name`
  public ManagedToml setAll(String table, Map<String, Map<String, String>> byName) {
    String header = "[[" + table + "]]" + MARK;
    List<List<String>> earlier = new ArrayList<>();
    while (lines.contains(header)) {
      earlier.add(cutTable(lines.indexOf(header)));
    }
    byName.forEach(
        (name, keys) -> {
          ManagedToml one = new ManagedToml(header).set(table, "name", name);
          String named = one.lines.getLast();
          earlier.stream()
              .filter(old -> old.contains(named))
              .flatMap(List::stream)
              .filter(line -> !line.isBlank() && !line.contains(MARK))
              .forEach(one.lines::add);
          keys.forEach((key, value) -> one.set(table, key, value));
          lines.add("");
          lines.addAll(one.lines);
        });
    return this;
  }

  /// Takes out a table, from the empty line before it to its last key.
  private List<String> cutTable(int header) {
    int last = header;
    for (int i = header + 1; i < lines.size() && !TABLE.matcher(lines.get(i)).matches(); i++) {
      last = lines.get(i).matches("\\s*(#.*)?") ? last : i;
    }
    List<String> table =
        lines.subList(
            header > 0 && lines.get(header - 1).isBlank() ? header - 1 : header, last + 1);
    List<String> cut = List.copyOf(table);
    table.clear();
    return cut;
  }

  /// Whether the operator has set a key.
  boolean isOwn(String table, String key) {
    int known = find(table, key);
    return known >= 0 && !isManaged(known);
  }

  /// The lines of a table and of those below it; empty if there is none.
  String tables(String top) {
    Pattern name = Pattern.compile("[\\s\\[]*[\"']?" + Pattern.quote(top) + "[\"']?\\s*[].]");
    List<String> found = new ArrayList<>();
    boolean isInside = false;
    for (String line : lines) {
      if (line.stripLeading().startsWith("[")) {
        isInside = name.matcher(line).lookingAt();
      }
      if (isInside) {
        found.add(line);
      }
    }
    return String.join("\n", found).strip();
  }

  /// Adds such lines as the operator's, unless the file has its own.
  void offerTables(String top, String text) {
    if (!text.isEmpty() && tables(top).isEmpty()) {
      lines.add("");
      lines.addAll(text.lines().toList());
    }
  }

  String text() {
    return String.join("\n", lines) + "\n";
  }

  private boolean isManaged(int line) {
    return lines.get(line).stripTrailing().endsWith(MARK.strip());
  }

  private int find(String table, String key) {
    Pattern assignment = Pattern.compile("\\s*[\"']?" + Pattern.quote(key) + "[\"']?\\s*=");
    String current = "";
    for (int i = 0; i < lines.size(); i++) {
      Matcher header = TABLE.matcher(lines.get(i));
      if (header.matches()) {
        current = header.group(1);
      } else if (current.equals(table) && assignment.matcher(lines.get(i)).lookingAt()) {
        return i;
      }
    }
    return -1;
  }

  /// The place after the header of a table and the managed lines that follow it. A missing table is
  /// added.
  private int endOfManaged(String table) {
    for (int i = 0; i < lines.size(); i++) {
      Matcher header = TABLE.matcher(lines.get(i));
      if (header.matches() && header.group(1).equals(table)) {
        int end = i + 1;
        while (end < lines.size() && isManaged(end)) {
          end++;
        }
        return end;
      }
    }
    lines.addAll(List.of("", "[" + table + "]"));
    return lines.size();
  }
}
