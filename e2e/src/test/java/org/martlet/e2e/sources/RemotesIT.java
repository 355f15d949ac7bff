package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;

/// An operator who has logged in names an account of the same cluster as a remote.
@ExtendWith(SharedCluster.class)
class RemotesIT {
  @Test
  void aRemoteIsAddedImportedAndRemoved(Tenant tenant, Tenant target, @TempDir Path work)
      throws IOException {
    Path secret = Files.writeString(work.resolve("secret"), Tenant.KEY + "\n");
    assertThat(
            martlet(
                tenant,
                "remote",
                "add",
                "itself",
                tenant.url(),
                "--access-key",
                tenant.owner(),
                "--secret-file",
                secret.toString()))
        .contains("itself is added: Martlet at " + tenant.url());
    byte[] body = {1, 2, 3};
    tenant.client().createContainer("moving-in");
    tenant.client().put("/moving-in/one", body);
    target.client().createContainer("moving-in");
    martlet(
        tenant,
        "import",
        "run",
        "itself",
        "--yes",
        "--account",
        target.account(),
        "--bucket",
        "moving-in");
    assertThat(target.client().get("/moving-in/one").body()).isEqualTo(body);
    martlet(tenant, "import", "finish", "itself");
    assertThat(martlet(tenant, "remote", "remove", "itself")).contains("itself is removed");
  }

  @Test
  @Tag("gate")
  void anAttachedBucketReadsThrough(Tenant tenant, Tenant target, @TempDir Path work)
      throws IOException {
    Path secret = Files.writeString(work.resolve("secret"), Tenant.KEY);
    byte[] body = {1, 2, 3};
    tenant.client().createContainer("live");
    tenant.client().put("/live/one", body);
    target.client().createContainer("live");
    martlet(
        tenant,
        "remote",
        "add",
        "live",
        tenant.url(),
        "--access-key=" + tenant.owner(),
        "--secret-file=" + secret);
    martlet(
        tenant,
        "import",
        "attach",
        "live",
        "--yes",
        "--account=" + target.account(),
        "--bucket=live");
    assertThat(target.client().list("live")).containsExactly("one");
    assertThat(target.client().get("/live/one").body()).isEqualTo(body);
    assertThat(target.client().delete("/live/one").statusCode()).isEqualTo(503);
    martlet(tenant, "import", "cancel", "live", "--yes");
    assertThat(target.client().list("live")).isEmpty();
  }

  static String martlet(Tenant tenant, String... arguments) {
    var login =
        Map.of("ST_AUTH", tenant.url() + "/auth/v1.0", "ST_USER", "admin:admin", "ST_KEY", "admin");
    try (MartletProcess command = MartletProcess.start(login, arguments)) {
      assertThat(command.exitCode()).as(command.output()).isZero();
      return command.output();
    }
  }
}
