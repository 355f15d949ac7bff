package org.martlet.storageservice.scope;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.KeyFailure;

/// The scope keys of a cluster.
///
/// - Errors: a [KeyFailure], also for a thread that is interrupted.
/// - Threads: any; blocks for a bounded time unless the key is cached.
public interface ScopeKeys {
  /// For a process without a key manager.
  ScopeKeys NONE =
      new ScopeKeys() {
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

        @Override
        public ScopeKey forReading(ScopeKeyId id) {
          throw new KeyFailure(KeyFailure.Reason.NOT_CONFIGURED);
        }
      };

  /// Whether there is a master key, so that new objects can be encrypted.
  boolean isConfigured();

  /// Whether the operator wants every new object encrypted.
  boolean encryptsAll();

  /// The key for new objects of a bucket. The first call makes it.
  ///
  /// Durability: a majority of its primaries has the key.
  ///
  /// @param bucket a client's container, or an object in it
  /// @param kmsKeyId the key that an SSE-KMS request names; empty for the account's
  ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId);

  /// The key that stored data names.
  ScopeKey forReading(ScopeKeyId id);
}
