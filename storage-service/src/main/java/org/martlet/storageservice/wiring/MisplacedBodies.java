package org.martlet.storageservice.wiring;

import java.util.function.BiConsumer;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// Passes on that a body is not stored where it belongs. The jobs that move such bodies store their
/// state with the storage service, so they can only listen once that is open.
///
/// - Threads: any.
public final class MisplacedBodies {
  private volatile BiConsumer<ObjectPath, Timestamp> listener = (object, written) -> {};

  /// Call it before the first write.
  ///
  /// @param listener gets an object or a part, and its date
  public void listen(BiConsumer<ObjectPath, Timestamp> listener) {
    this.listener = listener;
  }

  void report(ObjectPath object, Timestamp written) {
    listener.accept(object, written);
  }
}
