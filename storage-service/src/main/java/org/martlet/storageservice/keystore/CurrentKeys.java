package org.martlet.storageservice.keystore;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.storageservice.SmallObjects;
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

  private static String prefixOf(String account) {
    return PREFIX + Documents.nameOf(account) + "/";
  }

  /// A key that is lost is not replaced: the fault may be this proxy's alone.
  ScopeKeyId of(Scope scope) throws InterruptedException {
    String name = prefixOf(scope.account()) + Documents.nameOf(scope.name());
    Optional<byte[]> pointer = pointers.read(name);
    Optional<ScopeKeyId> found = follow(scope, pointer);
    if (found.isPresent()) {
      return found.get();
    }
    ScopeKeyId made = make(scope);
    byte[] next = Documents.bytes(Documents.begin().put("id", made.text()));
    return pointers.replace(name, pointer, next, Optional.empty())
        ? made
        : follow(scope, pointers.read(name)).orElse(made);
  }

  private Optional<ScopeKeyId> follow(Scope scope, Optional<byte[]> pointer)
      throws InterruptedException {
    if (pointer.isEmpty()) {
      return Optional.empty();
    }
    ScopeKeyId id =
        Documents.parse(
            "the pointer to the key of " + scope,
            pointer.get(),
            fields -> new ScopeKeyId(Documents.text(fields, "id")));
    KeyDocument key = keys.read(id).document();
    return key.isErased() || !key.scope().equals(scope) ? Optional.empty() : Optional.of(id);
  }

  private ScopeKeyId make(Scope scope) throws InterruptedException {
    byte[] secret = new byte[ScopeKey.BYTES];
    random.nextBytes(secret);
    ScopeKeyId id = ScopeKeyId.random(random);
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    KeyDocument key =
        masters.wrap(
            new KeyDocument(id, scope, now, Optional.empty()), secret, config.masterOf(scope));
    keys.replace(new KeyObjects.Slot(id, Optional.empty()), key);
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
