package org.martlet.objectserver.store.engine;

/// Decides whether the queue of a mirror has room for another entry.
///
/// @param perQueue the most entries of one queue
record MirrorLimits(int perQueue) {
  /// When the device has the entries of this many full queues, only short ones grow.
  private static final int FULL_QUEUES = 4;

  private static final int SHORT = 1000;

  /// The last free space belongs to deletions.
  private static final long LEAST_ROOM = 4 << 20;

  /// @param room the device's free bytes
  boolean admit(long inQueue, long onDevice, long room) {
    return inQueue < perQueue
        && (inQueue < SHORT || (onDevice < (long) FULL_QUEUES * perQueue && room > LEAST_ROOM));
  }
}
