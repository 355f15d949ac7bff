package org.martlet.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.ClusterSecret;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Variables;

/// Replaces tokens where nobody can carry one from machine to machine: all machines are given the
/// same secret before the cluster exists. A server accepts it only while it is given it, too.
///
/// The secret itself is never sent. The server proves first that it knows it, by an HMAC of its
/// authority; the new machine answers with an HMAC of the same authority under another key.
public final class JoinSecret implements Credential {
  public static final String VARIABLE = "MARTLET_JOIN_SECRET";

  public static final String SCHEME = "Join-Secret ";

  /// Whoever reaches a server can test guesses against its voucher.
  private static final int MIN_LENGTH = 32;

  private final ClusterSecret secret;

  private JoinSecret(String text) {
    if (text.length() < MIN_LENGTH) {
      throw new UserMistake(
          "%s needs %d random characters or more: head -c 32 /dev/urandom | base64"
              .formatted(VARIABLE, MIN_LENGTH));
    }
    this.secret = new ClusterSecret(text.getBytes(UTF_8));
  }

  /// @throws UserMistake if it is too short, or its file cannot be read
  public static Optional<JoinSecret> in(Map<String, String> environment) {
    return Variables.value(environment, VARIABLE).map(JoinSecret::new);
  }

  /// Shows that the owner of this authority knows the secret.
  public String voucher(X509Certificate authority) {
    return mac("join voucher", authority);
  }

  /// The answer of a machine that knows the secret, and belongs to no cluster yet.
  public byte[] proofOfBeingNew(byte[] challenge) {
    return secret.sign("new machine", challenge);
  }

  public boolean accepts(String authorization, X509Certificate authority) {
    return same(authorization(authority), authorization);
  }

  @Override
  public boolean recognises(X509Certificate authority, String voucher) {
    return same(voucher(authority), voucher);
  }

  @Override
  public String authorization(X509Certificate authority) {
    return SCHEME + mac("join request", authority);
  }

  @Override
  public String stranger() {
    return "it runs with another join secret, or without one";
  }

  private String mac(String purpose, X509Certificate authority) {
    return HexFormat.of().formatHex(secret.sign(purpose, Fingerprint.of(authority).bytes()));
  }

  private static boolean same(String expected, String given) {
    return MessageDigest.isEqual(expected.getBytes(UTF_8), given.getBytes(UTF_8));
  }

  @Override
  public String toString() {
    return "(hidden)";
  }
}
