package org.martlet.common.kv;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.GetWithMetadataResult;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/// Reads one database, in its newest state or that of a snapshot.
///
/// It remembers its cursors, so that the owner of the native memory can free them first.
final class RocksReader implements KeyValueReader {
  private final RocksDB db;
  private final Map<KeyValueFamily, ColumnFamilyHandle> handles;
  private final UseGate gate;
  private final @Nullable Snapshot snapshot;
  private final DeletedRuns runs;
  private final ReadOptions options = new ReadOptions();
  private final Set<RocksCursor> cursors = ConcurrentHashMap.newKeySet();

  RocksReader(
      RocksDB db,
      Map<KeyValueFamily, ColumnFamilyHandle> handles,
      UseGate gate,
      @Nullable Snapshot snapshot,
      DeletedRuns runs) {
    this.runs = runs;
    this.db = db;
    this.handles = handles;
    this.gate = gate;
    this.snapshot = snapshot;
    if (snapshot != null) {
      options.setSnapshot(snapshot);
    }
  }

  @Override
  public byte @Nullable [] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
    ColumnFamilyHandle handle = handle(family);
    gate.enter();
    try {
      return db.get(handle, options, key);
    } catch (RocksDBException e) {
      throw RocksFaults.of("get", e);
    } finally {
      gate.exit();
    }
  }

  @Override
  public List<byte @Nullable []> multiGet(KeyValueFamily family, List<byte[]> keys)
      throws KeyValueFault {
    ColumnFamilyHandle handle = handle(family);
    gate.enter();
    try {
      if (keys.isEmpty()) {
        return List.of(); // RocksDB's Java takes no empty list
      }
      List<byte @Nullable []> values = new ArrayList<>(keys.size());
      // This call throws if a key cannot be read, whereas multiGetAsList would call that key
      // absent.
      for (GetWithMetadataResult found :
          db.multiGetWithMetadata(options, Collections.nCopies(keys.size(), handle), keys)) {
        values.add(found.value);
      }
      return values;
    } catch (RocksDBException e) {
      throw RocksFaults.of("get of " + keys.size() + " keys", e);
    } finally {
      gate.exit();
    }
  }

  @Override
  public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) {
    ColumnFamilyHandle handle = handle(family);
    gate.enter();
    try {
      RocksCursor cursor =
          new RocksCursor(db, handle, range, snapshot, gate, cursors, runs.watch(family, range));
      cursors.add(cursor);
      return cursor;
    } finally {
      gate.exit();
    }
  }

  /// @throws IllegalArgumentException if the database was not opened with it
  ColumnFamilyHandle handle(KeyValueFamily family) {
    ColumnFamilyHandle handle = handles.get(family);
    if (handle == null) {
      throw new IllegalArgumentException("the database was not opened with " + family);
    }
    return handle;
  }

  /// Frees native memory; no call may be inside the gate any more.
  void free() {
    cursors.forEach(RocksCursor::free);
    options.close();
  }
}
