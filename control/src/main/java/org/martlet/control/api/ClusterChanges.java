package org.martlet.control.api;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The cluster's machines and disks as JSON, and changes of them. `docs/run/console-cluster.md`
/// has the fields. No method admits a machine: a join token would give a browser the cluster's
/// secrets.
///
/// - Errors: an [IllegalArgumentException] if the cluster has no such machine or disk; an
///   [IOException] if this process is busy. Their messages are for operators.
/// - Threads: any; all methods may block.
public interface ClusterChanges {
  /// What an operator wants for a machine or a disk.
  enum Act {
    /// It hands over its data, and leaves.
    DRAIN,
    /// It is gone for good.
    DROP,
    /// Its removal is taken back.
    KEEP
  }

  /// @param disk empty for the whole machine
  record Wish(Act act, String machine, Optional<String> disk) {}

  /// A plan that an operator has seen and confirmed.
  ///
  /// @param revision of the record from which the plan was made
  /// @param changes as the plan names them
  record Order(Optional<Wish> wish, long revision, List<String> changes) {}

  /// How the cluster was installed, its record, and the progress of the latest change.
  byte[] machines();

  /// The disks that a machine has now, in the rings or not.
  ///
  /// @param machine the address of one of its storage servers
  byte[] disks(String machine);

  /// What `martlet cluster apply` would do, after a wish if there is one. Nothing is changed.
  byte[] plan(Optional<Wish> wish) throws IOException, ClusterFacts.Refused;

  /// Puts the wish into the record, as `martlet cluster remove` does. No data moves.
  void mark(Order order) throws IOException, ClusterFacts.Refused;

  /// Also begins what `martlet cluster apply` does, which goes on after the return.
  void apply(Order order, String user) throws IOException, ClusterFacts.Refused;
}
