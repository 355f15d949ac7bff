package org.martlet.control.admission;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.martlet.common.model.ClusterSecret;

/// Admits machines to one cluster until it expires. It is stored nowhere, so every machine of the
/// cluster accepts it.
///
/// - Shape: `mjt1_`, then in Base64 for URLs: the authority's [Fingerprint], the expiry in seconds
///   (8 bytes), an HMAC of both with a key that serves no other purpose, and a CRC-32 that tells a
///   slip in copying from a token of another cluster.
public final class JoinToken implements Credential {
  static final String SCHEME = "Join-Token ";

  private static final String PREFIX = "mjt1_";
  private static final String PURPOSE = "join token";
  private static final int CLAIM_BYTES = Fingerprint.BYTES + Long.BYTES;
  private static final int MAC_BYTES = 32;
  private static final int CHECKED_BYTES = CLAIM_BYTES + MAC_BYTES;
  private static final int BYTES = CHECKED_BYTES + Integer.BYTES;
  private static final int LENGTH = PREFIX.length() + BYTES / 3 * 4;
  private static final Pattern FORM = Pattern.compile(PREFIX + "[A-Za-z0-9_-]*");

  private final byte[] bytes;

  private JoinToken(byte[] bytes) {
    this.bytes = bytes;
  }

  public static JoinToken issue(X509Certificate authority, ClusterSecret secret, Instant expiry) {
    ByteBuffer token = ByteBuffer.allocate(BYTES);
    token.put(Fingerprint.of(authority).bytes()).putLong(expiry.getEpochSecond());
    token.put(secret.sign(PURPOSE, Arrays.copyOf(token.array(), CLAIM_BYTES)));
    return new JoinToken(token.putInt(checksum(token.array())).array());
  }

  /// @throws IllegalArgumentException whose message has nothing of the text
  public static JoinToken parse(String given) {
    String text = given.strip();
    if (!resembles(text)) {
      throw new IllegalArgumentException(
          "this is not a join token: one begins with %s, and martlet cluster invite prints it"
              .formatted(PREFIX));
    }
    if (text.length() != LENGTH) {
      throw new IllegalArgumentException(
          "the join token has %d characters instead of %d: copy it again"
              .formatted(text.length(), LENGTH));
    }
    if (FORM.matcher(text).matches()) {
      byte[] bytes = Base64.getUrlDecoder().decode(text.substring(PREFIX.length()));
      if (ByteBuffer.wrap(bytes).getInt(CHECKED_BYTES) == checksum(bytes)) {
        return new JoinToken(bytes);
      }
    }
    throw new IllegalArgumentException("the join token has a wrong character: copy it again");
  }

  private static int checksum(byte[] token) {
    CRC32 crc = new CRC32();
    crc.update(token, 0, CHECKED_BYTES);
    return (int) crc.getValue();
  }

  /// Whether a text is meant as a token.
  public static boolean resembles(String text) {
    return text.strip().startsWith(PREFIX);
  }

  /// Whether it was made by the cluster with this authority.
  public boolean isOf(X509Certificate authority) {
    return Fingerprint.of(authority).equals(Fingerprint.of(bytes));
  }

  boolean isSignedWith(ClusterSecret secret) {
    return secret.signed(
        PURPOSE,
        Arrays.copyOf(bytes, CLAIM_BYTES),
        Arrays.copyOfRange(bytes, CLAIM_BYTES, CHECKED_BYTES));
  }

  /// The first moment at which it is refused.
  public Instant expiry() {
    long seconds = ByteBuffer.wrap(bytes).getLong(Fingerprint.BYTES);
    return Instant.ofEpochSecond(Math.clamp(seconds, 0, Instant.MAX.getEpochSecond()));
  }

  /// The token as users pass it on.
  public String reveal() {
    return PREFIX + Base64.getUrlEncoder().encodeToString(bytes);
  }

  @Override
  public boolean recognises(X509Certificate authority, String voucher) {
    return isOf(authority);
  }

  @Override
  public String authorization(X509Certificate authority) {
    return SCHEME + reveal();
  }

  @Override
  public String stranger() {
    return "it belongs to another cluster than the token, which was not sent to it";
  }

  @Override
  public String toString() {
    return "(hidden)";
  }
}
