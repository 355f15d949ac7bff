package org.martlet.objectserver.store.engine;

import java.util.concurrent.locks.ReentrantLock;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueFigure;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Regularly makes the index durable, so that a restart has to read only little of the log again.
final class IndexFlusher {
  private static final Logger LOG = LoggerFactory.getLogger(IndexFlusher.class);

  /// The room for the databases is estimated again after so many bytes of log.
  private static final long BETWEEN_ESTIMATES = 1 << 20;

  /// RocksDB compacts a large database in parts.
  private static final long MOST_ROOM = 512 << 20;

  private final ObjectIndex index;
  private final VolumeTable table;
  private final DeviceHealth health;
  private final DeviceStoreConfig.FlushLimits limits;
  private final BackgroundLoop loop;
  private final ReentrantLock lock = new ReentrantLock();
  private LogPosition committed;
  private LogPosition flushed;
  private long unflushedBytes;

  /// @param name of the thread
  IndexFlusher(String name, DeviceParts parts, DeviceStoreConfig.FlushLimits limits) {
    this.index = parts.index();
    this.table = parts.table();
    this.health = parts.health();
    this.limits = limits;
    this.loop = new BackgroundLoop(name, limits.interval(), this::flush);
    this.committed = index.position();
    this.flushed = index.position();
    estimateRoom();
  }

  /// A compaction of the index writes all of it again before it frees anything, and the listings
  /// need about as much.
  private void estimateRoom() {
    try {
      long tables = index.figure(KeyValueFigure.TABLE_BYTES);
      long buffered = index.figure(KeyValueFigure.BUFFERED_BYTES);
      health.leaveToDatabases(Math.min(2 * tables + buffered, MOST_ROOM));
    } catch (KeyValueFault e) {
      LOG.debug("the size of the index is not known", e);
    }
  }

  /// Notes that the committer has updated the index up to this position.
  void committed(LogPosition position) {
    boolean hasGrown;
    lock.lock();
    try {
      boolean sameVolume = position.volume() == committed.volume();
      hasGrown =
          !sameVolume
              || position.offset() / BETWEEN_ESTIMATES > committed.offset() / BETWEEN_ESTIMATES;
      unflushedBytes += position.offset() - (sameVolume ? committed.offset() : 0);
      committed = position;
      if (unflushedBytes >= limits.bytes().bytes()) {
        loop.wake();
      }
    } finally {
      lock.unlock();
    }
    if (hasGrown) {
      estimateRoom();
    }
  }

  /// Flushes if anything has changed.
  ///
  /// If there is no space, that is not fatal: the log has everything, and the next turn tries
  /// again.
  void flush() {
    lock.lock();
    try {
      if (committed.equals(flushed) && !table.isBehind()) {
        unflushedBytes = 0;
        return;
      }
    } finally {
      lock.unlock();
    }
    flushNow();
  }

  /// Flushes all changes, including those that are not in the log.
  ///
  /// @return whether everything that was committed before the call is durable in the index
  boolean flushNow() {
    if (health.isIndexScratch()) {
      return false;
    }
    LogPosition target = startFlush();
    try {
      health.makeRoom(index.figure(KeyValueFigure.BUFFERED_BYTES));
      table.update();
      index.flush();
      health.indexFlushed(true);
      estimateRoom();
      lock.lock();
      try {
        flushed = target;
      } finally {
        lock.unlock();
      }
      return true;
    } catch (KeyValueFault e) {
      if (e.kind() == KeyValueFault.Kind.NO_SPACE) {
        LOG.warn("no space to flush the index: {}", e.getMessage());
        health.faults().index(e);
        health.foundFull();
        health.indexFlushed(false);
      } else {
        health.offline("flush of the index failed", e);
      }
      return false;
    } catch (RuntimeException | Error e) {
      health.offline("flush of the index failed", e);
      throw e;
    }
  }

  private LogPosition startFlush() {
    lock.lock();
    try {
      unflushedBytes = 0;
      return committed;
    } finally {
      lock.unlock();
    }
  }

  /// The thread that flushes.
  BackgroundLoop loop() {
    return loop;
  }
}
