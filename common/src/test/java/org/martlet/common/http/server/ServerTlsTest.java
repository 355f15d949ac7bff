package org.martlet.common.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.tls.OddCertificates;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TestAuthority;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.TlsProblem;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ServerTlsTest {
  @TempDir private Path directory;
  private TlsFiles files;
  private ServerTlsConfig config;

  @BeforeEach
  void issue() throws IOException {
    files = TestAuthority.in(directory, "authority").issue("server", "localhost");
    config = ServerTlsConfig.with(files);
  }

  @ParameterizedTest
  @CsvSource({"EC, 256", "EC, 384", "RSA, 2048"})
  void usualKeysAreServed(String algorithm, int bits) throws Exception {
    OddCertificates.write(files, algorithm, bits);
    assertThat(ServerTls.tryOut(config, Instant.now())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Ed25519, 255", "Ed448, 448", "RSASSA-PSS, 1024", "RSA, 512"})
  void aKeyWithWhichNobodyCanConnectIsRefusedByItsKind(String algorithm, int bits)
      throws Exception {
    OddCertificates.write(files, algorithm, bits);
    assertThatThrownBy(() -> ServerTls.open(config, InstantSource.system()))
        .isInstanceOf(TlsProblem.class)
        .hasMessageContainingAll("server.pem: few clients or none can connect", algorithm, "P-256");
  }

  @Test
  void aServerThatServesPlainHttpTooStartsWithAWarning() throws Exception {
    OddCertificates.write(files, "Ed25519", 255);
    assertThat(ServerTls.tryOut(config.besidePlainPort(), Instant.now()).orElseThrow())
        .contains("few clients or none can connect", "Ed25519");
  }

  @Test
  void aKeyThatOtherServersDoNotKnowGetsAWarning() throws Exception {
    OddCertificates.write(files, "EC", 521);
    assertThat(ServerTls.tryOut(config, Instant.now()).orElseThrow())
        .contains("own servers cannot connect", "secp521r1");
  }

  @ParameterizedTest
  @CsvSource({"Ed25519, 255, false", "EC, 521, true", "EC, 384, true"})
  void aRenewalThatIsGoodForNobodyChangesNothing(String algorithm, int bits, boolean taken)
      throws Exception {
    try (ServerTls tls = ServerTls.open(config.besidePlainPort(), InstantSource.system())) {
      Instant before = tls.end();
      OddCertificates.write(files, algorithm, bits);
      tls.check();
      assertThat(tls.end().isAfter(before)).isEqualTo(taken);
    }
  }
}
