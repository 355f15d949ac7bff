package org.martlet.proxyserver.swift.bulk;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/// Makes archives for tests, sound ones and others. Texts hold one byte a char.
public final class Tar {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final Map<Integer, String> nextHeader = new HashMap<>();

  public Tar file(String name, String content) {
    return entry('0', name, content, content.length());
  }

  /// @param type as in the header, e.g. `5` for a folder
  /// @param size what the header says
  Tar entry(char type, String name, String content, long size) {
    header(type, name, size);
    write(content);
    write("\0".repeat(-content.length() & 511));
    return this;
  }

  /// Puts the text at an offset of the next header, in place of what is usually there.
  Tar inHeader(int offset, String text) {
    nextHeader.put(offset, text);
    return this;
  }

  /// Appends a block without a header.
  Tar block(String text) {
    write(text + "\0".repeat(512 - text.length()));
    return this;
  }

  /// Fields for the next entry.
  Tar pax(String... namesAndValues) {
    return pax('x', namesAndValues);
  }

  Tar pax(char type, String... namesAndValues) {
    StringBuilder fields = new StringBuilder();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      String rest = " " + namesAndValues[i] + "=" + namesAndValues[i + 1] + "\n";
      int length = rest.length() + 1;
      while (String.valueOf(length).length() + rest.length() != length) {
        length++;
      }
      fields.append(length).append(rest);
    }
    return entry(type, "pax", fields.toString(), fields.length());
  }

  private void header(char type, String name, long size) {
    byte[] block = new byte[512];
    put(block, 0, name.substring(0, Math.min(100, name.length())));
    put(block, 100, "0000644\0");
    put(block, 124, String.format(Locale.ROOT, "%011o\0", size));
    put(block, 148, "        ");
    block[156] = (byte) type;
    put(block, 257, "ustar\00000");
    nextHeader.forEach((offset, text) -> put(block, offset, text));
    nextHeader.clear();
    int sum = 0;
    for (byte b : block) {
      sum += b & 0xff;
    }
    put(block, 148, String.format(Locale.ROOT, "%06o\0 ", sum));
    out.writeBytes(block);
  }

  private static void put(byte[] block, int offset, String text) {
    System.arraycopy(text.getBytes(StandardCharsets.ISO_8859_1), 0, block, offset, text.length());
  }

  private void write(String text) {
    out.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /// With the empty blocks at its end.
  public byte[] end() {
    write("\0".repeat(1024));
    return out.toByteArray();
  }

  /// Without them.
  byte[] cut() {
    return out.toByteArray();
  }
}
