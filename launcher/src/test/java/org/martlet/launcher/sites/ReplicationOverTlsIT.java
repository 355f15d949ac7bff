package org.martlet.launcher.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.mirror.MirrorCommand;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.tls.TestAuthority;
import org.martlet.common.tls.TlsFiles;

/// The destination has a certificate of a private authority.
@Tag("sites")
class ReplicationOverTlsIT {
  @Test
  void theWalkAndTheQueuesTrustTheAuthorityOfTheRemote(@TempDir Path root) throws Exception {
    TestAuthority authority = TestAuthority.in(root, "authority");
    try (Site here = new Site(root.resolve("here"));
        Site there =
            new Site(
                root.resolve("there"),
                home -> {
                  TlsFiles files = authority.issue("there", home.machine().network().address());
                  home.edit(
                      ConfigRole.PROXY_SERVER,
                      toml ->
                          toml.set("tls", "certificate", files.certificate().toString())
                              .set("tls", "key", files.key().toString())
                              .set("tls", "accept_plain", true));
                })) {
      String add =
          "add far %s --access-key %s --secret-file %s"
              .formatted(
                  there.url().replace("http:", "https:"),
                  there.key.id(),
                  Files.writeString(root.resolve("secret"), there.key.secret()));
      assertThat(here.run(1, new RemoteCommand(), add)).contains("--remote-ca");
      here.run(0, new RemoteCommand(), add + " --remote-ca " + authority.certificates());
      here.versioned("photos");
      there.versioned("photos");
      List<Integer> sizes = List.of(0, 100, 300_000, 5 << 20);

      sizes.forEach(size -> here.put("/photos/walked" + size, "x".repeat(size)));
      here.replicate("photos", "far", Site.EXISTING);
      here.run(0, new MirrorCommand(), "status photos --wait");
      sizes.forEach(size -> here.put("/photos/queued" + size, "x".repeat(size)));

      assertThat(here.run(0, new MirrorCommand(), "verify photos"))
          .contains("8 compared, 0 missing");
      for (String way : List.of("/photos/walked", "/photos/queued")) {
        assertThat(sizes)
            .allMatch(size -> there.get(way + size).body().equals("x".repeat(size)), way);
      }
    }
  }
}
