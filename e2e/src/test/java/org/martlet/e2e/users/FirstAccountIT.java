package org.martlet.e2e.users;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.declare.ApplyFileCommand;
import org.martlet.cli.user.AccessCommand;
import org.martlet.cli.user.GroupsCommand;
import org.martlet.cli.user.KeysCommand;
import org.martlet.cli.user.PoliciesCommand;
import org.martlet.cli.user.UsersCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A newcomer's server, with the key that the variables name and with one account.
@Tag("operations")
class FirstAccountIT {
  private static final String SECRET = "the secret that I chose";

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @TempDir Path work;
  private int port;

  @Test
  void theChosenKeySignsInAndStaysAndNoAccountNeedsAName() throws Exception {
    port = FreePorts.findRow(6);
    try (MartletProcess server = serve()) {
      signInWithKeys();
      endNothingInVain();
      nameNoAccount();
      changeThePassword();
      martlet(0, "users disable admin");
      assertThat(server.stop()).as(server.output()).isZero();
    }
    try (MartletProcess server = serve()) {
      assertThat(signIn("app", SECRET)).as(server.output()).startsWith("401");
      assertThat(martlet(0, "users list admin")).contains("no, disabled");

      martlet(0, "users create other:dan");
      assertThat(martlet(2, "users create eve")).contains("ACCOUNT:eve");
      assertThat(martlet(2, "policies list")).contains("--account");
      assertThat(signIn("carol", "her own password")).startsWith("401");
      assertThat(signIn("main:carol", "her own password")).startsWith("200");
      assertThat(martlet(1, "apply " + file("bucket = [{ account = 'other', name = 'photos' }]")))
          .contains("another account has a bucket of that name");
      martlet(0, "keys revoke --force app");
    }
  }

  private void signInWithKeys() throws Exception {
    assertThat(signIn("app", SECRET)).startsWith("200").contains("\"main:admin\"");
    assertThat(signIn("admin", SECRET)).startsWith("200");
    assertThat(signIn("app", "another secret")).startsWith("401").doesNotContain("main:admin");

    JsonNode made = JsonMapper.shared().readTree(martlet(0, "keys create admin --json"));
    assertThat(
            signIn(
                made.path("access_key_id").asString(), made.path("secret_access_key").asString()))
        .startsWith("401")
        .contains("only for programs", "main:admin");
    martlet(0, "keys import admin limited --read-only --secret-file " + file(SECRET));
    assertThat(signIn("limited", SECRET)).startsWith("401");
  }

  private void endNothingInVain() throws Exception {
    for (String line : List.of("keys revoke app", "keys disable app", "users remove admin")) {
      assertThat(martlet(1, line)).contains("Every start", "MARTLET_ACCESS_KEY", "--force");
    }
    assertThat(password(1, "admin", SECRET, "another password")).contains("MARTLET_SECRET_KEY");
  }

  private void nameNoAccount() throws Exception {
    assertThat(
            martlet(
                0,
                "users create carol --group staff --password-file " + file("the first password")))
        .contains("main:carol is created");
    martlet(0, "policies attach readonly --group staff");
    martlet(0, "policies attach writeonly --user carol");
    assertThat(martlet(0, "policies list")).contains("main:carol", "group staff");
    String explain = "access explain /photos/a --user carol --do s3:GetObject";
    assertThat(martlet(0, explain)).startsWith("allowed");

    martlet(0, "groups disable staff");
    assertThat(martlet(0, explain)).startsWith("denied").contains("disabled group: staff");
    assertThat(martlet(0, "groups list")).containsPattern("staff +disabled +main:carol");
    assertThat(martlet(0, "groups enable stuff")).contains("warning: stuff");

    martlet(0, "keys create carol --disabled");
    assertThat(martlet(0, "keys list carol")).contains("nothing, disabled").doesNotContain("admin");
  }

  private void changeThePassword() throws Exception {
    password(0, "carol", "the first password", "her own password");
    assertThat(signIn("carol", "the first password")).startsWith("401");
    assertThat(signIn("carol", "her own password")).startsWith("200");
  }

  private MartletProcess serve() throws Exception {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.putAll(MartletProcess.NO_RESERVE);
    variables.putAll(
        Map.of(
            "MARTLET_ACCESS_KEY",
            "app",
            "MARTLET_SECRET_KEY",
            SECRET,
            "MARTLET_BUCKETS",
            "photos"));
    String line = "serve --address 127.0.0.1 --port=%d --console-port=%d --storage-port=%d %s";
    MartletProcess server =
        MartletProcess.start(
            variables, line.formatted(port, port + 1, port + 2, work.resolve("d1")).split(" "));
    try {
      server.await(Pattern.compile("^  home "));
      HttpRequest ready = HttpRequest.newBuilder(URI.create(url(port) + "/ready")).build();
      Waiting.await(
          "the first key", () -> http.send(ready, BodyHandlers.discarding()).statusCode() == 200);
      return server;
    } catch (AssertionError e) {
      server.close();
      throw e;
    }
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  private Path file(String text) throws Exception {
    return Files.writeString(work.resolve("given"), text + "\n");
  }

  /// The status and the body of the console's response.
  private String signIn(String user, String key) throws Exception {
    String body = JsonMapper.shared().writeValueAsString(Map.of("user", user, "key", key));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url(port + 1) + "/api/session/start"))
            .header("X-Martlet-Console", "1")
            .POST(BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  private String password(int exitCode, String user, String old, String next) throws Exception {
    Map<String, String> variables =
        Map.of("ST_AUTH", url(port) + "/auth/v1.0", "ST_USER", user, "ST_KEY", old);
    try (MartletProcess command =
        MartletProcess.start(
            variables, "users", "password", "--password-file", file(next).toString())) {
      assertThat(command.exitCode()).as(command::output).isEqualTo(exitCode);
      return command.output();
    }
  }

  /// Runs a command with the cluster's secret, in this process.
  private String martlet(int exitCode, String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    Object command =
        switch (words.removeFirst()) {
          case "apply" -> new ApplyFileCommand();
          case "users" -> new UsersCommand();
          case "groups" -> new GroupsCommand();
          case "keys" -> new KeysCommand();
          case "policies" -> new PoliciesCommand();
          default -> new AccessCommand();
        };
    words.add("--home=" + work.resolve("d1"));
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    int code =
        new CommandLine(command).setOut(both).setErr(both).execute(words.toArray(String[]::new));
    assertThat(code).as(line + ": " + output).isEqualTo(exitCode);
    return output.toString();
  }
}
