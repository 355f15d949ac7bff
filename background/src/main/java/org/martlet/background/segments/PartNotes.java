package org.martlet.background.segments;

import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.LedgerMark;

/// The notes that a device has written when it replaced or deleted a record with a [LedgerMark].
public interface PartNotes {
  /// @param id for [#take]
  /// @param record the name of what has ended
  /// @param mark empty if the record had none, or a malformed one
  record Note(String id, Ledger.Name record, Optional<LedgerMark> mark) {}

  /// @param last where the next page begins
  record Page(List<Note> notes, long last, boolean isLast) {}

  /// The oldest notes after a position; 0 is before all.
  Page waiting(long after, int limit) throws ReplicaFault;

  /// Has the device forget notes.
  void take(List<String> ids) throws ReplicaFault;
}
