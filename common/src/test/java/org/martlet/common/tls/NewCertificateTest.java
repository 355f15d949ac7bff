package org.martlet.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.tls.NewCertificate.Validity;

/// Compares new certificates with those in the home of the oldest golden machine.
class NewCertificateTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/tls-1");
  private static final List<String> HOSTS = List.of("127.0.50.9", "localhost", "127.0.0.1", "::1");
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  /// Years from 2050 on have another encoding.
  private static final Validity VALID = new Validity(NOW, Instant.parse("2126-12-06T10:51:59Z"));

  private static final String KEY_USAGE = "2.5.29.15";
  private static final String ALTERNATIVE_NAMES = "2.5.29.17";
  private static final String BASIC_CONSTRAINTS = "2.5.29.19";
  private static final String AUTHORITY_KEY = "2.5.29.35";
  private static final String EXTENDED_KEY_USAGE = "2.5.29.37";

  private NewCertificate authority;
  private X509Certificate server;

  @BeforeEach
  void read() throws TlsProblem {
    authority =
        NewCertificate.read(new TlsFiles(GOLDEN.resolve("ca.pem"), GOLDEN.resolve("ca.key")));
    server = Certificates.read(GOLDEN.resolve("server.pem")).getFirst();
  }

  @Test
  void aStoredAuthorityIsWrittenAsItWasRead() throws Exception {
    assertThat(authority.certificatePem()).isEqualTo(Files.readString(GOLDEN.resolve("ca.pem")));
    assertThat(authority.keyPem()).isEqualTo(Files.readString(GOLDEN.resolve("ca.key")));
  }

  @Test
  void aStoredAuthorityIssuesCertificatesLikeItsEarlierOnes() throws Exception {
    X509Certificate made = authority.issue("Martlet server", HOSTS, VALID).certificate();

    assertAlike(
        made, server, BASIC_CONSTRAINTS, EXTENDED_KEY_USAGE, ALTERNATIVE_NAMES, AUTHORITY_KEY);
    assertChains(made);
  }

  @Test
  void aNewAuthorityIsLikeAStoredOne() {
    X509Certificate stored = authority.certificate();
    String name = stored.getSubjectX500Principal().getName().substring("CN=".length());

    assertAlike(
        NewCertificate.authority(name, VALID).certificate(), stored, BASIC_CONSTRAINTS, KEY_USAGE);
  }

  @Test
  void aStoredAuthorityVouchesForItsSuccessor(@TempDir Path directory) throws Exception {
    NewCertificate next = NewCertificate.authority("next", VALID);
    Path voucher = Files.writeString(directory.resolve("ca.pem"), authority.vouchFor(next, VALID));

    assertChains(
        next.issue("server", HOSTS, VALID).certificate(), Certificates.read(voucher).getFirst());
  }

  @Test
  void aCertificateIsForItsOwnHostsInAnyNotation() {
    assertThat(NewCertificate.isFor(server, HOSTS)).isTrue();
    assertThat(NewCertificate.isFor(server, HOSTS.subList(0, 3))).isFalse();
    assertThat(NewCertificate.isFor(authority.certificate(), HOSTS)).isFalse();

    X509Certificate made =
        authority
            .issue("a", List.of("*.example.com", "1st.example", "fd00::1"), VALID)
            .certificate();
    assertThat(NewCertificate.isFor(made, List.of("*.example.com", "1st.example", "FD00:0::1")))
        .isTrue();
    assertThat(NewCertificate.isFor(made, List.of("*.example.com", "1st.example", "fd00::2")))
        .isFalse();
  }

  /// The JVM links the classes of its cache at every start, also for a short command. It would then
  /// have to check the signatures of each jar of Bouncy Castle that linking needs.
  @ParameterizedTest
  @ValueSource(classes = {CertificateSigner.class, NewCertificate.class, PrivateKeys.class})
  void linksWithoutBouncyCastle(Class<?> type) throws Exception {
    URL[] own = {type.getProtectionDomain().getCodeSource().getLocation()};
    try (var alone = new URLClassLoader(own, ClassLoader.getPlatformClassLoader())) {
      assertThat(Class.forName(type.getName(), true, alone).getClassLoader()).isSameAs(alone);
    }
  }

  private static void assertAlike(X509Certificate made, X509Certificate stored, String... same) {
    assertThat(made.getIssuerX500Principal().getEncoded())
        .isEqualTo(stored.getIssuerX500Principal().getEncoded());
    assertThat(made.getSubjectX500Principal().getEncoded())
        .isEqualTo(stored.getSubjectX500Principal().getEncoded());
    assertThat(made.getSigAlgName()).isEqualTo(stored.getSigAlgName());
    assertThat(made.getCriticalExtensionOIDs()).isEqualTo(stored.getCriticalExtensionOIDs());
    assertThat(made.getNonCriticalExtensionOIDs()).isEqualTo(stored.getNonCriticalExtensionOIDs());
    for (String id : same) {
      assertThat(made.getExtensionValue(id)).as(id).isEqualTo(stored.getExtensionValue(id));
    }
    assertThat(new Validity(made.getNotBefore().toInstant(), made.getNotAfter().toInstant()))
        .isEqualTo(VALID);
  }

  private void assertChains(X509Certificate... chain) throws Exception {
    var trusted = new PKIXParameters(Set.of(new TrustAnchor(authority.certificate(), null)));
    trusted.setRevocationEnabled(false);
    trusted.setDate(Date.from(NOW));
    CertPathValidator.getInstance("PKIX")
        .validate(
            CertificateFactory.getInstance("X.509").generateCertPath(List.of(chain)), trusted);
  }
}
