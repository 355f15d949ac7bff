package org.martlet.storageservice.seal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.SecretKey;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;

/// Attributes as one encrypted text, and that text as the values of headers.
///
/// Errors: [IllegalArgumentException] for what was not made here with the same key.
final class SealedFields {
  /// Longer texts continue in further headers: a line between servers is limited.
  private static final int PIECE = 8000;

  private SealedFields() {}

  /// Names get the form and the order that a device would give them.
  ///
  /// @param bound a number that must be the same when it is opened
  static String seal(Ciphers ciphers, SecretKey key, long bound, Headers fields) {
    Map<String, String> sorted = new TreeMap<>();
    fields.forEach(
        (name, value) ->
            sorted.merge(FieldName.canonical(FieldName.lower(name)), value, (a, b) -> a + "," + b));
    StringBuilder text = new StringBuilder(128);
    sorted.forEach((name, value) -> text.append(name).append(':').append(value).append('\n'));
    byte[] plain = text.toString().getBytes(ISO_8859_1);
    byte[] sealed = new byte[plain.length + Frames.TAG];
    ciphers.seal(key, Ciphers.nonce(Ciphers.ATTRIBUTES, bound), plain, 0, plain.length, sealed, 0);
    return Base64.getEncoder().withoutPadding().encodeToString(sealed);
  }

  static void open(Ciphers ciphers, SecretKey key, long bound, String base64, Headers to) {
    byte[] sealed = Base64.getDecoder().decode(base64);
    byte[] plain = new byte[Math.max(0, sealed.length - Frames.TAG)];
    if (!ciphers.open(
        key, Ciphers.nonce(Ciphers.ATTRIBUTES, bound), sealed, sealed.length, plain)) {
      throw new IllegalArgumentException("sealed attributes are not authentic");
    }
    String text = new String(plain, ISO_8859_1);
    for (int start = 0; start < text.length(); ) {
      int colon = text.indexOf(':', start);
      int end = text.indexOf('\n', colon);
      to.set(text.substring(start, colon), text.substring(colon + 1, end));
      start = end + 1;
    }
  }

  /// Stores a text under `name`, `name-2`, `name-3`, and so on.
  static void put(String name, String text, Headers to) {
    for (int from = 0, piece = 1; from < text.length(); from += PIECE, piece++) {
      to.set(
          piece == 1 ? name : name + "-" + piece,
          text.substring(from, Math.min(text.length(), from + PIECE)));
    }
  }

  /// The words of a text that was [#put].
  static String[] words(String name, int count, Headers from) {
    String text = from.getOr(name, "");
    for (int piece = 2; text.length() == (piece - 1) * PIECE; piece++) {
      text = text.concat(from.getOr(name + "-" + piece, ""));
    }
    String[] words = text.split(" ", count + 1);
    if (words.length != count) {
      throw new IllegalArgumentException(name + " has an unknown number of fields");
    }
    return words;
  }
}
