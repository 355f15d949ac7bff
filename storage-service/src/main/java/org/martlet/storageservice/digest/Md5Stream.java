package org.martlet.storageservice.digest;

import java.nio.ByteBuffer;

/// The MD5 of one body, which [Md5Workers] compute while the caller goes on. Always close it.
///
/// It copies the bytes, so that it keeps no buffer of the network.
///
/// - Threads: one at a time; blocks while the workers are too far behind.
public final class Md5Stream implements AutoCloseable {
  private final Md5Workers workers;
  private final Md5Queue.Entry entry;
  private byte[] slab = new byte[Md5State.SLAB];
  private int filled;

  Md5Stream(Md5Workers workers, Md5Queue.Entry entry) {
    this.workers = workers;
    this.entry = entry;
  }

  /// Takes the remaining bytes.
  public void update(ByteBuffer bytes) throws InterruptedException {
    while (bytes.hasRemaining()) {
      int count = Math.min(bytes.remaining(), slab.length - filled);
      bytes.get(slab, filled, count);
      filled += count;
      if (filled == slab.length) {
        slab = workers.exchange(entry, slab);
        filled = 0;
      }
    }
  }

  /// Ends the body; call it once.
  public byte[] digest() throws InterruptedException {
    workers.drain(entry);
    return entry.state().digest(slab, filled);
  }

  @Override
  public void close() {
    workers.close(entry);
  }
}
