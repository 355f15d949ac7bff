package org.martlet.e2e.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;

/// `martlet users` as an operator types it.
@Tag("operations")
@ExtendWith(SharedCluster.class)
class UsersCommandIT {
  @TempDir private Path work;

  @Test
  void anOperatorManagesUsers(Tenant tenant) throws Exception {
    List<String> made =
        run(tenant, 0, "create", "prints:ann", "--group", ".admin").lines().toList();
    assertThat(made.getFirst())
        .isEqualTo("prints:ann is created; the password is shown only this once:");
    String key = made.getLast();
    assertThat(logIn(tenant, "prints:ann", key)).isEqualTo(200);
    assertThat(run(tenant, 0, "list", "prints")).contains("prints:ann", ".admin", "yes");

    assertThat(run(tenant, 0, "set-groups", "prints:ann", "staff", ".reseller_reader"))
        .isEqualTo("prints:ann is in .reseller_reader staff\n");

    Path chosen = work.resolve("chosen");
    Files.writeString(chosen, "correct horse\n");
    assertThat(run(tenant, 0, "reset-password", "prints:ann", "--password-file", chosen.toString()))
        .isEqualTo("prints:ann has a new password\n");
    assertThat(logIn(tenant, "prints:ann", key)).isEqualTo(401);
    assertThat(logIn(tenant, "prints:ann", "correct horse")).isEqualTo(200);

    assertThat(run(tenant, 0, "remove", "prints:ann")).isEqualTo("prints:ann is removed\n");
    assertThat(logIn(tenant, "prints:ann", "correct horse")).isEqualTo(401);
    assertThat(run(tenant, 0, "list", "prints")).isEqualTo("No users.\n");

    assertThat(run(tenant, 1, "create", tenant.owner()))
        .isEqualTo(
            "martlet: "
                + tenant.owner()
                + " is a user of proxy-server.toml: change that file instead.\n");
    assertThat(run(tenant, 1, "remove", "prints:ann")).contains("no user prints:ann");
    assertThat(run(tenant, 2, "reset-password", "prints:ann", "--password-file", "none"))
        .contains("--password-file none: ");
  }

  private String run(Tenant tenant, int exitCode, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "ST_AUTH=" + tenant.url() + "/auth/v1.0",
                "ST_USER=admin:admin",
                "ST_KEY=admin",
                MartletProcess.home().resolve("martlet").toString(),
                "users"));
    command.addAll(List.of(arguments));
    MartletProcess.Finished finished = MartletProcess.run(command, work);
    assertThat(finished.exitCode()).as(finished.output()).isEqualTo(exitCode);
    return finished.output();
  }

  private static int logIn(Tenant tenant, String user, String key)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(tenant.url() + "/auth/v1.0"))
            .header("X-Auth-User", user)
            .header("X-Auth-Key", key)
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, BodyHandlers.discarding()).statusCode();
    }
  }
}
