package org.martlet.storageservice.object;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.RemovalIntent;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.policy.Action;

/// Properties of an object that can be set without a new body or new metadata. They belong to one
/// body: a new body has none, or its own. Other changes do not affect them.
///
/// A link has no registers of its own, except ACLs: requests apply to its target.
///
/// - Errors: see [Objects].
/// - Threads: any; blocks.
public final class ObjectRegisters {
  /// The registers that can be set together with a lock.
  private static final List<String> ALL = List.of(Register.TAGS.header(), Register.ACL.header());

  private final Objects linked;
  private final PlainObjects plain;
  private final ObjectWriter writer;

  /// @param linked follows links, and shows large objects in their stored form
  public ObjectRegisters(Objects linked, PlainObjects plain, ObjectWriter writer) {
    this.linked = linked;
    this.plain = plain;
    this.writer = writer;
  }

  /// Copies all registers to an object that replaces the source.
  public static void keep(Headers source, Headers copy) {
    for (String register : ALL) {
      String value = source.getOr(register, "");
      if (!value.isEmpty()) {
        copy.set(register, value);
      }
    }
  }

  /// Finds the newest copy, so that callers see their own last change.
  ///
  /// @param version empty for the current one
  Found find(Caller caller, Action purpose, ObjectPath path, Optional<String> version)
      throws InterruptedException {

    Found found =
        linked.read(
            caller,
            path,
            Reading.head()
                .newest()
                .withoutKeys()
                .withVersion(version.map(ObjectVersions::id))
                .withPurpose(purpose));
    found.discard();
    return found;
  }

  /// Returns if the caller may have an effect on an object. It reads the object only if rights
  /// depend on its tags.
  void mustBeWritable(Caller caller, Effect effect, Optional<String> version)
      throws InterruptedException {
    if (caller.needsTags(plain.containerOf(effect.path()))) {
      find(new Changer(caller, effect), effect.action(), effect.path(), version);
    } else {
      plain.allowed(caller, effect, Tags.NONE);
    }
  }

  /// Finds what the caller wants to change.
  Found findWritable(Caller caller, Effect effect, Optional<String> version)
      throws InterruptedException {
    Changer changer = new Changer(caller, effect);
    Found found = find(changer, effect.action(), effect.path(), version);
    ReadThrough source = plain.sourceOf(found.path());
    source.admitChange();
    if (!ReadThrough.isFromSource(found)) {
      return found;
    }
    source.bringAll(caller, found.path());
    Found copy = find(changer, effect.action(), effect.path(), version);
    if (ReadThrough.isFromSource(copy)) {
      throw ImportFailure.ofSource();
    }
    return copy;
  }

  /// Refuses changes through a link: its owner need not own the target.
  static void mustBeItself(ObjectPath path, Found found) {
    if (!found.path().equals(path)) {
      throw new Failure(Failure.Kind.INVALID, "This is a symlink: the ACL is that of its target.");
    }
  }

  /// A change of a register as an effect.
  Effect effect(Action action, ObjectPath path, Optional<String> version) {
    return ObjectEffects.on(action, path, version, plain.containerOf(path));
  }

  /// Sets a register. A body that is written at the same time keeps its own.
  ///
  /// @param version empty for the current one
  /// @param value empty to remove it
  /// @return the attributes of the changed object, from before the change
  Headers replace(
      Caller caller, Effect effect, Optional<String> version, Register register, String value)
      throws InterruptedException {
    Found found = findWritable(caller, effect, version);
    if (register == Register.ACL) {
      mustBeItself(effect.path(), found);
    }
    Tags tags = ObjectTags.in(found.attributes());
    ObjectTarget target = plain.allowed(caller, effect.at(found.path()), tags);
    Headers before = found.attributes();
    ObjectHead head = found.head();
    if (value.isEmpty()
        && head.register(register).isEmpty()
        && RemovalIntent.in(before).isEmpty()) {
      return before;
    }
    Optional<VersionId> named = Optional.of(head.version()).filter(id -> !id.isNull());
    writer.setRegisters(
        target,
        new SetRegisters(named, head.data(), Map.of(register, value), false),
        head,
        version.isEmpty());
    plain.afterChange(target);
    return before;
  }
}
