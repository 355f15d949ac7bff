package org.martlet.storageservice.policy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/// Compresses a long text into characters that header fields allow, since all fields of a container
/// share limited room.
final class PackedText {
  /// The most characters in each of the two fields.
  static final int PIECE = 12 << 10;

  private PackedText() {}

  /// @throws IllegalArgumentException if the result is too long
  static String pack(String text) {
    byte[] room = new byte[2 * PIECE / 4 * 3];
    try (Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION)) {
      deflater.setInput(text.getBytes(StandardCharsets.UTF_8));
      deflater.finish();
      int length = deflater.deflate(room);
      if (!deflater.finished()) {
        throw new IllegalArgumentException(
            "The bucket policy takes too much space: make it shorter.");
      }
      return Base64.getEncoder().encodeToString(Arrays.copyOf(room, length));
    }
  }

  /// @throws IllegalArgumentException if the text is not a result of [#pack]
  static String unpack(String packed) {
    byte[] text = new byte[PolicyReader.MAX_BYTES + 1];
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(Base64.getDecoder().decode(packed));
      int length = inflater.inflate(text);
      if (!inflater.finished()) {
        throw new IllegalArgumentException("it is cut off, or too long");
      }
      return new String(text, 0, length, StandardCharsets.UTF_8);
    } catch (DataFormatException e) {
      throw new IllegalArgumentException("it is not packed", e);
    }
  }
}
