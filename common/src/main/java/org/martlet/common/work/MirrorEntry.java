package org.martlet.common.work;

import java.util.List;
import java.util.Optional;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.VersionId;

/// A change that waits on a device for a mirror.
///
/// @param position when the device stored it; it grows with each entry of the queue
/// @param path `/account/container/object`
/// @param bytes of a new body; 0 for other changes
public record MirrorEntry(Change change, Timestamp position, int policy, String path, long bytes) {
  public static final String PATH = "/replication/mirror-entries";

  /// The most entries in one request or answer.
  public static final int MAX_PAGE = 1000;

  /// @param id of the entry, for its device and for other replicas
  /// @param at the clock of the change
  public record Change(String id, RecordName record, Timestamp at) {}

  /// The answer to `GET mirror-entries`.
  ///
  /// @param last the position after which the next page begins
  public record Page(List<MirrorEntry> entries, Timestamp last, boolean hasMore) {}

  /// The body of `POST mirror-entries`, which asks a replica what it has of these changes.
  public record Question(List<Change> changes) {}

  /// @param copies in the order of the question
  public record Answer(List<Copy> copies) {}

  /// @param waiting the id of the replica's own entry, if it has one
  /// @param reached the clock of the change, or the record's latest one if that is earlier
  public record Copy(Optional<String> waiting, Timestamp reached) {}

  public ObjectPath object() {
    String[] names = path.split("/", 4);
    return ObjectPath.object(names[1], names[2], names[3]);
  }

  /// The version that has changed; empty if another one was made current.
  public Optional<VersionId> version() {
    return change.record.facet() == Facet.CHOICE
        ? Optional.empty()
        : Optional.of(new VersionId(change.record.moment()));
  }
}
