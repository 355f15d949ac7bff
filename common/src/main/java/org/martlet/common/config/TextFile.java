package org.martlet.common.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.martlet.common.model.ByteSize;

/// Text files as people save them: UTF-8, with or without a byte-order mark. Other encodings are
/// refused by name, because wrong letters could do harm without being noticed.
public final class TextFile {
  private static final int BYTE_ORDER_MARK = 0xFEFF;
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private TextFile() {}

  /// Reads a file, without its byte-order mark.
  ///
  /// @param maxBytes a larger one is refused before it is read
  /// @throws NotText if it is not UTF-8 text
  /// @throws IOException if it is larger, or cannot be read
  public static String read(Path file, long maxBytes) throws IOException {
    return withoutMark(readExactly(file, maxBytes));
  }

  /// The same for a stream, such as a pipe.
  public static String read(InputStream in, int maxBytes) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw new IOException("larger than " + new ByteSize(maxBytes) + ", too large for it");
    }
    return withoutMark(decode(bytes));
  }

  /// Reads a file in which every character counts, such as a secret.
  ///
  /// @throws IOException as above
  static String readExactly(Path file, long maxBytes) throws IOException {
    if (Files.size(file) > maxBytes) {
      throw new FileSystemException(
          file.toString(), null, "larger than " + new ByteSize(maxBytes) + ", too large for it");
    }
    return decode(Files.readAllBytes(file));
  }

  /// The content is not UTF-8 text; the message names the probable encoding.
  public static final class NotText extends IOException {
    private static final long serialVersionUID = 1L;
    private final int line;

    NotText(int line, String message) {
      super(message);
      this.line = line;
    }

    /// From 1; 0 if the problem is in the whole file.
    public int line() {
      return line;
    }
  }

  static String decode(byte[] bytes) throws NotText {
    if (isUtf16(bytes)) {
      throw new NotText(0, "it is saved as UTF-16 (\"Unicode\" in Windows): save it as UTF-8");
    }
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    CoderResult result = decoder.decode(in, out, true);
    if (result.isError()) {
      throw notUtf8(bytes, in.position());
    }
    return out.flip().toString();
  }

  static boolean hasMark(String text) {
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK;
  }

  static String withoutMark(String text) {
    return hasMark(text) ? text.substring(1) : text;
  }

  private static boolean isUtf16(byte[] bytes) {
    if (bytes.length < 2) {
      return false;
    }
    int mark = Byte.toUnsignedInt(bytes[0]) << 8 | Byte.toUnsignedInt(bytes[1]);
    boolean marked = mark == BYTE_ORDER_MARK || mark == 0xFFFE;
    // There is no mark, but ASCII letters have a zero beside them.
    boolean spaced = bytes.length >= 4 && (bytes[0] == 0) != (bytes[1] == 0) && bytes[0] >= 0;
    return marked || (spaced && (bytes[0] == 0) == (bytes[2] == 0));
  }

  private static NotText notUtf8(byte[] bytes, int position) {
    int line = 1;
    for (int i = 0; i < position; i++) {
      line += bytes[i] == '\n' ? 1 : 0;
    }
    for (byte b : bytes) {
      if (b == 0) {
        return new NotText(0, "it is not UTF-8 text");
      }
    }
    String letter = new String(bytes, position, 1, WINDOWS);
    return new NotText(
        line,
        String.format(
            Locale.ROOT,
            "it is not UTF-8 text: the byte %02X is \"%s\" in Windows-1252; save the file as UTF-8",
            bytes[position],
            letter));
  }
}
