package org.martlet.proxyserver.auth.keys;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.common.json.Json;
import org.martlet.common.json.OrEmpty;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.core.JacksonException;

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

  /// The same for a policy that restricts by the number of an account.
  private static final int WITH_NUMBER = 4;

  /// Stands before the user of a disabled key. No account has a slash in its name.
  private static final String DISABLED = "disabled/";

  /// The mark of an admin key is its sealed secret, sealed again in this context. So it fits no
  /// other key, and earlier releases, for which no key administers, still accept the key.
  private static final String ADMIN = "admin key";

  private final SealingKeys keys;

  KeyDocument(SealingKeys keys) {
    this.keys = keys;
  }

  /// What is missing is empty: the seal opens only if it was so.
  @JsonInclude(Include.NON_ABSENT)
  record Stored(
      @OrEmpty int version,
      @OrEmpty String id,
      @OrEmpty String user,
      @OrEmpty String description,
      @OrEmpty long created,
      Optional<Long> expires,
      @OrEmpty boolean readOnly,
      Optional<String> policy,
      Optional<String> session,
      @OrEmpty String secret,
      Optional<String> policyAsSent,
      Optional<String> admin) {}

  byte[] write(AccessKey key, String secret, RandomGenerator random) {
    byte[] sealed = keys.seal(secret.getBytes(StandardCharsets.UTF_8), context(key), random);
    return Json.bytes(
        new Stored(
            key.policy().filter(IdentityPolicy::restrictsByNumber).isPresent()
                ? WITH_NUMBER
                : version(key.policy().isPresent(), key.session().isPresent()),
            key.id(),
            storedUser(key),
            key.description(),
            key.created().getEpochSecond(),
            key.expires().map(Instant::getEpochSecond),
            key.readOnly(),
            key.policy().map(IdentityPolicy::text),
            key.session(),
            Base64.getEncoder().encodeToString(sealed),
            key.policy().flatMap(IdentityPolicy::sent),
            key.admin()
                ? Optional.of(Base64.getEncoder().encodeToString(keys.seal(sealed, ADMIN, random)))
                : Optional.empty()));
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
      Stored stored = Json.read(document, Stored.class);
      if (stored.version != version(stored.policy.isPresent(), stored.session.isPresent())
          && (stored.version != WITH_NUMBER || stored.policy.isEmpty())) {
        throw new IllegalArgumentException("it is of another version");
      }
      boolean disabled = stored.user.startsWith(DISABLED);
      AccessKey key =
          new AccessKey(
              stored.id,
              disabled ? stored.user.substring(DISABLED.length()) : stored.user,
              stored.description,
              Instant.ofEpochSecond(stored.created),
              stored.expires.map(Instant::ofEpochSecond),
              stored.readOnly,
              stored.policy.map(text -> IdentityPolicy.stored(text, stored.policyAsSent)),
              stored.session,
              disabled,
              false);
      byte[] sealed = Base64.getDecoder().decode(stored.secret);
      boolean isMarked =
          stored
              .admin
              .flatMap(mark -> keys.open(Base64.getDecoder().decode(mark), ADMIN))
              .filter(marked -> Arrays.equals(marked, sealed))
              .isPresent();
      return new Opened(
          isMarked ? key.marked() : key,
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
