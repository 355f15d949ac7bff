package org.martlet.storageservice.object;

import java.time.Duration;
import java.util.Optional;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.ByteSize;

/// A body whose beginning may be read to learn whether it is short, before a store gets it. Always
/// close it.
final class PeekedContent implements Content, AutoCloseable {
  private final Content content;
  private final UploadMemory.Part memory;
  private boolean isPeeked;
  private Optional<byte[]> whole = Optional.empty();
  private long given;
  private long paid;

  PeekedContent(Content content, UploadMemory.Part memory) {
    this.content = content;
    this.memory = memory;
  }

  /// Makes the [#length] known if it is below a size.
  ///
  /// @param patience how long to wait for [#memoryFor] that size
  /// @throws FragmentsAway as [UploadMemory.Part#take] does
  void peek(long size, Duration patience) throws InterruptedException {
    if (content.length() >= 0) {
      return;
    }
    memory.take(memoryFor(size), patience);
    paid =
        memory
            .read(() -> whole(new ByteSize(size)), any -> 0)
            .map(bytes -> (long) bytes.length)
            .orElse(size);
    memory.shrink(Math.min(paid, size));
  }

  /// The bytes are copied once when their number is known.
  static long memoryFor(long size) {
    return 2 * size;
  }

  @Override
  public long length() {
    return whole.isPresent() ? whole.get().length : content.length();
  }

  @Override
  public Optional<byte[]> whole(ByteSize enough) throws InterruptedException {
    if (!isPeeked) {
      isPeeked = true;
      whole = content.whole(enough);
    }
    return whole.filter(bytes -> paid == 0 || bytes.length <= enough.bytes());
  }

  @Override
  public Chunk read() throws InterruptedException {
    if (!isPeeked) {
      whole(new ByteSize(0));
    }
    if (whole.isPresent()) {
      Chunk all = given == 0 ? Chunk.of(whole.get()) : Chunk.END;
      given += all.size();
      return all;
    }
    if (paid > 0 && given > paid) {
      paid = 0;
      memory.close();
    }
    Chunk chunk = content.read();
    given += chunk.size();
    return chunk;
  }

  @Override
  public boolean isOnHeap() {
    return content.isOnHeap();
  }

  @Override
  public String etag() throws InterruptedException {
    return content.etag();
  }

  @Override
  public void close() {
    memory.close();
  }
}
