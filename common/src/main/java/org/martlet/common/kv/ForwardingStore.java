package org.martlet.common.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A database that passes every call on to another one. Subclasses override what they change.
public abstract class ForwardingStore implements KeyValueStore {
  /// The other database; asked for in each call.
  protected abstract KeyValueStore delegate();

  @Override
  public KeyValueBatch newBatch() {
    return delegate().newBatch();
  }

  @Override
  public void write(KeyValueBatch batch, WriteMode mode) throws KeyValueFault {
    delegate().write(batch, mode);
  }

  @Override
  public byte @Nullable [] get(KeyValueFamily family, byte[] key) throws KeyValueFault {
    return delegate().get(family, key);
  }

  @Override
  public List<byte @Nullable []> multiGet(KeyValueFamily family, List<byte[]> keys)
      throws KeyValueFault {
    return delegate().multiGet(family, keys);
  }

  @Override
  public KeyValueCursor cursor(KeyValueFamily family, KeyRange range) throws KeyValueFault {
    return delegate().cursor(family, range);
  }

  @Override
  public KeyValueSnapshot snapshot() throws KeyValueFault {
    return delegate().snapshot();
  }

  @Override
  public void sync() throws KeyValueFault {
    delegate().sync();
  }

  @Override
  public void flush() throws KeyValueFault {
    delegate().flush();
  }

  @Override
  public long approximateBytes(KeyValueFamily family, KeyRange range) throws KeyValueFault {
    return delegate().approximateBytes(family, range);
  }

  @Override
  public long missesOfThread() {
    return delegate().missesOfThread();
  }

  @Override
  public long figure(KeyValueFigure figure) throws KeyValueFault {
    return delegate().figure(figure);
  }

  @Override
  public void compact(KeyValueFamily family, KeyRange range) throws KeyValueFault {
    delegate().compact(family, range);
  }

  @Override
  public void compactFully() throws KeyValueFault {
    delegate().compactFully();
  }

  @Override
  public void close() {
    delegate().close();
  }
}
