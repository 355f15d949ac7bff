package org.martlet.background.lifecycle;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.AgedObjects.Aged;
import org.martlet.common.work.FoundContainers;
import org.martlet.common.work.Page;

/// Finds a device's containers with rules, and lists their objects by age.
public interface AgedSource {
  /// Which part of what a container lists.
  enum Part {
    /// What names stand for. The age counts from when the body came.
    OBJECTS,
    /// Old versions. The age counts from when another version took their place.
    VERSIONS,
    /// Delete markers of names that have no other version.
    MARKERS
  }

  /// Selects what to list.
  ///
  /// @param newer old versions with a body that must be newer than an old version
  /// @param last day from which the age may count
  /// @param least bytes
  /// @param most bytes
  /// @param isKnown whether all days were searched before: old ones are then searched only rarely
  /// @param missed the days without a search since then
  /// @param warmerThan only bodies in a storage class from which a transition leads to this one
  record Wanted(
      Part part,
      int newer,
      long last,
      String prefix,
      long least,
      long most,
      boolean isKnown,
      long missed,
      Optional<String> warmerThan) {}

  /// The containers with rules, and their digests.
  ///
  /// @param from the `next` of the previous page; empty for the first
  Page<FoundContainers.Found> containers(Optional<String> from, int limit) throws ReplicaFault;

  /// Continues to make a container's index by age.
  ///
  /// @return whether the index is complete; after that, it stays so by itself
  boolean index(ObjectPath container) throws ReplicaFault;

  /// The selected part of what a container with a complete index lists.
  ///
  /// @param from the `next` of the previous page; empty for the first
  Page<Aged> aged(ObjectPath container, Wanted wanted, Optional<String> from, int limit)
      throws ReplicaFault;
}
