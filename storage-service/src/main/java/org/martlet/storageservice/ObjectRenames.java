package org.martlet.storageservice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.storageservice.classes.StorageClasses;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FollowUp;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.large.References;
import org.martlet.storageservice.object.Audience;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectAcls;
import org.martlet.storageservice.object.ObjectCopy;
import org.martlet.storageservice.object.ObjectEffects;
import org.martlet.storageservice.object.ObjectLockConfiguration;
import org.martlet.storageservice.object.ObjectTags;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.Objects.Stored;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.Reading.Reference;
import org.martlet.storageservice.object.Symlink;
import org.martlet.storageservice.object.WriteCondition;
import org.martlet.storageservice.policy.Action;

/// Renames objects within an account: stores the same object under the new name, with all its
/// attributes, tags, ACL and encryption, and then deletes the old name. Links and manifests stay
/// what they are.
///
/// Both steps are exclusive writes, so a rename replaces no object, and deletes none that was
/// written meanwhile. If a proxy dies between them, the object has both names.
///
/// - Errors: see [Objects]; `CONFLICT` with the reason if the object cannot be renamed so.
/// - Threads: any; blocks.
public final class ObjectRenames {
  private static final Reading HEAD =
      Reading.head().newest().asStored(Reference.MANIFEST).asStored(Reference.SYMLINK);

  private final Objects stored;
  private final Objects objects;
  private final ObjectAccess access;
  private final Containers containers;
  private final StorageClasses classes;

  /// @param stored shows every manifest as it is stored
  /// @param objects with all layers
  public ObjectRenames(
      Objects stored,
      Objects objects,
      ObjectAccess access,
      Containers containers,
      StorageClasses classes) {
    this.stored = stored;
    this.objects = objects;
    this.access = access;
    this.containers = containers;
    this.classes = classes;
  }

  /// Returns if nothing but a quota stands against a rename now. Changes nothing.
  public void check(Caller caller, ObjectPath from, ObjectPath to) throws InterruptedException {
    Found source = stored.read(caller, from, HEAD);
    source.discard();
    check(caller, source, to);
    if (head(caller, to).isPresent()) {
      throw taken(to);
    }
  }

  /// @param to in the same account
  public Stored rename(Caller caller, ObjectPath from, ObjectPath to) throws InterruptedException {
    ContainerInfo container = access.containerOf(from);
    if (BucketImport.attachedTo(container).isPresent()) {
      check(caller, from, to);
      access.sourceOf(container).bringCurrent(caller, from);
    }
    try (ObjectCopy copy = ObjectCopy.ofStored(stored, caller, from)) {
      check(caller, copy.source(), to);
      Headers before = copy.source().attributes();
      Optional<String> acl = ObjectAcls.in(before);
      if (acl.isPresent() && !containerOf(from).equals(containerOf(to))) {
        containers.allowOpenObjects(caller, containerOf(to), acl.get());
      }
      Stored written = create(caller, copy, to);
      try {
        copy.noteCopy();
      } catch (Failure failure) {
        delete(new FollowUp(caller), to, written.at());
        throw failure;
      }
      if (!deleteUnchanged(caller, from, before)) {
        delete(new FollowUp(caller), to, written.at());
        throw conflict(name(from) + " was changed or deleted meanwhile, and is not renamed.");
      }
      return written;
    }
  }

