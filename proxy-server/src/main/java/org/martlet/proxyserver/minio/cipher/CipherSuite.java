package org.martlet.proxyserver.minio.cipher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// How a message's key follows from the password, and which cipher uses it.
public enum CipherSuite {
  /// All of MinIO's libraries read it.
  ARGON2ID_AES_GCM(0),
  ARGON2ID_CHACHA20_POLY1305(1),
  /// The only one that needs no 64 MiB.
  PBKDF2_AES_GCM(2);

  static final int TAG_BYTES = 16;

  private static final int ARGON2_KIB = 64 << 10;
  private static final int PBKDF2_ROUNDS = 8192;

  private final byte id;

  CipherSuite(int id) {
    this.id = (byte) id;
  }

  static Optional<CipherSuite> of(byte id) {
    return Stream.of(values()).filter(suite -> suite.id == id).findFirst();
  }

  byte id() {
    return id;
  }

  /// Keeps a processor busy for up to some tenths of a second.
  public byte[] key(String password, byte[] salt) {
    if (this != PBKDF2_AES_GCM) {
      return Argon2id.derive(password.getBytes(UTF_8), salt, ARGON2_KIB);
    }
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
          .generateSecret(
              new PBEKeySpec(
                  password.toCharArray(), salt, PBKDF2_ROUNDS, Argon2id.KEY_BYTES * Byte.SIZE))
          .getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks PBKDF2", e);
    }
  }

  Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher;
    if (this == ARGON2ID_CHACHA20_POLY1305) {
      cipher = Cipher.getInstance("ChaCha20-Poly1305");
      cipher.init(mode, new SecretKeySpec(key, "ChaCha20"), new IvParameterSpec(nonce));
    } else {
      cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
    }
    return cipher;
  }
}
