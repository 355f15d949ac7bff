package org.martlet.control.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// How the file of a builder stands in the JSON of a layout.
public enum BuilderText {
  /// As layouts are stored and sent.
  BASE64,

  /// For deltas: a small change of the builder changes few bytes.
  UNZIPPED;

  String of(byte[] file) {
    if (this == BASE64) {
      return Base64.getEncoder().encodeToString(file);
    }
    try (InputStream json = new GZIPInputStream(new ByteArrayInputStream(file))) {
      return new String(json.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  byte[] file(String text) throws IOException {
    if (this == BASE64) {
      return Base64.getDecoder().decode(text);
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream json = new GZIPOutputStream(file)) {
      json.write(text.getBytes(UTF_8));
    }
    return file.toByteArray();
  }
}
