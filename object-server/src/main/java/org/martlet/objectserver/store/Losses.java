package org.martlet.objectserver.store;

import java.util.List;
import org.martlet.common.model.ObjectPath;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;

/// The loss records of a device: see [org.martlet.common.replication.Loss].
///
/// - Threads: the count never blocks; the others block on the device.
public interface Losses {
  long count();

  /// In the order of their keys.
  List<ObjectRecord> first(int limit) throws StoreFault;

  /// Gives a loss record without a name the one by which somebody has asked for it.
  void name(ObjectKey key, ObjectPath path) throws StoreFault;
}
