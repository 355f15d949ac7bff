package org.martlet.replicator.fragment;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletionException;
import java.util.zip.CRC32C;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.replicator.run.Prepayment;

/// A fragment that is being read, checked against the CRC in its body's description.
///
/// - Bound: one chunk.
/// - Threads: one reads, and blocks; any may close.
final class Source implements AutoCloseable {
  private final int index;
  private final Body body;
  private final int expectedCrc;
  private final CRC32C crc = new CRC32C();
  private long left;
  private Chunk chunk = Chunk.END;
  private ByteBuffer unread = ByteBuffer.allocate(0);
  private boolean closed;
  private boolean failed;

  Source(CodedBody coded, int index, Body body) {
    this.index = index;
    this.body = body;
    this.expectedCrc = coded.fragmentCrc(index);
    this.left = coded.fragmentLength();
  }

  int index() {
    return index;
  }

  /// Whether it broke off or had wrong bytes before it was closed.
  synchronized boolean hasFailed() {
    return failed;
  }

  /// Fills a buffer from its start to its limit, and rewinds it.
  void read(ByteBuffer to) throws HttpFault {
    while (!drain(to)) {
      if (!pull()) {
        throw fail("ends too early");
      }
    }
    crc.update(to.rewind().duplicate());
    left -= to.remaining();
    if (left == 0 && (unread.hasRemaining() || pull() || (int) crc.getValue() != expectedCrc)) {
      throw fail("does not have the length and the checksum of its description");
    }
  }

  /// Reads all of it, only to check it.
  boolean isSound(Prepayment.Payment budget) throws ReplicaFault {
    Prepayment prepayment = new Prepayment(budget, left);
    ByteBuffer unit = ByteBuffer.allocate((int) Math.min(left, Scheme.UNIT));
    try {
      while (left > 0) {
        unit.limit((int) Math.min(left, Scheme.UNIT));
        prepayment.use(unit.limit());
        read(unit);
      }
      return true;
    } catch (HttpFault e) {
      return false;
    }
  }

  /// @return whether the buffer is full
  private synchronized boolean drain(ByteBuffer to) throws HttpFault {
    if (closed) {
      throw fail("is closed");
    }
    int count = Math.min(to.remaining(), unread.remaining());
    to.put(unread.slice(unread.position(), count));
    unread.position(unread.position() + count);
    return !to.hasRemaining();
  }

  /// @return false at the end
  private boolean pull() throws HttpFault {
    try {
      return keep(body.next().join());
    } catch (CompletionException e) {
      throw fail("broke off: " + HttpFault.of(e).getMessage());
    }
  }

  private synchronized boolean keep(Chunk next) {
    if (closed) {
      next.release();
      return false;
    }
    chunk.release();
    chunk = next;
    unread = next.bytes();
    return next.size() > 0;
  }

  private synchronized HttpFault fail(String what) {
    failed |= !closed;
    return new HttpFault(HttpFault.Kind.ABORTED, "fragment " + index + " " + what);
  }

  @Override
  public void close() {
    synchronized (this) {
      keep(Chunk.END);
      closed = true;
    }
    body.close();
  }
}
