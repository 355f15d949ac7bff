package org.martlet.common.kv;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/// A snapshot with its reads. Its own gate, inside that of the database, keeps its memory during
/// reads.
final class RocksSnapshot implements KeyValueSnapshot {
  private final RocksDB db;
  private final UseGate databaseGate;
  private final UseGate gate;
  private final Set<RocksSnapshot> siblings;
  private final Snapshot snapshot;
  private final RocksReader reader;

  RocksSnapshot(
      RocksDB db,
      Map<KeyValueFamily, ColumnFamilyHandle> handles,
      UseGate databaseGate,
      Set<RocksSnapshot> siblings,
      DeletedRuns runs) {
    this.db = db;
    this.databaseGate = databaseGate;
    this.gate = new UseGate("snapshot", databaseGate);
    this.siblings = siblings;
    this.snapshot = db.getSnapshot();
    this.reader = new RocksReader(db, handles, gate, snapshot, runs);
  }

  @Override
  public byte @Nullable [] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
    return reader.get(family, key);
  }

  @Override
  public List<byte @Nullable []> multiGet(KeyValueFamily family, List<byte[]> keys)
      throws KeyValueFault {
    return reader.multiGet(family, keys);
  }

  @Override
  public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) {
    return reader.cursor(family, range);
  }

  @Override
  public void close() {
    if (databaseGate.tryEnter()) {
      try {
        siblings.remove(this);
        free();
      } finally {
        databaseGate.exit();
      }
    }
  }

  /// Frees native memory, once, when all reads have ended. Also frees its cursors.
  void free() {
    if (gate.close()) {
      reader.free();
      db.releaseSnapshot(snapshot);
      snapshot.close();
    }
  }
}
