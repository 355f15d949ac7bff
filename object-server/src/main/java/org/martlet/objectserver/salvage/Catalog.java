package org.martlet.objectserver.salvage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.objectserver.index.EntryCodec;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;

/// The names and records of several devices, in a scratch database. So memory does not grow with
/// the number of names, and a name is found without the cluster's hash suffix.
///
/// - Threads: one; blocks.
public final class Catalog implements AutoCloseable {
  /// From a hash, the number of a device, a place in its log and a key to the entry.
  private static final KeyValueFamily ENTRIES = KeyValueFamily.forScansAndProbes("entries");

  private static final KeyValueFamily HASHES_BY_PATH = KeyValueFamily.forScans("hashes");
  private static final KeyValueFamily NAMED_HASHES = KeyValueFamily.forProbes("named");
  private static final int KEY_AT = ObjectHash.BYTES + 2 * Integer.BYTES + Long.BYTES;

  /// Receives names or hashes.
  public interface Visitor<T> {
    void visit(T found) throws IOException;
  }

  private final KeyValueEngine engine;
  private final KeyValueStore store;
  private final List<SalvagedDevice> devices = new ArrayList<>();

  /// @param scratch a new directory, which the caller removes
  public Catalog(KeyValueEngine engine, Path scratch) throws IOException {
    this.engine = engine;
    this.store = engine.open(scratch, List.of(ENTRIES, HASHES_BY_PATH, NAMED_HASHES));
  }

  /// Reads the heads of all records of a device, which must stay open.
  public void add(SalvagedDevice device) throws IOException {
    int number = devices.size();
    devices.add(device);
    device.scan(
        engine::openReadOnly,
        new SalvagedDevice.Findings() {
          @Override
          public void entry(ObjectKey key, IndexEntry entry) throws IOException {
            if (key.facet() == Facet.OWN
                || key.facet() == Facet.VERSION
                || key.facet() == Facet.CHOICE) {
              keep(number, key, entry);
            }
          }

          @Override
          public void name(ObjectRecord record) throws IOException {
            if (record.path().equals(LossRecords.UNNAMED)) {
              return;
            }
            byte[] hash = record.key().hash().bytes();
            store.write(
                store
                    .newBatch()
                    .put(HASHES_BY_PATH, bytes(record.path().toString()), hash)
                    .put(NAMED_HASHES, hash, new byte[0]),
                WriteMode.NO_LOG);
          }
        });
  }

  private void keep(int device, ObjectKey key, IndexEntry entry) throws IOException {
    ByteBuffer place =
        ByteBuffer.allocate(KEY_AT + key.bytes()).put(key.hash().bytes()).putInt(device);
    key.write(place.putInt(entry.record().volume()).putLong(entry.record().offset()));
    store.write(
        store.newBatch().put(ENTRIES, place.array(), EntryCodec.encode(entry)), WriteMode.NO_LOG);
  }

  /// The versions of a name that have a body, or had one that is lost.
  public List<SalvagedVersion> versions(ObjectPath path) throws IOException {
    byte[] hash = store.get(HASHES_BY_PATH, bytes(path.toString()));
    return hash == null ? List.of() : versions(hash);
  }

  private List<SalvagedVersion> versions(byte[] hash) throws IOException {
    List<Replica> replicas = new ArrayList<>();
    try (KeyValueCursor cursor = store.cursor(ENTRIES, KeyRange.startingWith(hash))) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        ByteBuffer place = ByteBuffer.wrap(cursor.key()).position(ObjectHash.BYTES);
        replicas.add(
            new Replica(
                devices.get(place.getInt()),
                ObjectKey.read(place.position(KEY_AT)),
                EntryCodec.decode(cursor.value())));
      }
    }
    return new NameRecords(replicas).versions();
  }

  /// Visits the names that begin so, also deleted ones, in the order of listings.
  public void forEachName(String prefix, Visitor<ObjectPath> visitor) throws IOException {
    try (KeyValueCursor cursor =
        store.cursor(HASHES_BY_PATH, KeyRange.startingWith(bytes(prefix)))) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        visitor.visit(path(cursor.key()));
      }
    }
  }

  /// Visits all names, each after those that begin with it.
  public void forEachNameBackwards(Visitor<ObjectPath> visitor) throws IOException {
    try (KeyValueCursor cursor = store.cursor(HASHES_BY_PATH, KeyRange.all())) {
      for (boolean on = cursor.last(); on; on = cursor.previous()) {
        visitor.visit(path(cursor.key()));
      }
    }
  }

  /// Visits the objects whose names no device has any more.
  public void forEachUnnamed(Visitor<ObjectHash> visitor) throws IOException {
    try (KeyValueCursor cursor = store.cursor(ENTRIES, KeyRange.all())) {
      byte[] last = {};
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        byte[] hash = Arrays.copyOf(cursor.key(), ObjectHash.BYTES);
        if (!Arrays.equals(hash, last)
            && store.get(NAMED_HASHES, hash) == null
            && !versions(hash).isEmpty()) {
          visitor.visit(ObjectHash.of(hash));
        }
        last = hash;
      }
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static ObjectPath path(byte[] key) {
    return ObjectPath.parseObject(new String(key, StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    store.close();
  }
}
