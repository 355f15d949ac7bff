package org.martlet.objectserver.store.engine;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.model.ObjectHash;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.StoreFault;

/// All that a device holds.
final class Everything {
  private static final ObjectHash FIRST = new ObjectHash(0, 0);
  private static final ObjectHash LAST = new ObjectHash(-1, -1);

  private Everything() {}

  static List<IndexedObject> of(DeviceStore store) throws StoreFault {
    List<IndexedObject> all = new ArrayList<>();
    for (int policy : store.policies()) {
      all.addAll(store.list(policy, FIRST, LAST, Integer.MAX_VALUE));
    }
    return all;
  }

  /// All records but the loss records.
  static List<IndexedObject> sound(DeviceStore store) throws StoreFault {
    return of(store).stream().filter(object -> object.clocks().loss().isEmpty()).toList();
  }
}
