package org.martlet.e2e.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.martlet.e2e.fuzz.ExtremeInputs.fill;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.martlet.e2e.fuzz.ExtremeInputs.Input;

/// Archives that consist of little but headers. Texts hold one byte a char.
final class ExtremeArchives {
  static final String EXAMPLE = entry('0', "a");

  /// What a server skips for a sender who has not stored a file yet.
  private static final int UNPACKED = 32 << 20;

  private static final int PACKED = 2 << 20;
  private static final int LONGEST_HEADER = 64 << 10;

  private ExtremeArchives() {}

  static List<Input> ofGzip() {
    return List.of(
        packed("many extended headers", () -> headers('x', "")),
        packed("many extended attributes", () -> headers('x', "SCHILY.xattr.user.meta.")),
        packed("many global headers", () -> headers('g', "")),
        packed("many long names", () -> fill(UNPACKED, i -> entry('L', "n".repeat(60_000)))),
        packed(
            "many global fields for many folders",
            () -> entry('g', fields(0, "")) + entry('5', "").repeat(UNPACKED / 512)),
        new Input("many empty members", () -> gzip("").repeat(PACKED / 20)),
        new Input("a long name", () -> "\u001f\u008b\b\b\0\0\0\0\0\0" + "n".repeat(PACKED)));
  }

  static List<Input> ofBzip2() {
    String empty = new String(HexFormat.of().parseHex("425a683917724538509000000000"), ISO_8859_1);
    return List.of(new Input("many empty streams", () -> empty.repeat(PACKED / empty.length())));
  }

  private static Input packed(String name, Supplier<String> archive) {
    return new Input(name, () -> gzip(archive.get()));
  }

  private static String headers(char type, String prefix) {
    return fill(UNPACKED, i -> entry(type, fields(i, prefix))) + EXAMPLE;
  }

  /// The longest extended header, with names that no other has.
  private static String fields(int header, String prefix) {
    return fill(
        LONGEST_HEADER,
        i -> {
          String rest = " " + prefix + Integer.toString((header + 200) * 10_000 + i, 36) + "=v\n";
          return (rest.length() + 2) + rest;
        });
  }

  private static String entry(char type, String content) {
    StringBuilder header = new StringBuilder("\0".repeat(512));
    header.replace(0, 1, "a").replace(124, 135, "%011o".formatted(content.length()));
    header.replace(148, 157, " ".repeat(8) + type);
    header.replace(148, 155, "%06o\0".formatted(header.chars().sum()));
    return header + content + "\0".repeat(-content.length() & 511);
  }

  static String gzip(String content) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(content.getBytes(ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toString(ISO_8859_1);
  }
}
