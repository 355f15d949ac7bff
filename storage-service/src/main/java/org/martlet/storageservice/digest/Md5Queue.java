package org.martlet.storageservice.digest;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The slabs that wait to be hashed, and the rule for which of them are hashed next, and together.
///
/// Slabs wait until their body is *due*: it has a good part of its window, or its request waits.
/// Then all of them are hashed, and those of other bodies ride along in the free lanes. So lanes
/// fill without a timer, and a worker is woken once for many slabs.
///
/// - Bounds: [#WINDOW] slabs for a body; [#TOTAL] for all, and one more for each.
/// - Threads: not safe.
final class Md5Queue {
  static final int WINDOW = 32;
  static final int TOTAL = 256;

  /// Alone, a body gains nothing by waiting, except for fewer changes of thread.
  private static final int DUE_ALONE = 8;

  /// One body.
  static final class Entry {
    private final Md5State state;
    private final ArrayDeque<byte[]> slabs = new ArrayDeque<>();
    private boolean isDue;
    private boolean isTaken;
    private boolean isClosed;

    private Entry(Md5State state) {
      this.state = state;
    }

    Md5State state() {
      return state;
    }

    /// Whether all its slabs are hashed.
    boolean isDrained() {
      return slabs.isEmpty() && !isTaken;
    }

    private boolean isInLanes() {
      return state instanceof LaneMd5;
    }
  }

  /// A slab of each of these bodies. If there are several, all have a [LaneMd5].
  record Run(List<Entry> entries, List<byte[]> slabs) {}

  /// Bodies with slabs that no worker has, the one that was served last at the end.
  private final Set<Entry> waiting = new LinkedHashSet<>();

  private int open;
  private int openInLanes;
  private int runsInLanes;
  private int slabs;

  /// The number of bodies.
  int open() {
    return open;
  }

  Entry open(Md5State state) {
    Entry entry = new Entry(state);
    open++;
    openInLanes += entry.isInLanes() ? 1 : 0;
    return entry;
  }

  void close(Entry entry) {
    if (!entry.isClosed) {
      entry.isClosed = true;
      open--;
      openInLanes -= entry.isInLanes() ? 1 : 0;
      slabs -= entry.slabs.size();
      entry.slabs.clear();
      waiting.remove(entry);
    }
  }

  void add(Entry entry, byte[] slab) {
    entry.slabs.add(slab);
    slabs++;
    entry.isDue |= entry.slabs.size() >= (entry.isInLanes() ? WINDOW * 3 / 4 : DUE_ALONE);
    if (!entry.isTaken) {
      waiting.add(entry);
    }
  }

  boolean isFull(Entry entry) {
    return entry.slabs.size() >= WINDOW || (slabs >= TOTAL && !entry.slabs.isEmpty());
  }

  /// Whether a body that was full should go on. It waits longer than it must, to be woken seldom.
  boolean hasRoomAgain(Entry entry) {
    return entry.slabs.size() <= WINDOW / 2 && !isFull(entry);
  }

  /// Its request waits.
  void hurry(Entry entry) {
    entry.isDue = !entry.slabs.isEmpty();
  }

  /// Whether [#take] would return work.
  boolean hasWork(int lanes) {
    return waiting.stream().anyMatch(entry -> mayLead(entry, lanes));
  }

  /// Bodies that stand still must not keep the room of all others. And two half-empty runs at a
  /// time cost twice as much as a full one.
  private boolean mayLead(Entry entry, int lanes) {
    return (entry.isDue || slabs > TOTAL * 3 / 4)
        && (!entry.isInLanes() || runsInLanes * lanes < openInLanes);
  }

  /// The next work; without entries if nothing is due.
  Run take(int lanes) {
    List<Entry> entries = new ArrayList<>(lanes);
    waiting.stream().filter(entry -> mayLead(entry, lanes)).findFirst().ifPresent(entries::add);
    entries.forEach(waiting::remove);
    if (!entries.isEmpty() && entries.getFirst().isInLanes()) {
      runsInLanes++;
      for (Iterator<Entry> others = waiting.iterator();
          others.hasNext() && entries.size() < lanes; ) {
        Entry other = others.next();
        if (other.isInLanes()) {
          entries.add(other);
          others.remove();
        }
      }
    }
    List<byte[]> taken = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      entry.isTaken = true;
      taken.add(entry.slabs.remove());
    }
    slabs -= taken.size();
    return new Run(entries, taken);
  }

  void done(Run run) {
    runsInLanes -= run.entries().getFirst().isInLanes() ? 1 : 0;
    for (Entry entry : run.entries()) {
      entry.isTaken = false;
      if (entry.slabs.isEmpty()) {
        entry.isDue = false;
      } else {
        waiting.add(entry);
      }
    }
  }
}
