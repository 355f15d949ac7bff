package org.martlet.storageservice.keystore;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds or makes the key for the new objects of a scope. A small object for each scope points to
/// it; losing a pointer costs a new key, and no data.
///
/// - Invariant: a pointer is written only after majorities have confirmed its key. So no proxy ever
///   finds a key whose write has failed.
/// - Errors: a `Failure` if too few servers answer; a [KeyProblem].
/// - Threads: any; blocks.
record CurrentKeys(
    EncryptionConfig config,
    SmallObjects pointers,
    KeyObjects keys,
    MasterKeys masters,
    InstantSource clock,
    RandomGenerator random) {
  private static final Logger LOG = LoggerFactory.getLogger(CurrentKeys.class);
  private static final String PREFIX = "scope/";

  private record Pointer(String id) {}

  private static String prefixOf(String account) {
    return PREFIX + Documents.nameOf(account) + "/";
  }

  /// A key that is lost is not replaced: the fault may be this proxy's alone.
  ScopeKeyId of(Scope scope) throws InterruptedException {
    StoredDocument<ScopeKeyId> pointer = pointerOf(scope);
    StoredDocument.Snapshot<ScopeKeyId> before = pointer.snapshot();
    Optional<ScopeKeyId> found = follow(scope, before.value());
    if (found.isPresent()) {
      return found.get();
    }
    ScopeKeyId made = make(scope);
    return before.replace(made) ? made : follow(scope, pointer.read()).orElse(made);
  }

  private StoredDocument<ScopeKeyId> pointerOf(Scope scope) {
    String what = "the pointer to the key of " + scope;
    return new StoredDocument<>(
        pointers,
        prefixOf(scope.account()) + Documents.nameOf(scope.name()),
        stored -> Documents.parse(what, stored, Pointer.class, to -> new ScopeKeyId(to.id)),
        id -> Documents.bytes(new Pointer(id.text())));
  }

  private Optional<ScopeKeyId> follow(Scope scope, Optional<ScopeKeyId> id)
      throws InterruptedException {
    if (id.isEmpty()) {
      return id;
    }
    KeyDocument key = keys.read(id.get()).document();
    return key.isErased() || !key.scope().equals(scope) ? Optional.empty() : id;
  }

  private ScopeKeyId make(Scope scope) throws InterruptedException {
    byte[] secret = new byte[ScopeKey.BYTES];
    random.nextBytes(secret);
    ScopeKeyId id = ScopeKeyId.random(random);
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    KeyDocument key =
        masters.wrap(
            new KeyDocument(id, scope, now, Optional.empty()), secret, config.masterOf(scope));
    keys.add(key);
    Wrapped wrapped = key.wrapped().orElseThrow();
    masters.confirm(wrapped);
    LOG.info("made {} under {}", key, wrapped);
    return id;
  }

  /// Removes some pointers, so that the next write to their scopes makes a key.
  ///
  /// @param account empty for all scopes
  /// @return their names
  List<String> release(Optional<String> account, String after, int limit)
      throws InterruptedException {
    List<String> names =
        pointers.list(account.map(CurrentKeys::prefixOf).orElse(PREFIX), after, limit);
    FewAtOnce.each(names, 8, pointers::delete);
    return names;
  }
}
