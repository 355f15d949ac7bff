package org.martlet.objectserver.index;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.Digest;
import org.martlet.objectserver.state.ObjectKey;

/// Keeps the digests of partitions that were asked for, and adds each change to them. So the leaves
/// are summed up once after a start, and not for each question.
///
/// - Invariant: a table is the XOR of a snapshot and of all changes after it. The lock makes a
///   write and its addition one step, so each change is in exactly one of the two.
/// - Bound: [#TABLES] tables of [#PARTITIONS] digests. Larger ones are summed up each time.
/// - Threads: any platform thread.
final class RootCache {
  private static final int TABLES = 16;
  private static final int PARTITIONS = 16_384;

  /// What a record that comes or goes adds to its digests.
  record Change(ObjectKey key, Digest value) {}

  /// Writes a batch of the index.
  interface Write {
    void run() throws KeyValueFault;
  }

  /// Sums up the leaves of a snapshot, by partition.
  interface Sum {
    SortedMap<Integer, Digest> of(KeyValueReader snapshot) throws KeyValueFault;
  }

  private record Name(int policy, int partPower) {}

  private static final class Table {
    private final SortedMap<Integer, Digest> roots = new TreeMap<>();

    /// Whether it has its snapshot, too.
    private boolean isWhole;

    void add(int partition, Digest value) {
      if (roots.merge(partition, value, Digest::xor).equals(Digest.ZERO)) {
        roots.remove(partition);
      }
    }
  }

  private final KeyValueStore store;
  private final LinkedHashMap<Name, Table> tables = new LinkedHashMap<>();

  RootCache(KeyValueStore store) {
    this.store = store;
  }

  /// The digests of the partitions that are not empty, all from the same moment.
  SortedMap<Integer, Digest> roots(int policy, int partPower, Sum sum) throws KeyValueFault {
    Name name = new Name(policy, partPower);
    Table table = new Table();
    KeyValueSnapshot snapshot;
    synchronized (this) {
      Table known = tables.get(name);
      if (known != null && known.isWhole) {
        return new TreeMap<>(known.roots);
      }
      snapshot = store.snapshot();
      if (tables.putIfAbsent(name, table) == null && tables.size() > TABLES) {
        tables.pollFirstEntry();
      }
    }
    try (snapshot) {
      SortedMap<Integer, Digest> found = sum.of(snapshot);
      complete(table, found);
      return found;
    } finally {
      dropUnlessWhole(name, table);
    }
  }

  private synchronized void complete(Table table, SortedMap<Integer, Digest> snapshot) {
    if (snapshot.size() <= PARTITIONS) {
      snapshot.forEach(table::add);
      table.isWhole = true;
    }
  }

  private synchronized void dropUnlessWhole(Name name, Table table) {
    if (!table.isWhole) {
      tables.remove(name, table);
    }
  }

  /// Changes the index and the tables. After a fault, neither has changed.
  synchronized void write(Write write, List<Change> changes) throws KeyValueFault {
    write.run();
    tables.forEach(
        (name, table) -> {
          for (Change change : changes) {
            if (change.key().policy() == name.policy()) {
              table.add(LeafForm.leafOf(change.key().hash(), name.partPower()), change.value());
            }
          }
        });
    tables.values().removeIf(table -> table.roots.size() > PARTITIONS);
  }

  /// The share of all partitions in which a policy has records here; 1 if that is not known.
  synchronized double shareHeld(int policy) {
    return tables.entrySet().stream()
        .filter(each -> each.getKey().policy() == policy && each.getValue().isWhole)
        .mapToDouble(
            each -> Math.scalb(1.0 * each.getValue().roots.size(), -each.getKey().partPower()))
        .filter(share -> share > 0)
        .max()
        .orElse(1);
  }

  /// The leaves were made anew.
  synchronized void clear() {
    tables.clear();
  }
}
