package org.martlet.proxyserver.swift.access;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.martlet.common.model.Macs;

/// The digests that signatures can use.
public enum SignatureDigest {
  SHA1("HmacSHA1", 20),
  SHA256("HmacSHA256", 32),
  SHA512("HmacSHA512", 64);

  private final String algorithm;
  private final int size;

  SignatureDigest(String algorithm, int size) {
    this.algorithm = algorithm;
    this.size = size;
  }

  /// The name in the configuration and in `/info`, e.g. `sha256`.
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The digest with that name, in lower case.
  static Optional<SignatureDigest> named(String word) {
    return Arrays.stream(values()).filter(digest -> digest.word().equals(word)).findFirst();
  }

  /// The digest whose results have that length.
  static Optional<SignatureDigest> ofSize(int bytes) {
    return Arrays.stream(values()).filter(digest -> digest.size == bytes).findFirst();
  }

  /// Reads the names in a configuration.
  ///
  /// @throws IllegalArgumentException for an unknown name; the message has it
  public static List<SignatureDigest> all(List<String> words) {
    return words.stream()
        .map(
            word ->
                named(word)
                    .orElseThrow(
                        () ->
                            new IllegalArgumentException(
                                "a digest is not sha1, sha256 or sha512: " + word)))
        .toList();
  }

  int size() {
    return size;
  }

  byte[] sign(byte[] key, byte[] message) {
    return Macs.of(algorithm, key).doFinal(message);
  }
}
