package org.martlet.launcher.store.remedies;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A log entry or a blob, as `docs/internals/disk-format.md` describes them.
sealed interface Piece {
  Path file();

  /// @param offset of its header in the volume; `name` and `body` are offsets there, too
  /// @param path of the object
  record LogEntry(Path file, int offset, String path, int name, int body, int bodyLength)
      implements Piece {}

  record BlobFile(Path file) implements Piece {}

  /// Reads the pieces of a disk that nothing is being written to.
  static List<Piece> on(Path disk) throws IOException {
    List<Piece> pieces = new ArrayList<>();
    for (Path volume : DiskImage.files(disk.resolve("volumes"))) {
      pieces.addAll(entries(volume));
    }
    DiskImage.files(disk.resolve("blobs")).forEach(file -> pieces.add(new BlobFile(file)));
    return pieces;
  }

  private static List<LogEntry> entries(Path volume) throws IOException {
    String text = Files.readString(volume, StandardCharsets.ISO_8859_1);
    ByteBuffer bytes =
        ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)).order(ByteOrder.LITTLE_ENDIAN);
    List<LogEntry> entries = new ArrayList<>();
    for (int at = 1024; text.startsWith("MTRC", at); ) {
      int envelope = at + (bytes.get(at + 7) == 0 ? 64 : 80);
      int body = envelope + bytes.getInt(at + 12);
      int bodyLength = bytes.getInt(at + 40);
      // The path is the first text in the envelope that stands behind its own length.
      for (int name = envelope + 4; name < body; name++) {
        int length = bytes.getInt(name - 4);
        if (text.charAt(name) == '/' && length > 5 && length <= body - name) {
          entries.add(
              new LogEntry(
                  volume, at, text.substring(name, name + length), name, body, bodyLength));
          break;
        }
      }
      at = (body + bodyLength + 4 * Math.ceilDiv(bodyLength, 1 << 16) + 4 + 7) / 8 * 8;
    }
    return entries;
  }
}
