package org.martlet.common.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// The secret that the servers of a cluster share. It signs with one secret, and accepts a second
/// one while operators change the secret on one server after the other.
///
/// - Threads: any; a change applies to the next call.
public final class ClusterSecret {
  private static final String HMAC = "HmacSHA256";

  /// The first one signs; all are accepted.
  private volatile List<Key> keys;

  public ClusterSecret(byte[] secret) {
    this(secret, null);
  }

  /// @param other also accepted; null for none
  public ClusterSecret(byte[] secret, byte @Nullable [] other) {
    this.keys = keys(secret, other);
  }

  /// Signs with another secret from now on, and accepts these.
  public void change(byte[] secret, byte @Nullable [] other) {
    keys = keys(secret, other);
  }

  private static List<Key> keys(byte[] secret, byte @Nullable [] other) {
    return Stream.of(secret, other).filter(key -> key != null).map(Key::new).toList();
  }

  /// HMAC-SHA256 of a message.
  public byte[] sign(byte[] message) {
    return keys.getFirst().hmac(message);
  }

  /// Whether somebody with one of the secrets signed a message.
  public boolean signed(byte[] message, byte[] mac) {
    for (Key key : keys) {
      if (MessageDigest.isEqual(key.hmac(message), mac)) {
        return true;
      }
    }
    return false;
  }

  /// HMAC-SHA256 of a message with a key for one purpose: the HMAC-SHA256 of the purpose's name.
  public byte[] sign(String purpose, byte[] message) {
    return keys.getFirst().derived(purpose).hmac(message);
  }

  /// Whether somebody with one of the secrets signed a message for that purpose.
  public boolean signed(String purpose, byte[] message, byte[] mac) {
    for (Key key : keys) {
      if (MessageDigest.isEqual(key.derived(purpose).hmac(message), mac)) {
        return true;
      }
    }
    return false;
  }

  /// One secret, with the keys for purposes that were made from it.
  ///
  /// Each request between servers is signed and checked. Copying a prepared HMAC costs only a small
  /// part of looking up the algorithm and reading the key.
  private static final class Key {
    private final SecretKeySpec secret;
    private final Mac ready;
    private final Map<String, Key> purposes = new ConcurrentHashMap<>();

    Key(byte[] secret) {
      this.secret = new SecretKeySpec(secret, HMAC);
      this.ready = prepare(this.secret);
    }

    private static Mac prepare(SecretKeySpec secret) {
      Mac mac = Macs.of(HMAC, secret);
      // Hashes the block with the key now, instead of in every copy.
      mac.update(new byte[0]);
      return mac;
    }

    byte[] hmac(byte[] message) {
      return copy().doFinal(message);
    }

    private Mac copy() {
      try {
        return (Mac) ready.clone();
      } catch (CloneNotSupportedException e) {
        // Java's own HMAC can be copied; that of a security module maybe not.
        return prepare(secret);
      }
    }

    Key derived(String purpose) {
      return purposes.computeIfAbsent(
          purpose, name -> new Key(hmac(name.getBytes(StandardCharsets.UTF_8))));
    }
  }

  @Override
  public String toString() {
    return "(hidden)";
  }
}
