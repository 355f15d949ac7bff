package org.martlet.common.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.async.ByteArrayFeeder;

/// Finds the segments that the stored manifest of a static large object names, or the list in its
/// [ManifestAppendix]. It takes the text piece by piece.
///
/// - Errors: [IOException] unless the text is one whole list in which every entry has a name or
///   inline data. The names reported until then are incomplete. Messages quote nothing of the text.
/// - Memory: one entry.
/// - Threads: one at a time.
public final class SegmentNames {
  static final String NAME = "name";
  static final String IS_LARGE = "sub_slo";
  private static final int PIECE = 8 << 10;

  /// A segment. The manifest decides its account.
  ///
  /// @param isLarge whether it is a static large object itself
  public record Name(String container, String object, boolean isLarge) {}

  private final JsonParser parser = Json.MAPPER.createNonBlockingByteArrayParser();
  private final byte[] piece = new byte[PIECE];
  private final Consumer<Name> to;
  private int depth;
  private boolean isWhole;
  private String name = "";
  private boolean isLarge;
  private boolean isData;

  SegmentNames(Consumer<Name> to) {
    this.to = to;
  }

  /// Reports the names of a list in order. It blocks, and reads nothing beyond the list.
  ///
  /// @param length of the list, in bytes
  public static void read(InputStream text, long length, Consumer<Name> to) throws IOException {
    SegmentNames names = new SegmentNames(to);
    for (long left = length; left > 0; left -= PIECE) {
      int size = (int) Math.min(left, PIECE);
      if (text.readNBytes(names.piece, 0, size) < size) {
        throw new IOException("the manifest is cut off");
      }
      names.parse(size);
    }
    names.end();
  }

  /// Takes the next bytes, and leaves the buffer as it is.
  void feed(ByteBuffer bytes) throws IOException {
    for (int at = bytes.position(); at < bytes.limit(); at += PIECE) {
      int size = Math.min(bytes.limit() - at, PIECE);
      bytes.get(at, piece, 0, size);
      parse(size);
    }
  }

  void end() throws IOException {
    parser.close();
    if (!isWhole) {
      throw new IOException("the manifest is cut off");
    }
  }

  @SuppressWarnings("UnusedException") // Jackson's message quotes the text, which may be secret
  private void parse(int size) throws IOException {
    try {
      ((ByteArrayFeeder) parser.nonBlockingInputFeeder()).feedInput(piece, 0, size);
      for (JsonToken token = parser.nextToken();
          token != JsonToken.NOT_AVAILABLE;
          token = parser.nextToken()) {
        take(token);
      }
    } catch (JacksonException e) {
      throw new IOException("the manifest is not JSON");
    }
  }

  private void take(JsonToken token) throws IOException {
    if (token.isStructEnd()) {
      isWhole = --depth == 0;
      if (depth == 1) {
        endEntry();
      }
    } else if (isWhole
        || (depth == 0 && token != JsonToken.START_ARRAY)
        || (depth == 1 && token != JsonToken.START_OBJECT)) {
      throw new IOException("the manifest is not a list of entries");
    } else if (token.isStructStart()) {
      depth++;
    } else if (depth == 2 && token.isScalarValue()) {
      switch (parser.currentName()) {
        case NAME -> name = parser.getString();
        case IS_LARGE -> isLarge = token == JsonToken.VALUE_TRUE;
        case "data" -> isData = true;
        default -> {}
      }
    }
  }

  private void endEntry() throws IOException {
    if (!isData) {
      String[] path = name.split("/", 3);
      if (path.length < 3 || !path[0].isEmpty() || path[1].isEmpty() || path[2].isEmpty()) {
        throw new IOException("an entry of the manifest names no object");
      }
      to.accept(new Name(path[1], path[2], isLarge));
    }
    name = "";
    isLarge = false;
    isData = false;
  }
}
