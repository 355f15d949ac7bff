package org.martlet.proxyserver.service.large;

import com.google.common.base.Strings;
import com.google.common.io.ByteArrayDataInput;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;

/// The parts that one download needs, so that it can go on when their manifest is gone.
///
/// - Bounds: about 50 bytes for each part, a sixth of its entry in the manifest.
/// - Threads: any; each iteration one at a time.
final class PackedParts {
  private final String account;
  private final long start;
  private final byte[] bytes;

  private PackedParts(String account, long start, byte[] bytes) {
    this.account = account;
    this.start = start;
    this.bytes = bytes;
  }

  /// Reads pieces up to the end of a range, and keeps those within it.
  ///
  /// @param account has all the parts
  /// @param fits whether there is memory for so many bytes in all
  /// @return empty if they do not fit, or a piece is not a whole object
  static Optional<PackedParts> of(String account, Pieces all, ByteRange wanted, LongPredicate fits)
      throws HttpFault, InterruptedException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    ByteArrayDataOutput out = ByteStreams.newDataOutput(packed);
    Row row = new Row();
    long start = 0;
    for (long position = 0; position < wanted.end(); ) {
      if (!(all.next().orElse(null) instanceof Piece.Stored part) || part.length() != part.size()) {
        return Optional.empty();
      }
      position += part.length();
      if (position <= wanted.start()) {
        start = position;
      } else {
        row.write(part, out);
        if (!fits.test(packed.size())) {
          return Optional.empty();
        }
      }
    }
    return Optional.of(new PackedParts(account, start, packed.toByteArray()));
  }

  /// Where in the large object the first of them begins.
  long start() {
    return start;
  }

  /// The bytes of memory that they take.
  int size() {
    return bytes.length;
  }

  Pieces pieces() {
    ByteArrayInputStream left = new ByteArrayInputStream(bytes);
    ByteArrayDataInput in = ByteStreams.newDataInput(left);
    Row row = new Row();
    return () -> left.available() == 0 ? Optional.empty() : Optional.of(row.read(account, in));
  }

  /// Writes or reads one part after the other.
  private static final class Row {
    private final Column containers = new Column();
    private final Column names = new Column();
    private final Column hashes = new Column();

    void write(Piece.Stored part, ByteArrayDataOutput out) {
      containers.write(String.valueOf(part.path().container()), out);
      names.write(String.valueOf(part.path().object()), out);
      hashes.write(part.hash(), out);
      out.writeLong(part.size());
    }

    Piece read(String account, ByteArrayDataInput in) {
      ObjectPath path = ObjectPath.object(account, containers.read(in), names.read(in));
      return Piece.Stored.whole(path, hashes.read(in), in.readLong());
    }
  }

  /// Texts that begin much like the one before, and mostly end with a token of 32 hexadecimal
  /// digits. Each is a byte of flags, what differs of its stem, and the token in binary.
  private static final class Column {
    private static final int DIGITS = 32;
    private static final int NEW_STEM = 1;
    private static final int TOKEN = 2;

    private String stem = "";

    void write(String text, ByteArrayDataOutput out) {
      int end = endsWithToken(text) ? text.length() - DIGITS : text.length();
      String next = text.substring(0, end);
      out.writeByte((next.equals(stem) ? 0 : NEW_STEM) | (end < text.length() ? TOKEN : 0));
      if (!next.equals(stem)) {
        int shared = Strings.commonPrefix(stem, next).length();
        out.writeChar(shared);
        out.writeUTF(next.substring(shared));
        stem = next;
      }
      out.write(HexFormat.of().parseHex(text, end, text.length()));
    }

    private static boolean endsWithToken(String text) {
      return text.length() >= DIGITS
          && text.substring(text.length() - DIGITS)
              .chars()
              .allMatch(c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'));
    }

    String read(ByteArrayDataInput in) {
      int flags = in.readByte();
      if ((flags & NEW_STEM) != 0) {
        stem = stem.substring(0, in.readChar()) + in.readUTF();
      }
      byte[] token = new byte[(flags & TOKEN) == 0 ? 0 : DIGITS / 2];
      in.readFully(token);
      return stem + HexFormat.of().formatHex(token);
    }
  }
}
