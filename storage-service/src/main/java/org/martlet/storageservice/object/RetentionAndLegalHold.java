package org.martlet.storageservice.object;

import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Tags;
import org.martlet.storageservice.policy.Action;

/// Reads and changes the Object Lock retention and legal hold of versions.
///
/// - Errors: see [Objects]; `DENIED` if a lock forbids the change, `INVALID` for a version that was
///   written before its container had an [ObjectLockConfiguration].
/// - Threads: any; blocks.
public final class RetentionAndLegalHold {
  private final ObjectRegisters registers;
  private final PlainObjects plain;
  private final VersionLocks locks;

  public RetentionAndLegalHold(ObjectRegisters registers, PlainObjects plain, VersionLocks locks) {
    this.registers = registers;
    this.plain = plain;
    this.locks = locks;
  }

  /// The attributes of a version, in which [ObjectLockConfiguration] finds its locks.
  ///
  /// @param purpose whether the caller is to see the retention or the legal hold
  /// @param version empty for the current one
  public Headers read(Caller caller, Action purpose, ObjectPath path, Optional<String> version)
      throws InterruptedException {
    return registers.find(caller, purpose, path, version).attributes();
  }

  /// @param version empty for the current one
  /// @param retention empty to end it
  /// @param bypass whether a retention in governance mode may be changed, if the caller may
  public void retain(
      Caller caller,
      ObjectPath path,
      Optional<String> version,
      Optional<Retention> retention,
      boolean bypass)
      throws InterruptedException {
    String value = retention.map(Retention::stored).orElse("");
    set(
        caller,
        ObjectEffects.retaining(Effect.of(Action.PUT_OBJECT_RETENTION, path), retention),
        version,
        Map.of(Register.RETENTION, value),
        bypass);
  }

  /// Sets or ends a legal hold.
  ///
  /// @param version empty for the current one
  public void hold(Caller caller, ObjectPath path, Optional<String> version, boolean isHeld)
      throws InterruptedException {
    String value = isHeld ? "ON" : "";
    set(
        caller,
        ObjectEffects.holding(Effect.of(Action.PUT_OBJECT_LEGAL_HOLD, path), isHeld),
        version,
        Map.of(Register.LEGAL_HOLD, value),
        false);
  }

  private void set(
      Caller caller,
      Effect effect,
      Optional<String> version,
      Map<Register, String> change,
      boolean bypass)
      throws InterruptedException {
    ObjectPath path = effect.path();
    ObjectTarget target = plain.allowed(caller, effect, Tags.NONE);
    plain.containerOf(path).mirrors().mustBeHomeOf(path);
    Headers found = registers.findWritable(caller, effect, version).attributes();
    VersionId name = ObjectHead.of(found).version();
    if (!name.isLockable()) {
      throw new Failure(
          Failure.Kind.INVALID,
          "This version was written before the bucket had Object Lock. Copy the object onto itself:"
              + " the copy can be locked.");
    }
    locks.set(
        target,
        name,
        change,
        bypass && VersionLocks.mayBypass(caller, path, plain.containerOf(path)));
    plain.afterChange(target);
  }
}
