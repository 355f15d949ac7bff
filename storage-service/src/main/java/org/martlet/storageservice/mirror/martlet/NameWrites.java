package org.martlet.storageservice.mirror.martlet;

import java.util.Map;
import java.util.function.Function;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.mirror.Stamped;
import org.martlet.storageservice.mirror.VersionContent;
import org.martlet.storageservice.mirror.VersionState;

/// Changes the records of one name at a destination, with the clocks of a source.
///
/// - Errors: a `Failure`; `DENIED` if a lock forbids it.
/// - Threads: one; blocks.
interface NameWrites {
  void mark(VersionState marker) throws InterruptedException;

  /// @param leavesMarker whether a delete marker takes the version's place
  void remove(VersionId version, Timestamp clock, boolean leavesMarker) throws InterruptedException;

  void choose(VersionId version, Timestamp clock) throws InterruptedException;

  /// Keeps a choice that is no longer the last one, for restores.
  void remember(Choice earlier) throws InterruptedException;

  /// Lets the id of a record at the source lead to the same version here.
  void alias(VersionId there, VersionId here) throws InterruptedException;

  /// Replaces the metadata.
  void post(VersionId version, VersionContent content) throws InterruptedException;

  /// Sets the tags or the ACL.
  void set(ObjectHead body, Register kind, Stamped value) throws InterruptedException;

  /// Changes locks, with no other decision between the state and the change.
  void decide(VersionId version, Function<ObjectHead, Map<Register, String>> change)
      throws InterruptedException;

  /// Keeps lifecycle rules from counting a version as noncurrent since before this moment.
  void displace(ObjectHead body, Timestamp now) throws InterruptedException;
}
