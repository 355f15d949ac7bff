package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Register;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;

/// Reads and changes the ACLs of single objects, which are written like a container's for reading.
/// An object's ACL replaces the rights that the container gives to everybody. Users whom the
/// container's ACL names keep their rights.
///
/// An ACL belongs to one body: a new body has none, or its own.
///
/// - Errors: see [Objects]; `INVALID` for a link, whose owner need not own the target.
/// - Threads: any; blocks.
public final class ObjectAcls {
  private final ObjectRegisters registers;
  private final ObjectAccess access;

  public ObjectAcls(ObjectRegisters registers, ObjectAccess access) {
    this.registers = registers;
    this.access = access;
  }

  /// Adds an ACL to a new object.
  ///
  /// @param attributes of the new object
  public void add(ObjectPath path, String acl, Headers attributes) {
    access.containerOf(path).mayHave(acl);
    attributes.set(Register.ACL.header(), acl);
  }

  /// The ACL of an object that was read; empty if it has none.
  public static Optional<String> in(Headers attributes) {
    return Optional.ofNullable(attributes.get(Register.ACL.header())).filter(acl -> !acl.isEmpty());
  }

  /// The attributes of an object, including its ACL.
  ///
  /// @param version empty for the current one
  public Headers read(Caller caller, ObjectPath path, Optional<String> version)
      throws InterruptedException {
    Found found = registers.find(caller, Action.GET_OBJECT_ACL, path, version);
    ObjectRegisters.mustBeItself(path, found);
    return found.attributes();
  }

  /// Returns if the caller may give an object an ACL.
  ///
  /// @param version empty for the current one
  /// @param acl empty while it is not known
  public void mustBeSettable(
      Caller caller, ObjectPath path, Optional<String> version, Optional<String> acl)
      throws InterruptedException {
    Effect effect = registers.effect(Action.PUT_OBJECT_ACL, path, version);
    registers.mustBeWritable(
        caller, acl.map(effect::withAcl).orElseGet(effect::tentative), version);
  }

  /// Replaces the ACL of an object.
  ///
  /// @param version empty for the current one
  /// @return the attributes of the changed object
  public Headers replace(Caller caller, ObjectPath path, Optional<String> version, String acl)
      throws InterruptedException {
    access.containerOf(path).mayHave(acl);
    return registers.replace(
        caller,
        registers.effect(Action.PUT_OBJECT_ACL, path, version).withAcl(acl),
        version,
        Register.ACL,
        acl);
  }
}
