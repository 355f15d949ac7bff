package org.martlet.objectserver.store;

import org.martlet.objectserver.state.ObjectKey;

/// Hears of each record that a device has found damaged.
public interface QuarantineListener {
  /// @param recorded whether another record has taken its place, such as a loss record
  void quarantined(ObjectKey key, boolean recorded);
}
