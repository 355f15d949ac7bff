package org.martlet.storageservice.object;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites.Claim;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.ExclusiveWriter.Sent;
import org.martlet.clusterclient.object.Herald;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.PlainWriter.Write;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.event.EventKind;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.Objects.Deleted;

/// Changes the records of objects on their replicas. A [BodyStore] brings the bodies.
///
/// - Durability: a success means what [org.martlet.clusterclient.quorum.WriteDecision] says.
/// - Threads: any; blocks.
public final class ObjectWriter {
  /// How often a change of metadata or registers reads the object again.
  private static final int AMENDS_AGAIN = 4;

  private final StorageCluster cluster;
  private final ObjectReader reader;
  private final PlainWriter plain;
  private final ExclusiveWriter exclusive;
  private final TimestampSource timestamps;

  public ObjectWriter(
      StorageCluster cluster,
      ObjectReader reader,
      ExclusiveWriter exclusive,
      TimestampSource timestamps,
      ObjectConfig config) {
    this.cluster = cluster;
    this.reader = reader;
    this.plain = new PlainWriter(cluster, timestamps, config.rounds());
    this.exclusive = exclusive;
    this.timestamps = timestamps;
  }

  private Write begin(ObjectTarget target, DeviceCommand command, Optional<String> event)
      throws InterruptedException {
    return begin(target, command, event, Optional.empty());
  }

