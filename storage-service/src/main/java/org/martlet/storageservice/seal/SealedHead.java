package org.martlet.storageservice.seal;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.scope.ScopeKey;

/// The head of a stored object whose body, metadata, or both are encrypted.
///
/// - Errors: see [Seals].
/// - Threads: one at a time.
public final class SealedHead {
  /// Larger sizes would overflow.
  private static final long MAX_SIZE = 1L << 56;

  private final Seals seals;
  private final ObjectPath path;
  private final Headers stored;
  private final Optional<CryptoHeader> header;
  private final long size;
  private final String data;
  private @Nullable SecretKey key;

  /// @throws IllegalArgumentException if it is not understood
  SealedHead(Seals seals, ObjectPath path, Headers stored) {
    this.seals = seals;
    this.path = path;
    this.stored = stored;
    this.header = Optional.ofNullable(stored.get(Attributes.CRYPTO)).map(CryptoHeader::parse);
    if (header.isPresent()) {
      String[] words = SealedFields.words(Attributes.CRYPTO_DATA, 2, stored);
      this.size = Long.parseLong(words[0]);
      this.data = words[1];
    } else if (stored.contains(Attributes.CRYPTO_DATA)) {
      throw new IllegalArgumentException(Attributes.CRYPTO + " is missing");
    } else {
      this.size = 0;
      this.data = "";
    }
    if (size < 0 || size > MAX_SIZE) {
      throw new IllegalArgumentException("an impossible size");
    }
  }

  /// That of the body.
  public Encryption encryption() {
    return header.map(CryptoHeader::encryption).orElse(Encryption.NONE);
  }

  /// Bytes of plaintext in an encrypted body; authentic once [#open] has returned.
  public long size() {
    return size;
  }

  /// What needs no key, without the attributes that encryption has added.
  public Headers clear() {
    Headers clear =
        stored
            .copy()
            .removeIf(
                name ->
                    FieldName.startsWith(name, Attributes.CRYPTO)
                        || FieldName.startsWith(name, Attributes.CRYPTO_META));
    if (header.isPresent()) {
      clear.remove(Attributes.LISTED_ETAG).remove(BackendHeaders.CRC32C);
      if (!Attributes.isMadeOfParts(clear)
          && Long.toString(size).equals(clear.get(Attributes.LISTED_SIZE))) {
        clear.remove(Attributes.LISTED_SIZE);
      }
    }
    return clear;
  }

  /// All attributes as they were written, and the ETag.
  public Headers open() {
    Headers all = clear();
    try {
      if (stored.contains(Attributes.CRYPTO_META)) {
        seals.openMetadata(path, stored, all);
      }
      if (header.isPresent()) {
        SealedFields.open(seals.ciphers(), key(), size, data, all);
      }
      return all;
    } catch (IllegalArgumentException e) {
      throw Seals.damaged(path, e.getMessage());
    }
  }

  private ScopeKey scope() {
    return seals.scope(header.orElseThrow().scope());
  }

  private SecretKey key() {
    if (key == null) {
      key = seals.objectKey(scope(), stored.getOr(Attributes.CRYPTO, ""), path);
    }
    return key;
  }

  /// Makes plaintext of stored bytes, on any thread.
  @FunctionalInterface
  public interface Decryption {
    /// @param frames must include those [Frames#around] the wanted bytes
    /// @param start their offset in the stored body
    Body of(Body frames, long start, ByteRange wanted);
  }

  /// @param given a key that fits the check value, if there is one
  public Decryption decryption(Optional<CustomerKey> given) {
    Optional<CustomerKey> customer =
        header.orElseThrow().needsCustomerKey()
            ? Optional.of(given.orElseThrow(CustomerKeyFailure::missing))
            : Optional.empty();
    FrameKey frameKey = seals.frameKey(key(), customer);
    return (frames, start, wanted) ->
        new DecryptedBody(path, frameKey, frames, start, wanted, size);
  }

  /// The sealed attributes of a new object that has these frames. The fingerprints of the content
  /// stay as they are, since sealing others would repeat a nonce.
  ///
  /// @param bucket whose scope key counts
  /// @return empty if the object would get another mode, key or fingerprint
  public Optional<Headers> sealAgain(ObjectPath bucket, Encryption how, Headers attributes) {
    if (!header.orElseThrow().hasMode(how)
        || !seals.scopeForWriting(bucket, how).id().equals(header.orElseThrow().scope())
        || !fingerprints(open()).equals(fingerprints(attributes))) {
      return Optional.empty();
    }
    Headers sealed = sealPost(attributes);
    stored.forEach(
        (name, value) -> {
          if (FieldName.startsWith(name, Attributes.CRYPTO)
              || FieldName.same(name, Attributes.LISTED_ETAG)
              || FieldName.same(name, Attributes.LISTED_SIZE)) {
            sealed.set(name, value);
          }
        });
    return Optional.of(sealed);
  }

  private static Map<String, String> fingerprints(Headers attributes) {
    Map<String, String> found = new HashMap<>();
    attributes.forEach(
        (name, value) -> {
          if (Attributes.isSecret(name) && Attributes.kind(name).isKeptByPost()) {
            found.put(FieldName.lower(name), value);
          }
        });
    return found;
  }

  /// See [Sealer#storedEtag].
  public String storedEtag() {
    return header.orElseThrow().salt();
  }

  /// The attributes of a POST to an encrypted body, sealed under the same scope key.
  public Headers sealPost(Headers attributes) {
    Headers post = attributes.copy().removeIf(Attributes::isSecret);
    Headers secret =
        attributes
            .copy()
            .removeIf(
                name -> !Attributes.isSecret(name) || !Attributes.kind(name).isReplacedByPost());
    seals.sealMetadata(scope(), path, secret, post);
    return post;
  }
}
