package org.martlet.control.cluster;

/// Reports the data on a process's devices, compared with the places in a ring.
public interface RingMoves extends SettledRings {
  /// For a process without devices.
  RingMoves NO_DEVICES =
      new RingMoves() {
        @Override
        public boolean hasSettled(String ring, long version) {
          return false;
        }

        @Override
        public boolean isComplete(String ring, long version) {
          return true;
        }
      };

  /// Whether all data on this process's devices is also in all other places that this version of a
  /// ring gives it; false until this is known.
  ///
  /// @param ring its name, without `.ring.gz`
  boolean isComplete(String ring, long version);

  /// Whether old records that no primary knows are all that is left to move by this version.
  default boolean holds(String ring, long version) {
    return false;
  }
}
