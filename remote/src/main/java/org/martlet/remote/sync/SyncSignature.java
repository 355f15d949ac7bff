package org.martlet.remote.sync;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import org.martlet.common.model.Macs;

/// The value of `X-Container-Sync-Auth`. It covers neither the body, the query nor other headers.
///
/// @param mac HMAC-SHA1, in hexadecimal
public record SyncSignature(String realm, String nonce, String mac) {

  public static final String HEADER = "X-Container-Sync-Auth";

  /// What is signed, with one char for each byte.
  ///
  /// @param path percent-encoded
  public record Signed(String method, String path, String timestamp, String containerKey) {

    public SyncSignature by(String realm, String realmKey, String nonce) {
      byte[] text =
          String.join("\n", method, path, timestamp, nonce, containerKey).getBytes(ISO_8859_1);
      return new SyncSignature(
          realm,
          nonce,
          HexFormat.of().formatHex(Macs.of("HmacSHA1", realmKey.getBytes(UTF_8)).doFinal(text)));
    }

    /// Leaves out the key.
    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  public static Optional<SyncSignature> parse(String header) {
    String[] words = header.strip().split("\\s+", 4);
    return words.length == 3
        ? Optional.of(new SyncSignature(words[0], words[1], words[2]))
        : Optional.empty();
  }

  public boolean covers(Signed request, Realm of) {
    return !request.containerKey.isEmpty()
        && of.keys().stream()
            .anyMatch(
                key ->
                    MessageDigest.isEqual(
                        request.by(realm, key, nonce).mac.getBytes(ISO_8859_1),
                        mac.getBytes(ISO_8859_1)));
  }

  public String header() {
    return realm + " " + nonce + " " + mac;
  }
}
