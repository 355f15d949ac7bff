package org.martlet.storageservice.remote;

import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.common.json.Json;
import org.martlet.remote.Remote;
import org.martlet.remote.RemoteKind;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.core.JacksonException;

/// A remote as the cluster stores it. The clear fields serve lists; requests follow only what is
/// sealed.
///
/// - Shape: `docs/internals/disk-format.md`, "Remotes".
record StoredRemote(int version, RemoteKind kind, String endpoint, String sealed) {
  private static final int VERSION = 1;

  static StoredRemote of(String name, Remote remote, SealingKeys keys, RandomGenerator random) {
    return new StoredRemote(
        VERSION,
        remote.kind(),
        remote.endpoint(),
        Base64.getEncoder().encodeToString(keys.seal(Json.bytes(remote), context(name), random)));
  }

  /// Empty if it is damaged, or of a later release.
  static Optional<StoredRemote> read(byte[] json) {
    try {
      return Optional.of(Json.read(json, StoredRemote.class))
          .filter(stored -> stored.version == VERSION);
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  /// Empty if none of the keys has sealed it under this name.
  Optional<Remote> open(String name, SealingKeys keys) {
    try {
      return keys.open(Base64.getDecoder().decode(sealed), context(name))
          .map(json -> Json.read(json, Remote.class));
    } catch (IllegalArgumentException | JacksonException e) {
      return Optional.empty();
    }
  }

  private static String context(String name) {
    return "remote " + name;
  }
}
