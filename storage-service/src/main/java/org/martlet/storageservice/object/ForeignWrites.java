package org.martlet.storageservice.object;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.PutMarker;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.CopyPermit;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.ObjectVisibility;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.policy.Action;

/// Stores versions of other stores with given clocks. A copy is encrypted and coded as its bucket
/// says, and gets no event, default retention or archived predecessor. To store it again changes
/// nothing, and a record with a later clock stays.
///
/// - Source: `docs/adr/0062-copies-keep-their-clocks.md`.
/// - Errors: see [Objects], and [CopyPermit].
/// - Threads: any; blocks.
public final class ForeignWrites {
  private final ObjectAccess access;
  private final Intake intake;
  private final EncryptingStore store;
  private final CodingStore coded;
  private final ObjectWriter writer;
  private final RacingWrites racing;
  private final VersionLocks locks;

  public ForeignWrites(
      ObjectAccess access,
      Intake intake,
      EncryptingStore store,
      CodingStore coded,
      ObjectWriter writer,
      RacingWrites racing,
      VersionLocks locks) {
    this.access = access;
    this.intake = intake;
    this.store = store;
    this.coded = coded;
    this.writer = writer;
    this.racing = racing;
    this.locks = locks;
  }

  /// The record that a copy writes.
  ///
  /// @param isVersion whether the clock is its name; otherwise it is the version `null`
  public record Slot(ObjectPath path, CopyPermit permit, Timestamp clock, boolean isVersion) {
    public VersionId version() {
      return isVersion ? new VersionId(clock) : VersionId.NULL;
    }
  }

  /// What a majority has of a version, or of the current one: also a tombstone, or an expired
  /// object. Encrypted attributes stay sealed. It checks no right.
  public ObjectHead look(Caller caller, ObjectPath path, Optional<VersionId> version)
      throws InterruptedException {
    return head(writer.read(forReading(caller, path), version));
  }

  /// The same, but never without a majority, whatever the storage policy allows.
  public ObjectHead lookSettled(Caller caller, ObjectPath path, Optional<VersionId> version)
      throws InterruptedException {
    return head(writer.readSettled(forReading(caller, path), version));
  }

  /// What a majority has of the current version, also if that is a loss record with only a clock.
  public ObjectHead lookEvenIfLost(Caller caller, ObjectPath path) throws InterruptedException {
    BackendAnswer answer = writer.readSettled(forReading(caller, path), Optional.empty());
    return answer.isLost() ? answer.head() : head(answer);
  }

  /// A head for a caller who can store the version again: a lost one counts as missing.
  public static ObjectHead unlessLost(Failure.Blocking<ObjectHead> look)
      throws InterruptedException {
    try {
      ObjectHead head = look.get();
      return head.isLost() ? ObjectHead.UNKNOWN : head;
    } catch (LostFailure lost) {
      return ObjectHead.UNKNOWN;
    }
  }

  private static ObjectHead head(BackendAnswer answer) {
    if (!answer.isSuccess() && answer.isLost()) {
      throw LostFailure.ofObject();
    }
    if (!answer.isSuccess() && answer.status() != 404) {
      throw Failure.ofStatus(answer.status(), "writing a copied version");
    }
    return answer.head();
  }

