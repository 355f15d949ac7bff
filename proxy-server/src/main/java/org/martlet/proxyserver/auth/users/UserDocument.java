package org.martlet.proxyserver.auth.users;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.core.JacksonException;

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

  private final SealingKeys keys;

  UserDocument(SealingKeys keys) {
    this.keys = keys;
  }

  /// What is missing is empty, so that the seal does not open.
  record Stored(
      @OrEmpty int version,
      @OrEmpty String user,
      @OrEmpty List<String> groups,
      @OrEmpty long created,
      @OrEmpty long keyCreated,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean disabled,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean keyFromOwner,
      @OrEmpty String key) {}

  byte[] write(StoredUser user, KeyHash key, RandomGenerator random) {
    byte[] sealed = keys.seal(key.text().getBytes(StandardCharsets.UTF_8), context(user), random);
    return Json.bytes(
        new Stored(
            VERSION,
            user.login(),
            user.groups(),
            user.created().getEpochSecond(),
            user.keyCreated().getEpochSecond(),
            user.disabled(),
            user.hasKeyFromOwner(),
            Base64.getEncoder().encodeToString(sealed)));
  }

  /// @param key empty if no sealing key opens it
  record Opened(StoredUser user, Optional<KeyHash> key) {}

  Opened read(byte[] document) {
    try {
      Stored stored = Json.read(document, Stored.class);
      if (stored.version != VERSION) {
        throw new IllegalArgumentException("it is of another version");
      }
      StoredUser user =
          new StoredUser(
              stored.user,
              stored.groups,
              Instant.ofEpochSecond(stored.created),
              Instant.ofEpochSecond(stored.keyCreated),
              stored.disabled,
              stored.keyFromOwner);
      byte[] sealed = Base64.getDecoder().decode(stored.key);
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
    context.add(
        (user.disabled() ? "disabled user" : "user")
            + (user.hasKeyFromOwner() ? " of an owner" : ""));
    context.add(user.login());
    context.add(Long.toString(user.created().getEpochSecond()));
    context.add(Long.toString(user.keyCreated().getEpochSecond()));
    context.addAll(user.groups());
    return String.join("\n", context);
  }
}
