package org.martlet.storageservice.keystore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.google.common.primitives.Bytes;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.Sha256;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import tools.jackson.databind.JsonNode;

/// A scope key as the cluster stores it.
///
/// @param wrapped empty once an operator has erased it
public record KeyDocument(ScopeKeyId id, Scope scope, Instant created, Optional<Wrapped> wrapped) {

  @JsonInclude(Include.NON_ABSENT)
  private record Stored(
      String id,
      String account,
      String container,
      String kmsKey,
      String created,
      Optional<String> master,
      Optional<String> wrapped,
      @OrEmpty @JsonInclude(Include.NON_DEFAULT) boolean erased) {}

  /// @param what the document, in messages
  /// @throws KeyProblem if it is damaged, or from a later release
  public static KeyDocument parse(String what, byte[] content) {
    return Documents.parse(what, content, Stored.class, KeyDocument::of);
  }

  private static KeyDocument of(Stored stored) {
    return new KeyDocument(
        new ScopeKeyId(stored.id),
        new Scope(stored.account, stored.container, stored.kmsKey),
        Instant.parse(stored.created),
        stored.erased
            ? Optional.empty()
            : Optional.of(
                Wrapped.of(
                    stored.master.orElseThrow(() -> Documents.lacks("text master")),
                    stored.wrapped.orElseThrow(() -> Documents.lacks("text wrapped")))));
  }

  public JsonNode json() {
    return Documents.json(
        new Stored(
            id.text(),
            scope.account(),
            scope.container(),
            scope.kmsKey(),
            created.toString(),
            wrapped.map(one -> one.master().toString()),
            wrapped.map(Wrapped::text),
            isErased()));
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
