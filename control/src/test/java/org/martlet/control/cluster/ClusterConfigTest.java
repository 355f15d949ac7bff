package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.protocol.Consistency;

class ClusterConfigTest {
  private static final String FIRST =
      "[cluster]\nhash_prefix = \"p\"\nsecret = \"0123456789abcdef\"\n";
  private static final String LAST = "ring_poll = \"5 s\"\n[health]\n[log]\n[deletions]\n[tls]\n";

  private static ConfigException refusal(String text) {
    return catchThrowableOfType(
        ConfigException.class, () -> ConfigReader.parse("t", text, ClusterConfig::read));
  }

  @Test
  void aFileThatSaysNothingGetsCurrentReadsAndKeepsExpiredVersions() throws ConfigException {
    ClusterConfig.Common common =
        ConfigReader.parse("t", FIRST, ClusterConfig::read).config().common();

    assertThat(common.consistency()).isEqualTo(Consistency.STRONG);
    assertThat(common.expiryKeepsVersions()).isTrue();
  }

  @Test
  void aMistakeInAPolicyIsOneProblemAtItsLine() {
    String policies =
        """
        [[storage_policy]]
        index = 0
        name = "gold"
        default = true
        [[storage_policy]]
        index = 1
        name = "Fast SSD"
        """;
    assertThat(refusal(FIRST + LAST + policies).problems())
        .singleElement()
        .asString()
        .startsWith("line 15: ")
        .endsWith("(because of name = \"Fast SSD\")");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ring_sources = [\"x\"]", "other_secret = \"x\"", "proxies = [\"no port\"]"})
  void keysAfterAMistakeAreNotUnknown(String mistake) {
    assertThat(refusal(FIRST + mistake + "\nformat = 1\n" + LAST).problems())
        .singleElement()
        .asString()
        .startsWith("line 4: ");
  }
}
