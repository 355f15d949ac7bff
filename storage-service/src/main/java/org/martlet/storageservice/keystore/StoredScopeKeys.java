package org.martlet.storageservice.keystore;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.MasterKeyName;
import org.martlet.storageservice.scope.Scope;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;

/// The stored scope keys, behind caches. What the cluster stores is read again after [#RECHECK],
/// and what key managers unwrap after `key_cache`. So erasure and rotation take effect soon, even
/// while a key manager is away.
public final class StoredScopeKeys implements ScopeKeys {
  /// The time after which every proxy follows an erasure or a rotation.
  public static final Duration RECHECK = Duration.ofSeconds(10);

  private static final int MAX_KEYS = 10_000;

  private record Unwrapped(Scope scope, ScopeKey key) {}

  private final EncryptionConfig config;
  private final KeyCache<Scope, ScopeKeyId> current;
  private final KeyCache<ScopeKeyId, KeyDocument> documents;
  private final KeyCache<ScopeKeyId, Unwrapped> secrets;

  StoredScopeKeys(
      EncryptionConfig config,
      CurrentKeys currentKeys,
      KeyObjects objects,
      Managers managers,
      Suspects suspects,
      KeyServices.Environment process) {
    this.config = config;
    KeyCache.Rules ofManagers =
        new KeyCache.Rules(
            config.keyCache(), config.keyStale(), MAX_KEYS, process.ticker(), process.background());
    Duration term = Comparators.min(RECHECK, config.keyCache());
    Duration stale = config.keyCache().plus(config.keyStale()).minus(term);
    KeyCache.Rules ofCluster =
        new KeyCache.Rules(term, stale, MAX_KEYS, process.ticker(), process.background());
    this.current = new KeyCache<>(currentKeys::of, (scope, id) -> scope.account(), ofCluster);
    this.documents =
        new KeyCache<>(
            reporting(objects::readAny, suspects), (id, key) -> key.scope().account(), ofCluster);
    // Not from the cache: its document may be older than a rewrap.
    this.secrets =
        new KeyCache<>(
            reporting(id -> unwrap(objects.readAny(id), managers), suspects),
            (id, key) -> key.scope.account(),
            ofManagers);
  }

  private static Unwrapped unwrap(KeyDocument key, Managers managers) throws InterruptedException {
    return new Unwrapped(key.scope(), new ScopeKey(key.id(), managers.secretOf(key)));
  }

  private static <V> KeyCache.Source<ScopeKeyId, V> reporting(
      KeyCache.Source<ScopeKeyId, V> source, Suspects suspects) {
    return id -> {
      try {
        return source.load(id);
      } catch (KeyProblem problem) {
        suspects.add(id);
        throw problem;
      }
    };
  }

  @Override
  public boolean isConfigured() {
    return true;
  }

  @Override
  public boolean encryptsAll() {
    return config.objects() == EncryptionConfig.Coverage.ALL;
  }

  @Override
  public ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId) {
    if (bucket.account().startsWith(".")) {
      throw new IllegalArgumentException("only a client's bucket has a scope: " + bucket);
    }
    Scope scope = config.scopeOf(bucket, kmsKeyId);
    ScopeKeyId id = current.get(scope);
    if (documents.get(id).isErased()) {
      current.forget(scope);
      return forReading(current.get(scope));
    }
    return secrets.get(id).key;
  }

  @Override
  public ScopeKey forReading(ScopeKeyId id) {
    if (documents.get(id).isErased()) {
      secrets.forget(id);
      throw new KeyFailure(KeyFailure.Reason.LOST);
    }
    return secrets.get(id).key;
  }

  void forget(ScopeKeyId id) {
    documents.forget(id);
    secrets.forget(id);
  }

  void forgetAllUnder(MasterKeyName master) {
    secrets.forgetValues(key -> config.masterOf(key.scope).equals(master));
  }

  /// @param account empty for all
  void forgetCurrent(Optional<String> account) {
    current.forgetAll(scope -> account.map(scope.account()::equals).orElse(true));
  }

  void sweep() {
    List.of(current, documents, secrets).forEach(KeyCache::sweep);
  }

  int cached() {
    return secrets.size();
  }
}
