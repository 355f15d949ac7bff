package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.Encryption;

/// Decides how an object is encrypted whose writer names no mode.
public record DefaultEncryption(ObjectAccess access, ScopeKeys keys) {
  /// The bucket's default, or else the operator's. The cluster's own objects stay clear, so that
  /// log-in and status work without a key manager.
  ///
  /// @param bucket a container, or an object in it
  Encryption of(ObjectPath bucket) {
    if (bucket.account().startsWith(".")) {
      return Encryption.NONE;
    }
    BucketEncryption setting = BucketEncryption.of(access.containerOf(bucket));
    return switch (setting.mode()) {
      case KMS -> new Encryption.Kms(setting.kmsKeyId(), Optional.empty(), setting.hasBucketKey());
      case SERVER_KEY -> Encryption.SERVER_KEY;
      case DISKS ->
          keys.encryptsAll() || keys.isConfigured() ? Encryption.SERVER_KEY : Encryption.NONE;
      case NONE -> keys.encryptsAll() ? Encryption.SERVER_KEY : Encryption.NONE;
    };
  }
}
