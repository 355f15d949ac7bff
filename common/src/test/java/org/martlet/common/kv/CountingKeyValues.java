package org.martlet.common.kv;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicLong;

/// Databases that count the entries that are read from them, outside of snapshots.
public final class CountingKeyValues extends ForwardingStore {
  private final KeyValueStore store;
  private final AtomicLong read;

  private CountingKeyValues(KeyValueStore store, AtomicLong read) {
    this.store = store;
    this.read = read;
  }

  public static KeyValueOpener of(KeyValueOpener inner, AtomicLong read) {
    return (directory, families, log) ->
        new CountingKeyValues(inner.open(directory, families, log), read);
  }

  @Override
  protected KeyValueStore delegate() {
    return store;
  }

  @Override
  public byte[] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
    read.incrementAndGet();
    return store.get(family, key);
  }

  @Override
  public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
    KeyValueCursor cursor = store.cursor(family, range);
    return (KeyValueCursor)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {KeyValueCursor.class},
            (proxy, method, arguments) -> {
              Object result = method.invoke(cursor, arguments);
              if (Boolean.TRUE.equals(result) && !method.getName().equals("isValid")) {
                read.incrementAndGet();
              }
              return result;
            });
  }
}
