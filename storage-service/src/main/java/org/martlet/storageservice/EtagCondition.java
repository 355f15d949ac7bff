package org.martlet.storageservice;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.S3Etags;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.PublicAcl;
import org.martlet.storageservice.object.CurrentObject;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.Action;

/// A condition on an ETag, as the read that it is: its outcome tells the caller about the object.
/// So the caller needs the right to read this very object, and the ETags that reads show count.
///
/// It keeps its caller, also when a later step of the operation runs with all rights.
final class EtagCondition implements WriteCondition {
  private final WriteCondition wanted;
  private final Objects objects;
  private final Caller caller;
  private final ObjectPath path;

  /// Whether the caller is known to have the right to the object that was written at a time.
  private final Predicate<Timestamp> isJudged;

  private EtagCondition(
      WriteCondition wanted,
      Objects objects,
      ContainerInfo container,
      Caller caller,
      ObjectPath path) {
    this.wanted = wanted;
    this.objects = objects;
    this.caller = caller;
    this.path = path;
    // A right that no ACL and no tag can take away costs no request.
    boolean readsAny =
        !caller.needsTags(container)
            && caller.may(
                Effect.of(Action.GET_OBJECT, path), container.forObject(PublicAcl.NOBODY));
    this.isJudged = readsAny ? written -> true : judgeCurrent();
  }

  /// Binds a condition to its caller if it compares an ETag, and is not bound yet.
  ///
  /// @param objects with the layers of symlinks and large objects
  /// @throws RuntimeException the caller's own, if the caller may not read the current object
  static Optional<WriteCondition> bound(
      Optional<WriteCondition> condition,
      Objects objects,
      ObjectAccess access,
      Caller caller,
      ObjectPath path) {
    return condition.map(
        wanted ->
            wanted.comparesEtag()
                ? new EtagCondition(wanted, objects, access.containerOf(path), caller, path)
                : wanted);
  }

  /// Devices tell a conditional write neither the object's ACL nor its tags, so it takes a read.
  private Predicate<Timestamp> judgeCurrent() {
    Optional<Timestamp> judged =
        head(Reading.head().asStored(Reference.SYMLINK).asStored(Reference.MANIFEST).withoutKeys())
            .flatMap(CurrentObject::in)
            .map(CurrentObject::written);
    return written -> judged.equals(Optional.of(written));
  }

  @Override
  public void mustHold(Optional<CurrentObject> found) {
    if (found.isPresent()) {
      Timestamp written = found.get().written();
      if (!isJudged.test(written) && !judgeCurrent().test(written)) {
        throw new Failure(Failure.Plain.RIVAL);
      }
      if (wanted instanceof Is is && isShown(is.etag(), found.get().stored())) {
        return;
      }
    }
    wanted.mustHold(found);
  }

  /// Whether a listing or a read shows this ETag for a large object or a symlink.
  private boolean isShown(String etag, Headers stored) {
    boolean isLink = Symlink.of(stored).isPresent();
    if (MarkedEtags.isStatic(stored) || isLink) {
      return etag.equals(S3Etags.ofRow(stored.getOr(Attributes.LISTED_ETAG, "")))
          || (isLink && isRead(etag));
    }
    // A listing shows the manifest's own ETag, which needs no reading.
    return MarkedEtags.isDynamic(stored) && !etag.equals(stored.get("ETag")) && isRead(etag);
  }

  private boolean isRead(String etag) {
    return !etag.isEmpty()
        && head(Reading.head().withoutCustomerKey())
            .map(MarkedEtags::of)
            .filter(etag::equals)
            .isPresent();
  }

  /// Reads with the caller's rights; empty if there is no object, or only a loop of symlinks.
  private Optional<Headers> head(Reading how) {
    try {
      Found found = objects.read(caller, path, how.newest());
      found.discard();
      return Optional.of(found.attributes());
    } catch (KeyFailure | LostFailure unknown) {
      throw unknown;
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING || failure.kind() == Failure.Kind.CONFLICT) {
        return Optional.empty();
      }
      throw failure;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Failure.interrupted();
    }
  }

  @Override
  public boolean needsKeys() {
    return true;
  }

  @Override
  public OptionalLong deleteAt() {
    return wanted.deleteAt();
  }
}
