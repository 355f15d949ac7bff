package org.martlet.objectserver.outbox;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.martlet.common.ownrows.LoggedRow;
import org.martlet.common.ownrows.OwnLogs;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.RecoveryReport;

/// The logs of an object server's devices. Objects and listings of a device are opened
/// independently, so the listings may have to wait for their log, but never for another device's.
///
/// - Threads: any; only [#replay] blocks.
public final class DeviceLogs implements OwnLogs {
  private record Log(DeviceStore store, boolean isWhole) {}

  private final Duration patience;
  private final Map<String, Log> open = new HashMap<>();
  private final Set<String> opening = new HashSet<>();
  private boolean cancelled;

  /// @param patience how long to wait for a device that nobody has begun to open
  public DeviceLogs(Duration patience) {
    this.patience = patience;
  }

  /// Call [#opened] or [#closed] afterwards.
  public synchronized void opening(String device) {
    open.remove(device);
    opening.add(device);
  }

  public synchronized void opened(String device, DeviceStore store, RecoveryReport recovery) {
    opening.remove(device);
    open.put(device, new Log(store, !recovery.mayHaveLostRecords()));
    notifyAll();
  }

  public synchronized void closed(String device) {
    opening.remove(device);
    open.remove(device);
    notifyAll();
  }

  /// The object server stops, or does not start. Listings that wait stay closed, and as they are.
  public synchronized void cancel() {
    cancelled = true;
    notifyAll();
  }

  @Override
  public boolean replay(String device, long from, Consumer<List<LoggedRow>> pages) {
    Optional<Log> log = await(device);
    return log.isPresent() && DueRows.replay(log.get().store(), from, pages) && log.get().isWhole();
  }

  private synchronized Optional<Log> await(String device) {
    long until = System.nanoTime() + patience.toNanos();
    while (!open.containsKey(device)) {
      long left = opening.contains(device) ? Long.MAX_VALUE : until - System.nanoTime();
      if (cancelled) {
        throw new CancellationException("the object server does not run");
      }
      if (left <= 0) {
        return Optional.empty();
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CancellationException("the server stops");
      }
    }
    return Optional.ofNullable(open.get(device));
  }
}
