package org.martlet.common.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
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
    byte[] name = new X500Principal("CN=odd").getEncoded();
    byte[] signedWith = Der.sequence(Der.object(1, 2, 840, 10045, 4, 3, 2));
    byte[] content =
        Der.sequence(
            Der.integer(BigInteger.ONE),
            signedWith,
            name,
            Der.sequence(time("200101000000Z"), time("491231000000Z")),
            name,
            keys.getPublic().getEncoded());
    byte[] whole = Der.sequence(content, signedWith, Der.bits(new byte[8]));
    Files.writeString(files.certificate(), pem("CERTIFICATE", whole));
    Files.writeString(files.key(), pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
  }

  private static byte[] time(String text) {
    return Der.of(0x17, text.getBytes(StandardCharsets.US_ASCII));
  }

  static String pem(String label, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(content), label);
  }
}
