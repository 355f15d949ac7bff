package org.martlet.proxyserver.auth.users;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Users as they are stored.
///
/// - Shape: a JSON object. `key` is the hash of the user's key, sealed together with the user's
///   name and groups: so nobody with access to a disk can read the hash, or give a user more
///   rights.
/// - Earlier releases: they read the entry of a disabled user, but its seal does not open for them,
///   so they refuse the user. They would take a new version for an outage, and use their cache.
/// - Errors: [IllegalArgumentException] for an invalid document, or one of a later version.
final class UserDocument {
  private static final int VERSION = 1;
  private static final JsonMapper JSON = new JsonMapper();

  private final SealingKeys keys;

  UserDocument(SealingKeys keys) {
    this.keys = keys;
  }

  byte[] write(StoredUser user, KeyHash key, RandomGenerator random) {
    byte[] sealed = keys.seal(key.text().getBytes(StandardCharsets.UTF_8), context(user), random);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("version", VERSION);
    fields.put("user", user.login());
    fields.put("groups", user.groups());
    fields.put("created", user.created().getEpochSecond());
    fields.put("key_created", user.keyCreated().getEpochSecond());
    if (user.disabled()) {
      fields.put("disabled", true);
    }
    fields.put("key", Base64.getEncoder().encodeToString(sealed));
    return JSON.writeValueAsBytes(fields);
  }

  /// @param key empty if no sealing key opens it
  record Opened(StoredUser user, Optional<KeyHash> key) {}

  Opened read(byte[] document) {
    try {
      JsonNode fields = JSON.readTree(document);
      if (fields.path("version").asInt(0) != VERSION) {
        throw new IllegalArgumentException("it is of another version");
      }
      List<String> groups = new ArrayList<>();
      fields.path("groups").forEach(group -> groups.add(group.asString("")));
      StoredUser user =
          new StoredUser(
              fields.path("user").asString(""),
              groups,
              Instant.ofEpochSecond(fields.path("created").asLong(0)),
              Instant.ofEpochSecond(fields.path("key_created").asLong(0)),
              fields.has("disabled"));
      byte[] sealed = Base64.getDecoder().decode(fields.path("key").asString(""));
      return new Opened(
          user,
          keys.open(sealed, context(user))
              .map(bytes -> KeyHash.parse(new String(bytes, StandardCharsets.UTF_8))));
    } catch (JacksonException | DateTimeException e) {
      throw new IllegalArgumentException("it is damaged", e);
    }
  }

  /// The context for sealing. No name contains a line feed.
  private static String context(StoredUser user) {
    List<String> context = new ArrayList<>();
    context.add(user.disabled() ? "disabled user" : "user");
    context.add(user.login());
    context.add(Long.toString(user.created().getEpochSecond()));
    context.add(Long.toString(user.keyCreated().getEpochSecond()));
    context.addAll(user.groups());
    return String.join("\n", context);
  }
}
