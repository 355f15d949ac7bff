package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.ArchivedVersions.Version;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.object.CurrentObject;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.seal.Encryption;

/// Swift's versioned writes: copies objects to the [Archive] of their container before they are
/// overwritten or deleted.
///
/// Copies have exactly the stored form, also for links and manifests. The right to change the
/// object is enough: none to the archive is needed. A copy of an encrypted object is encrypted
/// anew, so without its key the object can be neither replaced nor restored.
final class VersionedWrites extends ObjectLayer {
  private static final String NO_ROOM =
      "The disks are full, and this deletion must copy an object to or from the archive container."
          + " Delete objects in the archive first, or end the archiving with a POST of"
          + " X-Remove-Versions-Location to this container.";
  private static final Reading HEAD =
      Reading.head().newest().asStored(Reference.SYMLINK).withoutKeys();

  private final ListingPages pages;
  private final ObjectAccess access;
  private final StorageClasses classes;

  VersionedWrites(Objects below, ListingPages pages, ObjectAccess access, StorageClasses classes) {
    super(below);
    this.pages = pages;
    this.access = access;
    this.classes = classes;
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    ContainerInfo container = access.writable(caller, path, object.attributes());
    Archive.refuseCustomerKey(container, object.encryption());
    Optional<Archive> archive = Archive.of(container);
    boolean onlyCreates = object.condition().equals(Optional.of(WriteCondition.ABSENT));
    if (archive.isPresent() && !onlyCreates) {
      access.sourceOf(container).bringCurrent(caller, path);
      checkEarly(new FollowUp(caller), path, object.condition());
      keep(new FollowUp(caller), path, archive.get());
    }
    try {
      return below.write(caller, path, object, body);
    } catch (Failure failure) {
      // Swift reports that the name is taken before it looks at the body.
      if (onlyCreates && failure.kind() == Failure.Kind.WRONG_DIGEST) {
        checkEarly(new FollowUp(caller), path, object.condition());
      }
      throw failure;
    }
  }

