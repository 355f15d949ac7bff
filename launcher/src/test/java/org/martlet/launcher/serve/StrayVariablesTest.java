package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrayVariablesTest {
  @ParameterizedTest
  @CsvSource({
    "MINIO_ROOT_USER, MARTLET_ACCESS_KEY",
    "MINIO_ROOT_PASSWORD_FILE, MARTLET_SECRET_KEY_FILE",
    "MINIO_ACCESS_KEY, MARTLET_ACCESS_KEY",
    "MINIO_SECRET_KEY, MARTLET_SECRET_KEY",
    "MINIO_DEFAULT_BUCKETS, MARTLET_BUCKETS",
    "MARTLET_ROOT_USER, MARTLET_ACCESS_KEY",
    "MARTLET_ROOT_PASSWORD, MARTLET_SECRET_KEY",
    "MARTLET_DEFAULT_BUCKETS, MARTLET_BUCKETS",
    "MARTLET_ACCESS_KEY_ID, MARTLET_ACCESS_KEY",
    "MARTLET_SECRET_ACCESS_KEY, MARTLET_SECRET_KEY",
    "MARTLET_KEY, MARTLET_SECRET_KEY",
    "MARTLET_ACESS_KEY, MARTLET_ACCESS_KEY",
    "MARTLET_SECRET_KEYFILE, MARTLET_SECRET_KEY_FILE",
    "MARTLET_BUCKET, MARTLET_BUCKETS",
    "MARTLET_USRE, MARTLET_USER",
    "MARTLET_JVM_OPT, MARTLET_JVM_OPTS",
    "MARLET_BUCKETS, MARTLET_BUCKETS",
    "martlet_secret_key, MARTLET_SECRET_KEY"
  })
  void aVariableThatStandsForAMissingOneIsRefused(String name, String right) {
    assertThatThrownBy(() -> StrayVariables.check(Map.of(name, "sesame")))
        .hasMessage(name + " is not a variable of Martlet: name it " + right);
    assertThat(StrayVariables.check(Map.of(name, "sesame", right, "other")).orElseThrow())
        .contains("no effect: " + name);
  }

  @ParameterizedTest
  @CsvSource({
    "MINIO_KMS_SECRET_KEY, sesame,",
    "MINIO_KMS_AUTO_ENCRYPTION, on, off",
    "MINIO_IDENTITY_LDAP_SERVER_ADDR, sesame,",
    "MINIO_IAM_OPA_URL, sesame,",
    "MINIO_API_ROOT_ACCESS, off, on",
    "MINIO_BROWSER, off, ON",
    "MINIO_WORM, on, off",
    "MINIO_STS_DURATION, 3599s, 59m60s",
    "MINIO_BROWSER_SESSION_DURATION, 1.5h, 365d",
    "MINIO_INTERFACE, vrf0,",
    "MINIO_CONFIG_ENV_FILE, /etc/default/minio,"
  })
  void soIsOneThatWouldProtectSomething(String name, String value, String harmless) {
    assertThatThrownBy(() -> StrayVariables.check(Map.of(name, value)))
        .hasMessageStartingWith(name);
    if (harmless != null) {
      assertThat(StrayVariables.check(Map.of(name, harmless)).orElseThrow()).contains("no effect");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"MINIO_UPDATE", "MARTLET_VERSION", "MARTLET_PORT", "MARTLET_HOST"})
  void othersAreNamed(String name) {
    assertThat(StrayVariables.check(Map.of(name, "sesame")).orElseThrow())
        .contains(name)
        .doesNotContain("sesame");
  }

  @Test
  void thoseOfServicesAndOfOtherProgramsAreNot() {
    assertThat(
            StrayVariables.check(
                Map.of(
                    "MARTLET_PORT", "tcp://10.0.0.1:8080",
                    "MARTLET_PORT_8080_TCP_ADDR", "10.0.0.1",
                    "MINIO_SERVICE_PORT_API", "9000",
                    "MARTLET_CONSOLE_SERVICE_HOST", "10.0.0.1",
                    "MINIO_ROOT_USER", "",
                    "MARTLET_CLUSTER__LOG__LEVEL", "warn",
                    "MARTLET_JOIN_SECRET_FILE", "/secret",
                    "MARKET_PASSWORD", "a",
                    "MAILER_PASSWORD", "a",
                    "USER", "a")))
        .isEmpty();
  }

  @Test
  void thoseAboutAFirstUserAreFoundByAnyName() {
    assertThat(
            StrayVariables.ofFirstUser(
                Map.of("MARTLET_BUCKETS", "a", "MINIO_ROOT_USER", "b", "MARTLET_HEAP", "1g")))
        .containsExactly("MARTLET_BUCKETS", "MINIO_ROOT_USER");
  }
}
