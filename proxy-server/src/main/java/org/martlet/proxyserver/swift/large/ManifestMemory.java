package org.martlet.proxyserver.swift.large;

import java.io.ByteArrayOutputStream;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;

/// Reads manifests and limits the memory for all of them together. A sender without room in its
/// share is refused at once: others may need theirs for as long as their clients send.
///
/// - Threads: any; blocks.
final class ManifestMemory {
  /// How many times as long as a client's manifest the stored form may be.
  static final int STORED_FACTOR = 3;

  private final int maxBytes;
  private final SharedMemory memory;

  /// @param maxBytes the longest manifest
  /// @param memory for all manifests together
  ManifestMemory(int maxBytes, SharedMemory memory) {
    this.maxBytes = maxBytes;
    this.memory = memory;
  }

  /// The memory of one request, until it is closed.
  final class Lease implements AutoCloseable {
    private final SharedMemory.Part part;
    private long wanted;

    private Lease(Payer payer) {
      this.part = memory.part(payer);
    }

    /// @throws ApiException 503 if the sender's share is used up; 413 if no share is so large
    void take(long bytes) {
      wanted += bytes;
      if (!memory.couldGive(wanted)) {
        throw new ApiException(413, "The manifest has too many entries for the server's memory.");
      }
      if (!part.take(bytes)) {
        throw new ApiException(503, "Too many manifests are in memory now: try again later.");
      }
    }

    /// Reads a manifest that a client sends.
    ///
    /// @throws ApiException 413 if it is too long, 503 if the sender's share is used up
    byte[] read(Body body) {
      return read(body, maxBytes);
    }

    /// Reads a stored manifest, whose form is longer.
    byte[] readStored(Body body) {
      return read(body, STORED_FACTOR * maxBytes);
    }

    private byte[] read(Body body, int limit) {
      if (body.length() > limit) {
        throw tooLong();
      }
      ByteArrayOutputStream json = new ByteArrayOutputStream(8192);
      BlockingBody source = new BlockingBody(body);
      for (byte[] piece = next(source); piece.length > 0; piece = next(source)) {
        if (json.size() + piece.length > limit) {
          throw tooLong();
        }
        take(piece.length);
        json.writeBytes(piece);
      }
      return json.toByteArray();
    }

    /// Wraps a body, so that closing it also releases the memory.
    Body during(Body body) {
      return part.during(body);
    }

    @Override
    public void close() {
      part.close();
    }
  }

  Lease lease(Payer payer) {
    return new Lease(payer);
  }

  private static byte[] next(BlockingBody source) {
    try {
      Chunk chunk = source.read();
      byte[] piece = new byte[chunk.size()];
      chunk.bytes().get(piece);
      chunk.release();
      return piece;
    } catch (HttpFault fault) {
      throw new ApiException(
          switch (fault.kind()) {
            case TIMEOUT -> 408;
            case PROTOCOL -> 400;
            case TOO_LARGE -> 413;
            default -> 499;
          });
    }
  }

  private ApiException tooLong() {
    return ManifestParser.html(413, "Manifest File > " + maxBytes + " bytes");
  }
}
