package org.martlet.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.martlet.cli.imports.ImportCommands;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.cli.user.KeysCommand;
import org.martlet.cli.user.PoliciesCommand;
import org.martlet.cli.user.UsersCommand;
import org.martlet.e2e.machine.Machine;
import picocli.CommandLine;

/// Runs commands in this process, with the secret of a cluster. Each returns all that it printed.
public record Operator(Machine cluster) {
  String imports(String... arguments) {
    return run(new ImportCommands(), 0, arguments);
  }

  /// @param line name, URL and log-in
  void addRemote(String line, String secret) throws IOException {
    Path file =
        Files.writeString(Files.createTempFile(cluster.home().getParent(), "secret", ""), secret);
    run(new RemoteCommand(), 0, ("add " + line + " --secret-file " + file).split(" "));
  }

  String users(String... arguments) {
    return run(new UsersCommand(), 0, arguments);
  }

  String keys(String... arguments) {
    return run(new KeysCommand(), 0, arguments);
  }

  String policies(String... arguments) {
    return run(new PoliciesCommand(), 0, arguments);
  }

  public String run(Object command, int exitCode, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add(cluster.clusterOption());
    all.addAll(List.of("--auth", cluster.url() + "/auth/v1.0"));
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    int code =
        new CommandLine(command).setOut(both).setErr(both).execute(all.toArray(String[]::new));
    assertThat(code).as("%s printed:%n%s", all, output).isEqualTo(exitCode);
    assertThat(output.toString()).doesNotContain(Clients.SECRET);
    return output.toString();
  }
}
