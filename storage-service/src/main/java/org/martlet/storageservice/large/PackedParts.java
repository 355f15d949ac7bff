package org.martlet.storageservice.large;

import com.google.common.base.Strings;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;

/// The parts that one download needs, so that it can go on when their manifest is gone.
///
/// - Shape: for each part, how its number, its attempt's time and its size differ from those of the
///   part before; the attempt's 8 random bytes; and 4 bytes of a hash of its ETag. These are
///   enough, since the name of an attempt is written only once.
/// - Bounds: about 17 bytes for each part, a twentieth of its entry in the manifest.
/// - Threads: any; each iteration one at a time.
final class PackedParts {
  /// `/<container>/<upload>/bytes/<number>/<attempt>`, of docs/adr/0011-multipart-uploads.md.
  private static final Pattern NAME =
      Pattern.compile("/([^/]+/.+/)([0-9]{5})/([0-9a-f]{16})([0-9a-f]{16})");

  private final String account;
  private final String stem;
  private final long start;
  private final byte[] bytes;

  /// @param stem the container and what all names begin with
  private PackedParts(String account, String stem, long start, byte[] bytes) {
    this.account = account;
    this.stem = stem;
    this.start = start;
    this.bytes = bytes;
  }

  /// Reads entries up to the end of a range, and keeps those within it.
  ///
  /// @param account has all the parts
  /// @param memory takes memory for so many bytes in all
  /// @return empty if they are not the parts of one upload
  static Optional<PackedParts> of(
      String account, StoredManifest.Entries all, ByteRange wanted, LongConsumer memory)
      throws HttpFault {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    ByteArrayDataOutput out = ByteStreams.newDataOutput(packed);
    Row row = new Row();
    String stem = "";
    long start = 0;
    for (long position = 0; position < wanted.end(); ) {
      if (!(all.next().orElse(null) instanceof ManifestEntry.Segment part)
          || part.length() != part.size()) {
        return Optional.empty();
      }
      position += part.length();
      if (position <= wanted.start()) {
        start = position;
        continue;
      }
      Matcher name = NAME.matcher(part.name());
      if (!name.matches() || !(stem.isEmpty() || stem.equals(name.group(1)))) {
        return Optional.empty();
      }
      stem = name.group(1);
      row.write(name, part, out);
      memory.accept(packed.size());
    }
    return Optional.of(new PackedParts(account, stem, start, packed.toByteArray()));
  }

  /// Where in the large object the first of them begins.
  long start() {
    return start;
  }

  Pieces pieces() {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    Row row = new Row();
    return () -> in.hasRemaining() ? Optional.of(row.read(account, stem, in)) : Optional.empty();
  }

  /// Writes or reads one part after the other.
  private static final class Row {
    private final Column numbers = new Column();
    private final Column times = new Column();
    private final Column sizes = new Column();

    void write(Matcher name, ManifestEntry.Segment part, ByteArrayDataOutput out) {
      numbers.write(Long.parseLong(name.group(2)), out);
      times.write(HexFormat.fromHexDigitsToLong(name.group(3)), out);
      sizes.write(part.size(), out);
      out.writeLong(HexFormat.fromHexDigitsToLong(name.group(4)));
      out.writeInt(part.hash().hashCode());
    }

    Piece read(String account, String stem, ByteBuffer in) {
      String number = Strings.padStart(Long.toString(numbers.read(in)), 5, '0');
      String time = HexFormat.of().toHexDigits(times.read(in));
      long size = sizes.read(in);
      String attempt = time + HexFormat.of().toHexDigits(in.getLong());
      int hash = in.getInt();
      String[] name = (stem + number + "/" + attempt).split("/", 2);
      return Piece.Stored.whole(
          ObjectPath.object(account, name[0], name[1]), etag -> etag.hashCode() == hash, size);
    }
  }

  /// Numbers that are close to the one before. Each is the difference as a zigzag varint.
  private static final class Column {
    private long last;

    void write(long value, ByteArrayDataOutput out) {
      long difference = value - last;
      last = value;
      long rest = (difference << 1) ^ (difference >> 63);
      for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
        out.writeByte((int) rest | 0x80);
      }
      out.writeByte((int) rest);
    }

    long read(ByteBuffer in) {
      long zigzag = 0;
      byte next = -1;
      for (int shift = 0; next < 0; shift += 7) {
        next = in.get();
        zigzag |= (next & 0x7fL) << shift;
      }
      last += (zigzag >>> 1) ^ -(zigzag & 1);
      return last;
    }
  }
}
