package org.martlet.background.segments;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.VersionId;

/// What [PartRelease] needs of a cluster, besides its ledgers.
///
/// - Threads: any; blocks.
interface PartStore {
  /// An object in a container of parts.
  record Part(String name, long bytes, Timestamp written) {}

  /// What a majority shows of a record.
  ///
  /// @param written the clock of its body or tombstone; zero if no device knows it
  /// @param upload the upload of which a live record is made; empty for none
  record Shown(Timestamp written, boolean isLive, Optional<String> upload) {
    boolean isManifestOf(String id) {
      return isLive && upload.equals(Optional.of(id));
    }
  }

  Shown show(Ledger.Name name, VersionId version) throws ReplicaFault;

  /// The live manifests of an upload among all versions of a name.
  List<Ledger.Written> manifests(Ledger.Name name, String upload) throws ReplicaFault;

  /// The next objects of an upload, by name; empty after the last.
  ///
  /// @param after empty for the first
  List<Part> list(LedgerMark mark, String after) throws ReplicaFault;

  /// The parts that some manifest of this name and version names. It may be another one than meant.
  Set<String> named(Ledger.Name manifest, Ledger.Written written) throws ReplicaFault;

  PartHolds.State holds(String upload) throws ReplicaFault;

  /// Returns when a majority has deleted each.
  void remove(LedgerMark mark, List<Part> parts) throws ReplicaFault;

  /// Stores an empty object among the parts of an upload.
  void addPlaceholder(LedgerMark mark) throws ReplicaFault;
}
