package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.config.ConfigRole;
import org.martlet.control.cluster.Platform;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.launcher.serve.Setup;

/// Only reads files: nothing listens at these addresses.
class SampleSecretsTest {
  @TempDir Path work;
  private Home home;

  @BeforeEach
  void makeAClusterWithTheSampleSecret() throws IOException {
    home = new Home(work.resolve("home"));
    Setup.found(home, Network.ALONE, Optional.empty(), List.of(work.resolve("d1")));
    Files.writeString(
        home.clusterFile(),
        Files.readString(home.clusterFile())
            .replaceFirst("(?m)^secret = .*", "secret = \"change-me-to-something-long\""));
  }

  private FileCheck node(String host, Map<String, String> environment) throws IOException {
    home.edit(ConfigRole.OBJECT_SERVER, file -> file.set("server", "host", host));
    FileCheck check = new FileCheck();
    check.environment(environment);
    check.cluster(home.clusterFile(), Platform.system());
    check.node(home.etc());
    return check;
  }

  @Test
  void aNewNodeIsRefusedOnlyIfOthersCanReachIt() throws IOException {
    FileCheck local = node("127.0.0.1", Map.of());
    local.finish();
    assertThat(local.warnings()).isEmpty();

    assertThatThrownBy(node("0.0.0.0", Map.of())::finish)
        .hasMessageContainingAll("0.0.0.0", "secret in cluster.toml")
        .hasMessageNotContaining("change-me");
    node("0.0.0.0", Map.of("MARTLET_ACCEPT_SAMPLE_SECRETS", "true")).finish();
  }

  @Test
  void aNodeWithDataStartsWithAWarning() throws IOException {
    Files.createDirectory(work.resolve("d1/volumes"));
    FileCheck used = node("0.0.0.0", Map.of());
    used.finish();
    assertThat(used.warnings()).singleElement().asString().contains("secret in cluster.toml");

    used.refuseSamples();
    assertThatThrownBy(used::finish).hasMessageContaining("everybody knows");
  }

  @Test
  void aProxyNamesTheUsersWithSampleKeys() throws IOException {
    Path file =
        Files.writeString(
            work.resolve("proxy-server.toml"),
            """
            [listen]
            bind_ip = "::"
            [tempauth]
            user = [{account = "a", user = "b", key = "testing"}, {account = "c", user = "d", key = "own"}]
            """);
    FileCheck check = new FileCheck();
    check.proxy(file);
    check.finish();
    assertThat(check.warnings()).singleElement().asString().contains("a:b").doesNotContain("c:d");
  }

  @Test
  void knowsEverySecretOfTheSamples() throws IOException {
    Pattern secret = Pattern.compile("(?m)^[# ]*(?:\\w*secret|\\w*key) = \"([^\"/]+)\"");
    for (String sample : List.of("cluster.toml", "proxy-server.toml")) {
      assertThat(secret.matcher(Files.readString(Path.of("../etc", sample))).results())
          .isNotEmpty()
          .allMatch(found -> SampleSecrets.isKnown(found.group(1)));
    }
  }
}
