package org.martlet.storageservice.seal;

import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Seals and opens objects. Each body, and each state of an object's metadata, has a key of its
/// own, derived from the scope key, a random salt and the object's path. So no key is used for
/// long, and nothing opens under another name.
///
/// - Errors: a [Failure] if a key is not to be had, or what is stored is not authentic.
/// - Threads: any; blocks as [ScopeKeys] does.
public final class Seals {
  private static final Logger LOG = LoggerFactory.getLogger(Seals.class);
  private static final String OBJECT = "object 1";
  private static final String METADATA = "metadata 1";
  private static final int SALT = 16;

  private final ScopeKeys keys;
  private final RandomGenerator random;
  private final Ciphers ciphers = new Ciphers();
  private final FrameBuffers buffers = new FrameBuffers();

  /// @param random for salts, which must never repeat
  public Seals(ScopeKeys keys, RandomGenerator random) {
    this.keys = keys;
    this.random = random;
  }

  /// Whether the body or the metadata of a stored object is encrypted.
  public static boolean areIn(Headers stored) {
    return stored.contains(Attributes.CRYPTO)
        || stored.contains(Attributes.CRYPTO_DATA)
        || stored.contains(Attributes.CRYPTO_META);
  }

  /// Prepares a new object.
  ///
  /// @param bucket whose scope key counts
  /// @param how a mode that encrypts
  public Sealer begin(ObjectPath path, ObjectPath bucket, Encryption how, Headers attributes) {
    return new Sealer(this, path, scopeForWriting(bucket, how), how, attributes);
  }

  ScopeKey scopeForWriting(ObjectPath bucket, Encryption how) {
    Optional<String> kmsKeyId = how instanceof Encryption.Kms kms ? kms.keyId() : Optional.empty();
    return keys.forWriting(bucket, kmsKeyId);
  }

  /// Reads the head of a stored object, without a key.
  public SealedHead head(ObjectPath path, Headers stored) {
    try {
      return new SealedHead(this, path, stored);
    } catch (IllegalArgumentException e) {
      throw damaged(path, e.getMessage());
    }
  }

  /// The failure for an object that must not be shown. It is logged: checksums find accidents, so
  /// somebody may have tampered with a device.
  public static Failure damaged(ObjectPath path, @Nullable String why) {
    LOG.error("the encrypted object {} does not open: {}", path, why);
    return new Failure(
        Failure.Kind.UNAVAILABLE,
        "The encrypted object was changed on its device, or written by a later release."
            + " The cluster's operator finds it in the proxy's log.");
  }

  Ciphers ciphers() {
    return ciphers;
  }

  ScopeKey scope(ScopeKeyId id) {
    return keys.forReading(id);
  }

  String salt() {
    byte[] salt = new byte[SALT];
    random.nextBytes(salt);
    return HexFormat.of().formatHex(salt);
  }

  /// @param header the text of a [CryptoHeader]
  SecretKey objectKey(ScopeKey scope, String header, ObjectPath path) {
    return ciphers.derive(scope.subkey(OBJECT), header + "\n" + path);
  }

  FrameKey frameKey(SecretKey objectKey, Optional<CustomerKey> customer) {
    SecretKey secret =
        customer.isEmpty()
            ? objectKey
            : new SecretKeySpec(customer.get().derive('b', objectKey.getEncoded()), "AES");
    return new FrameKey(secret, ciphers, buffers);
  }

  private SecretKey metadataKey(ScopeKey scope, String salt, ObjectPath path) {
    return ciphers.derive(scope.subkey(METADATA), salt + "\n" + path);
  }

  /// Metadata does not depend on the body: replicas may merge a POST onto another one.
  void sealMetadata(ScopeKey scope, ObjectPath path, Headers secret, Headers to) {
    String salt = salt();
    String sealed = SealedFields.seal(ciphers, metadataKey(scope, salt, path), 0, secret);
    SealedFields.put(
        Attributes.CRYPTO_META,
        CryptoHeader.VERSION + " " + scope.id() + " " + salt + " " + sealed,
        to);
  }

  /// @throws IllegalArgumentException if it does not open
  void openMetadata(ObjectPath path, Headers stored, Headers to) {
    String[] words = SealedFields.words(Attributes.CRYPTO_META, 4, stored);
    if (!words[0].equals(CryptoHeader.VERSION)) {
      throw new IllegalArgumentException("an unknown version of sealed metadata");
    }
    SecretKey key = metadataKey(scope(new ScopeKeyId(words[1])), words[2], path);
    SealedFields.open(ciphers, key, 0, words[3], to);
  }
}
