package org.martlet.common.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.martlet.common.model.Timestamp;

/// The form in which container servers send [S3Row]s, so that nobody writes or parses JSON for
/// them.
///
/// - Shape: groups of rows, each after its length (u32); then the length 0. A row is u8 flags, u64
///   bytes, u64 modified, then name, ETag and version, each as u16 bytes and UTF-8. A storage class
///   and a foreign id follow in the same way, each if a flag says so.
public final class S3Rows {
  /// The content type of such a listing, and the value of [BackendHeaders#ROW_FORM] that asks for
  /// it.
  public static final String TYPE = "application/x-martlet-s3-rows";

  /// Far more than servers put into a group.
  private static final int MAX_GROUP = 1 << 20;

  private static final int MAX_TEXT = 0xffff;
  private static final int FIXED_BYTES = 1 + 2 * Long.BYTES + 5 * Short.BYTES;
  private static final long LAST_SECOND = Timestamp.ofTicks(Timestamp.MAX_TICKS).secondsRoundedUp();

  private static final int PREFIX = 1;
  private static final int LATEST = 2;
  private static final int DELETION = 4;
  private static final int CLASS = 8;
  private static final int FOREIGN = 16;
  private static final int INDIRECT = 32;

  private S3Rows() {}

  /// What follows the last group.
  public static byte[] end() {
    return new byte[Integer.BYTES];
  }

  /// @param rows one or more
  public static byte[] group(List<S3Row> rows) {
    int most = Integer.BYTES;
    for (S3Row row : rows) {
      most +=
          FIXED_BYTES + 3 * (row.name().length() + row.etag().length() + row.version().length());
      most += 3 * (row.storageClass().length() + row.foreignId().length());
    }
    ByteBuffer out = ByteBuffer.allocate(most).position(Integer.BYTES);
    for (S3Row row : rows) {
      int flags =
          (row.isPrefix() ? PREFIX : 0)
              | (row.isLatest() ? LATEST : 0)
              | (row.isDeletion() ? DELETION : 0)
              | (row.storageClass().isEmpty() ? 0 : CLASS)
              | (row.foreignId().isEmpty() ? 0 : FOREIGN)
              | (row.isIndirect() ? INDIRECT : 0);
      out.put((byte) flags).putLong(row.bytes()).putLong(row.modified());
      put(out, row.name());
      put(out, row.etag());
      put(out, row.version());
      if (!row.storageClass().isEmpty()) {
        put(out, row.storageClass());
      }
      if (!row.foreignId().isEmpty()) {
        put(out, row.foreignId());
      }
    }
    return Arrays.copyOf(out.putInt(0, out.position() - Integer.BYTES).array(), out.position());
  }

  private static void put(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    Preconditions.checkArgument(bytes.length <= MAX_TEXT, "a text of %s bytes", bytes.length);
    out.putShort((short) bytes.length).put(bytes);
  }

  /// Reads a listing to its end.
  ///
  /// @throws IOException if it is no listing, or breaks off
  public static void read(InputStream listing, Consumer<S3Row> rows) throws IOException {
    boolean more;
    do {
      more = readGroup(listing, rows);
    } while (more);
  }

  /// Reads the next group.
  ///
  /// @return false if the listing has ended instead
  /// @throws IOException if it is no listing, or breaks off
  public static boolean readGroup(InputStream listing, Consumer<S3Row> rows) throws IOException {
    int length = length(listing);
    ByteBuffer group = next(listing, length);
    while (group.hasRemaining()) {
      rows.accept(row(group));
    }
    if (length == 0 && listing.read() >= 0) {
      throw new IOException("bytes follow the end of a listing");
    }
    return length > 0;
  }

  private static int length(InputStream listing) throws IOException {
    int length = next(listing, Integer.BYTES).getInt();
    if (length < 0 || length > MAX_GROUP) {
      throw new IOException("a group of rows claims " + Integer.toUnsignedLong(length) + " bytes");
    }
    return length;
  }

  private static ByteBuffer next(InputStream listing, int length) throws IOException {
    byte[] bytes = new byte[length];
    ByteStreams.readFully(listing, bytes);
    return ByteBuffer.wrap(bytes);
  }

  private static S3Row row(ByteBuffer in) throws IOException {
    try {
      int flags = in.get();
      long bytes = in.getLong();
      long modified = in.getLong();
      if ((flags & ~(PREFIX | LATEST | DELETION | CLASS | FOREIGN | INDIRECT)) != 0
          || bytes < 0
          || modified < 0
          || modified > LAST_SECOND) {
        throw new IOException("a row of a listing has a value that cannot be");
      }
      return new S3Row(
          text(in),
          (flags & PREFIX) != 0,
          bytes,
          text(in),
          modified,
          text(in),
          (flags & LATEST) != 0,
          (flags & DELETION) != 0,
          (flags & CLASS) != 0 ? text(in) : "",
          (flags & FOREIGN) != 0 ? text(in) : "",
          (flags & INDIRECT) != 0);
    } catch (BufferUnderflowException e) {
      throw new IOException("a row is longer than its group", e);
    }
  }

  private static String text(ByteBuffer in) {
    int length = Short.toUnsignedInt(in.getShort());
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    String text =
        length == 0 ? "" : new String(in.array(), in.arrayOffset() + in.position(), length, UTF_8);
    in.position(in.position() + length);
    return text;
  }
}