  /// A version as it is stored, in plaintext. It checks no right.
  public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
    return store.read(forReading(caller, path), how, Timestamp.of(caller.at()), admitted -> {});
  }

  private ObjectTarget forReading(Caller caller, ObjectPath path) {
    ContainerInfo container = ObjectAccess.allowed(caller, List.of(), access.containerOf(path));
    return PlainObjects.target(caller, path, container).withVisibility(ObjectVisibility.OUTDATED);
  }

  /// Stores a body. Devices commit it only after its MD5 and [NewObject#later] have passed.
  ///
  /// @param object with its tags, ACL and locks as registers
  public Stored put(Caller caller, Slot slot, NewObject object, Body body)
      throws InterruptedException {
    ContainerInfo container = allowed(caller, slot);
    FieldLimits.check(slot.path(), object.attributes());
    if (slot.version().isLockable()) {
      ObjectLockConfiguration.mustLast(object.attributes());
    } else if (Register.in(object.attributes()).keySet().stream().anyMatch(Register::isLock)) {
      throw notLockable();
    }
    // The source keeps an expired version, whatever this cluster does with its own.
    NewObject copy =
        object
            .with(VersionExpiry.HIDES.stored(object.attributes(), slot.isVersion()), object.etag())
            .withLater(
                () -> {
                  allowed(caller, slot);
                  return object.later().get();
                });
    try (ClientContent content = intake.open(body)) {
      return racing.put(target(caller, slot, container), container, copy, content);
    }
  }

  /// Stores the bytes of a version again, as its next form. They must have its MD5. It checks no
  /// right.
  public void rewrite(Caller caller, ObjectPath path, ObjectHead seen, Body body)
      throws InterruptedException {
    try (ClientContent content = intake.open(body)) {
      Found stored = read(caller, path, Reading.head().withVersion(seen.version()));
      stored.discard();
      ObjectHead head = stored.head();
      NewObject same =
          new NewObject(StoredVersion.attributes(head), Optional.of(head.etag()))
              .encrypted(stored.encryption());
      var target =
          new ObjectTarget(
              path,
              forReading(caller, path).policy(),
              caller.transactionId(),
              true,
              Versioning.NEVER);
      store.over(coded.rewriting(head).fallingBack()).put(target, same, content);
    }
  }

  private static Failure notLockable() {
    return new Failure(
        Failure.Kind.INVALID,
        "The version is locked, and cannot be locked here. It needs a version id, and a bucket that had Object Lock before its import began. Upload and lock it with a client, and delete this version here by its id.");
  }

  /// Sets a register of a copy. Tags and ACLs get a clock just above the one that was seen, so a
  /// client's change wins. Locks go the usual way.
  ///
  /// @param seen the copy, without a client's change of this register
  public void set(Caller caller, Slot slot, ObjectHead seen, Register kind, String value)
      throws InterruptedException {
    ObjectTarget target = target(caller, slot, allowed(caller, slot));
    if (!kind.isLock()) {
      Timestamp last = Timestamp.max(seen.data(), seen.registerClock(kind));
      writer.copy(target, setting(seen, kind, value), ForeignClock.above(last, last));
    } else if (slot.version().isLockable()) {
      // Only a bypass leads from governance to compliance.
      boolean bypass = Retention.parse(value).filter(Retention::isCompliance).isPresent();
      locks.set(target, slot.version(), Map.of(kind, value), bypass);
    } else {
      throw notLockable();
    }
  }

  private static SetRegisters setting(ObjectHead body, Register kind, String value) {
    return new SetRegisters(
        Optional.of(body.version()).filter(id -> !id.isNull()),
        body.data(),
        Map.of(kind, value),
        false);
  }

  /// Sets the tags or the ACL of a body as of the slot's clock.
  public void setAsOf(Caller caller, Slot slot, ObjectHead body, Register kind, String value)
      throws InterruptedException {
    writer.copy(
        target(caller, slot, allowed(caller, slot)), setting(body, kind, value), slot.clock());
  }

  /// Sets a register that clients do not see. That is no change for mirrors to send. It checks no
  /// right.
  public void note(
      Caller caller, ObjectPath path, ObjectHead body, Register kind, String value, Timestamp clock)
      throws InterruptedException {
    int policy = forReading(caller, path).policy();
    writer.copy(
        new ObjectTarget(path, policy, caller.transactionId(), true, Versioning.NEVER),
        setting(body, kind, value),
        clock);
  }

  /// Replaces the metadata of a version as of the slot's clock.
  public void post(Caller caller, Slot slot, VersionId version, Headers metadata)
      throws InterruptedException {
    ObjectTarget target =
        target(caller, slot, allowed(caller, slot)).withVisibility(ObjectVisibility.OUTDATED);
    FieldLimits.check(slot.path(), metadata);
    if (version.isLockable()) {
      ObjectLockConfiguration.refuseChange(metadata);
    }
    Found seen = read(caller, slot.path(), Reading.head().withVersion(version).withoutKeys());
    seen.discard();
    store.post(target, VersionExpiry.HIDES.stored(metadata, true), Optional.of(seen));
  }

  /// Changes the locks of a version, also to weaker ones, but for a retention in compliance mode.
  ///
  /// @param change gives the registers for a state that no other decision follows; none to do
  /// nothing
  public void decide(Caller caller, Slot slot, Function<ObjectHead, Map<Register, String>> change)
      throws InterruptedException {
    locks.set(
        target(caller, slot, allowed(caller, slot)),
        slot.version(),
        () -> change.apply(lookSettled(caller, slot.path(), Optional.of(slot.version()))),
        true);
  }

  /// Removes a version for good, unless it is locked.
  ///
  /// @param leavesMarker whether a delete marker takes its place, as after an expiry
  public void remove(Caller caller, Slot slot, VersionId version, boolean leavesMarker)
      throws InterruptedException {
    ObjectTarget target = target(caller, slot, allowed(caller, slot));
    if (version.isLockable()) {
      locks.remove(target, version, false);
    } else {
      writer.copy(
          target,
          leavesMarker ? new PutMarker(version, "") : new DeleteVersion(version),
          slot.clock());
    }
  }

  /// Stores a delete marker as of the slot's clock.
  ///
  /// @param id at the source
  public void mark(Caller caller, Slot slot, VersionId version, String id)
      throws InterruptedException {
    ContainerInfo container = allowed(caller, slot);
    FieldLimits.check(slot.path(), new Headers());
    ObjectTarget target = target(caller, slot, container);
    writer.copy(
        target,
        slot.isVersion() ? new PutMarker(version, id) : new Delete(Versioning.SUSPENDED),
        slot.clock());
    racing.confirm(target, container, Optional.of(version));
  }

  /// Makes a version the current one as of the slot's clock.
  public void choose(Caller caller, Slot slot, VersionId version) throws InterruptedException {
    writer.copy(
        target(caller, slot, allowed(caller, slot)), new MakeCurrent(version), slot.clock());
  }

  /// Gives every PUT or DELETE of the name that [#look] does not show from now on a later tick than
  /// the slot's.
  ///
  /// @return the earliest clock that such a write can have
  public Timestamp barrier(Caller caller, Slot slot) throws InterruptedException {
    return writer.barrier(target(caller, slot, allowed(caller, slot)));
  }

  @CanIgnoreReturnValue
  private ContainerInfo allowed(Caller caller, Slot slot) {
    ContainerInfo container =
        access.allowed(caller, Effect.of(Action.REPLICATE_OBJECT, slot.path()));
    slot.permit().mustHold(container);
    if (slot.isVersion() && ContainerVersioning.of(container) == Versioning.NEVER) {
      throw new Failure(
          Failure.Kind.INVALID, "The source has versions. Enable versioning for the bucket here.");
    }
    return container;
  }

  private static ObjectTarget target(Caller caller, Slot slot, ContainerInfo container) {
    Versioning ofNull =
        ContainerVersioning.of(container) == Versioning.NEVER
            ? Versioning.NEVER
            : Versioning.SUSPENDED;
    return new ObjectTarget(
            slot.path(),
            container.policy(),
            caller.transactionId(),
            false,
            slot.isVersion() ? Versioning.ON : ofNull)
        .mirroredBy(container)
        .copying(slot.clock());
  }
}