  private Write begin(
      ObjectTarget target, DeviceCommand command, Optional<String> event, Optional<Herald> herald)
      throws InterruptedException {
    try {
      return plain.begin(target, command, event, herald);
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }

  /// Stores a record.
  ///
  /// @param body is called again for a further round, unless the command says that it is streamed
  /// @return the record's timestamp
  /// @throws Failure if it is not stored
  Timestamp put(
      ObjectTarget target, Put put, Optional<WriteCondition> condition, Round.Delivery body)
      throws InterruptedException {
    if (condition.isPresent()) {
      return exclusively(
          target,
          condition.get(),
          !put.transfer().hasTrailers(),
          claim -> {
            BackendRequest request = claimed(target, claim, condition.get(), put);
            if (body.herald().isPresent()) {
              body.herald().get().announce(claim.at());
            }
            Round round = new Round.Claimed(cluster.exclusiveWrites(), claim, request);
            return new Sent<>(claim.at(), body.in(round));
          });
    }
    Write write =
        target.copyAt().isPresent()
            ? plain.copy(target.copyAt().get(), target, put, body.herald())
            : begin(target, put, target.creationEvent(), body.herald());
    body.in(new Round.Plain(write));
    return write.at();
  }

  /// The second step of a conditional write or deletion.
  private static BackendRequest claimed(
      ObjectTarget target, Claim claim, WriteCondition condition, DeviceCommand command) {
    Optional<String> event =
        command instanceof Put ? target.creationEvent() : target.deletionEvent();
    return target.request(
        claim.change(command).withEvent(event).withIfDeleteAt(condition.deleteAt()));
  }

  /// Replaces an object's metadata.
  ///
  /// @param seen the version to change, if the caller has just read it
  /// @return attributes, among them those that belong to the body and stay
  Headers post(ObjectTarget target, Post post, Optional<ObjectHead> seen)
      throws InterruptedException {
    if (seen.isEmpty() && cluster.place(target.path(), target.policy()).members().size() == 1) {
      return change(target, post, Optional.empty());
    }
    ObjectHead body = seen.isPresent() ? seen.get() : existing(target, Optional.empty());
    if (target.copyAt().isPresent()) {
      copy(target, post, target.copyAt().get());
    } else {
      amend(target, post, post.version(), body, true);
    }
    return body.attributes();
  }

  private ObjectHead existing(ObjectTarget target, Optional<VersionId> version)
      throws InterruptedException {
    BackendAnswer found = read(target, version);
    if (!found.isSuccess()) {
      throw ObjectVersions.failure(found, "reading the object before its change");
    }
    return found.head();
  }

  /// Sets the tags or the ACL of one body.
  ///
  /// @param seen that body, as the caller has just read it
  /// @param asCurrent whether the client has named no version
  void setRegisters(ObjectTarget target, SetRegisters set, ObjectHead seen, boolean asCurrent)
      throws InterruptedException {
    amend(target, set, set.version(), seen, asCurrent);
  }

  /// Changes a body that a read has shown. A device can take that only if it has the body. If one
  /// that lacks it is needed now, another read brings the body there, and the same change is sent
  /// again. If that read finds the body deleted, the change came before the deletion.
  ///
  /// Metadata outlives a tombstone with an earlier clock. A majority must get its clock then, or
  /// the next PUT may take a lower one, and show this metadata.
  ///
  /// @param asCurrent whether it fails if a service has hidden the version since that read
  private void amend(
      ObjectTarget target,
      DeviceCommand command,
      Optional<VersionId> version,
      ObjectHead seen,
      boolean asCurrent)
      throws InterruptedException {
    Timestamp latest = seen.stored();
    for (Register register : Register.values()) {
      latest = Timestamp.max(latest, seen.registerClock(register));
    }
    Write write = plain.above(latest, target, command);
    if (asCurrent) {
      write.expectCurrent(seen);
    }
    BackendAnswer answer = write.send(Body::empty);
    for (int again = 0; again < AMENDS_AGAIN && answer.status() == 503; again++) {
      BackendAnswer found = read(target, version);
      if (found.isSuccess()) {
        if (cluster.place(target.path(), target.policy()).isMoving()) {
          // A read leaves out a former primary without the body, but the change needs its vote.
          reader.level(target, Reading.head().withVersion(version), found, timestamps.next());
        }
        BackendAnswer next = write.send(Body::empty);
        // A 404 says nothing about the attempts before, which a client may have read.
        answer = next.status() == 404 ? answer : next;
      } else if (found.status() != 404 || !found.head().data().isAfter(seen.data())) {
        break;
      } else if (command instanceof Post && write.at().isAfter(found.head().stored())) {
        reader.level(target, Reading.head().withVersion(version), found, timestamps.next());
      } else if (mayBeOfService(found.head().data(), seen)) {
        break;
      } else {
        return;
      }
    }
    succeeded(write, answer);
  }

  /// A service's tombstone never comes after a change, since it was judged without it. It has the
  /// second of an expiry, a midnight, or the moment after the body.
  private static boolean mayBeOfService(Timestamp tombstone, ObjectHead seen) {
    return tombstone.equals(seen.data().nextTick())
        || tombstone.equals(Days.begin(Days.of(tombstone)))
        || tombstone.ticks() == seen.deleteAt() * Timestamp.TICKS_PER_SECOND;
  }

  /// The head of a version, also of a deleted one.
  BackendAnswer read(ObjectTarget target, Optional<VersionId> version) throws InterruptedException {
    BackendAnswer found =
        reader.read(target, Reading.head().withVersion(version), timestamps.next());
    found.discard();
    return found;
  }

  /// The same if a majority has it for good; otherwise 503.
  BackendAnswer readSettled(ObjectTarget target, Optional<VersionId> version)
      throws InterruptedException {
    BackendAnswer found =
        reader.settled(target, Reading.head().withVersion(version), timestamps.next());
    found.discard();
    return found;
  }

  /// Deletes the current version.
  Deleted delete(ObjectTarget target, Optional<WriteCondition> condition)
      throws InterruptedException {
    Delete delete = new Delete(target.versioning());
    if (target.copyAt().isPresent()) {
      copy(target, delete, target.copyAt().get());
      return Deleted.WITHOUT_MARKER;
    }
    if (condition.isEmpty()) {
      return deleted(change(target, delete, target.deletionEvent()));
    }
    return exclusively(
        target,
        condition.get(),
        true,
        claim -> {
          BackendRequest request = claimed(target, claim, condition.get(), delete);
          Deleted deleted =
              switch (target.versioning()) {
                case NEVER -> Deleted.WITHOUT_MARKER;
                case ON -> Deleted.marked(new VersionId(claim.at()));
                case SUSPENDED -> Deleted.marked(VersionId.NULL);
              };
          return new Sent<>(deleted, cluster.exclusiveWrites().change(claim, request));
        });
  }

  /// Adds a delete marker with a given clock.
  void hideAsOf(Timestamp clock, ObjectTarget target) throws InterruptedException {
    Optional<String> event = target.events().text(EventKind.HIDDEN, target.path());
    Write write = plain.asOf(clock, target, new Delete(Versioning.ON), event);
    BackendAnswer answer = write.send(Body::empty);
    if (answer.status() != 404) {
      succeeded(write, answer);
    }
  }

  /// Makes a version current with a given clock. An expiry ends if it has hidden the version.
  void makeCurrentAsOf(
      Timestamp clock, ObjectTarget target, VersionId version, Optional<String> event)
      throws InterruptedException {
    ObjectHead stored = existing(target, Optional.of(version));
    if (stored.hideAt() > 0 && stored.hasExpired(timestamps.next(), false)) {
      amend(target, stored.withoutHideAt(), Optional.of(version), stored, false);
    }
    Write write = plain.asOf(clock, target, new MakeCurrent(version), event);
    succeeded(write, write.send(Body::empty));
    mustHaveStayed(target, version);
  }

  /// Removes one version for good.
  Deleted deleteVersion(ObjectTarget target, VersionId version) throws InterruptedException {
    DeleteVersion delete = new DeleteVersion(version);
    return deleted(change(target, delete, target.removalEvent()));
  }

  private static Deleted deleted(Headers response) {
    ObjectHead head = ObjectHead.of(response);
    return head.isMarker() ? Deleted.marked(head.version()) : Deleted.WITHOUT_MARKER;
  }

  /// Makes a version the current one. An expiry that would hide it ends, as in Swift.
  void makeCurrent(ObjectTarget target, VersionId version, Optional<String> event)
      throws InterruptedException {
    ObjectHead stored = existing(target, Optional.of(version));
    if (stored.hideAt() > 0) {
      amend(target, stored.withoutHideAt(), Optional.of(version), stored, false);
    }
    change(target, new MakeCurrent(version), event);
    mustHaveStayed(target, version);
  }

  /// Devices take the choice of any version, also of one that a lifecycle rule has just removed.
  private void mustHaveStayed(ObjectTarget target, VersionId version) throws InterruptedException {
    if (!read(target, Optional.of(version)).isSuccess()) {
      throw Failure.unavailable("reading the version that was made current");
    }
  }

  /// Sends a command without a body with a given clock.
  void copy(ObjectTarget target, DeviceCommand command, Timestamp clock)
      throws InterruptedException {
    Write write = plain.copy(clock, target, command, Optional.empty());
    BackendAnswer answer = write.send(Body::empty);
    boolean hidesNothing =
        answer.status() == 404 && (answer.head().isMarker() || command instanceof DeleteVersion);
    if (!hidesNothing) {
      succeeded(write, answer);
    }
  }

  /// Claims a name above the target's floor, and writes nothing. Reads now show every PUT or DELETE
  /// that can still succeed with an earlier clock than the result.
  Timestamp barrier(ObjectTarget target) throws InterruptedException {
    try {
      return exclusive.barrier(target);
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }

  /// Sends a command without a body.
  private Headers change(ObjectTarget target, DeviceCommand command, Optional<String> event)
      throws InterruptedException {
    Write write = begin(target, command, event);
    return succeeded(write, write.send(Body::empty));
  }

  @CanIgnoreReturnValue
  private static Headers succeeded(Write write, BackendAnswer answer) {
    if (answer.status() != write.done()) {
      throw ObjectVersions.failure(answer, "changing the object");
    }
    return answer.headers();
  }

  private <T> T exclusively(
      ObjectTarget target,
      WriteCondition condition,
      boolean repeatable,
      ExclusiveWriter.Change<T> change)
      throws InterruptedException {
    try {
      return exclusive.run(target, condition, repeatable, change);
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }
}
