package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SymlinkFailure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.Symlink;

/// Follows symlinks when objects are read, and checks the right to read at each step.
///
/// A link with an ETag leads only to that content, and can be stored only if the content exists.
/// All changes apply to the link itself.
final class SymlinkObjects extends ObjectLayer {
  SymlinkObjects(Objects below) {
    super(below);
  }

  @Override
  public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
    if (!how.resolves(Reference.SYMLINK)) {
      return below.read(caller, path, how);
    }
    Reading step = how.ignoringRangeOf(Attributes.SYMLINK_TARGET);
    Found found = below.read(caller, path, step);
    Optional<Symlink> link = Symlink.of(found.attributes());
    return link.isEmpty() ? found : follow(caller, found, link.get(), step);
  }

  /// Reads the object at the end of a chain of links. Conditions are checked against the target,
  /// not against the link.
  private Found follow(Caller caller, Found first, Symlink firstLink, Reading asked)
      throws InterruptedException {
    // A version belongs to the requested object, not to its target.
    Reading how = asked.withVersion(Optional.empty());
    Found found = first;
    Optional<Symlink> link = Optional.of(firstLink);
    for (int steps = 0; link.isPresent(); steps++) {
      found.discard();
      if (steps == SymlinkFailure.MAX_STEPS) {
        throw SymlinkFailure.tooLong();
      }
      boolean isStatic = link.get().bytes().isPresent();
      boolean isEncrypted = found.isEncrypted();
      ObjectPath target = link.get().from(found.path());
      Optional<String> etag = link.get().etag();
      found = step(caller, target, how);
      link = Symlink.of(found.attributes());
      if (isStatic && !how.usesKeys() && (isEncrypted || found.isEncrypted())) {
        checkWithKeys(caller, first.path(), asked, found);
      } else if (etag.isPresent()) {
        check(found, link, etag.get());
      }
    }
    return found;
  }

  /// Only the keys can tell whether a static link still leads to its content. What they open is not
  /// for a reader without keys.
  private void checkWithKeys(Caller caller, ObjectPath link, Reading asked, Found target)
      throws InterruptedException {
    try {
      read(caller, link, asked.withBody(false).withoutCustomerKey()).discard();
    } catch (RuntimeException | InterruptedException e) {
      target.discard();
      throw e;
    }
  }

  private Found step(Caller caller, ObjectPath target, Reading how) throws InterruptedException {
    try {
      return below.read(caller.sentTo(target), target, how);
    } catch (Failure failure) {
      throw failure.at(target);
    }
  }

  private static void check(Found found, Optional<Symlink> link, String wanted) {
    String own = found.attributes().getOr("ETag", "");
    String there = link.flatMap(Symlink::etag).orElse(own);
    if (there.isEmpty() || there.equals(wanted)) {
      return;
    }
    found.discard();
    throw link.isPresent()
        ? SymlinkFailure.of(SymlinkFailure.Reason.OTHER_LINK, found.path())
        : SymlinkFailure.otherContent(found.path(), there, wanted);
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    Optional<Symlink> link = Symlink.of(object.attributes());
    if (link.isEmpty()) {
      return below.write(caller, path, object, body);
    }
    Headers attributes = object.attributes().copy();
    Symlink checked =
        link.get().etag().isPresent() && link.get().bytes().isEmpty()
            ? pinned(caller, path, link.get(), attributes)
            : link.get();
    NewObject stored = object.with(checked.addTo(attributes), object.etag());
    return below.write(caller, path, stored, body);
  }

  /// The link with the facts about its target's content. If the link has no content type, it gets
  /// the target's.
  private Symlink pinned(Caller caller, ObjectPath path, Symlink link, Headers attributes)
      throws InterruptedException {
    Found target = target(caller, link.from(path), link.etag().orElse(""));
    target.discard();
    attributes.setIfAbsent(
        "Content-Type", withoutSize(target.attributes().getOr("Content-Type", "")));
    return link.pinnedTo(target.attributes(), attributes);
  }

  /// Finds the target of a new link with an ETag. Targets of links without one are not checked,
  /// since they may change.
  private Found target(Caller caller, ObjectPath target, String etag) throws InterruptedException {
    try {
      Found found = step(caller, target, Reading.head());
      Optional<Symlink> next =
          Symlink.of(found.attributes()).filter(link -> link.etag().isPresent());
      check(found, next, etag);
      return next.isEmpty() ? found : follow(caller, found, next.get(), Reading.head());
    } catch (SymlinkFailure failure) {
      throw failure;
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.MISSING
          ? SymlinkFailure.of(SymlinkFailure.Reason.NO_TARGET, failure.where().orElse(target))
          : failure;
    }
  }

  /// Removes the size that a large object's content type carries for listings.
  private static String withoutSize(String type) {
    int last = type.lastIndexOf(';');
    return last >= 0 && type.substring(last + 1).strip().startsWith("swift_bytes=")
        ? type.substring(0, last)
        : type;
  }
}
