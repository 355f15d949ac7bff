package org.martlet.launcher.declare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.martlet.cli.declare.ApplyFileCommand;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.S3Signature;
import org.martlet.cli.user.UserApi;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Headers;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.machine.Home;
import org.martlet.launcher.change.TestMachine;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import picocli.CommandLine;

/// A machine in this process, with `martlet apply` and its operator's API.
public final class AppliedMachine implements AutoCloseable {
  public final UserApi api;
  private final Path root;
  private final TestMachine machine;

  public AppliedMachine(Path root) throws IOException {
    this(root, home -> {});
  }

  AppliedMachine(Path root, TestMachine.Settings more) throws IOException {
    this.root = root;
    machine =
        TestMachine.configured(
            root,
            1,
            home -> {
              home.edit(
                  ConfigRole.PROXY_SERVER,
                  toml ->
                      toml.set("listen", "drain_grace", "0 s")
                          .set("access_keys", "max_per_user", 5)
                          .set("client_api", "max_containers_per_account", 12));
              more.change(home);
            });
    api = UserApi.asCluster(machine.home.clusterFile());
  }

  public Home home() {
    return machine.home;
  }

  public Cluster cluster() {
    return machine.cluster();
  }

  public AccessKeys keys() {
    return machine.proxy().accessKeys();
  }

  /// @return all that the command prints
  public String apply(int exitCode, String text, String... options) throws IOException {
    Path file = Files.writeString(root.resolve("declared.toml"), text);
    List<String> words = new ArrayList<>(List.of(options));
    words.add(file.toString());
    return run(exitCode, new ApplyFileCommand(), words, text);
  }

  /// @param input is shown if the exit code is another one
  String run(int exitCode, Object command, List<String> arguments, String input) {
    List<String> words = new ArrayList<>(arguments);
    words.addAll(List.of("--cluster", home().clusterFile().toString()));
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    int code =
        new CommandLine(command).setOut(both).setErr(both).execute(words.toArray(String[]::new));
    assertThat(code).as(input + "\n" + output).isEqualTo(exitCode);
    return output.toString();
  }

  /// The status of a request to the S3 API.
  public int signed(String id, String secret, String method, String target) {
    Headers headers =
        new S3Signature(id, secret, api.proxy().host(), Instant.now())
            .of(method, target, new byte[0]);
    return api.proxy().send(new Call(method, target, headers, "")).statusCode();
  }

  public boolean logsIn(String login, String password) {
    Call call =
        new Call("GET", "/auth/v1.0").with("X-Auth-User", login).with("X-Auth-Key", password);
    return api.proxy().send(call).statusCode() == 200;
  }

  public int anonymous(String target) {
    return api.proxy().send(new Call("GET", target)).statusCode();
  }

  @Override
  public void close() {
    api.close();
    machine.close();
  }
}
