package org.martlet.storageservice.scope;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.KeyFailure.Reason;

/// A scope key for each account and KMS key id, in memory.
public final class MemoryScopeKeys implements ScopeKeys {
  private final Random random = new Random(1);
  private final Map<List<String>, ScopeKeyId> current = new HashMap<>();
  private final Map<ScopeKeyId, ScopeKey> keys = new HashMap<>();
  private final Set<String> kmsKeyIds = new HashSet<>();
  private ScopeKey fixed;
  private boolean all;
  private Reason failure;

  public synchronized MemoryScopeKeys encryptAll(boolean all) {
    this.all = all;
    return this;
  }

  /// Lets every account name these KMS keys.
  public synchronized MemoryScopeKeys allow(String... ids) {
    kmsKeyIds.addAll(List.of(ids));
    return this;
  }

  /// Gives every scope this key.
  public synchronized MemoryScopeKeys always(ScopeKey key) {
    fixed = key;
    keys.put(key.id(), key);
    return this;
  }

  /// Refuses all keys until [#recover].
  public synchronized void fail(Reason reason) {
    failure = reason;
  }

  public synchronized void recover() {
    failure = null;
  }

  /// New objects get new keys.
  public synchronized void rotate() {
    current.clear();
  }

  public synchronized void destroy(ScopeKeyId id) {
    keys.remove(id);
    current.values().remove(id);
  }

  @Override
  public boolean isConfigured() {
    return true;
  }

  @Override
  public synchronized boolean encryptsAll() {
    return all;
  }

  @Override
  public synchronized ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId) {
    if (bucket.account().startsWith(".")) {
      throw new IllegalArgumentException("not a client's bucket: " + bucket);
    }
    if (kmsKeyId.isPresent() && !kmsKeyIds.contains(kmsKeyId.get())) {
      throw new KeyFailure(Reason.UNKNOWN_KMS_KEY);
    }
    return forReading(
        current.computeIfAbsent(List.of(bucket.account(), kmsKeyId.orElse("")), scope -> make()));
  }

  private ScopeKeyId make() {
    if (fixed != null) {
      return fixed.id();
    }
    byte[] secret = new byte[ScopeKey.BYTES];
    random.nextBytes(secret);
    ScopeKeyId id = ScopeKeyId.random(random);
    keys.put(id, new ScopeKey(id, secret));
    return id;
  }

  @Override
  public synchronized ScopeKey forReading(ScopeKeyId id) {
    if (failure != null || !keys.containsKey(id)) {
      throw new KeyFailure(failure == null ? Reason.LOST : failure);
    }
    return keys.get(id);
  }
}
