package org.martlet.storageservice.keystore;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.common.model.ObjectPath;
import org.martlet.keymanager.KeyManagerConfig;
import org.martlet.keymanager.KeyManagers;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.scope.MasterKeyName;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;

/// Scope keys for reading, without a cluster.
///
/// - Errors: a [KeyProblem], whose message is for the operator. It is remembered, so that a key
///   manager which is away is not waited for with each object.
/// - Threads: one; blocks.
public final class OfflineScopeKeys implements ScopeKeys {
  private static final int MAX_KEYS = 10_000;

  private final Function<ScopeKeyId, Optional<byte[]>> documents;
  private final Function<String, Optional<KeyManagerConfig>> managers;
  private final LoadingCache<ScopeKeyId, Supplier<ScopeKey>> outcomes;

  /// @param documents the stored form of each [KeyDocument]
  /// @param managers by their names
  public OfflineScopeKeys(
      Function<ScopeKeyId, Optional<byte[]>> documents,
      Function<String, Optional<KeyManagerConfig>> managers) {
    this.documents = documents;
    this.managers = managers;
    this.outcomes =
        CacheBuilder.newBuilder().maximumSize(MAX_KEYS).build(CacheLoader.from(this::outcome));
  }

  @Override
  public ScopeKey forReading(ScopeKeyId id) {
    return outcomes.getUnchecked(id).get();
  }

  private Supplier<ScopeKey> outcome(ScopeKeyId id) {
    try {
      ScopeKey key = unwrap(id);
      return () -> key;
    } catch (KeyProblem problem) {
      return () -> {
        throw problem;
      };
    }
  }

  private ScopeKey unwrap(ScopeKeyId id) {
    String what = "scope key " + id;
    KeyDocument key =
        KeyDocument.parse(
            what,
            documents
                .apply(id)
                .orElseThrow(() -> KeyProblem.lost(what + " is on none of these disks")));
    MasterKeyName master =
        key.wrapped().orElseThrow(() -> KeyProblem.lost(key + " is erased")).master();
    KeyManagerConfig config =
        managers
            .apply(master.manager())
            .orElseThrow(() -> KeyProblem.refused("the master key " + master + " was not given"));
    try (Managers clients =
        new Managers(
            Map.of(
                master.manager(),
                KeyManagers.open(master.manager(), config, InstantSource.system())),
            new KeyMeters(new SimpleMeterRegistry()))) {
      return new ScopeKey(id, clients.secretOf(key));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KeyFailure(KeyFailure.Reason.UNAVAILABLE, e);
    }
  }

  @Override
  public boolean isConfigured() {
    return false;
  }

  @Override
  public boolean encryptsAll() {
    return false;
  }

  @Override
  public ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId) {
    throw new KeyFailure(KeyFailure.Reason.NOT_CONFIGURED);
  }
}
