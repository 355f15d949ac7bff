package org.martlet.keymanager;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The content of a key file. Changes keep its comments, its order and its line ends.
///
/// - Shape: `docs/internals/master-keys.md`.
/// - Errors: an [IllegalArgumentException] that never quotes a line, since it may contain a key.
final class KeyFileText {
  private static final String NAME = "\\w[\\w.-]{0,63}";
  private static final Pattern LINE =
      Pattern.compile(
          "\\h*+("
              + NAME
              + ")\\h++([1-9]\\d{0,5})\\h++(active|staged)\\h++([A-Za-z0-9+/]{43}=)\\h*+(#.*)?");
  private static final Pattern COMMENT = Pattern.compile("\\h*+(#.*)?");
  private static final Pattern ANY_LINE = Pattern.compile(".*(\\R|\\z)");

  private final String text;
  private final List<Line> lines = new ArrayList<>();

  /// @param stateAt where the word `active` or `staged` begins in the text
  record Line(String name, int version, boolean isStaged, MasterKey key, int stateAt) {}

  KeyFileText(String text) {
    this.text = text;
    Set<String> seen = new HashSet<>();
    Matcher any = ANY_LINE.matcher(text);
    for (int number = 1; any.find(); number++) {
      if (COMMENT.matcher(text).region(any.start(), any.start(1)).matches()) {
        continue;
      }
      Matcher line = LINE.matcher(text).region(any.start(), any.start(1));
      if (!line.matches()) {
        throw new IllegalArgumentException(
            "line "
                + number
                + " must have a name, a version from 1, the word active or staged,"
                + " and 32 bytes in base64");
      }
      if (!seen.add(line.group(1) + " " + line.group(2))) {
        throw new IllegalArgumentException(
            "line " + number + " repeats a name and version: give it another version");
      }
      lines.add(
          new Line(
              line.group(1),
              Integer.parseInt(line.group(2)),
              line.group(3).equals("staged"),
              new MasterKey(Base64.getDecoder().decode(line.group(4))),
              line.start(3)));
    }
    lines.sort(Comparator.comparing(Line::name).thenComparingInt(Line::version));
  }

  static void checkName(String name) {
    if (!name.matches(NAME)) {
      throw new IllegalArgumentException(
          "the name of a key in a key file has up to 64 letters, digits, '_', '.' and '-',"
              + " and begins with neither '.' nor '-'");
    }
  }

  String text() {
    return text;
  }

  /// By name, then by version.
  List<Line> lines() {
    return List.copyOf(lines);
  }

  /// The newest first.
  List<Line> versions(String name) {
    return lines.reversed().stream().filter(line -> line.name().equals(name)).toList();
  }

  /// The version that wraps.
  Optional<Line> current(String name) {
    return versions(name).stream().filter(line -> !line.isStaged()).findFirst();
  }

  KeyFileText withKey(String name, byte[] material) {
    checkName(name);
    if (!versions(name).isEmpty()) {
      throw new IllegalArgumentException(
          "it has a key " + name + " already: rotate adds a version");
    }
    return withLine(name + " 1 active", material);
  }

  KeyFileText withStaged(String name, byte[] material) {
    Line newest = newest(name);
    if (newest.isStaged()) {
      throw new IllegalArgumentException(
          "version " + newest.version() + " of " + name + " is staged already: activate it first");
    }
    return withLine(name + " " + (newest.version() + 1) + " staged", material);
  }

  KeyFileText withActivated(String name) {
    Line newest = newest(name);
    if (!newest.isStaged()) {
      throw new IllegalArgumentException(
          "version " + newest.version() + " of " + name + " is the newest, and is active already");
    }
    int at = newest.stateAt();
    return new KeyFileText(
        text.substring(0, at) + "active" + text.substring(at + "staged".length()));
  }

  private Line newest(String name) {
    return versions(name).stream()
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("it has no key " + name));
  }

  private KeyFileText withLine(String head, byte[] material) {
    String end = text.contains("\r\n") ? "\r\n" : "\n";
    String before = text.endsWith("\n") ? text : text + end;
    return new KeyFileText(
        before + head + " " + Base64.getEncoder().encodeToString(material) + end);
  }
}
