package org.martlet.storageservice.sync;

import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.martlet.common.json.Json;
import org.martlet.remote.sync.Realm;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.core.JacksonException;

/// All realms as the cluster stores them.
///
/// - Shape: `docs/internals/disk-format.md`, "Realms".
///
/// @param sealed by their names
record StoredRealms(int version, Map<String, String> sealed) {

  private static final int VERSION = 1;
  static final StoredRealms NONE = new StoredRealms(VERSION, Map.of());

  static StoredRealms read(byte[] json) {
    StoredRealms stored;
    try {
      stored = Json.read(json, StoredRealms.class);
    } catch (JacksonException e) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "The cluster's record of its realms is damaged.");
    }
    if (stored.version != VERSION) {
      throw new Failure(Failure.Kind.UNAVAILABLE, "A later release has stored the realms.");
    }
    return stored;
  }

  StoredRealms with(String name, Realm realm, SealingKeys keys, RandomGenerator random) {
    Map<String, String> next = new TreeMap<>(sealed);
    next.put(
        name,
        Base64.getEncoder().encodeToString(keys.seal(Json.bytes(realm), context(name), random)));
    return new StoredRealms(VERSION, next);
  }

  StoredRealms without(String name) {
    Map<String, String> next = new TreeMap<>(sealed);
    next.remove(name);
    return new StoredRealms(VERSION, next);
  }

  /// Empty if it is missing, or none of the keys has sealed it under this name.
  Optional<Realm> open(String name, SealingKeys keys) {
    try {
      return Optional.ofNullable(sealed.get(name))
          .flatMap(text -> keys.open(Base64.getDecoder().decode(text), context(name)))
          .map(json -> Json.read(json, Realm.class));
    } catch (IllegalArgumentException | JacksonException e) {
      return Optional.empty();
    }
  }

  private static String context(String name) {
    return "realm " + name;
  }
}
