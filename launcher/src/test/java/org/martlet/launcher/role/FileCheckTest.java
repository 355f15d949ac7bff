package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.config.ConfigRole;
import org.martlet.objectserver.server.ObjectServerConfig;

class FileCheckTest {
  @TempDir Path directory;

  /// Both files were good by themselves before the cluster's file had the key.
  @Test
  void warnsOfReclaimAgesThatDiffer() throws IOException {
    Path server =
        Files.writeString(
            directory.resolve("object-server.toml"),
            "[devices]\nroot = \"/srv\"\nreclaim_age = \"14 d\"\n");
    Path background = directory.resolve("replicator.toml");

    FileCheck apart = new FileCheck();
    apart.file(ConfigRole.OBJECT_SERVER, server, ObjectServerConfig::read, ObjectServerConfig::tls);
    apart.optional(ConfigRole.REPLICATOR, background, BackgroundConfig::read);
    apart.finish();
    assertThat(apart.warnings())
        .singleElement()
        .asString()
        .contains("\"14 d\" in " + server, "\"7 d\" in " + background, "cluster.toml");

    Files.writeString(background, "[replication]\nreclaim_age = \"14 d\"\n");
    FileCheck alike = new FileCheck();
    alike.file(ConfigRole.OBJECT_SERVER, server, ObjectServerConfig::read, ObjectServerConfig::tls);
    alike.optional(ConfigRole.REPLICATOR, background, BackgroundConfig::read);
    assertThat(alike.warnings()).isEmpty();
  }

  private FileCheck ofProxy(String text) throws IOException {
    FileCheck check = new FileCheck();
    check.proxyByHand(Files.writeString(directory.resolve("proxy-server.toml"), text));
    return check;
  }

  @Test
  void aPortThatIsThereTwiceIsAProblem() throws IOException {
    assertThatThrownBy(ofProxy("[console]\nbind_port = 8080\n")::finish)
        .hasMessageContaining("console.bind_port is 8080, and so is listen.bind_port");
    ofProxy("[metrics]\nbind_ip = \"127.0.0.2\"\nbind_port = 8080\n").finish();

    String devices = "[devices]\nroot = \"/srv\"\n";
    Files.writeString(directory.resolve("object-server.toml"), devices + "[server]\nport = 6201");
    Files.writeString(directory.resolve("container-server.toml"), devices);
    FileCheck node = new FileCheck();
    node.node(directory);
    assertThatThrownBy(node::finish)
        .hasMessageContaining("server.container_port is 6201, and so is server.port of");
  }

  @Test
  void warnsOfAProxyWithoutUsersAndOfValuesThatNeverMatch() throws IOException {
    FileCheck check = ofProxy("[s3]\npublic_hosts = [\"a b\"]\n");
    check.finish();
    assertThat(check.warnings()).singleElement().asString().contains("martlet users create");
    assertThat(check.warningsOfFiles()).singleElement().asString().contains("line 2");
  }
}
