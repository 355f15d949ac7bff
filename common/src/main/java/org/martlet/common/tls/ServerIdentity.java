package org.martlet.common.tls;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The identity of a server: its certificate, those of the authorities that signed it, and the key.
public final class ServerIdentity {
  private static final Duration USUAL_NOTICE = Duration.ofDays(14);
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

  private final List<X509Certificate> chain;
  private final PrivateKey key;

  private ServerIdentity(List<X509Certificate> chain, PrivateKey key) {
    this.chain = List.copyOf(chain);
    this.key = key;
  }

  /// Reads both files, which may be the same, and checks that a server can use them now.
  ///
  /// @throws TlsProblem that names the file and says what to do
  public static ServerIdentity read(TlsFiles files, Instant now) throws TlsProblem {
    List<X509Certificate> chain = Certificates.read(files.certificate());
    X509Certificate own = chain.getFirst();
    PrivateKey key = PrivateKeys.read(files.key(), own.getPublicKey());
    if (key.getAlgorithm().equals(own.getPublicKey().getAlgorithm()) && !PrivateKeys.signs(key)) {
      throw new TlsProblem(files.certificate(), KeyKind.of(own.getPublicKey()).unusable());
    }
    if (!PrivateKeys.match(key, own.getPublicKey())) {
      boolean later = chain.stream().anyMatch(one -> PrivateKeys.match(key, one.getPublicKey()));
      throw later
          ? new TlsProblem(
              files.certificate(),
              "the server's own certificate is not the first in it: put it before the others")
          : new TlsProblem(
              files.key(),
              PrivateKeys.mismatch(key.getAlgorithm(), own.getPublicKey())
                  + " in "
                  + files.certificate()
                  + ": take both from the same request");
    }
    checkValid(files.certificate(), own, now);
    return new ServerIdentity(chain, key);
  }

  private static void checkValid(Path file, X509Certificate own, Instant now) throws TlsProblem {
    Instant end = own.getNotAfter().toInstant();
    Instant begin = own.getNotBefore().toInstant();
    if (now.isAfter(end)) {
      throw new TlsProblem(file, "the certificate expired at " + end + ": renew it");
    }
    if (now.isBefore(begin)) {
      throw new TlsProblem(
          file,
          "the certificate is not valid before " + begin + ": is this machine's clock right?");
    }
  }

  /// The server's own certificate first.
  public List<X509Certificate> chain() {
    return chain;
  }

  public PrivateKey key() {
    return key;
  }

  public KeyKind keyKind() {
    return KeyKind.of(chain.getFirst().getPublicKey());
  }

  /// Whether the certificate's purposes, if it names any, include that of a server.
  public boolean isForServers() {
    try {
      List<String> purposes = chain.getFirst().getExtendedKeyUsage();
      return purposes == null || purposes.contains(SERVER_AUTH);
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  /// When the certificate expires.
  public Instant end() {
    return chain.getFirst().getNotAfter().toInstant();
  }

  /// When somebody should have renewed it: two weeks before it expires, or when a third of its life
  /// is left, if that is shorter.
  public Instant renewal() {
    Duration life = Duration.between(chain.getFirst().getNotBefore().toInstant(), end());
    Duration third = life.dividedBy(3);
    return end().minus(third.compareTo(USUAL_NOTICE) < 0 ? third : USUAL_NOTICE);
  }

  /// The names in the certificate; nothing of the key.
  @Override
  public String toString() {
    return chain.getFirst().getSubjectX500Principal().getName();
  }
}
