package org.martlet.launcher.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.tls.ServerIdentity;
import org.martlet.common.tls.TlsProblem;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.MachineCertificate;
import org.martlet.control.machine.Home;

@Tag("slow")
class MachineCertificateTest {
  @TempDir Path work;

  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private Home home;
  private MachineCertificate certificate;

  @BeforeEach
  void found() throws IOException {
    home = Founded.in(work, "node1.example.com", () -> now);
    certificate = new MachineCertificate(home, () -> now);
  }

  private X509Certificate present() throws Exception {
    X509Certificate own = ServerIdentity.read(home.certificate(), now).chain().getFirst();
    own.verify(Authority.of(home).certificate().getPublicKey());
    return own;
  }

  @Test
  void staysUntilItIsDueAndIsRenewedBeforeAnythingWarns() throws Exception {
    X509Certificate first = present();
    now = now.plus(Duration.ofDays(274));
    certificate.renew();
    assertThat(present()).isEqualTo(first);

    now = now.plus(Duration.ofDays(1));
    assertThat(now).isBefore(ServerIdentity.read(home.certificate(), now).renewal());
    certificate.renew();

    assertThat(present().getNotAfter().toInstant()).isEqualTo(now.plus(Duration.ofDays(365)));
    assertThat(present().getPublicKey()).isNotEqualTo(first.getPublicKey());
  }

  @Test
  void isRenewedAfterYearsOffAndAfterTheClockWasSetBack() throws Exception {
    for (int days : new int[] {3650, -3000}) {
      now = now.plus(Duration.ofDays(days));
      assertThatThrownBy(this::present).isInstanceOf(TlsProblem.class);
      certificate.renew();
      present();
    }
  }

  @Test
  void followsNewNamesAndANewAuthorityAndReplacesADamagedFile() throws Exception {
    certificate.addNames(List.of("*.s3.example.com", "fd00::1"));
    certificate.renew();
    assertThat(present().getSubjectAlternativeNames())
        .extracting(name -> (String) name.get(1))
        .contains("node1.example.com", "*.s3.example.com", "fd00:0:0:0:0:0:0:1", "127.0.0.1");

    Files.delete(home.authority());
    Authority.create(home, now);
    certificate.renew();
    present();

    Files.writeString(home.certificate().certificate(), "-----BEGIN CERT");
    certificate.renew();
    present();
  }

  @Test
  void hasWhatStrictClientsDemandAndKeepsItsKeysPrivate() throws Exception {
    assertThat(present().getNonCriticalExtensionOIDs()).contains("2.5.29.14", "2.5.29.35");
    assertThat(Authority.of(home).certificate().getExtensionValue("2.5.29.14")).isNotNull();
    for (Path key : List.of(home.certificate().key(), Authority.keyFile(home))) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
          .isEqualTo("rw-------");
    }
  }
}
