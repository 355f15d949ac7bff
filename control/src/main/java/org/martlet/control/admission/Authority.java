package org.martlet.control.admission;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.martlet.common.config.Secret;
import org.martlet.common.tls.NewCertificate;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.TlsProblem;
import org.martlet.control.machine.Home;

/// The cluster's certificate authority. Every machine has its key, so none is special.
public final class Authority {
  private static final Duration LIFE = Duration.ofDays(100 * 365);

  /// Clocks differ, and the first machine's may be wrong.
  static final Duration EARLY = Duration.ofDays(1);

  private final NewCertificate signer;

  private Authority(NewCertificate signer) {
    this.signer = signer;
  }

  /// Makes one, unless the home has one.
  public static void create(Home home, Instant now) throws IOException {
    if (!home.hasAuthority()) {
      NewCertificate made = make(now);
      save(home, made.certificatePem(), made.keyPem());
    }
  }

  private static NewCertificate make(Instant now) {
    // Clients that trust several clusters find an authority by its name.
    return NewCertificate.authority("Martlet cluster " + UUID.randomUUID(), validity(now));
  }

  private static NewCertificate.Validity validity(Instant now) {
    return new NewCertificate.Validity(now.minus(EARLY), now.plus(LIFE));
  }

  /// The authority that is to replace this one.
  ///
  /// @param certificates its own, and the one by which this one vouches for it, as PEM
  public record Successor(String certificates, Secret key) {}

  public Successor successor(Instant now) {
    NewCertificate next = make(now);
    return new Successor(
        next.certificatePem() + signer.vouchFor(next, validity(now)), new Secret(next.keyPem()));
  }

  /// Whether the home still trusts the authority that this one replaces.
  public boolean hasPredecessorIn(Home home) throws TlsProblem {
    return !signer.isFirstIn(home.authority());
  }

  /// This one, for the machines that an interrupted change has not reached.
  public Successor asSuccessor(Home home) throws TlsProblem {
    return new Successor(certificatePem() + vouchers(home), new Secret(keyPem()));
  }

  /// What servers show after their own certificate, for clients that trust the authority before.
  String vouchers(Home home) throws TlsProblem {
    return signer.vouchersIn(home.authority());
  }

  /// The certificate comes last: a home that has it has the key, too.
  static void save(Home home, String certificate, String key) throws IOException {
    home.makeDirectories();
    home.write(keyFile(home), key);
    home.write(home.authority(), certificate);
  }

  public static Authority of(Home home) throws TlsProblem {
    return new Authority(NewCertificate.read(new TlsFiles(home.authority(), keyFile(home))));
  }

  public static Path keyFile(Home home) {
    return home.tls().resolve("ca.key");
  }

  public X509Certificate certificate() {
    return signer.certificate();
  }

  String certificatePem() {
    return signer.certificatePem();
  }

  String keyPem() {
    return signer.keyPem();
  }

  NewCertificate issue(List<String> hosts, NewCertificate.Validity valid) {
    // X.509 limits a common name to 64 characters, and host names can be longer.
    return signer.issue("Martlet server", hosts, valid);
  }
}
