package org.martlet.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ClusterSecret;

/// Admits machines to one cluster until it expires or is withdrawn. Only the machine that has
/// issued it knows whether it is withdrawn ([OpenTokens]), so the token names that machine.
///
/// - Shape: `docs/internals/protocol/joining.md`. Its CRC-32 tells a slip in copying from a token of
///   another cluster.
public final class JoinToken implements Credential {
  static final String SCHEME = "Join-Token ";

  private static final String PREFIX = "mjt1_";
  private static final String PURPOSE = "join token";
  private static final int ID_AT = Fingerprint.BYTES + Long.BYTES;
  private static final int ISSUER_AT = ID_AT + Long.BYTES;
  private static final int MAC_BYTES = 32;
  private static final int TAIL_BYTES = MAC_BYTES + Integer.BYTES;
  private static final Pattern FORM = Pattern.compile(PREFIX + "([A-Za-z0-9_-]{4}){23,120}");

  private final byte[] bytes;
  private final int macAt;
  private final Endpoint issuer;

  private JoinToken(byte[] bytes) {
    this.bytes = bytes;
    this.macAt = bytes.length - TAIL_BYTES;
    this.issuer = Endpoint.parse(new String(bytes, ISSUER_AT, macAt - ISSUER_AT, UTF_8).strip());
  }

  /// @param id tells it from the issuer's other tokens
  static JoinToken issue(
      X509Certificate authority, ClusterSecret secret, Instant expiry, long id, Endpoint issuer) {
    byte[] address = issuer.toString().getBytes(UTF_8);
    // Spaces fill the last group of Base64, whose spare bits the checksum would not cover.
    ByteBuffer token =
        ByteBuffer.allocate(Math.ceilDiv(ISSUER_AT + address.length + TAIL_BYTES, 3) * 3);
    Arrays.fill(token.array(), (byte) ' ');
    token.put(Fingerprint.of(authority).bytes()).putLong(expiry.getEpochSecond());
    token.putLong(id).put(address).position(token.limit() - TAIL_BYTES);
    token.put(secret.sign(PURPOSE, Arrays.copyOf(token.array(), token.position())));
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
    if (FORM.matcher(text).matches()) {
      byte[] bytes = Base64.getUrlDecoder().decode(text.substring(PREFIX.length()));
      if (ByteBuffer.wrap(bytes).getInt(bytes.length - Integer.BYTES) == checksum(bytes)) {
        return new JoinToken(bytes);
      }
    }
    throw new IllegalArgumentException(
        "the join token has a wrong or missing character: copy it again");
  }

  private static int checksum(byte[] token) {
    CRC32 crc = new CRC32();
    crc.update(token, 0, token.length - Integer.BYTES);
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
        PURPOSE, Arrays.copyOf(bytes, macAt), Arrays.copyOfRange(bytes, macAt, macAt + MAC_BYTES));
  }

  /// The storage port of the machine that has issued it.
  public Endpoint issuer() {
    return issuer;
  }

  String id() {
    return HexFormat.of().formatHex(bytes, ID_AT, ISSUER_AT);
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
