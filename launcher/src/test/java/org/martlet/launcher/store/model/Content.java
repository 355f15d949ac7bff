package org.martlet.launcher.store.model;

import java.nio.charset.StandardCharsets;

/// The bytes of one upload. No two uploads have the same size.
///
/// @param isLinked whether the bytes are Swift's segments, so a listing need not show their size
public record Content(int size, boolean isLinked) {
  /// Every body has this text many times.
  public static final String MARK = "<body ";

  public byte[] bytes() {
    byte[] bytes = new byte[size];
    for (int at = 0; at < size; at += 1000) {
      byte[] line = (MARK + size + " at " + at + ">").getBytes(StandardCharsets.US_ASCII);
      System.arraycopy(line, 0, bytes, at, Math.min(line.length, size - at));
    }
    return bytes;
  }
}
