package org.martlet.common.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/// Writes certificates with keys of kinds that Martlet does not make. Their signatures are not
/// valid: servers do not look at those.
public final class OddCertificates {
  private OddCertificates() {}

  /// @param algorithm as the JDK names it
  public static void write(TlsFiles files, String algorithm, int bits)
      throws GeneralSecurityException, IOException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    KeyPair keys = generator.generateKeyPair();
    X500Principal name = new X500Principal("CN=odd");
    var valid =
        new NewCertificate.Validity(
            Instant.parse("2020-01-01T00:00:00Z"), Instant.parse("2049-12-31T00:00:00Z"));
    byte[] whole =
        new CertificateSigner(name, KeyPairGenerator.getInstance("EC").generateKeyPair())
            .sign(name, keys.getPublic(), valid, List.of("odd"))
            .getEncoded();
    Files.writeString(files.certificate(), pem("CERTIFICATE", whole));
    Files.writeString(files.key(), pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
  }

  static String pem(String label, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(content), label);
  }
}
