package org.martlet.control.admission;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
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
      // Clients that trust several clusters find an authority by its name.
      String name = "Martlet cluster " + UUID.randomUUID();
      NewCertificate made =
          NewCertificate.authority(
              name, new NewCertificate.Validity(now.minus(EARLY), now.plus(LIFE)));
      save(home, made.certificatePem(), made.keyPem());
    }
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
