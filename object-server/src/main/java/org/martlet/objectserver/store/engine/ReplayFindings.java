package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.volume.RecordLocation;
import org.martlet.objectserver.volume.RescueReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The work that a replay leaves until the device can be written: damaged entries get their loss
/// records, and after a rebuild, lost versions are restored.
///
/// - Bound: [#MAX_KEYS] of each. Reads and scrubbing find further damaged entries, and the next
///   rebuild restores further versions.
/// - Threads: the one that opens the device.
final class ReplayFindings {
  private static final Logger LOG = LoggerFactory.getLogger(ReplayFindings.class);
  private static final int MAX_KEYS = 1 << 18;

  private final Map<ObjectKey, Optional<ObjectPath>> damaged = new HashMap<>();
  private final Map<ObjectKey, LossRestorer.LastEntry> beforeLoss = new HashMap<>();
  private final Map<ObjectKey, RecordLocation> overlooked = new HashMap<>();
  private Optional<Rescue> rescue = Optional.empty();

  /// Opens the reader only when the damaged entries are in quarantine.
  interface Rescue {
    RescueReader open() throws IOException;
  }

  void damaged(ObjectKey key, Optional<ObjectPath> name) {
    if (damaged.size() < MAX_KEYS) {
      damaged.put(key, name);
    }
  }

  /// Notes the last entry of a key before its loss.
  void lost(ObjectKey key, long sequence, RecordLocation at) {
    if (beforeLoss.size() < MAX_KEYS) {
      beforeLoss.put(key, new LossRestorer.LastEntry(sequence, at));
    }
  }

  /// Notes an entry whose change the later entries of its key may lack.
  void overlooked(ObjectKey key, RecordLocation at) {
    if (overlooked.size() < MAX_KEYS) {
      overlooked.put(key, at);
    }
  }

  /// Notes that a later entry has replaced whatever was damaged or lost.
  void replaced(ObjectKey key) {
    damaged.remove(key);
    beforeLoss.remove(key);
  }

  void restoreFrom(Rescue reader) {
    rescue = Optional.of(reader);
  }

  /// Call this when the committer runs. A fault leaves the device as it is.
  ///
  /// @return false if another start may merge overlooked entries that this one could not
  boolean settle(DeviceStore store, ObjectReads reads) {
    try {
      for (var entry : damaged.entrySet()) {
        try {
          reads.open(entry.getKey()).ifPresent(OpenObject::close);
        } catch (StoreFault.Damaged replaced) {
          if (entry.getValue().isPresent()) {
            store.losses().name(entry.getKey(), entry.getValue().get());
          }
        }
      }
      return rescue.isEmpty()
          || new LossRestorer(store, reads, rescue.get().open()).restore(beforeLoss, overlooked);
    } catch (IOException e) {
      LOG.error("the damaged entries of the log cannot be looked at now", e);
      return overlooked.isEmpty();
    }
  }
}
