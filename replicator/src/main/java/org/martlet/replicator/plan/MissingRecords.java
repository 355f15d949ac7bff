package org.martlet.replicator.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.ring.RingDevice;

/// The records that other primaries have and the local device lacks, as one pass finds them. A
/// device may vote on exclusive writes only once it lacks nothing.
///
/// - Bound: [#MOST] records. If more are missing, others must fill the device first, and the pass
///   need not look any further.
/// - Threads: any; nothing blocks.
public final class MissingRecords {
  static final int MOST = 1_000;

  /// @param entry with its sequence on that peer
  private record Holding(RingDevice peer, RecordEntry entry) {}

  private final Map<RecordEntry, Holding> found = new LinkedHashMap<>();
  private boolean wanted;
  private boolean hasOutdated;

  /// @param wanted whether the pass must find out if the device lacks something
  public MissingRecords(boolean wanted) {
    this.wanted = wanted;
  }

  /// Whether the pass should look for more. At its end, this means that [#byPeer] is complete.
  public synchronized boolean isWanted() {
    return wanted;
  }

  public synchronized void add(
      RingDevice peer, List<RecordEntry> entries, Comparator<RingDevice> nearestFirst) {
    for (RecordEntry entry : entries) {
      if (wanted) {
        // Sequences differ between devices that have the same.
        found.merge(
            new RecordEntry(entry.name(), entry.clocks(), 0),
            new Holding(peer, entry),
            BinaryOperator.minBy(Comparator.comparing(Holding::peer, nearestFirst)));
        wanted = found.size() <= MOST;
      }
    }
    if (!wanted) {
      found.clear();
    }
  }

  /// Notes that the device has an earlier state of a missing record.
  public synchronized void noteOutdated() {
    hasOutdated = true;
  }

  public synchronized boolean hasOutdated() {
    return hasOutdated;
  }

  /// The missing records, each with the nearest of the devices that have it.
  public synchronized Map<RingDevice, List<RecordEntry>> byPeer() {
    Map<RingDevice, List<RecordEntry>> byPeer = new LinkedHashMap<>();
    for (Holding one : found.values()) {
      byPeer.computeIfAbsent(one.peer, each -> new ArrayList<>()).add(one.entry);
    }
    return byPeer;
  }
}