  private void check(Caller caller, Found source, ObjectPath to) throws InterruptedException {
    ObjectPath from = source.path();
    Headers attributes = source.attributes();
    mustBeAllowed(caller, source, to);
    new References(stored, access).mustAllow(caller, to, source);
    // The cache may not know yet that a container was opened.
    ContainerInfo here = containers.fresh(new FollowUp(caller), containerOf(from));
    boolean stays = containerOf(from).equals(containerOf(to));
    ContainerInfo there = stays ? here : containers.fresh(new FollowUp(caller), containerOf(to));
    if (Archive.of(here).isPresent()) {
      throw conflict(
          name(from)
              + " cannot be renamed: its container has versioned writes (X-Versions-Location,"
              + " X-History-Location). Copy it, and delete it.");
    }
    if (ObjectLockConfiguration.isLocked(attributes, caller.at())) {
      throw conflict(name(from) + " keeps its name while it has a retention or a legal hold.");
    }
    if (Symlink.of(attributes).filter(link -> link.from(to).equals(to)).isPresent()) {
      throw conflict(name(from) + " is a symlink, and cannot get the name of its target.");
    }
    if (ObjectLockConfiguration.of(there).isPresent()) {
      ObjectLockConfiguration.mustLast(attributes);
    }
    if (!stays) {
      ObjectAcls.in(attributes).ifPresent(there::mayHave);
      ObjectCopy.mustNotStayClear(source, there);
      classes.mustAdmitKept(containerOf(to), Attributes.storageClass(attributes));
    }
    if (Audience.of(there, to, attributes).exceeds(Audience.of(here, from, attributes))) {
      throw conflict(
          "As "
              + name(to)
              + ", the object would be more public than it is now. To publish it, copy it.");
    }
  }

  /// Judges all effects before the first one happens, and names the right that is missing.
  private void mustBeAllowed(Caller caller, Found source, ObjectPath to) {
    Tags tags = ObjectTags.in(source.attributes());
    List<Effect> effects =
        new ArrayList<>(
            ObjectEffects.keeping(
                access.ofWrite(to, source.attributes(), access.writable(caller, to)),
                source.encryption()));
    effects.add(Effect.of(Action.DELETE_OBJECT, source.path()));
    for (Effect effect : effects) {
      must(caller, effect, access.containerOf(effect.path()));
    }
    if (!tags.isEmpty()) {
      ContainerInfo tagged = access.containerOf(source.path()).forObject(tags);
      must(caller, Effect.of(Action.GET_OBJECT_TAGGING, source.path()), tagged);
    }
  }

  private static void must(Caller caller, Effect effect, ContainerInfo container) {
    if (!caller.may(effect, container)) {
      throw new Failure(
          Failure.Kind.DENIED,
          "A rename deletes the old name and keeps tags, ACL and expiry. You lack the right "
              + effect.action().text()
              + " on "
              + name(effect.path())
              + ".");
    }
  }

  private Stored create(Caller caller, ObjectCopy copy, ObjectPath to) throws InterruptedException {
    NewObject same = copy.sameObject().onlyIf(Optional.of(WriteCondition.ABSENT));
    try {
      return copy.transferUnnoted(() -> objects.write(caller, to, same, copy.body()));
    } catch (Failure failure) {
      throw failure.kind() == Failure.Kind.CONDITION || failure.kind() == Failure.Kind.RIVAL
          ? taken(to)
          : failure;
    }
  }

  /// Devices can make a deletion depend on the body only. So all else is compared just before.
  ///
  /// @return false if the object is gone or has changed
  private boolean deleteUnchanged(Caller caller, ObjectPath path, Headers before)
      throws InterruptedException {
    ObjectHead then = ObjectHead.of(before);
    return head(caller, path).map(ObjectHead::of).filter(then::hasSameClocks).isPresent()
        && delete(caller, path, then.data());
  }

  /// @return false if the name does not have the body of that time any more
  private boolean delete(Caller caller, ObjectPath path, Timestamp body)
      throws InterruptedException {
    try {
      objects.delete(caller, path, Optional.of(WriteCondition.writtenAt(body)));
      return true;
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.CONDITION || failure.kind() == Failure.Kind.MISSING) {
        return false;
      }
      throw failure;
    }
  }

  private Optional<Headers> head(Caller caller, ObjectPath path) throws InterruptedException {
    try {
      Found found = stored.read(new FollowUp(caller), path, HEAD.withoutKeys());
      found.discard();
      return Optional.of(found.attributes());
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  private static ObjectPath containerOf(ObjectPath object) {
    return ObjectPath.container(object.account(), String.valueOf(object.container()));
  }

  private static String name(ObjectPath object) {
    return object.container() + "/" + object.object();
  }

  private static Failure taken(ObjectPath path) {
    return conflict(name(path) + " exists already. Choose another name.");
  }

  private static Failure conflict(String text) {
    return new Failure(Failure.Kind.CONFLICT, text);
  }
}
