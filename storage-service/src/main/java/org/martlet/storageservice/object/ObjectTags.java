package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Register;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.policy.Action;

/// Reads and changes the [Tags] of objects. They belong to one body: a new body has none, or its
/// own. Other changes do not affect them.
///
/// A link has no tags of its own: requests apply to its target.
///
/// - Errors: see [Objects].
/// - Threads: any; blocks.
public final class ObjectTags {
  private final ObjectRegisters registers;

  public ObjectTags(ObjectRegisters registers) {
    this.registers = registers;
  }

  /// The tags of a version.
  ///
  /// @param version its name, see [ObjectVersions#nameIn]
  public record Tagged(Tags tags, String version) {}

  /// Adds tags to a new object.
  ///
  /// @param attributes of the new object
  public static Headers add(Tags tags, Headers attributes) {
    return tags.isEmpty()
        ? attributes
        : attributes.set(Register.TAGS.header(), tags.stored(Register.MAX_BYTES));
  }

  /// The tags of an object that was read.
  public static Tags in(Headers attributes) {
    return Tags.parse(attributes.getOr(Register.TAGS.header(), ""));
  }

  /// @param version empty for the current one
  public Tagged read(Caller caller, ObjectPath path, Optional<String> version)
      throws InterruptedException {
    Headers found = registers.find(caller, Action.GET_OBJECT_TAGGING, path, version).attributes();
    return new Tagged(in(found), ObjectVersions.nameIn(found));
  }

  /// Returns if the caller may give an object tags, before it is known which.
  ///
  /// @param version empty for the current one
  public void mustBeSettable(Caller caller, ObjectPath path, Optional<String> version)
      throws InterruptedException {
    registers.mustBeWritable(
        caller, registers.effect(Action.PUT_OBJECT_TAGGING, path, version).tentative(), version);
  }

  /// Replaces all tags of an object. A body that is written at the same time keeps its own.
  ///
  /// @param version empty for the current one
  public Tagged replace(Caller caller, ObjectPath path, Optional<String> version, Tags tags)
      throws InterruptedException {
    String stored = tags.stored(Register.MAX_BYTES);
    Effect effect = registers.effect(Action.PUT_OBJECT_TAGGING, path, version).withTags(tags);
    Headers changed = registers.replace(caller, effect, version, Register.TAGS, stored);
    return new Tagged(tags, ObjectVersions.nameIn(changed));
  }

  /// Removes all tags of an object.
  ///
  /// @param version empty for the current one
  public Tagged remove(Caller caller, ObjectPath path, Optional<String> version)
      throws InterruptedException {
    Effect effect = registers.effect(Action.DELETE_OBJECT_TAGGING, path, version);
    return new Tagged(
        Tags.NONE,
        ObjectVersions.nameIn(registers.replace(caller, effect, version, Register.TAGS, "")));
  }
}
