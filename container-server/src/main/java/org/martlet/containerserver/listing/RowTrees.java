package org.martlet.containerserver.listing;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.Digest;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;

/// A [RowTree] for each of the listings that were compared last, as many as fit into memory.
///
/// With them, two replicas of a large listing find a differing row by reading a few blocks, not the
/// whole listing. After a start, the first comparison reads all of it once. They serve only
/// until the digests of a listing's blocks are stored: see [BlockUpkeep].
///
/// Invariant: commits and the start of reads exclude each other, so that each change is either in
/// the data that was read, or comes after it.
///
/// Threads: any; blocks on the device, but answers from memory while a commit runs.
final class RowTrees {
  /// For all trees: enough for about two and a half million rows with common names, with the
  /// smallest blocks.
  private static final long BYTES_MAX = 2 << 20;

  /// The approximate number of rows to read from one snapshot.
  private static final int READ_ROWS = 50_000;

  /// Held while a commit is being written, however long the disk takes; taken before [#lock].
  private final ReentrantLock writing = new ReentrantLock();

  /// Guards the trees; never held while waiting for a disk.
  private final ReentrantLock lock = new ReentrantLock();

  /// The trees in the order of their last use.
  private final LinkedHashMap<ListingId, Tree> trees = new LinkedHashMap<>();

  private final LongAdder rowsRead = new LongAdder();

  private record Tree(RowTree tree, ReentrantLock reading) {}

  /// Writes a batch.
  interface Write {
    void run() throws KeyValueFault;
  }

  /// Writes the changes of a transaction, and updates the trees.
  ///
  /// @param hasher the committer's own
  void commit(Write write, ListingTransaction done, StateHasher hasher) throws KeyValueFault {
    writing.lock();
    boolean followed = false;
    try {
      write.run();
      follow(done, hasher);
      followed = true;
    } finally {
      if (!followed) {
        forgetAll();
      }
      writing.unlock();
    }
  }

  private void follow(ListingTransaction done, StateHasher hasher) {
    lock.lock();
    try {
      for (RowChange change : done.rowChanges()) {
        Tree known = trees.get(change.listing());
        if (known != null) {
          known.tree.apply(change, hasher);
        }
      }
      done.dropped().forEach(trees::remove);
    } finally {
      lock.unlock();
    }
  }

  private void forgetAll() {
    lock.lock();
    try {
      trees.clear();
    } finally {
      lock.unlock();
    }
  }

  /// A span of a listing in blocks.
  ///
  /// @param edge the least [StateHasher#edge] of the rows that end blocks; the tree may have larger
  ///     blocks
  /// @param end the answer ends there, but not before the first block
  RowBlocks blocks(
      KeyValueStore stored, ListingId id, RowSpan span, int edge, StateHasher hasher, ScanLimit end)
      throws KeyValueFault {
    Tree known = tree(id);
    known.reading.lock();
    try {
      return new Reading(stored, id, span, known.tree, hasher, end).join(span, edge, end);
    } finally {
      known.reading.unlock();
    }
  }

  private Tree tree(ListingId id) {
    lock.lock();
    try {
      Tree known = trees.remove(id);
      Tree tree = known == null ? new Tree(new RowTree(), new ReentrantLock()) : known;
      trees.put(id, tree);
      return tree;
    } finally {
      lock.unlock();
    }
  }

  /// How many rows were read from the device so far, to compute digests.
  long rowsRead() {
    return rowsRead.sum();
  }

  private void makeRoom() {
    long bytes = trees.values().stream().mapToLong(tree -> tree.tree.bytes()).sum();
    while (bytes > BYTES_MAX && trees.size() > 1) {
      bytes -= trees.pollFirstEntry().getValue().tree.bytes();
    }
  }

  /// The answer to one request about one listing.
  private final class Reading implements BlockParts {
    private final KeyValueStore stored;
    private final ListingId id;
    private final RowTree tree;
    private final StateHasher hasher;
    private final ScanLimit end;
    private final String to;
    private String at;

    Reading(
        KeyValueStore stored,
        ListingId id,
        RowSpan span,
        RowTree tree,
        StateHasher hasher,
        ScanLimit end) {
      this.stored = stored;
      this.id = id;
      this.tree = tree;
      this.hasher = hasher;
      this.end = end;
      this.to = RowNames.orPastAll(span.to());
      this.at = span.after();
    }

    @Override
    public Part next() throws KeyValueFault {
      RowTree.Place place = place(at);
      while (place.block().digest() == null) {
        learn(place);
        place = place(at);
      }
      boolean cut = RowNames.compare(to, place.last()) < 0;
      String last = cut ? to : place.last();
      int edge = cut ? 0 : place.block().edge();
      Digest digest = place.block().digest();
      boolean whole = !cut && place.after().equals(at) && digest != null;
      Part part = new Part(last, edge, whole ? digest : part(at, last));
      at = last;
      return part;
    }

    private RowTree.Place place(String after) {
      lock.lock();
      try {
        return tree.blockAfter(after);
      } finally {
        lock.unlock();
      }
    }

    private Digest part(String after, String last) throws KeyValueFault {
      Digest sum = Digest.ZERO;
      try (KeyValueSnapshot snapshot = stored.snapshot();
          RowWalk walk = new RowWalk(snapshot, id, new RowSpan(after, RowNames.orEmpty(last)))) {
        while (walk.next()) {
          sum = sum.xor(hasher.row(id, walk.name(), walk.value()));
          end.looked();
          rowsRead.increment();
        }
      }
      return sum;
    }

    /// Reads a block with an unknown digest, or its beginning.
    private void learn(RowTree.Place place) throws KeyValueFault {
      KeyValueSnapshot now = begin();
      Map<String, RowTree.Block> read = new LinkedHashMap<>();
      String reach = place.after();
      try (KeyValueSnapshot snapshot = now) {
        reach = read(snapshot, place, read);
      } finally {
        lock.lock();
        try {
          tree.learn(place.after(), reach, read, hasher);
          tree.shrinkTo(BYTES_MAX / 2);
          makeRoom();
        } finally {
          lock.unlock();
        }
      }
    }

    /// Takes a snapshot between two commits, so that no commit is missed.
    private KeyValueSnapshot begin() throws KeyValueFault {
      writing.lock();
      try {
        KeyValueSnapshot now = stored.snapshot();
        lock.lock();
        try {
          tree.beginReading();
        } finally {
          lock.unlock();
        }
        return now;
      } finally {
        writing.unlock();
      }
    }

    /// @return the last name of the last complete block
    private String read(
        KeyValueSnapshot snapshot, RowTree.Place place, Map<String, RowTree.Block> read)
        throws KeyValueFault {
      RowSpan span = new RowSpan(place.after(), RowNames.orEmpty(place.last()));
      Digest sum = Digest.ZERO;
      int rows = 0;
      try (RowWalk walk = new RowWalk(snapshot, id, span)) {
        while (walk.next()) {
          String name = walk.name();
          sum = sum.xor(hasher.row(id, name, walk.value()));
          end.looked();
          rowsRead.increment();
          rows++;
          int edge = hasher.edge(id, name);
          if (edge >= tree.edge() && !name.equals(place.last())) {
            read.put(name, new RowTree.Block(edge, sum));
            sum = Digest.ZERO;
            if (rows >= READ_ROWS) {
              return name;
            }
          }
        }
      }
      read.put(place.last(), new RowTree.Block(place.block().edge(), sum));
      return place.last();
    }
  }
}
