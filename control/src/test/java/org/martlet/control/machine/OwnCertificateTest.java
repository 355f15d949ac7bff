package org.martlet.control.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.tls.ServerIdentity;
import org.martlet.common.tls.TlsFiles;

class OwnCertificateTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path directory;

  private String made(String host, Instant now) throws Exception {
    TlsFiles files = OwnCertificate.in(directory, host, InstantSource.fixed(now));
    assertThat(ServerIdentity.read(files, now).chain()).hasSize(1);
    return Files.readString(files.certificate());
  }

  @Test
  void itStaysAsLongAsItIsOfUse() throws Exception {
    String first = made("127.0.0.1", NOW);
    assertThat(made("::1", NOW.plus(Duration.ofDays(100)))).isEqualTo(first);
    String other = made("10.0.0.1", NOW);
    assertThat(other).isNotEqualTo(first);
    assertThat(made("10.0.0.1", NOW)).isEqualTo(other);
    assertThat(made("10.0.0.1", NOW.plus(Duration.ofDays(1000)))).isNotEqualTo(other);
  }
}
