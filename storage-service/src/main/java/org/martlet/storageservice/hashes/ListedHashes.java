package org.martlet.storageservice.hashes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Bytes;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.SealedHash;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.scope.ScopeKey;
import org.martlet.storageservice.scope.ScopeKeyId;

/// Seals and opens the hashes in the rows of one container, under one scope key.
///
/// Each container has a key of its own, so a sealed hash that is brought into another container
/// does not open. The cipher is AES key wrap: it has no nonce that could repeat, however many rows
/// a key seals. A salt hides that two objects are equal.
///
/// - Shape: `docs/internals/disk-format.md`, "Format 3".
/// - Threads: one at a time.
public final class ListedHashes {
  private static final String PURPOSE = "listed hashes 1";
  private static final String HMAC = "HmacSHA256";
  private static final Set<String> HASH_PARAMETERS =
      Set.of("s3_etag=", "slo_etag=", "symlink_target_etag=");
  private static final CharMatcher HEX = CharMatcher.anyOf("0123456789abcdef").precomputed();
  private static final int MD5_BYTES = 16;

  /// The form of the hash, and the salt.
  private static final int HEAD_BYTES = 8;

  private static final byte TEXT = 0;
  private static final byte MD5_AND_TEXT = 1;

  private final ScopeKeyId id;
  private final SecretKey key;
  private final Cipher cipher;

  /// @param path the container, or an object that is stored in it
  public ListedHashes(ScopeKey scope, ObjectPath path) {
    this.id = scope.id();
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(scope.subkey(PURPOSE));
      byte[] container = ("/" + path.account() + "/" + path.container()).getBytes(UTF_8);
      this.key = new SecretKeySpec(mac.doFinal(container), "AES");
      this.cipher = Cipher.getInstance("AES/KWP/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no AES key wrap", e);
    }
  }

  /// The ETag of a row with each hash sealed. The other parameters stay as they are.
  public String seal(String listedEtag) {
    return withHashes(listedEtag, hash -> sealOne(hash).toString());
  }

  /// Reverses [#seal].
  ///
  /// @throws Failure `UNAVAILABLE` if a hash is damaged, or was sealed for another place
  public String open(String listedEtag) {
    return withHashes(
        listedEtag,
        hash -> SealedHash.parse(hash).flatMap(this::openOne).orElseThrow(ListedHashes::damaged));
  }

  static Failure damaged() {
    return new Failure(
        Failure.Kind.UNAVAILABLE,
        "The listed hash of an encrypted object is damaged. Write the object again.");
  }

  private static String withHashes(String listedEtag, UnaryOperator<String> change) {
    String[] parts = listedEtag.split(";", -1);
    parts[0] = change.apply(parts[0]);
    for (int i = 1; i < parts.length; i++) {
      String name = parts[i].substring(0, parts[i].indexOf('=') + 1);
      if (HASH_PARAMETERS.contains(name.strip())) {
        parts[i] = name + change.apply(parts[i].substring(name.length()));
      }
    }
    return String.join(";", parts);
  }

  private SealedHash sealOne(String hash) {
    boolean hasMd5 =
        hash.length() >= 2 * MD5_BYTES && HEX.matchesAllOf(hash.substring(0, 2 * MD5_BYTES));
    int digits = hasMd5 ? 2 * MD5_BYTES : 0;
    byte[] head = new byte[HEAD_BYTES];
    // The salt is encrypted too, so it only has to differ.
    ThreadLocalRandom.current().nextBytes(head);
    head[0] = hasMd5 ? MD5_AND_TEXT : TEXT;
    byte[] plain =
        Bytes.concat(
            head, HexFormat.of().parseHex(hash, 0, digits), hash.substring(digits).getBytes(UTF_8));
    try {
      cipher.init(Cipher.ENCRYPT_MODE, key);
      return new SealedHash(
          id.text(), Base64.getEncoder().withoutPadding().encodeToString(cipher.doFinal(plain)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES key wrap failed", e);
    }
  }

  /// Empty if it is damaged, or was sealed for another place.
  Optional<String> openOne(SealedHash sealed) {
    byte[] plain;
    try {
      byte[] wrapped = Base64.getDecoder().decode(sealed.content());
      if (wrapped.length < 2 * HEAD_BYTES) {
        return Optional.empty();
      }
      cipher.init(Cipher.DECRYPT_MODE, key);
      plain = cipher.doFinal(wrapped);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
    int text = HEAD_BYTES + (plain[0] == MD5_AND_TEXT ? MD5_BYTES : 0);
    return Optional.of(
        HexFormat.of().formatHex(plain, HEAD_BYTES, text)
            + new String(plain, text, plain.length - text, UTF_8));
  }
}
