package org.martlet.storageservice.keystore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.martlet.common.model.Sha256;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A scope key as the cluster stores it.
///
/// @param wrapped empty once an operator has erased it
public record KeyDocument(ScopeKeyId id, Scope scope, Instant created, Optional<Wrapped> wrapped) {

  /// @param what the document, in messages
  /// @throws KeyProblem if it is damaged, or from a later release
  public static KeyDocument parse(String what, byte[] content) {
    return Documents.parse(what, content, KeyDocument::of);
  }

  private static KeyDocument of(JsonNode fields) {
    return new KeyDocument(
        new ScopeKeyId(Documents.text(fields, "id")),
        new Scope(
            Documents.text(fields, "account"),
            Documents.text(fields, "container"),
            Documents.text(fields, "kms_key")),
        Instant.parse(Documents.text(fields, "created")),
        fields.path("erased").booleanValue(false)
            ? Optional.empty()
            : Optional.of(Wrapped.of(fields)));
  }

  public JsonNode json() {
    ObjectNode fields =
        Documents.begin()
            .put("id", id.text())
            .put("account", scope.account())
            .put("container", scope.container())
            .put("kms_key", scope.kmsKey())
            .put("created", created.toString());
    return wrapped.isPresent() ? wrapped.get().addTo(fields) : fields.put("erased", true);
  }

  public boolean isErased() {
    return wrapped.isEmpty();
  }

  KeyDocument with(Wrapped other) {
    return new KeyDocument(id, scope, created, Optional.of(other));
  }

  KeyDocument erased() {
    return new KeyDocument(id, scope, created, Optional.empty());
  }

  /// The bytes to wrap. They name id and scope, so that they serve in no other document.
  byte[] labelled(byte[] secret) {
    return Bytes.concat(
        secret, id.text().getBytes(UTF_8), Sha256.digest().digest(scope.name().getBytes(UTF_8)));
  }

  /// The reverse of [#labelled].
  byte[] secretIn(byte[] unwrapped) {
    byte[] secret = Arrays.copyOf(unwrapped, ScopeKey.BYTES);
    if (!MessageDigest.isEqual(labelled(secret), unwrapped)) {
      throw KeyProblem.lost("the document of " + this + " contains another key");
    }
    return secret;
  }

  @Override
  public String toString() {
    return "scope key " + id + " of " + scope;
  }
}
