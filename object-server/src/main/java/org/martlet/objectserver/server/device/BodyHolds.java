package org.martlet.objectserver.server.device;

import com.google.common.base.Ticker;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;

/// The coded bodies that readers still need on one device.
///
/// Holds are in memory. Where one may be missing, everything counts as held for the time of grace:
/// after the start, and after a hold that found no room.
///
/// - Threads: any; does not block.
public final class BodyHolds {
  static final int LIMIT = 20_000;

  private final Ticker ticker;
  private final long graceNanos;

  /// When each body was last held, oldest first.
  private final LinkedHashMap<BodyName, Long> held = new LinkedHashMap<>();

  /// Has at most one entry for each running request.
  private final ListMultimap<BodyName, Integer> indexesBeingRead = ArrayListMultimap.create();

  private long allHeld;

  public BodyHolds(Ticker ticker, Duration grace) {
    this.ticker = ticker;
    this.graceNanos = grace.toNanos();
    this.allHeld = ticker.read();
  }

  public synchronized void hold(BodyName body) {
    forgetEnded();
    if (held.size() < LIMIT || held.containsKey(body)) {
      held.putLast(body, ticker.read());
    } else {
      allHeld = ticker.read();
    }
  }

  public synchronized boolean isHeld(BodyName body) {
    forgetEnded();
    return !hasEnded(allHeld) || held.containsKey(body) || indexesBeingRead.containsKey(body);
  }

  public synchronized void beginRead(FragmentName fragment) {
    indexesBeingRead.put(fragment.body(), fragment.index());
  }

  public synchronized void endRead(FragmentName fragment) {
    indexesBeingRead.remove(fragment.body(), fragment.index());
  }

  public synchronized boolean isRead(FragmentName fragment) {
    return indexesBeingRead.containsEntry(fragment.body(), fragment.index());
  }

  private void forgetEnded() {
    while (!held.isEmpty() && hasEnded(held.firstEntry().getValue())) {
      held.pollFirstEntry();
    }
  }

  private boolean hasEnded(long since) {
    return ticker.read() - since >= graceNanos;
  }
}
