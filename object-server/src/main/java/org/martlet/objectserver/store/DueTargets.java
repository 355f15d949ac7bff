package org.martlet.objectserver.store;

/// The targets of a listing update that is due, numbered 0 to 63. The caller decides what a number
/// means; the engine only stores it.
///
/// @param mask bit n set: target n
public record DueTargets(long mask) {
  public static final DueTargets NONE = new DueTargets(0);
  public static final int LIMIT = Long.SIZE;

  public static DueTargets of(int... targets) {
    long mask = 0;
    for (int target : targets) {
      if (target < 0 || target >= LIMIT) {
        throw new IllegalArgumentException("target is not in 0..63: " + target);
      }
      mask |= 1L << target;
    }
    return new DueTargets(mask);
  }

  /// One replica's share, if so many replicas divide the targets among them. It has at least the
  /// replica's own number.
  public static DueTargets shareOf(int replica, int replicas, int targets) {
    long mask = of(replica).mask;
    for (int target = replica; target < Math.min(targets, LIMIT); target += replicas) {
      mask |= 1L << target;
    }
    return new DueTargets(mask);
  }

  public boolean isEmpty() {
    return mask == 0;
  }
}
