package org.martlet.proxyserver.s3.encryption;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// The encryption that this cluster can promise to clients: by its keys, or else, for SSE-S3 alone,
/// by disks that the operator has declared encrypted.
///
/// - Errors: an [S3Exception], or a `Failure` of the keys.
/// - Threads: any; blocks.
public final class EncryptionOffer {
  private final ScopeKeys keys;
  private final boolean hasEncryptedDisks;

  public EncryptionOffer(ScopeKeys keys, boolean hasEncryptedDisks) {
    this.keys = keys;
    this.hasEncryptedDisks = hasEncryptedDisks;
  }

  /// The encryption of a new object, by the headers and the customer's key of its request.
  public Encryption forObject(Headers headers, Optional<CustomerKey> key, BucketEncryption bucket) {
    Encryption asked = EncryptionHeaders.parse(headers, key, bucket.hasBucketKey());
    boolean isServerKey = asked instanceof Encryption.ServerKey;
    if (asked instanceof Encryption.ByDefault || (isServerKey && hasOnlyDisks())) {
      return Encryption.BY_DEFAULT;
    }
    mustHaveKeys(isServerKey);
    if (key.isPresent() && bucket.blocksCustomerKeys()) {
      throw new S3Exception(
          ErrorCode.ACCESS_DENIED,
          "The bucket blocks SSE-C. Use another encryption, or change BlockedEncryptionTypes with"
              + " PutBucketEncryption.");
    }
    return asked;
  }

  /// SSE-S3 or SSE-KMS, if a part names one that its upload must have; else the default.
  public Encryption forPart(Headers headers) {
    Encryption asked = EncryptionHeaders.parse(headers, Optional.empty(), false);
    return asked instanceof Encryption.ServerKey && hasEncryptedDisks
        ? Encryption.BY_DEFAULT
        : asked;
  }

  /// The mode to store for the default that a bucket asks for. Its key is tried, so that a wrong
  /// setting fails now, and not each upload later.
  public BucketEncryption.Mode forBucket(
      ObjectPath bucket, BucketEncryption.Mode asked, Optional<String> kmsKeyId) {
    boolean isKms = asked == BucketEncryption.Mode.KMS;
    if (!isKms && hasOnlyDisks()) {
      return asked == BucketEncryption.Mode.NONE ? asked : BucketEncryption.Mode.DISKS;
    }
    mustHaveKeys(!isKms);
    if (asked != BucketEncryption.Mode.NONE) {
      keys.forWriting(bucket, kmsKeyId);
    }
    return asked;
  }

  /// The algorithm of a bucket's new objects whose requests name none.
  public Optional<String> defaultOf(BucketEncryption bucket) {
    boolean isEncrypted =
        switch (bucket.mode()) {
          case SERVER_KEY, KMS -> true;
          case DISKS -> hasEncryptedDisks || keys.isConfigured();
          case NONE -> hasEncryptedDisks || keys.encryptsAll();
        };
    boolean isKms = bucket.mode() == BucketEncryption.Mode.KMS;
    return isEncrypted
        ? Optional.of(isKms ? BucketEncryption.AWS_KMS : BucketEncryption.AES256)
        : Optional.empty();
  }

  /// Completes a successful response about an object's content: with the customer's key that was
  /// used, or with the encryption that all disks have.
  public void confirm(Optional<CustomerKey> key, Headers answer) {
    if (key.isPresent()) {
      CustomerKeyHeaders.OBJECT.show(key.get(), answer);
    } else if (hasEncryptedDisks && !answer.contains(EncryptionHeaders.ALGORITHM)) {
      EncryptionHeaders.show(Encryption.SERVER_KEY, answer);
    }
  }

  /// Tries the key for objects that the cluster will write itself. Encrypted disks do not count.
  public void mustHaveKey(ObjectPath bucket, Optional<String> kmsKeyId) {
    if (!keys.isConfigured()) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED,
          "This cluster has no master key. The operator can set one in [encryption].");
    }
    keys.forWriting(bucket, kmsKeyId);
  }

  private boolean hasOnlyDisks() {
    return hasEncryptedDisks && !keys.isConfigured();
  }

  private void mustHaveKeys(boolean wouldDisksDo) {
    if (!keys.isConfigured()) {
      throw new S3Exception(
          ErrorCode.NOT_IMPLEMENTED,
          "This cluster has no master key for "
              + (wouldDisksDo ? "server-side encryption" : "SSE-C or SSE-KMS")
              + ". The operator can set one in [encryption] of proxy-server.toml"
              + (wouldDisksDo
                  ? ", or encrypted_disks = true in [s3] if all disks are encrypted."
                  : "."));
    }
  }
}
