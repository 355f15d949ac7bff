package org.martlet.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.common.tls.OddCertificates.pem;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerIdentityTest {
  @TempDir private Path directory;
  private TestAuthority authority;
  private TlsFiles files;

  @BeforeEach
  void issue() throws IOException {
    authority = TestAuthority.in(directory, "authority");
    files = authority.issue("server", "localhost", "127.0.0.1");
  }

  private static ServerIdentity read(TlsFiles files) throws TlsProblem {
    return ServerIdentity.read(files, Instant.now());
  }

  private void assertRefused(TlsFiles given, String... words) {
    assertThatThrownBy(() -> read(given))
        .isInstanceOf(TlsProblem.class)
        .hasMessageStartingWith(directory.toString())
        .message()
        .contains(words);
  }

  @Test
  void certificateAndKeyAreReadAndTheKeyIsNotShown() throws Exception {
    ServerIdentity identity = read(files);
    assertThat(identity.chain().getFirst().getSubjectAlternativeNames()).hasSize(2);
    assertThat(identity).hasToString("CN=server");
    assertThat(identity.end()).isAfter(identity.renewal());
  }

  @Test
  void windowsLineEndsMarksAndTextBetweenDoNoHarm() throws Exception {
    for (Path file : new Path[] {files.certificate(), files.key()}) {
      String text = "\uFEFFsubject: somebody\n" + Files.readString(file) + "the end\n";
      Files.writeString(file, text.replace("\n", "\r\n"));
    }
    assertThat(read(files).chain()).hasSize(1);
  }

  @Test
  void bothMayBeInOneFile() throws Exception {
    Path both = directory.resolve("both.pem");
    Files.writeString(both, Files.readString(files.key()) + Files.readString(files.certificate()));
    assertThat(read(new TlsFiles(both, both)).chain()).hasSize(1);
  }

  @Test
  void keysInTheOldFormOfEcAreRead() throws Exception {
    byte[] pkcs8 =
        Base64.getDecoder()
            .decode(
                Files.readString(files.key()).replaceAll("-----[^-]*-----", "").replace("\n", ""));
    // The last element of PKCS#8 is a string of octets with the key in the old form.
    byte[] old =
        java.util.Arrays.copyOfRange(pkcs8, pkcs8.length - lengthOfOld(pkcs8), pkcs8.length);
    Files.writeString(files.key(), pem("EC PRIVATE KEY", old));
    assertThat(read(files).chain()).hasSize(1);
  }

  @Test
  void keysInTheOldFormOfRsaAreRead() throws Exception {
    OddCertificates.write(files, "RSA", 2048);
    byte[] pkcs8 = read(files).key().getEncoded();
    byte[] old = PrivateKeyInfo.getInstance(pkcs8).getPrivateKey().getOctets();
    Files.writeString(files.key(), pem("RSA PRIVATE KEY", old));
    assertThat(read(files).key().getEncoded()).isEqualTo(pkcs8);

    for (byte[] damaged : new byte[][] {{}, {1, 2, 3}}) {
      Files.writeString(files.key(), pem("RSA PRIVATE KEY", damaged));
      assertRefused(files, "server.key", "the key is damaged");
    }
  }

  private static int lengthOfOld(byte[] pkcs8) {
    int version = 3;
    int header = 2 + (pkcs8[1] < 0 ? 1 : 0);
    int algorithm = 2 + pkcs8[header + version + 1];
    int octets = header + version + algorithm;
    return pkcs8.length - octets - 2 - (pkcs8[octets + 1] < 0 ? 1 : 0);
  }

  @Test
  void aKeyOfAnotherCertificateIsRefused() throws Exception {
    TlsFiles other = authority.issue("other", "localhost");
    assertRefused(
        new TlsFiles(files.certificate(), other.key()), "other.key", "not that of the certificate");
  }

  @Test
  void theServersOwnCertificateComesFirst() throws Exception {
    Files.writeString(
        files.certificate(),
        Files.readString(authority.certificates()) + Files.readString(files.certificate()));
    assertRefused(files, "server.pem", "not the first");
  }

  @Test
  void expiredAndFutureCertificatesAreRefusedWithTheirDates() throws Exception {
    assertRefused(
        authority.issue("old", TestAuthority.valid(-9, -2), "localhost"), "expired at 20", "renew");
    assertRefused(
        authority.issue("early", TestAuthority.valid(2, 9), "localhost"),
        "not valid before",
        "clock");
  }

  @Test
  void filesThatAreSomethingElseAreRefusedByWhatTheyAre() throws Exception {
    assertRefused(new TlsFiles(directory.resolve("none"), files.key()), "none", "no such file");
    assertRefused(new TlsFiles(files.key(), files.certificate()), "no certificate in it");
    assertRefused(new TlsFiles(files.certificate(), files.certificate()), "exchanged");
    Path file = directory.resolve("file");
    Files.write(file, new byte[] {0x30, (byte) 0x82, 1, 2, 3});
    assertRefused(new TlsFiles(file, files.key()), "binary", "openssl");
    Files.writeString(file, "hello");
    assertRefused(new TlsFiles(file, files.key()), "no PEM file");
    Files.writeString(file, pem("ENCRYPTED PRIVATE KEY", new byte[9]));
    assertRefused(new TlsFiles(files.certificate(), file), "passphrase", "openssl pkey");
    Files.writeString(
        file,
        "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nAAAA\n"
            + "-----END RSA PRIVATE KEY-----\n");
    assertRefused(new TlsFiles(files.certificate(), file), "passphrase");
    Files.writeString(file, pem("PRIVATE KEY", new byte[9]));
    assertRefused(new TlsFiles(files.certificate(), file), "damaged");
    String cut = Files.readString(files.certificate());
    Files.writeString(file, cut.substring(0, cut.length() / 2));
    assertRefused(new TlsFiles(file, files.key()), "middle", "-----END CERTIFICATE-----");
    Files.write(file, cut.getBytes(StandardCharsets.UTF_16));
    assertRefused(new TlsFiles(file, files.key()), "UTF-16");
  }
}
