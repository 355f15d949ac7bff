package org.martlet.proxyserver.s3.sign;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.martlet.common.model.Macs;
import org.martlet.common.model.Sha256;

/// The hash functions of signatures, over texts with one char for each byte.
final class Hmac {
  private Hmac() {}

  static byte[] sha256(byte[] key, String text) {
    return hmac("HmacSHA256", key, text);
  }

  static byte[] sha1(byte[] key, String text) {
    return hmac("HmacSHA1", key, text);
  }

  /// The SHA-256 of a text, in hexadecimal digits.
  static String hash(String text) {
    return Sha256.hex(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  /// Compares two texts in constant time, so that the time reveals nothing about the first.
  static boolean same(String wanted, String given) {
    return MessageDigest.isEqual(
        given.getBytes(StandardCharsets.UTF_8), wanted.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] hmac(String algorithm, byte[] key, String text) {
    return Macs.of(algorithm, key).doFinal(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
