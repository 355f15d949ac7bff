package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.DeletedContainerFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects.Deleted;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;

/// The writer's half of the race with a deletion of the container: once its row is on a majority,
/// it looks at the container's lease again. That waits for a deletion that may have missed the row.
/// A write that has lost is taken back.
///
/// - Source: `docs/adr/0024-settings-are-leased.md`.
/// - Errors: a [DeletedContainerFailure] if the write has lost; `UNAVAILABLE` if that is unknown,
///   or it could not be taken back.
/// - Threads: any; blocks.
public final class RacingWrites {
  private final ObjectAccess access;
  private final StorageCluster cluster;
  private final BodyStore store;
  private final ObjectWriter writer;
  private final VersionLocks locks;

  public RacingWrites(
      ObjectAccess access,
      StorageCluster cluster,
      BodyStore store,
      ObjectWriter writer,
      VersionLocks locks) {
    this.access = access;
    this.cluster = cluster;
    this.store = store;
    this.writer = writer;
    this.locks = locks;
  }

  /// @param before the container when the write began
  Stored put(ObjectTarget target, ContainerInfo before, NewObject object, Content body)
      throws InterruptedException {
    Stored stored = store.put(target, guarded(target, before, object), body);
    if (access.afterChange(target).keepsWriteTo(before)) {
      return stored;
    }
    if (stored.isVersion()) {
      remove(target, new VersionId(stored.at()));
    } else {
      bury(target, stored.at());
    }
    throw new DeletedContainerFailure();
  }

  /// A delete marker keeps a container from being deleted, too.
  Deleted delete(ObjectTarget target, ContainerInfo before, Optional<WriteCondition> condition)
      throws InterruptedException {
    Deleted deleted;
    try {
      deleted = store.delete(target, condition);
    } catch (Failure missing) {
      // There was nothing to hide, but the marker is stored.
      confirm(target, before, missing.marker().map(ObjectVersions::id));
      throw missing;
    }
    confirm(target, before, deleted.marker());
    return deleted;
  }

  /// Takes a delete marker back if its container has been deleted.
  void confirm(ObjectTarget target, ContainerInfo before, Optional<VersionId> marker)
      throws InterruptedException {
    ContainerInfo now = access.afterChange(target);
    if (marker.isPresent() && !now.keepsWriteTo(before)) {
      remove(target, marker.get());
      throw new DeletedContainerFailure();
    }
  }

  /// Looks also when the body has been read, before devices store it: a slow upload that has lost
  /// meanwhile leaves nothing behind.
  private NewObject guarded(ObjectTarget target, ContainerInfo before, NewObject object) {
    return object.withLater(
        () -> {
          if (access.containerOf(target.path()).isAfterDeletionOf(before)) {
            throw new DeletedContainerFailure();
          }
          return object.later().get();
        });
  }

  private void remove(ObjectTarget target, VersionId version) throws InterruptedException {
    try {
      if (version.isLockable()) {
        locks.remove(target, version, true);
      } else {
        writer.deleteVersion(target, version);
      }
    } catch (Failure stays) {
      if (stays.kind() != Failure.Kind.MISSING) {
        throw Failure.unavailable("a write into a deleted container was not taken back", stays);
      }
    }
  }

  /// The tombstone follows the write so closely that it hides no other one.
  private void bury(ObjectTarget target, Timestamp written) throws InterruptedException {
    DeviceCommand command =
        target.versioning() == Versioning.NEVER
            ? new Delete(Versioning.NEVER)
            : new DeleteVersion(VersionId.NULL);
    DeviceChange tombstone =
        command
            .at(new Timestamp(written.ticks(), written.offset() + 1))
            .withEvent(target.removalEvent());
    Placement placement = cluster.place(target.path(), target.policy());
    if (cluster
            .exclusiveWrites()
            .tell(placement, target.request(tombstone), RacingWrites::hasNoMore)
        != Outcome.TAKEN) {
      throw Failure.unavailable("a write into a deleted container was not taken back");
    }
  }

  private static boolean hasNoMore(BackendAnswer answer) {
    return answer.isSuccess() || answer.status() == 404 || answer.status() == 409;
  }
}
