package org.martlet.control.admission;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.config.TextFile;
import org.martlet.common.tls.NewCertificate;
import org.martlet.common.tls.ServerIdentity;
import org.martlet.common.tls.TlsProblem;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The certificate of a machine in a cluster. The machine signs it by itself, so it needs no other
/// machine to renew it, however long it was off.
///
/// - Shape: key and certificate are in one file, so that they are replaced together.
public final class MachineCertificate {
  private static final Logger LOG = LoggerFactory.getLogger(MachineCertificate.class);
  private static final int MAX_NAMES_BYTES = 64 << 10;

  /// Browsers accept no more than 398 days.
  private static final Duration LIFE = Duration.ofDays(365);

  /// Long before the log and the alerts warn of its end.
  private static final Duration RENEWAL = Duration.ofDays(90);

  private static final List<String> LOCAL = List.of("localhost", "127.0.0.1", "::1");

  private final Home home;
  private final InstantSource clock;

  public MachineCertificate(Home home, InstantSource clock) {
    this.home = home;
    this.clock = clock;
  }

  /// The names by which clients know the cluster, besides the machine's address.
  public List<String> names() throws IOException {
    return !Files.notExists(namesFile())
        ? TextFile.read(namesFile(), MAX_NAMES_BYTES)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .toList()
        : List.of();
  }

  /// @throws UserMistake if a certificate cannot have this name
  public static void checkName(String name) {
    try {
      Network.checkHost(name.startsWith("*.") ? name.substring(2) : name);
    } catch (IllegalArgumentException e) {
      throw new UserMistake("a name for the certificate: " + e.getMessage(), e);
    }
  }

  /// Adds names, from the next [#renew] on.
  public void addNames(Collection<String> more) throws IOException {
    List<String> all = Stream.concat(names().stream(), more.stream()).distinct().toList();
    if (!all.isEmpty()) {
      home.write(namesFile(), String.join("\n", all) + "\n");
    }
  }

  private Path namesFile() {
    return home.tls().resolve("names");
  }

  /// Signs a new certificate, unless the present one is good for a long time.
  public void renew() throws IOException {
    Authority authority = Authority.of(home);
    Network network = home.machine().network();
    List<String> hosts =
        Stream.of(List.of(network.address(), network.proxy().host()), names(), LOCAL)
            .flatMap(List::stream)
            .distinct()
            .toList();
    Instant now = clock.instant();
    if (!isGood(authority, hosts, now)) {
      NewCertificate made =
          authority.issue(
              hosts, new NewCertificate.Validity(now.minus(Authority.EARLY), now.plus(LIFE)));
      home.write(
          home.certificate().certificate(),
          made.certificatePem() + authority.vouchers(home) + made.keyPem());
    }
  }

  private boolean isGood(Authority authority, List<String> hosts, Instant now) {
    try {
      ServerIdentity present = ServerIdentity.read(home.certificate(), now);
      X509Certificate own = present.chain().getFirst();
      own.verify(authority.certificate().getPublicKey());
      return now.isBefore(present.end().minus(RENEWAL)) && NewCertificate.isFor(own, hosts);
    } catch (TlsProblem | GeneralSecurityException e) {
      LOG.debug("the machine needs a new certificate: {}", e.getMessage());
      return false;
    }
  }
}
