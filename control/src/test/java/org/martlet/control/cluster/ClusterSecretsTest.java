package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;

class ClusterSecretsTest {
  private static final String FIRST = "the first of the secrets";
  private static final String OTHER = "the other of the secrets";

  private static ClusterConfig.Common read(String... lines) throws ConfigException {
    String text = "[cluster]\nhash_suffix = \"x\"\n" + String.join("\n", lines);
    return ConfigReader.parse("cluster.toml", text, ClusterConfig::read).config().common();
  }

  private static String line(String key, String secret) {
    return key + " = \"" + secret + "\"";
  }

  @Test
  void replicasAreComparedByTheSecretUntilThereIsAKeyForThat() throws ConfigException {
    assertThat(read(line("secret", FIRST)).digestKey().reveal()).isEqualTo(FIRST);
    assertThat(
            read(line("secret", OTHER), line("other_secret", FIRST), line("digest_key", FIRST))
                .digestKey()
                .reveal())
        .isEqualTo(FIRST);
  }

  @Test
  void aSecondSecretNeedsAKeyForDigestsThatStays() {
    assertThatThrownBy(() -> read(line("secret", OTHER), line("other_secret", FIRST)))
        .hasMessageContaining("digest_key");
  }

  /// So a change of the secret ends no access key.
  @Test
  void whatIsStoredIsSealedWithWhatStaysWhenTheSecretChanges() throws ConfigException {
    assertThat(read(line("secret", FIRST)).sealingKey().reveal()).isEqualTo(FIRST);
    assertThat(read(line("secret", OTHER), line("digest_key", FIRST)).sealingKey().reveal())
        .isEqualTo(FIRST);
    ClusterConfig.Common own =
        read(line("secret", FIRST), line("sealing_key", OTHER), line("other_sealing_key", FIRST));
    assertThat(own.sealingKey().reveal()).isEqualTo(OTHER);
    assertThat(own.toString()).doesNotContain(OTHER).doesNotContain(FIRST);
    assertThatThrownBy(() -> read(line("secret", FIRST), line("sealing_key", "short")))
        .hasMessageContaining("sealing_key has fewer than 16 bytes");
  }

  @Test
  void aSecondSecretThatIsTooShortIsRefused() {
    assertThatThrownBy(
            () ->
                read(
                    line("secret", FIRST),
                    line("other_secret", "short"),
                    line("digest_key", FIRST)))
        .hasMessageContaining("other_secret has fewer than 16 bytes");
  }
}
