package org.martlet.storageservice.large;

import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;

/// Reads the manifest of a static large object, only as far as needed.
///
/// - Bounds: two pieces are in memory, whatever its length.
/// - Errors: if another manifest replaces this one, and the container keeps no versions, reading
///   ends with a fault after the current piece.
/// - Threads: one at a time; blocks.
final class StoredManifest {
  /// The usual size of a piece, which contains some thousand entries.
  static final int PIECE = 512 << 10;

  private final Objects below;
  private final Caller caller;
  private final ObjectPath path;
  private final VersionId version;
  private final String etag;
  private final long length;
  private final int pieceSize;
  private final byte[] first;

  private StoredManifest(
      Objects below, Caller caller, Found found, long length, int pieceSize, byte[] first) {
    this.below = below;
    this.caller = caller;
    this.path = found.path();
    this.version = found.head().version();
    this.etag = found.attributes().getOr("ETag", "");
    this.length = length;
    this.pieceSize = pieceSize;
    this.first = first;
  }

  /// Keeps the beginning of a manifest's body, and discards the rest.
  ///
  /// @param below reads the manifest in its stored form
  /// @throws Failure if it cannot be read
  static StoredManifest of(Objects below, Caller caller, Found found, int pieceSize)
      throws InterruptedException {
    long length = Math.max(0, found.body().length());
    try {
      byte[] first = read(found.body(), (int) Math.min(pieceSize, length));
      return new StoredManifest(below, caller, found, length, pieceSize, first);
    } catch (HttpFault e) {
      throw Failure.unavailable("the manifest broke off", e);
    }
  }

  private static byte[] read(Body body, int size) throws HttpFault {
    byte[] bytes = new byte[size];
    BlockingBody source = new BlockingBody(body);
    int filled = 0;
    while (filled < size) {
      Chunk chunk = source.read();
      if (chunk.size() == 0) {
        return Arrays.copyOf(bytes, filled);
      }
      int taken = Math.min(chunk.size(), size - filled);
      chunk.bytes().get(bytes, filled, taken);
      chunk.release();
      filled += taken;
    }
    if (size < body.length()) {
      body.close();
    } else {
      // Reads the end marker, too, so that the connection can be reused.
      source.read().release();
    }
    return bytes;
  }

  /// Whether all of it is in memory.
  boolean isWhole() {
    return first.length >= length;
  }

  /// All entries. Nothing is read before the first one is requested.
  Entries entries() {
    return new Entries();
  }

  /// An iteration over the manifest's entries.
  final class Entries {
    private Optional<ManifestFormat.Entries> rows = Optional.empty();

    /// The next entry; empty after the last.
    public Optional<ManifestEntry> next() throws HttpFault {
      if (rows.isEmpty()) {
        rows = Optional.of(new ManifestFormat.Entries(new Content()));
      }
      return rows.get().next();
    }
  }

  /// The manifest's bytes, a piece at a time.
  private final class Content extends InputStream {
    private byte[] piece = first;
    private int position;
    private long offset = first.length;

    @Override
    public int read() throws HttpFault {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int at, int size) throws HttpFault {
      if (size == 0) {
        return 0;
      }
      if (position == piece.length) {
        if (offset >= length) {
          return -1;
        }
        piece = following();
        offset += piece.length;
        position = 0;
      }
      int count = Math.min(size, piece.length - position);
      System.arraycopy(piece, position, into, at, count);
      position += count;
      return count;
    }

    private byte[] following() throws HttpFault {
      ByteRange part = new ByteRange(offset, Math.min(length, offset + pieceSize));
      // By now, another version may be the current one.
      Reading how =
          Reading.content()
              .asStored(Reference.MANIFEST)
              .withVersion(version)
              .withRange(part)
              .withoutCustomerKey();
      try {
        Found found = below.read(SegmentCaller.reading(caller, new FollowUp(caller)), path, how);
        if (found.result() == Found.Result.PART
            && found.body().length() == part.length()
            && etag.equals(found.attributes().getOr("ETag", ""))) {
          return StoredManifest.read(found.body(), (int) part.length());
        }
        found.discard();
        throw new HttpFault(HttpFault.Kind.CLOSED, "the manifest " + path + " has changed");
      } catch (Failure e) {
        throw new HttpFault(HttpFault.Kind.CLOSED, "the manifest cannot be read on", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new HttpFault(HttpFault.Kind.ABORTED, "the manifest was not waited for", e);
      }
    }
  }
}
