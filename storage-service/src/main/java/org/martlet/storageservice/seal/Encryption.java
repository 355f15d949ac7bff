package org.martlet.storageservice.seal;

import java.util.Optional;

/// How an object is encrypted, or is to be. What a read reports can be given to a write.
public sealed interface Encryption {
  Encryption BY_DEFAULT = new ByDefault();
  Encryption NONE = new None();
  Encryption SERVER_KEY = new ServerKey();

  /// The bucket's default, or else the operator's setting. Only a write can have this value.
  record ByDefault() implements Encryption {}

  /// Not encrypted, whatever the defaults are.
  record None() implements Encryption {}

  /// SSE-S3, and what Swift's API writes.
  record ServerKey() implements Encryption {}

  /// SSE-KMS.
  ///
  /// @param keyId empty for the account's key
  /// @param context as the client sent it. It is stored in the clear
  /// @param bucketKey only stored and shown
  record Kms(Optional<String> keyId, Optional<String> context, boolean bucketKey)
      implements Encryption {}

  /// SSE-C. Readers must bring the key that fits the check value. The ETag is not the MD5.
  ///
  /// @param key empty after a read without it. A body that is written without it is encrypted with
  ///     the server's key alone, as manifests always are
  record Customer(KeyCheck check, Optional<CustomerKey> key) implements Encryption {
    /// @throws org.martlet.storageservice.container.CustomerKeyFailure if the key is missing,
    ///     or is another one
    public Customer unlockedBy(Optional<CustomerKey> given) {
      check.mustFit(given);
      return new Customer(check, given);
    }
  }

  /// SSE-C with a new check value.
  static Customer customer(CustomerKey key) {
    return new Customer(KeyCheck.of(key), Optional.of(key));
  }
}
