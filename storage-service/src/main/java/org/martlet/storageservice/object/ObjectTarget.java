package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.event.EventKind;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ObjectVisibility;

/// An object in the storage policy of its container.
///
/// @param path the object's path
/// @param policy the storage policy's index
/// @param transactionId the id of the client's request
/// @param visibility which states reads and changes take for the object
/// @param versioning whether writes and deletions keep the current version
/// @param events the events to store with changes
/// @param isLockable whether a new version can be locked
/// @param isForDeletion whether a new body is a copy that a deletion needs
/// @param floor new clocks are later: see [BucketImport#floor]
/// @param copyAt the clock of a new body that is a copy from another store
/// @param commitBy see [BackendHeaders#COMMIT_BY]
record ObjectTarget(
    ObjectPath path,
    int policy,
    String transactionId,
    ObjectVisibility visibility,
    Versioning versioning,
    ObjectEvents events,
    boolean isLockable,
    boolean isForDeletion,
    Timestamp floor,
    Optional<Timestamp> copyAt,
    Optional<Timestamp> commitBy)
    implements Target {
  /// A target of a service. Its changes store no events.
  ObjectTarget(
      ObjectPath path,
      int policy,
      String transactionId,
      boolean opensExpired,
      Versioning versioning) {
    this(
        path,
        policy,
        transactionId,
        opensExpired ? ObjectVisibility.OUTDATED : ObjectVisibility.CURRENT,
        versioning,
        ObjectEvents.NONE,
        false,
        false,
        Timestamp.ZERO,
        Optional.empty(),
        Optional.empty());
  }

  /// The same target for a new body, which can be locked. Delete markers cannot.
  ObjectTarget lockable() {
    return new ObjectTarget(
        path,
        policy,
        transactionId,
        visibility,
        versioning,
        events,
        true,
        isForDeletion,
        floor,
        copyAt,
        commitBy);
  }

  /// The same target for a deletion that leaves a delete marker only in front of versions.
  ObjectTarget unversioned() {
    return new ObjectTarget(
        path,
        policy,
        transactionId,
        visibility,
        Versioning.NEVER,
        events,
        isLockable,
        isForDeletion,
        floor,
        copyAt,
        commitBy);
  }

  /// The same target for a copy from another store, which has this clock.
  ObjectTarget copying(Timestamp clock) {
    return new ObjectTarget(
        path,
        policy,
        transactionId,
        visibility,
        versioning,
        events,
        false,
        false,
        clock,
        Optional.of(clock),
        commitBy);
  }

  /// The same target, whose changes go to the mirrors of its container, and store no events.
  ObjectTarget mirroredBy(ContainerInfo container) {
    return new ObjectTarget(
        path,
        policy,
        transactionId,
        visibility,
        versioning,
        ObjectEvents.ofCopy(container),
        isLockable,
        isForDeletion,
        floor,
        copyAt,
        commitBy);
  }

  /// The same target for a body that devices refuse after this time.
  ObjectTarget dueBy(Timestamp deadline) {
    return new ObjectTarget(
        path,
        policy,
        transactionId,
        visibility,
        versioning,
        events,
        isLockable,
        isForDeletion,
        floor,
        copyAt,
        Optional.of(deadline));
  }

  /// The event to store with a new body.
  Optional<String> creationEvent() {
    return events.text(events.origin().creation(), path);
  }

  /// The event to store with the deletion of the current version.
  Optional<String> deletionEvent() {
    return events.text(versioning == Versioning.NEVER ? EventKind.REMOVED : EventKind.HIDDEN, path);
  }

  /// The event to store with the removal of a version.
  Optional<String> removalEvent() {
    return events.text(EventKind.REMOVED, path);
  }

  @Override
  public Timestamp unique(Timestamp at) {
    if (copyAt.isPresent()) {
      return ForeignClock.of(at.ticks(), 0, transactionId.hashCode(), false);
    }
    return new Timestamp(at.ticks(), LockableVersion.offset(transactionId.hashCode(), isLockable));
  }

  @Override
  public boolean keepsVersions() {
    return versioning == Versioning.ON;
  }

  @Override
  public BackendRequest request(DeviceChange change) {
    BackendRequest request =
        BackendRequest.of(
            events.queued(path, change.withOpenExpired(opensExpired())),
            path,
            policy,
            transactionId);
    if (isForDeletion) {
      request.headers().set(BackendHeaders.FOR_DELETION, "true");
    }
    commitBy.ifPresent(time -> request.headers().set(BackendHeaders.COMMIT_BY, time.internal()));
    return request;
  }

  boolean opensExpired() {
    return visibility != ObjectVisibility.CURRENT;
  }

  ObjectTarget withVisibility(ObjectVisibility other) {
    return new ObjectTarget(
        path,
        policy,
        transactionId,
        other,
        versioning,
        events,
        isLockable,
        isForDeletion,
        floor,
        copyAt,
        commitBy);
  }

  /// A GET or HEAD for the devices.
  ///
  /// @param now decides whether the object has expired
  BackendRequest request(boolean withBody, Selection selection, Timestamp now) {
    Headers headers = selection.encode(now, opensExpired(), versioning);
    if (visibility == ObjectVisibility.OUTDATED) {
      headers.add(BackendHeaders.OPEN_OUTDATED, "true");
    }
    return BackendRequest.read(withBody, headers, path, policy, transactionId);
  }
}
