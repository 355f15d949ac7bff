package org.martlet.objectserver.server.device;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.StoreFault;

/// The records that a device has lost to damage, until a replica or a client replaces them. They
/// are kept in memory, so that requests for other names cost nothing.
///
/// - Bounds: remembers at most [#MAX_NAMES] names. Beyond that it forgets all of them.
/// - Threads: any; only [#closeFilled] blocks.
public final class Gaps {
  private static final int MAX_NAMES = 100_000;

  /// By the key of the name's own record.
  private final ConcurrentHashMap<ObjectKey, Set<ObjectKey>> lost = new ConcurrentHashMap<>();

  /// Entries of the queue leave no gap: they are no part of an object's state.
  public void add(ObjectKey record) {
    if (record.facet().isQueued()) {
      return;
    }
    if (lost.size() >= MAX_NAMES) {
      lost.clear();
    }
    lost.merge(
        record.own(),
        Set.of(record),
        (old, one) -> Stream.concat(old.stream(), one.stream()).collect(Collectors.toSet()));
  }

  /// Whether any record of this name is lost.
  public boolean concern(ObjectKey name) {
    return !lost.isEmpty() && lost.containsKey(name.own());
  }

  /// Forgets the gaps of a name if the device has all those records again.
  public void closeFilled(ObjectKey name, DeviceStore store) throws StoreFault {
    Set<ObjectKey> records = lost.getOrDefault(name.own(), Set.of());
    for (ObjectKey record : records) {
      if (store.lookup(record).isEmpty()) {
        return;
      }
    }
    lost.remove(name.own(), records);
  }
}
