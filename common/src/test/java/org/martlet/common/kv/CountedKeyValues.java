package org.martlet.common.kv;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Databases that count what is looked at: each key that is asked for, and each entry that a
/// cursor comes to.
///
/// Threads: any.
public final class CountedKeyValues implements KeyValueOpener {
  private final KeyValueOpener inner;
  private final AtomicLong looks = new AtomicLong();

  public CountedKeyValues(KeyValueOpener inner) {
    this.inner = inner;
  }

  /// How many there were since the last call.
  public long takeLooks() {
    return looks.getAndSet(0);
  }

  @Override
  public KeyValueStore open(Path directory, List<KeyValueFamily> families, LogUse log)
      throws KeyValueFault {
    return new Store(inner.open(directory, families, log));
  }

  private final class Reader implements KeyValueReader {
    private final KeyValueReader reader;

    Reader(KeyValueReader reader) {
      this.reader = reader;
    }

    @Override
    public byte[] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
      looks.incrementAndGet();
      return reader.get(family, key);
    }

    @Override
    public List<byte[]> multiGet(KeyValueFamily family, List<byte[]> keys) throws KeyValueFault {
      looks.addAndGet(keys.size());
      return reader.multiGet(family, keys);
    }

    @Override
    public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
      return new Cursor(reader.cursor(family, range));
    }
  }

  private final class Store extends ForwardingStore {
    private final KeyValueStore store;
    private final Reader reader;

    Store(KeyValueStore store) {
      this.store = store;
      this.reader = new Reader(store);
    }

    @Override
    protected KeyValueStore delegate() {
      return store;
    }

    @Override
    public byte[] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
      return reader.get(family, key);
    }

    @Override
    public List<byte[]> multiGet(KeyValueFamily family, List<byte[]> keys) throws KeyValueFault {
      return reader.multiGet(family, keys);
    }

    @Override
    public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
      return reader.cursor(family, range);
    }

    @Override
    public KeyValueSnapshot snapshot() throws KeyValueFault {
      return new Snapshot(store.snapshot());
    }
  }

  private final class Snapshot implements KeyValueSnapshot {
    private final KeyValueSnapshot snapshot;
    private final Reader reader;

    Snapshot(KeyValueSnapshot snapshot) {
      this.snapshot = snapshot;
      this.reader = new Reader(snapshot);
    }

    @Override
    public byte[] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
      return reader.get(family, key);
    }

    @Override
    public List<byte[]> multiGet(KeyValueFamily family, List<byte[]> keys) throws KeyValueFault {
      return reader.multiGet(family, keys);
    }

    @Override
    public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
      return reader.cursor(family, range);
    }

    @Override
    public void close() {
      snapshot.close();
    }
  }

  private final class Cursor implements KeyValueCursor {
    private final KeyValueCursor cursor;

    Cursor(KeyValueCursor cursor) {
      this.cursor = cursor;
    }

    private boolean counted(boolean isAtEntry) {
      looks.addAndGet(isAtEntry ? 1 : 0);
      return isAtEntry;
    }

    @Override
    public boolean first() throws KeyValueFault {
      return counted(cursor.first());
    }

    @Override
    public boolean last() throws KeyValueFault {
      return counted(cursor.last());
    }

    @Override
    public boolean seek(byte[] key) throws KeyValueFault {
      return counted(cursor.seek(key));
    }

    @Override
    public boolean seekBack(byte[] key) throws KeyValueFault {
      return counted(cursor.seekBack(key));
    }

    @Override
    public boolean next() throws KeyValueFault {
      return counted(cursor.next());
    }

    @Override
    public boolean previous() throws KeyValueFault {
      return counted(cursor.previous());
    }

    @Override
    public boolean isValid() {
      return cursor.isValid();
    }

    @Override
    public byte[] key() {
      return cursor.key();
    }

    @Override
    public byte[] value() {
      return cursor.value();
    }

    @Override
    public void close() {
      cursor.close();
    }
  }
}
