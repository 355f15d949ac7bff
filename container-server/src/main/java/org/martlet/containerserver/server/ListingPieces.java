package org.martlet.containerserver.server;

import java.io.ByteArrayOutputStream;
import java.util.List;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.SealedHash;
import org.martlet.containerserver.listing.Listed;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingReader;
import org.martlet.containerserver.listing.row.VersionRow;

/// A listing for the network, in pieces of about [#STORED_BYTES] of rows each.
///
/// It can go back to the beginning of a piece: all pieces from there on are the same again.
///
/// Threads: one at a time; blocks on the device.
final class ListingPieces<R> implements AutoCloseable {
  /// The size of an entry with the longest name and content type. Its written form is a few times
  /// as large.
  private static final int STORED_BYTES = 32 << 10;

  private final ListingReader<R> reader;
  private final ListingWriter<R> writer;
  private Mark at;
  private boolean hasSealedHashes;

  /// @param reader closed together with this
  ListingPieces(ListingReader<R> reader, ListingWriter<R> writer) {
    this.reader = reader;
    this.writer = writer;
    this.at = new Mark(reader.mark(), Stage.START);
  }

  private enum Stage {
    START,
    ENTRIES,
    END
  }

  /// Where a piece begins.
  record Mark(ListingReader.Mark entries, Stage stage) {}

  Mark mark() {
    return at;
  }

  void goTo(Mark mark) {
    reader.goTo(mark.entries());
    at = mark;
  }

  /// The next piece; empty at the end.
  byte[] next() throws ListingFault {
    if (at.stage() == Stage.END) {
      return new byte[0];
    }
    List<Listed<R>> page = reader.next(STORED_BYTES);
    hasSealedHashes = hasSealedHashes || page.stream().anyMatch(ListingPieces::isSealed);
    ByteArrayOutputStream out = new ByteArrayOutputStream(2 * STORED_BYTES);
    if (at.stage() == Stage.START) {
      out.writeBytes(writer.start());
    }
    if (!page.isEmpty()) {
      if (at.stage() == Stage.ENTRIES) {
        out.writeBytes(writer.separator());
      }
      out.writeBytes(writer.entries(page));
    }
    if (reader.isAtEnd()) {
      out.writeBytes(writer.end());
    }
    at = new Mark(reader.mark(), reader.isAtEnd() ? Stage.END : Stage.ENTRIES);
    return out.toByteArray();
  }

  /// Whether any piece so far has the row of an encrypted object.
  boolean hasSealedHashes() {
    return hasSealedHashes;
  }

  private static boolean isSealed(Listed<?> entry) {
    return entry instanceof Listed.Item<?> item
        && switch (item.row()) {
          case ListingRow row -> SealedHash.isSealed(row.etag());
          case VersionRow version -> SealedHash.isSealed(version.row().etag());
          default -> false;
        };
  }

  @Override
  public void close() {
    reader.close();
  }
}
