package org.martlet.storageservice.object;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.StrandedRows;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.hashes.ListedHashes;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.Encryption;

/// Operations on single versions of objects. A version's name is its timestamp, or `null` if it was
/// written without versioning.
///
/// - Errors: see [Objects].
/// - Threads: any; blocks.
public final class ObjectVersions {
  /// The name of a version that was written without versioning.
  public static final String UNVERSIONED = "null";

  /// Removes a version for good.
  @FunctionalInterface
  public interface Removal {
    void remove(Caller caller, ObjectPath object, String version) throws InterruptedException;
  }

  /// Returns if the caller may show what a version refers to under the object's name.
  @FunctionalInterface
  public interface ReferenceCheck {
    void mustAllow(Caller caller, ObjectPath object, Found version) throws InterruptedException;
  }

  private final ObjectAccess access;
  private final PlainObjects objects;
  private final ObjectWriter writer;
  private final VersionLocks locks;
  private final StrandedRows stranded;
  private final ScopeKeys keys;
  private final ReferenceCheck references;

  public ObjectVersions(
      ObjectAccess access,
      PlainObjects objects,
      ObjectWriter writer,
      VersionLocks locks,
      StrandedRows stranded,
      ScopeKeys keys,
      ReferenceCheck references) {
    this.access = access;
    this.objects = objects;
    this.writer = writer;
    this.locks = locks;
    this.stranded = stranded;
    this.keys = keys;
    this.references = references;
  }

  /// Whether the container of an object keeps versions.
  public Versioning of(ObjectPath object) {
    return ContainerVersioning.of(access.containerOf(object));
  }

  /// The version that a client names.
  ///
  /// @throws Failure `INVALID` if no version can have that name
  public static VersionId id(String name) {
    try {
      return VersionId.parse(name);
    } catch (IllegalArgumentException e) {
      throw new Failure(Failure.Plain.INVALID);
    }
  }

  /// The name of the version that was read or changed, as clients know it.
  public static String nameIn(Headers attributes) {
    ObjectHead head = ObjectHead.of(attributes);
    return head.foreignId().orElseGet(head::versionName);
  }

  /// Translates a refusal by storage servers. The failure names the delete marker, if there is one.
  static Failure failure(BackendAnswer answer, String step) {
    return answer.status() == 404 && answer.head().isMarker()
        ? Failure.deleted(answer.head().versionName())
        : Failure.ofStatus(answer.status(), step);
  }

  /// The name of the current version; [#UNVERSIONED] also if there is none.
  public String current(Caller caller, ObjectPath object) throws InterruptedException {
    try {
      Found found =
          objects.read(new FollowUp(caller), object, Reading.head().newest().withoutKeys());
      found.discard();
      return nameIn(found.attributes());
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return UNVERSIONED;
      }
      throw failure;
    }
  }

  /// Returns if the caller may remove a version.
  public void mustBeRemovable(Caller caller, ObjectPath object, String version) {
    access.removable(caller, object, version);
  }

  /// Removes a version for good, unless it is locked.
  ///
  /// @return whether it was a delete marker
  @CanIgnoreReturnValue
  public boolean delete(Caller caller, ObjectPath object, String version)
      throws InterruptedException {
    return delete(caller, object, version, false);
  }

  /// The same.
  ///
  /// @param bypass whether to ignore a retention in governance mode, if the caller may
  public boolean delete(Caller caller, ObjectPath object, String version, boolean bypass)
      throws InterruptedException {
    ContainerInfo container = access.removable(caller, object, version);
    ObjectTarget target = PlainObjects.target(caller, object, container);
    VersionId id = access.sourceOf(container).bring(caller, object, id(version));
    boolean isMarker = false;
    if (id.isLockable()) {
      removeLockable(
          caller, target, id, bypass && VersionLocks.mayBypass(caller, object, container));
    } else {
      isMarker = writer.deleteVersion(target, id).marker().isPresent();
    }
    access.afterChange(target);
    return isMarker;
  }

  private void removeLockable(Caller caller, ObjectTarget target, VersionId id, boolean bypass)
      throws InterruptedException {
    try {
      locks.remove(target, id, bypass);
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        deleteRow(caller, target, id);
      }
      throw failure;
    }
  }

  private void deleteRow(Caller caller, ObjectTarget target, VersionId id)
      throws InterruptedException {
    try {
      stranded.delete(
          target.path(), target.policy(), id, Timestamp.of(caller.at()), caller.transactionId());
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }

  /// Makes an older version the current one.
  ///
  /// @return its attributes
  public Headers makeCurrent(Caller caller, ObjectPath object, String version)
      throws InterruptedException {
    return makeCurrent(caller, object, version, Optional.empty());
  }

  /// Makes a version current, or adds a delete marker, unless a write has a later clock.
  ///
  /// @param version empty for a delete marker
  public void restore(
      Caller caller, ObjectPath object, Optional<VersionId> version, Timestamp clock)
      throws InterruptedException {
    if (version.isPresent()) {
      makeCurrent(caller, object, version.get().toString(), Optional.of(clock));
    } else {
      ObjectTarget target = PlainObjects.target(caller, object, access.deletable(caller, object));
      writer.hideAsOf(clock, target);
      access.afterChange(target);
    }
  }

  @CanIgnoreReturnValue
  private Headers makeCurrent(
      Caller caller, ObjectPath object, String version, Optional<Timestamp> clock)
      throws InterruptedException {
    ContainerInfo container = access.writable(caller, object);
    VersionId id = access.sourceOf(container).bring(caller, object, id(version));
    Found found =
        objects.read(
            new FollowUp(caller), object, Reading.head().withVersion(id).withoutCustomerKey());
    found.discard();
    Tags tags = ObjectTags.in(found.attributes());
    ObjectAccess.allowed(
        caller, ObjectEffects.ofRestoring(object, version, tags), container.forObject(tags));
    references.mustAllow(caller, object, found);
    ObjectTarget target = PlainObjects.target(caller, object, container);
    UnaryOperator<String> seal =
        found.encryption() instanceof Encryption.None
            ? etag -> etag
            : etag ->
                new ListedHashes(keys.forWriting(object, Optional.empty()), object).seal(etag);
    Optional<String> event = target.events().textOfChoice(object, found.attributes(), seal);
    if (clock.isPresent()) {
      writer.makeCurrentAsOf(clock.get(), target, id, event);
    } else {
      writer.makeCurrent(target, id, event);
    }
    access.afterChange(target);
    return found.attributes();
  }
}
