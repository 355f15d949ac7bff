package org.martlet.objectserver.store.engine;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.martlet.common.disk.DiskOutOfHandles;
import org.martlet.objectserver.volume.BlobFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the blob files that commits have made superfluous. A file system needs up to a second
/// for a file of some gigabytes, and the device's other changes must not wait for that.
///
/// - Bound: [#MAX_WAITING] files wait. The caller deletes further ones itself, so a device accepts
///   deletions no faster than it frees their space.
/// - Durability: none is needed. The next start removes files that a crash has left.
/// - Threads: one of its own deletes; only the committer calls [#remove].
final class BlobRemover {
  static final int MAX_WAITING = 256;

  private static final Logger LOG = LoggerFactory.getLogger(BlobRemover.class);

  /// The loop is woken when there is work.
  private static final Duration NO_INTERVAL = Duration.ofDays(1);

  private final BlobFiles blobs;
  private final DeviceHealth health;
  private final BackgroundLoop loop;

  /// An id stays here until its file is gone.
  private final Set<Long> waiting = new ConcurrentSkipListSet<>();

  /// @param name of the thread
  BlobRemover(String name, BlobFiles blobs, DeviceHealth health) {
    this.blobs = blobs;
    this.health = health;
    this.loop = new BackgroundLoop(name, NO_INTERVAL, this::removeWaiting);
  }

  BackgroundLoop loop() {
    return loop;
  }

  /// Deletes files soon. Nothing may refer to them, now or later.
  void remove(List<Long> ids) {
    if (ids.isEmpty()) {
      return;
    }
    int room = Math.min(ids.size(), MAX_WAITING - waiting.size());
    ids.subList(room, ids.size()).forEach(this::delete);
    waiting.addAll(ids.subList(0, room));
    loop.wake();
  }

  List<Long> waiting() {
    return List.copyOf(waiting);
  }

  boolean isWaiting(long id) {
    return waiting.contains(id);
  }

  /// Deletes the waiting files now, on the caller's thread.
  synchronized void removeWaiting() {
    for (Iterator<Long> ids = waiting.iterator(); ids.hasNext(); ) {
      delete(ids.next());
      ids.remove();
    }
  }

  private void delete(long id) {
    if (health.isOver()) {
      return;
    }
    DeviceHealth.Watch watch = health.watch();
    try {
      blobs.delete(id);
    } catch (DiskOutOfHandles e) {
      LOG.warn("blob {} stays until the next audit", id, e);
    } catch (Throwable e) {
      health.offline("removing files failed", e);
    } finally {
      watch.end();
    }
  }
}
