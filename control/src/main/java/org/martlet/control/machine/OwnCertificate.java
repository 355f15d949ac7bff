package org.martlet.control.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.ring.AtomicFile;
import org.martlet.common.tls.NewCertificate;
import org.martlet.common.tls.ServerIdentity;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.TlsProblem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The certificate of a lone machine. It signs itself, so clients must be told to trust the
/// file. It is made when it is first needed, and again when it has expired or lacks an address.
public final class OwnCertificate {
  private static final Logger LOG = LoggerFactory.getLogger(OwnCertificate.class);

  /// Some systems do not accept longer ones.
  private static final Duration LIFE = Duration.ofDays(800);

  private static final List<String> USUAL = List.of("localhost", "127.0.0.1", "::1");

  private OwnCertificate() {}

  /// @param directory the place of its file
  /// @param host the address at which the server listens, in addition to this machine's own names
  public static TlsFiles in(Path directory, String host, InstantSource clock) throws IOException {
    TlsFiles files = new TlsFiles(directory.resolve("server.pem"), directory.resolve("server.key"));
    Instant now = clock.instant();
    if (!isGood(files, host, now)) {
      List<String> hosts = new ArrayList<>(USUAL);
      if (!hosts.contains(host)) {
        hosts.add(host);
      }
      NewCertificate made =
          NewCertificate.selfSigned(
              "Martlet on this machine",
              hosts,
              new NewCertificate.Validity(now.minus(Duration.ofDays(1)), now.plus(LIFE)));
      Files.createDirectories(directory);
      write(files.key(), made.keyPem());
      write(files.certificate(), made.certificatePem());
    }
    return files;
  }

  private static void write(Path file, String text) throws IOException {
    AtomicFile.writeSecret(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static boolean isGood(TlsFiles files, String host, Instant now) {
    if (!Files.exists(files.certificate())) {
      return false;
    }
    try {
      X509Certificate own = ServerIdentity.read(files, now).chain().getFirst();
      @Nullable Collection<List<?>> names = own.getSubjectAlternativeNames();
      return USUAL.contains(host)
          || (names != null && names.stream().anyMatch(name -> host.equals(name.get(1))));
    } catch (TlsProblem | CertificateParsingException e) {
      LOG.info("making a new certificate: {}", e.getMessage());
      return false;
    }
  }
}
