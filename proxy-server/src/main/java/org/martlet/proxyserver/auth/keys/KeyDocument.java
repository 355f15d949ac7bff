package org.martlet.proxyserver.auth.keys;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Access keys as they are stored.
///
/// - Shape: a JSON object. `secret` is sealed together with everything that decides the key's
///   rights, so nobody with access to a disk can give the key to another user.
/// - Earlier releases: to them, a disabled key belongs to a user who cannot exist. So they neither
///   accept it nor import over it. They would take a new version for an outage, and use their
///   cache.
/// - Errors: [IllegalArgumentException] for an invalid document, or one of a later version.
final class KeyDocument {
  private static final int VERSION = 1;

  /// Releases that would ignore a policy refuse this version.
  private static final int WITH_POLICY = 2;

  /// The same for the session of an external user.
  private static final int WITH_SESSION = 3;

  /// Stands before the user of a disabled key. No account has a slash in its name.
  private static final String DISABLED = "disabled/";

  private static final JsonMapper JSON = new JsonMapper();

  private final SealingKeys keys;

  KeyDocument(SealingKeys keys) {
    this.keys = keys;
  }

  byte[] write(AccessKey key, String secret, RandomGenerator random) {
    byte[] sealed = keys.seal(secret.getBytes(StandardCharsets.UTF_8), context(key), random);
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("version", version(key.policy().isPresent(), key.session().isPresent()));
    fields.put("id", key.id());
    fields.put("user", storedUser(key));
    fields.put("description", key.description());
    fields.put("created", key.created().getEpochSecond());
    key.expires().ifPresent(end -> fields.put("expires", end.getEpochSecond()));
    fields.put("read_only", key.readOnly());
    key.policy().ifPresent(policy -> fields.put("policy", policy.text()));
    key.session().ifPresent(session -> fields.put("session", session));
    fields.put("secret", Base64.getEncoder().encodeToString(sealed));
    return JSON.writeValueAsBytes(fields);
  }

  private static String storedUser(AccessKey key) {
    return key.disabled() ? DISABLED + key.user() : key.user();
  }

  private static int version(boolean hasPolicy, boolean hasSession) {
    if (hasSession) {
      return WITH_SESSION;
    }
    return hasPolicy ? WITH_POLICY : VERSION;
  }

  /// @param secret empty if no sealing key opens it
  record Opened(AccessKey key, Optional<String> secret) {
    int memory() {
      return key.policy().map(IdentityPolicy::memory).orElse(0)
          + key.session().map(String::length).orElse(0);
    }

    /// Leaves out the secret.
    @Override
    public String toString() {
      return key.toString();
    }
  }

  Opened read(byte[] document) {
    try {
      JsonNode fields = JSON.readTree(document);
      if (fields.path("version").asInt(0) != version(fields.has("policy"), fields.has("session"))) {
        throw new IllegalArgumentException("it is of another version");
      }
      String user = fields.path("user").asString("");
      boolean disabled = user.startsWith(DISABLED);
      AccessKey key =
          new AccessKey(
              fields.path("id").asString(""),
              disabled ? user.substring(DISABLED.length()) : user,
              fields.path("description").asString(""),
              Instant.ofEpochSecond(fields.path("created").asLong(0)),
              fields.has("expires")
                  ? Optional.of(Instant.ofEpochSecond(fields.path("expires").asLong(0)))
                  : Optional.empty(),
              fields.path("read_only").asBoolean(true),
              fields.optional("policy").map(text -> IdentityPolicy.stored(text.asString(""))),
              fields.optional("session").map(text -> text.asString("")),
              disabled);
      byte[] sealed = Base64.getDecoder().decode(fields.path("secret").asString(""));
      return new Opened(
          key,
          keys.open(sealed, context(key)).map(bytes -> new String(bytes, StandardCharsets.UTF_8)));
    } catch (JacksonException | DateTimeException e) {
      throw new IllegalArgumentException("it is damaged", e);
    }
  }

  /// The context for sealing. Ids and users contain no line feed. A session has its own seal,
  /// which names the id.
  private static String context(AccessKey key) {
    return String.join(
            "\n",
            key.session().isPresent() ? "access key of a session" : "access key",
            key.id(),
            storedUser(key),
            Long.toString(key.created().getEpochSecond()),
            key.expires().map(end -> Long.toString(end.getEpochSecond())).orElse("-"),
            key.readOnly() ? "read" : "all")
        + key.policy().map(policy -> "\n" + policy.text()).orElse("");
  }
}
