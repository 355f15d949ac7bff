package org.martlet.objectserver.store.engine;

import org.martlet.common.kv.KeyValueFault;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.store.StoreFault;

/// A read of an open device's index.
interface IndexQuery<T> {
  T ask(ObjectIndex index) throws KeyValueFault;

  /// A fault takes the device offline.
  static <T> T run(DeviceParts parts, IndexQuery<T> query) throws StoreFault {
    parts.health().checkReadable();
    try {
      return query.ask(parts.index());
    } catch (KeyValueFault e) {
      throw ObjectReads.indexFault(parts.health(), e);
    } catch (IllegalStateException e) {
      throw new StoreFault("the device is closed", e);
    }
  }
}
