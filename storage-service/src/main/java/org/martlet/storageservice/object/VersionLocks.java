package org.martlet.storageservice.object;

import java.util.Map;
import org.martlet.clusterclient.object.ObjectLockProtocol;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.policy.Action;

/// Runs the [ObjectLockProtocol] for clients.
///
/// - Errors: `DENIED` if a lock forbids it, `MISSING` if there is no such version, `UNAVAILABLE` if
///   too few primaries agree: the same request may be sent again.
/// - Threads: any; blocks.
public final class VersionLocks {
  private final ObjectLockProtocol protocol;

  public VersionLocks(ObjectLockProtocol protocol) {
    this.protocol = protocol;
  }

  /// Whether a caller may ignore a retention in governance mode. One who asks for that without the
  /// right is refused only where such a retention is in the way.
  static boolean mayBypass(Caller caller, ObjectPath path, ContainerInfo container) {
    return caller.may(Effect.of(Action.BYPASS_GOVERNANCE_RETENTION, path), container);
  }

  /// Removes a version for good.
  ///
  /// @param bypass whether to ignore a retention in governance mode
  void remove(ObjectTarget target, VersionId version, boolean bypass) throws InterruptedException {
    try {
      protocol.remove(target, version, bypass, target.removalEvent());
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }

  /// Sets registers that lock a version.
  ///
  /// @param bypass whether a retention in governance mode may be shortened
  void set(ObjectTarget target, VersionId version, Map<Register, String> registers, boolean bypass)
      throws InterruptedException {
    set(target, version, () -> registers, bypass);
  }

  void set(ObjectTarget target, VersionId version, ObjectLockProtocol.Change change, boolean bypass)
      throws InterruptedException {
    try {
      protocol.set(target, version, change, bypass, target.removalEvent());
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }

  /// Returns if a version has no lock.
  void mustBeFree(ObjectTarget target, VersionId version) throws InterruptedException {
    try {
      if (protocol.isLocked(target, version)) {
        throw new Failure(
            Failure.Kind.DENIED,
            "This version is protected by Object Lock, and so is its metadata. Copy the object onto itself to get a new version with other metadata.");
      }
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }
}
