package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.LocalMirror;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;

/// A forgotten proxy of an earlier release would write without queue entries.
@Tag("upgrades")
class MirrorAtOldProxyIT {
  @Test
  void itCannotWriteToEitherEndButServesOtherBuckets(@TempDir Path data) throws Exception {
    try (MartletProcess cluster =
        MartletProcess.start(
            MartletProcess.UNHURRIED, "up", "--data", data.toString(), "--port", "0")) {
      Tenant young =
          new Tenant(cluster.await(Pattern.compile("(http://\\S+)/auth/v1.0")).group(1), "test");
      try (var s3 = young.s3()) {
        LocalMirror.create(s3, "mirrored");
      }
      young.client().createContainer("plain");
      Path file = data.resolve("etc/cluster.toml");
      Files.writeString(
          file,
          Files.readString(file)
              .replaceAll("(?m)^(format|expiry_keeps_versions|fragments_survive_zones) = .*", ""));
      int port = FreePorts.find(1).getFirst();
      Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
      variables.put("MARTLET_PROXY_SERVER__LISTEN__BIND_PORT", Integer.toString(port));
      variables.put("MARTLET_CLUSTER__CLUSTER__CONSISTENCY", "available");
      List<String> command =
          List.of(
              OldRelease.of("67902676").resolve("martlet").toString(),
              "proxy-server",
              data.resolve("etc/proxy-server.toml").toString());
      try (MartletProcess proxy = MartletProcess.start(variables, command)) {
        proxy.await(Pattern.compile("ServerCommand ready"));
        SwiftClient old = new Tenant("http://127.0.0.1:" + port, "test").client();
        for (int i = 0; i < 20; i++) {
          assertThat(old.put("/mirrored/o", new byte[1]).statusCode()).isEqualTo(503);
          assertThat(old.put("/mirrored-copy/o", new byte[1]).statusCode()).isEqualTo(503);
        }
        assertThat(old.put("/plain/o", new byte[1]).statusCode()).isEqualTo(201);
      }
    }
  }
}
