package org.martlet.control.cluster;

/// Reports this process's part of a move to a new ring.
@FunctionalInterface
public interface SettledRings {
  /// Whether this process's devices have no data left that belongs elsewhere by this version of a
  /// ring.
  ///
  /// @param ring its name, without `.ring.gz`
  boolean hasSettled(String ring, long version);
}
