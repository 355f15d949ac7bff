package org.martlet.common.protocol;

import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// What a device must do to one object. A [DeviceChange] adds what all commands have in common, and
/// [CommandCodec] puts both on the wire.
///
/// Where a version is optional, a command without one means the version `null`.
///
/// - Source: `docs/internals/protocol/objects.md`.
public sealed interface DeviceCommand {
  /// This command with a clock, and no further additions.
  default DeviceChange at(Timestamp clock) {
    return DeviceChange.of(this, clock);
  }

  /// Whether it writes a version or a delete marker whose name is the clock of the change.
  default boolean addsVersion() {
    return (this instanceof Put put && put.versioning == Versioning.ON)
        || (this instanceof Delete delete && delete.versioning == Versioning.ON);
  }

  /// Stores a body.
  ///
  /// @param versioning `ON` adds a version, whose name is the clock of the change
  /// @param version otherwise, the version to replace
  /// @param attributes the content type, and the stored fields of [Attributes]. Others are not
  ///     sent
  record Put(
      Versioning versioning,
      Optional<VersionId> version,
      Headers attributes,
      Map<Register, String> registers,
      Transfer transfer)
      implements DeviceCommand {}

  /// Replaces the stored form of a version's body and attributes, see ADR 35. Its clocks, content
  /// type and registers stay.
  ///
  /// @param state the digest that a read of this version has shown. A device with any other state
  ///     refuses
  /// @param attributes replace all stored fields of [Attributes]
  /// @param transfer the second half of its MD5 tells this form from others
  record Rewrite(VersionId version, String state, Headers attributes, Transfer transfer)
      implements DeviceCommand {
    /// The new form, as a PUT would bring it.
    public Put form() {
      return new Put(Versioning.NEVER, Optional.of(version), attributes, Map.of(), transfer);
    }
  }

  /// Makes a version the current one, even on a device that does not have it yet.
  record MakeCurrent(VersionId version) implements DeviceCommand {}

  /// Replaces the metadata.
  ///
  /// @param attributes as for [Put]; the content type stays if they have none
  /// @param contentTypeAt the clock of the content type, if it is not that of the change
  record Post(Optional<VersionId> version, Headers attributes, Optional<Timestamp> contentTypeAt)
      implements DeviceCommand {
    public Post(Optional<VersionId> version, Headers attributes) {
      this(version, attributes, Optional.empty());
    }
  }

  /// Sets registers, and nothing else. The locks of a lockable version need a [Decide].
  ///
  /// @param data the data timestamp of the body that they belong to
  /// @param bypass whether to ignore a `GOVERNANCE` retention
  record SetRegisters(
      Optional<VersionId> version, Timestamp data, Map<Register, String> registers, boolean bypass)
      implements DeviceCommand {
    public SetRegisters {
      if (registers.isEmpty() || Decide.isNeeded(version, registers)) {
        throw new IllegalArgumentException("cannot set " + registers.keySet() + " of " + version);
      }
    }
  }

  /// The first step of an exclusive write, see ADR 12: asks for the current state.
  ///
  /// @param version if it is lockable, the response also has its [VersionStanding]
  /// @param promises whether the device must refuse older exclusive writes from now on
  /// @param bypass whether a `GOVERNANCE` retention counts as no lock in the standing
  /// @param fence to store before a look, unless a later claim has come
  record Claim(Optional<VersionId> version, boolean promises, boolean bypass, Optional<Fence> fence)
      implements DeviceCommand {
    public Claim(Optional<VersionId> version, boolean promises, boolean bypass) {
      this(version, promises, bypass, Optional.empty());
    }

    public static Claim storing(Fence fence) {
      return new Claim(Optional.empty(), false, false, Optional.of(fence));
    }
  }

  /// The second step for a lockable version, see ADR 16: changes its locks, or decides to remove
  /// it. It needs [DeviceChange#claimed].
  ///
  /// @param bypass whether to ignore a `GOVERNANCE` retention
  record Decide(VersionId version, Map<Register, String> registers, boolean removes, boolean bypass)
      implements DeviceCommand {
    public Decide {
      if (!version.isLockable()) {
        throw new IllegalArgumentException("version " + version + " cannot be locked");
      }
    }

    static boolean isNeeded(Optional<VersionId> version, Map<Register, String> registers) {
      return version.filter(VersionId::isLockable).isPresent()
          && registers.keySet().stream().anyMatch(Register::isLock);
    }
  }

  /// Deletes the current version. If there are others, they stay, and a delete marker hides them.
  ///
  /// @param versioning `ON` keeps the current one too, and names the marker by the change's clock
  /// @param bypass whether to ignore a `GOVERNANCE` retention
  record Delete(Versioning versioning, boolean bypass) implements DeviceCommand {
    public Delete(Versioning versioning) {
      this(versioning, false);
    }
  }

  /// Writes a delete marker with a given name: one from another storage policy, or another store.
  ///
  /// @param foreignId see [Attributes#FOREIGN_ID]; empty for none
  record PutMarker(VersionId version, String foreignId) implements DeviceCommand {
    public PutMarker {
      if (version.isLockable()) {
        throw new IllegalArgumentException("a delete marker cannot be locked: " + version);
      }
    }
  }

  /// Removes one version for good.
  ///
  /// @param ifOlder whether to refuse it for the current version, unless that is lockable
  /// @param isDecided whether most primaries have accepted a [Decide] that removes it. A lockable
  ///     version needs that
  /// @param bypass whether to ignore a `GOVERNANCE` retention
  record DeleteVersion(VersionId version, boolean ifOlder, boolean isDecided, boolean bypass)
      implements DeviceCommand {
    public DeleteVersion(VersionId version) {
      this(version, false, false, false);
    }
  }
}
