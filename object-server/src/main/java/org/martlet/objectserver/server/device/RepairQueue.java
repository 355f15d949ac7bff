package org.martlet.objectserver.server.device;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.martlet.common.replication.Repairs.Reason;
import org.martlet.objectserver.state.ObjectKey;

/// Objects of a device that are known to need a repair, so that the replicator repairs them at
/// once. This is only a hint, because a replication pass finds all of them. So the queue is in
/// memory, bounded, and lost with the process.
///
/// Invariant: each object is in the queue at most once. The exception is an object whose entry was
/// handed out: a later note makes a new entry, which stays when the first one is confirmed.
///
/// - Threads: any; does not block.
public final class RepairQueue {
  static final int LIMIT = 20_000;

  /// @param id grows, even after a restart of the server
  /// @param recorded whether a damaged record has left another in its place
  public record Repair(long id, ObjectKey key, Reason reason, boolean recorded) {}

  private final TreeMap<Long, Repair> waiting = new TreeMap<>();
  private final Map<ObjectKey, Repair> newest = new HashMap<>();
  private long nextId;
  private long handedOut;
  private long dropped;
  private long changes;

  /// @param millis the present time, so that ids are greater than those of earlier starts
  public RepairQueue(long millis) {
    this.nextId = Math.max(1, millis) << 10;
    this.handedOut = nextId - 1;
  }

  public void add(ObjectKey key, Reason reason) {
    add(key, reason, false);
  }

  /// @param recorded see [Repair]; the last word counts
  public void addDamaged(ObjectKey key, boolean recorded) {
    add(key, Reason.DAMAGED, recorded);
  }

  private synchronized void add(ObjectKey key, Reason reason, boolean recorded) {
    changes++;
    Repair known = newest.get(key);
    if (known != null && known.id() > handedOut) {
      if (known.reason().compareTo(reason) <= 0) {
        put(new Repair(known.id(), key, reason, recorded));
      }
      return;
    }
    if (waiting.size() >= LIMIT) {
      dropped++;
      return;
    }
    put(new Repair(nextId++, key, reason, recorded));
  }

  private void put(Repair repair) {
    waiting.put(repair.id(), repair);
    newest.put(repair.key(), repair);
  }

  /// The oldest entries after an id. That entry and all before it are done, and are forgotten.
  ///
  /// @param after 0 to begin at the oldest
  public synchronized List<Repair> after(long after, int limit) {
    Iterator<Repair> done = waiting.headMap(after, true).values().iterator();
    while (done.hasNext()) {
      Repair repair = done.next();
      newest.remove(repair.key(), repair);
      done.remove();
    }
    List<Repair> page = new ArrayList<>();
    for (Repair repair : waiting.values()) {
      if (page.size() == limit) {
        break;
      }
      page.add(repair);
      handedOut = Math.max(handedOut, repair.id());
    }
    return page;
  }

  /// Grows with each note.
  public synchronized long changes() {
    return changes;
  }

  public synchronized int size() {
    return waiting.size();
  }

  /// How many entries were dropped because the queue was full.
  public synchronized long dropped() {
    return dropped;
  }
}
