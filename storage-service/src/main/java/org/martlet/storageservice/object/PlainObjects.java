package org.martlet.storageservice.object;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.clusterclient.backend.ListingReplicas.Changed;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Tags;

/// Objects as a [BodyStore] keeps them. This is the lowest layer. It checks rights, and finds
/// the container's storage policy.
public final class PlainObjects implements Objects {
  private final ObjectAccess access;
  private final Intake intake;
  private final BodyStore store;
  private final VersionLocks locks;
  private final RacingWrites racing;

  public PlainObjects(
      ObjectAccess access,
      Intake intake,
      BodyStore store,
      VersionLocks locks,
      RacingWrites racing) {
    this.access = access;
    this.intake = intake;
    this.store = store;
    this.locks = locks;
    this.racing = racing;
  }

  @Override
  public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
    ContainerInfo container = access.containerOf(path);
    Effect effect =
        ObjectEffects.on(how.purpose(), path, how.version().map(VersionId::toString), container);
    // Rules about tags wait for the object, so that nobody gets another one than they judged.
    boolean needsTags = caller.needsTags(container);
    Optional<RuntimeException> denial =
        needsTags ? Optional.empty() : denial(caller, effect, container);
    if (!container.exists()) {
      throw denial.orElseGet(() -> new Failure(Failure.Plain.MISSING));
    }
    ObjectTarget target = target(caller, path, container);
    Consumer<Headers> admission =
        head -> {
          ContainerInfo known = needsTags ? container.forObject(ObjectTags.in(head)) : container;
          Optional<RuntimeException> refusal = needsTags ? denial(caller, effect, known) : denial;
          checkAcl(caller, effect, known, ObjectAcls.in(head), refusal);
        };
    ReadThrough source = access.sourceOf(container);
    Found stored =
        (denial.isPresent() ? source.forStranger() : source)
            .read(
                caller,
                path,
                needsTags ? how.newest() : how,
                admission,
                asked -> store.read(target, asked, Timestamp.of(caller.at()), admission));
    return VersionExpiry.shown(stored, how.version().isPresent());
  }

  /// The reason why the container does not let the caller read an object. If objects may be more
  /// open than their container, the object's own ACL must be checked, too.
  private static Optional<RuntimeException> denial(
      Caller caller, Effect effect, ContainerInfo container) {
    try {
      caller.must(effect, container);
      return Optional.empty();
    } catch (RuntimeException denial) {
      boolean isUnknown =
          denial instanceof Failure failure && failure.kind() != Failure.Kind.DENIED;
      boolean mayBeOpen =
          container.header(ListingAttributes.OPEN_OBJECTS) != null
              || BucketImport.mayOpenObjectsOf(container);
      if (isUnknown || !mayBeOpen) {
        throw denial;
      }
      return Optional.of(denial);
    }
  }

  /// @param denial the container's denial, which applies if the object has no ACL or does not exist
  private static void checkAcl(
      Caller caller,
      Effect effect,
      ContainerInfo container,
      Optional<String> acl,
      Optional<RuntimeException> denial) {
    if (acl.isPresent()) {
      caller.must(effect, container.forObject(acl.get()));
    } else if (denial.isPresent()) {
      throw denial.get();
    }
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    ContainerInfo container = access.writable(caller, path, object.attributes());
    if (object.condition().isPresent()) {
      container.mirrors().mustBeHomeOf(path);
      access.sourceOf(container).bringCurrent(caller, path);
    } else {
      access.sourceOf(container).admitChange();
    }
    ObjectTarget target = target(caller, path, container);
    Optional<ObjectLockConfiguration> lock =
        ObjectLockConfiguration.of(container).filter(there -> target.versioning() == Versioning.ON);
    try (ClientContent content = intake.open(body)) {
      return lock.isPresent()
          ? racing.put(
              target.lockable(), container, lock.get().locked(object, caller.at()), content)
          : racing.put(target, container, withStoredExpiry(target, object), content);
    }
  }

  private NewObject withStoredExpiry(ObjectTarget target, NewObject object) {
    boolean isKept = target.versioning() == Versioning.ON;
    return object.with(access.expiry().stored(object.attributes(), isKept), object.etag());
  }

  @Override
  public Changed updateMetadata(Caller caller, ObjectPath path, Headers attributes)
      throws InterruptedException {
    ContainerInfo container =
        ObjectAccess.allowed(
            caller, ObjectEffects.ofUpdate(path, attributes), access.containerOf(path));
    ObjectTarget target = target(caller, path, container);
    if (attributes.getOr(Attributes.DELETE_AT, "").isEmpty()) {
      access.sourceOf(container).bringCurrent(caller, path);
    } else {
      access.sourceOf(container).bringAll(caller, path);
    }
    Optional<Found> seen = Optional.empty();
    Headers stored = attributes;
    if (target.versioning() != Versioning.NEVER) {
      // Replicas may have different current versions.
      Found current =
          store.read(
              target,
              Reading.head().newest().withoutKeys(),
              Timestamp.of(caller.at()),
              admitted -> {});
      current.discard();
      VersionId version = current.head().version();
      boolean isKept = VersionExpiry.isKept(target.versioning(), version.isNull());
      stored = access.expiry().stored(attributes, isKept);
      ObjectAccess.allowed(
          caller, ObjectEffects.ofUpdate(path, stored, current.attributes(), isKept), container);
      if (version.isLockable()) {
        ObjectLockConfiguration.refuseChange(attributes);
        locks.mustBeFree(target, version);
      }
      seen = Optional.of(current);
    }
    Changed changed = new Changed(store.post(target, stored, seen));
    afterChange(target);
    return changed;
  }

  @Override
  public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition)
      throws InterruptedException {
    ContainerInfo container = access.deletable(caller, path);
    ObjectTarget target = target(caller, path, container);
    // Versions that are still to be imported need a marker in front of them.
    boolean isPlain =
        target.versioning() == Versioning.SUSPENDED
            && !caller.marksAllDeletions()
            && !BucketImport.isOpenIn(container);
    Failure.Blocking<Deleted> here =
        () -> racing.delete(isPlain ? target.unversioned() : target, container, condition);
    if (condition.isEmpty()) {
      return access.sourceOf(container).delete(caller, path, here);
    }
    container.mirrors().mustBeHomeOf(path);
    access.sourceOf(container).bringCurrent(caller, path);
    return here.get();
  }

  /// See [ObjectAccess#afterChange].
  void afterChange(ObjectTarget target) throws InterruptedException {
    access.afterChange(target);
  }

  ReadThrough sourceOf(ObjectPath path) {
    return access.sourceOf(containerOf(path));
  }

  /// The container of an object, without a check of rights.
  ContainerInfo containerOf(ObjectPath path) {
    return access.containerOf(path);
  }

  /// The place of the object that an effect changes, if the caller may have the effect.
  ///
  /// @param tags those that the object has
  ObjectTarget allowed(Caller caller, Effect effect, Tags tags) {
    ContainerInfo container = access.containerOf(effect.path()).forObject(tags);
    return target(caller, effect.path(), ObjectAccess.allowed(caller, List.of(effect), container));
  }

  static ObjectTarget target(Caller caller, ObjectPath path, ContainerInfo container) {
    caller.concerns(container.policy());
    return new ObjectTarget(
        path,
        container.policy(),
        caller.transactionId(),
        caller.visibility(),
        ContainerVersioning.of(container),
        ObjectEvents.of(container, caller),
        false,
        caller.writesForDeletion(),
        BucketImport.floorOf(container),
        caller.givenClock(),
        Optional.empty());
  }
}
