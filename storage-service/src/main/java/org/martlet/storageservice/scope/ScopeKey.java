package org.martlet.storageservice.scope;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// An unwrapped scope key. Its secret encrypts nothing itself: each purpose has a subkey.
///
/// Threads: any.
public final class ScopeKey {
  /// The length of the secret, and of each subkey.
  public static final int BYTES = 32;

  private final ScopeKeyId id;
  private final SecretKey secret;
  private final Map<String, SecretKey> subkeys = new ConcurrentHashMap<>();

  public ScopeKey(ScopeKeyId id, byte[] secret) {
    if (secret.length != BYTES) {
      throw new IllegalArgumentException("a scope key has " + BYTES + " bytes");
    }
    this.id = id;
    this.secret = new SecretKeySpec(secret, "Generic");
  }

  public ScopeKeyId id() {
    return id;
  }

  /// A key for AES-256 or HMAC: HKDF-Expand with SHA-256 (RFC 5869) of the secret, with the
  /// purpose as its info.
  ///
  /// @param purpose a constant of a stored format; the subkey stays in memory
  public SecretKey subkey(String purpose) {
    SecretKey known = subkeys.get(purpose);
    return known != null ? known : subkeys.computeIfAbsent(purpose, this::derive);
  }

  private SecretKey derive(String purpose) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveKey("AES", HKDFParameterSpec.expandOnly(secret, purpose.getBytes(UTF_8), BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no HKDF", e);
    }
  }

  @Override
  public String toString() {
    return "scope key " + id;
  }
}