  @Override
  public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition)
      throws InterruptedException {
    Optional<Archive> archive = Archive.of(access.deletable(caller, path));
    if (archive.isEmpty()) {
      return below.delete(caller, path, condition);
    }
    access.sourceOf(access.containerOf(path)).bringCurrent(caller, path);
    checkEarly(new FollowUp(caller), path, condition);
    if (!archive.get().isHistory()) {
      return restore(caller, path, archive.get(), condition);
    }
    FollowUp inner = FollowUp.deleting(caller);
    Timestamp kept = keep(inner, path, archive.get());
    Timestamp at = Timestamp.max(Timestamp.of(caller.at()), kept.nextTick());
    if (condition.isEmpty()) {
      mark(inner, path, archive.get(), at);
      return below.delete(caller, path);
    }
    // The archive must not record a deletion that devices refuse.
    Deleted deleted = below.delete(caller, path, condition);
    mark(inner, path, archive.get(), at);
    return deleted;
  }

  /// Keeps a change whose condition fails from touching the archive. The change itself still has
  /// the condition.
  private void checkEarly(FollowUp inner, ObjectPath path, Optional<WriteCondition> condition)
      throws InterruptedException {
    if (condition.isPresent()) {
      Reading how = condition.get().needsKeys() ? HEAD.withoutCustomerKey() : HEAD;
      condition.get().mustHold(current(inner, path, how));
    }
  }

  /// Copies the current object to the archive, if there is one that is not lost.
  ///
  /// @return its timestamp
  private Timestamp keep(FollowUp inner, ObjectPath path, Archive archive)
      throws InterruptedException {
    try (ObjectCopy copy = open(inner, path)) {
      Timestamp at = Timestamp.parse(copy.source().attributes().getOr("X-Timestamp", "0"));
      // Erasing the container's key must erase its archived versions, too.
      boolean isPlain = !copy.source().isEncrypted();
      NewObject version = isPlain ? copy.sameObject() : copy.sameObject().inScopeOf(path);
      store(inner, copy, archive.version(path, at), version);
      return at;
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING || failure instanceof LostFailure) {
        return Timestamp.ZERO;
      }
      throw failure;
    }
  }

  private void mark(FollowUp inner, ObjectPath path, Archive archive, Timestamp at)
      throws InterruptedException {
    // It holds nothing to hide, and must not fail for lack of a key after the deletion.
    NewObject marker =
        new NewObject(Headers.of("Content-Type", Archive.DELETED), Optional.empty())
            .encrypted(Encryption.NONE);
    try {
      below.write(inner, archive.version(path, at), marker, Body.empty());
    } catch (Failure failure) {
      throw unkept(inner, failure);
    }
  }

  /// Replaces a deleted object with its newest archived version.
  private Deleted restore(
      Caller caller, ObjectPath path, Archive archive, Optional<WriteCondition> condition)
      throws InterruptedException {
    FollowUp inner = FollowUp.deleting(caller);
    ArchivedVersions versions = new ArchivedVersions(pages, caller, archive, path);
    Optional<Version> newest = versions.next();
    while (newest.isPresent()) {
      ObjectPath version = newest.get().path();
      if (newest.get().isDeletion()) {
        return condition.isPresent() || current(inner, path, HEAD).isPresent()
            ? below.delete(caller, path, condition)
            : restoreDeleted(inner, path, version, versions);
      }
      if (bringBack(inner, version, path, condition)) {
        return below.delete(inner, version);
      }
      newest = versions.next();
    }
    return below.delete(caller, path, condition);
  }

  /// Undoes the deletion that a marker in the archive records.
  private Deleted restoreDeleted(
      FollowUp inner, ObjectPath path, ObjectPath marker, ArchivedVersions versions)
      throws InterruptedException {
    Optional<Version> before = versions.next();
    while (before.isPresent() && !before.get().isDeletion()) {
      if (bringBack(inner, before.get().path(), path, Optional.empty())) {
        below.delete(inner, before.get().path());
        break;
      }
      before = versions.next();
    }
    return below.delete(inner, marker);
  }

  private Optional<CurrentObject> current(FollowUp inner, ObjectPath path, Reading how)
      throws InterruptedException {
    try {
      Found found = below.read(inner, path, how);
      found.discard();
      return CurrentObject.in(found.attributes());
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /// @return false if the version does not exist any more
  private boolean bringBack(
      FollowUp inner, ObjectPath version, ObjectPath path, Optional<WriteCondition> condition)
      throws InterruptedException {
    try (ObjectCopy copy = open(inner, version)) {
      store(inner, copy, path, copy.sameObject().onlyIf(condition));
      return true;
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return false;
      }
      throw failure;
    }
  }

  private ObjectCopy open(FollowUp inner, ObjectPath path) throws InterruptedException {
    try {
      return ObjectCopy.ofStored(below, inner, path);
    } catch (CustomerKeyFailure locked) {
      throw Archive.noCustomerKeys(Failure.Kind.CONFLICT);
    }
  }

  private void store(FollowUp inner, ObjectCopy copy, ObjectPath to, NewObject object)
      throws InterruptedException {
    try {
      copy.store(to, classes.fitted(UploadNames.bucketOf(to), object));
    } catch (Failure failure) {
      throw unkept(inner, failure);
    }
  }

  /// The error if a version cannot be archived; the object then stays unchanged. Its kind tells
  /// whether repeating the request may help: it does not if the archive's container is missing.
  private static Failure unkept(FollowUp inner, Failure failure) {
    if (failure instanceof KeyFailure) {
      return failure;
    }
    return switch (failure.kind()) {
      case INVALID, DENIED, MISSING, GONE, CONFLICT, CONDITION, TOO_LARGE, OVER_QUOTA ->
          Archive.unusable();
      case WRONG_DIGEST, CLIENT_TOO_SLOW, CLIENT_GONE, UNAVAILABLE, RIVAL ->
          Failure.unavailable("a version was not copied to or from the archive", failure);
      case FULL -> inner.writesForDeletion() ? new Failure(Failure.Kind.FULL, NO_ROOM) : failure;
    };
  }
}
