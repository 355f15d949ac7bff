package org.martlet.storageservice.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.SecretKey;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.hashes.ListedHashes;
import org.martlet.storageservice.scope.ScopeKey;

/// Seals one new object: [#head], then its [#frames], then once its [#trailer].
///
/// Threads: one at a time.
public final class Sealer {
  private final Seals seals;
  private final ObjectPath path;
  private final ScopeKey scope;
  private final Headers attributes;
  private final Optional<CustomerKey> customer;
  private final String salt;
  private final String header;
  private final SecretKey key;
  private final FrameWriter frames;
  private boolean hasEnded;

  Sealer(Seals seals, ObjectPath path, ScopeKey scope, Encryption how, Headers attributes) {
    this.seals = seals;
    this.path = path;
    this.scope = scope;
    this.attributes = attributes;
    this.customer =
        how instanceof Encryption.Customer given && !isManifest() ? given.key() : Optional.empty();
    this.salt = seals.salt();
    this.header = new CryptoHeader(scope.id(), salt, how, customer.isPresent()).text();
    this.key = seals.objectKey(scope, header, path);
    this.frames = new FrameWriter(seals.frameKey(key, customer));
  }

  /// Whether the frames must be followed by the names of segments.
  public boolean isManifest() {
    return attributes.contains(Attributes.SLO_FLAG);
  }

  /// The attributes to send before the body.
  public Headers head() {
    return attributes.copy().removeIf(Attributes::isSecret).set(Attributes.CRYPTO, header);
  }

  public FrameWriter frames() {
    return frames;
  }

  /// What devices take for the ETag. It only tells bodies apart.
  public String storedEtag() {
    return salt;
  }

  /// The ETag for clients. With SSE-C, nobody can test a guess against it without the key.
  public String etag(String md5) {
    return customer
        .map(given -> HexFormat.of().formatHex(given.derive('e', md5.getBytes(UTF_8)), 0, 16))
        .orElse(md5);
  }

  /// The attributes to send after the body.
  ///
  /// @param md5 of the plaintext
  /// @param later attributes that replace the earlier ones of the same name
  public Headers trailer(String md5, Headers later) {
    if (hasEnded || (later.contains(Attributes.SLO_FLAG) && !isManifest())) {
      throw new IllegalStateException("a nonce would repeat, or a manifest lack its appendix");
    }
    hasEnded = true;
    Headers all = attributes.copy();
    later.forEach(all::set);
    String etag = etag(md5);
    Headers data = Headers.of("ETag", etag);
    Headers metadata = new Headers();
    all.forEach(
        (name, value) -> {
          if (Attributes.isSecret(name)) {
            (Attributes.kind(name).isReplacedByPost() ? metadata : data).addParsed(name, value);
          }
        });
    long size = frames.size();
    Headers trailer = later.copy().removeIf(Attributes::isSecret);
    SealedFields.put(
        Attributes.CRYPTO_DATA,
        size + " " + SealedFields.seal(seals.ciphers(), key, size, data),
        trailer);
    if (!metadata.isEmpty()) {
      seals.sealMetadata(scope, path, metadata, trailer);
    }
    String listed = all.getOr(Attributes.LISTED_ETAG, etag);
    return trailer
        .set(Attributes.LISTED_ETAG, new ListedHashes(scope, path).seal(listed))
        .set(Attributes.LISTED_SIZE, all.getOr(Attributes.LISTED_SIZE, Long.toString(size)));
  }
}
