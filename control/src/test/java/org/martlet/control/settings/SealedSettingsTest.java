package org.martlet.control.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.config.ClusterValues;
import org.martlet.common.config.SettingKey;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.databind.node.StringNode;

class SealedSettingsTest {
  private static final SealingKeys KEYS = keys("the sealing key of the golden layout");

  private static SealingKeys keys(String... texts) {
    return new SealingKeys(Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList());
  }

  private static Layout golden() throws IOException {
    return LayoutFormat.read(Resources.toByteArray(Resources.getResource("golden/layout-4.json")));
  }

  @Test
  void theGoldenLayoutHasItsSettings() throws IOException {
    assertThat(
            SealedSettings.open(
                    golden().settings(),
                    keys("a newer key", "the sealing key of the golden layout"))
                .text())
        .isEqualTo(
            """
            {"format":1,"values":{"cluster:log.level":"debug","proxy-server:read_only.read_only":true}}""");
  }

  @Test
  void changesOfMachinesKeepThem() throws IOException {
    Layout layout = golden();

    assertThat(
            List.of(
                layout.wanting(4),
                layout.withRevision(9),
                layout.with(layout.members().getFirst())))
        .allMatch(changed -> changed.settings().equals(layout.settings()));
  }

  @Test
  void anotherKeyOpensNothing() {
    assertThatThrownBy(() -> SealedSettings.open(golden().settings(), keys("another key")))
        .hasMessageContaining("other_sealing_key");
  }

  @Test
  void moreThanAMachineReadsIsRefused() {
    ClusterValues large =
        ClusterValues.NONE.with(
            SettingKey.parse("cluster:log.level"),
            StringNode.valueOf("x".repeat(ClusterValues.MAX_BYTES)));

    assertThatThrownBy(() -> SealedSettings.seal(large, KEYS)).hasMessageContaining("more than");
  }

  @Test
  void filesAreFoundAtAnyDepth() {
    String toml =
        """
        log.level = "debug"
        constraints.max_file_size = "1 GiB"
        keystone.password_file = "/a"
        identity.ldap = [{ name = "a", ca = "/b" }]
        identity.oidc = [{ name = "file" }]
        encryption.managers."a b" = { type = "file", path = "/c" }
        """;

    assertThat(new SettingsChange(Map.of(), toml, List.of(), false).namingFiles())
        .containsExactly("encryption.managers", "identity.ldap", "keystone.password_file");
  }
}
