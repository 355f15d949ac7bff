package org.martlet.objectserver.server.peer;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.HttpFault;
import org.martlet.common.protocol.Refused;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.ReadBuffers;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The frames of many records or fragments. Each frame is read and verified as a whole before any
/// byte of it is sent, and only after the previous one has been taken. So only one frame is in
/// memory at a time. Damaged ones are left out.
///
/// The answer ends early when enough was sent, or if there is a problem with memory or device. The
/// last frame shows the client where to continue. An answer without any frame means that the device
/// has none of the records.
///
/// - Threads: reads run on the device's threads, one at a time.
public final class FetchedFrames {
  /// A body up to this size always finds room in the memory for responses, when that is free.
  static final int SMALL_BODY = 1 << 20;

  private static final long MAX_BYTES = 8L << 20;
  private static final Logger LOG = LoggerFactory.getLogger(FetchedFrames.class);

  /// Makes the head of a frame.
  public interface Heads {
    /// @param withBody false if the body is too long
    /// @return empty to leave the frame out
    Optional<byte[]> of(OpenObject object, boolean withBody) throws StoreFault;
  }

  private final Device device;
  private final long maxBody;
  private final Heads heads;
  private final ArrayDeque<ObjectKey> left;
  private final ReadBuffers buffers;
  private @Nullable Chunk first;
  private boolean closed;
  private long sent;

  private FetchedFrames(
      Device device, List<ObjectKey> keys, long maxBody, Heads heads, ReadBuffers buffers) {
    this.device = device;
    this.maxBody = maxBody;
    this.heads = heads;
    this.left = new ArrayDeque<>(keys);
    this.buffers = buffers;
  }

  /// Reads the first frame; called on one of the device's threads.
  ///
  /// @param maxBody longer bodies are left out
  /// @throws Refused 503 if there is no memory for it
  /// @throws StoreFault if the device cannot answer
  public static Body begin(
      Device device, List<ObjectKey> keys, long maxBody, Heads heads, ReadBuffers buffers)
      throws StoreFault {
    FetchedFrames frames = new FetchedFrames(device, keys, maxBody, heads, buffers);
    frames.first = frames.read();
    return Bodies.pulling(-1, frames::next, frames::close);
  }

  private synchronized CompletableFuture<Chunk> next() {
    Chunk ready = first;
    if (ready != null) {
      first = null;
      return CompletableFuture.completedFuture(ready);
    }
    return closed ? ended() : device.lane().resume(this::readOrEnd).thenCompose(this::handOver);
  }

  /// Releases the chunk if the reader has gone in the meantime.
  private synchronized CompletableFuture<Chunk> handOver(Chunk chunk) {
    if (closed) {
      chunk.release();
      return ended();
    }
    return CompletableFuture.completedFuture(chunk);
  }

  private static CompletableFuture<Chunk> ended() {
    return CompletableFuture.failedFuture(
        new HttpFault(HttpFault.Kind.ABORTED, "the body was closed"));
  }

  private synchronized void close() {
    closed = true;
    Chunk unsent = first;
    first = null;
    if (unsent != null) {
      unsent.release();
    }
  }

  private Chunk readOrEnd() {
    try {
      return read();
    } catch (Refused | StoreFault e) {
      LOG.debug("{}: {} records are not sent now", device.name(), left.size(), e);
      return Chunk.END;
    }
  }

  /// The next of the remaining frames; [Chunk#END] if there is none.
  private Chunk read() throws StoreFault {
    for (ObjectKey key = left.peek(); key != null && sent < MAX_BYTES; key = left.peek()) {
      Chunk frame = frame(key);
      left.poll();
      if (frame != null) {
        sent += frame.size();
        return frame;
      }
    }
    return Chunk.END;
  }

  /// @return null if the object is not here, or is damaged
  private @Nullable Chunk frame(ObjectKey key) throws StoreFault {
    try {
      Optional<OpenObject> found = device.store().openWhole(key);
      if (found.isEmpty()) {
        return null;
      }
      try (OpenObject object = found.get()) {
        return frame(object, object.size() <= maxBody);
      }
    } catch (StoreFault.Damaged e) {
      LOG.debug("{} is damaged and not sent", key, e);
      return null;
    }
  }

  private @Nullable Chunk frame(OpenObject object, boolean whole) throws StoreFault {
    byte[] head = heads.of(object, whole).orElse(null);
    if (head == null) {
      return null;
    }
    int body = whole ? (int) object.size() : 0;
    ReadBuffers.Buffer buffer = buffers.tryAllocate(head.length + body);
    if (buffer == null && body > SMALL_BODY) {
      return frame(object, false);
    }
    if (buffer == null) {
      throw new Refused(503, "Too many bodies are under way");
    }
    boolean filled = false;
    try {
      ByteBuffer bytes = buffer.bytes().put(head);
      for (long at = 0; at < body; ) {
        int more = object.read(at, bytes);
        if (more <= 0) {
          throw new IllegalStateException("a stored body is shorter than its record says");
        }
        at += more;
      }
      Chunk chunk = buffer.toChunk();
      filled = true;
      return chunk;
    } finally {
      if (!filled) {
        buffer.release();
      }
    }
  }
}
