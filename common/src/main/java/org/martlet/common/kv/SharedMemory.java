package org.martlet.common.kv;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.WriteBufferManager;

/// The native memory of all databases of an engine: one cache, whatever their number.
///
/// Write buffers take their memory from it. Up to [#SHARERS] databases share one budget for them,
/// and further databases get another. RocksDB counts the memory of an empty database as write
/// buffer, too, and flushes at every write when the budget is used up. So any number of databases
/// cannot share one budget.
///
/// Threads: any.
final class SharedMemory implements AutoCloseable {
  /// Enough for eight devices, each with an index and its listings.
  static final int SHARERS = 16;

  /// How much of the cache indexes, filters and blocks that were read twice may take. Blocks that
  /// were read once cannot evict these, and the system's page cache has them, too.
  private static final double HIGH_PRIORITY_SHARE = 0.9;

  private final KeyValueConfig config;
  private final Cache cache;
  private final List<Part> parts = new ArrayList<>();

  SharedMemory(KeyValueConfig config) {
    this.config = config;
    this.cache = new LRUCache(config.cache().bytes(), -1, false, HIGH_PRIORITY_SHARE);
  }

  Cache cache() {
    return cache;
  }

  /// The budget for write buffers that some databases share.
  static final class Part {
    private final WriteBufferManager writeBuffers;
    private int sharers; // guarded by the SharedMemory

    private Part(KeyValueConfig config, Cache cache) {
      writeBuffers = new WriteBufferManager(config.writeBuffers().bytes(), cache, false);
    }

    WriteBufferManager writeBuffers() {
      return writeBuffers;
    }
  }

  /// The memory for one more database, until [#leave].
  synchronized Part join() {
    if (!cache.isOwningHandle()) {
      throw new IllegalStateException("the engine of the databases is closed");
    }
    Part part =
        parts.stream().filter(one -> one.sharers < SHARERS).findFirst().orElseGet(this::another);
    part.sharers++;
    return part;
  }

  private Part another() {
    Part part = new Part(config, cache);
    parts.add(part);
    return part;
  }

  /// Returns the memory of a database that was closed.
  synchronized void leave(Part part) {
    part.sharers--;
  }

  /// The used bytes of the cache, including write buffers.
  synchronized long usedBytes() {
    return cache.isOwningHandle() ? cache.getUsage() : 0;
  }

  /// Call this after every database is closed.
  @Override
  public synchronized void close() {
    parts.forEach(part -> part.writeBuffers.close());
    parts.clear();
    cache.close();
  }
}
