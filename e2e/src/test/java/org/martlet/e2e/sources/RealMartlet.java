package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import org.martlet.remote.RemoteAccess;

/// A new `martlet serve`, with its operator's key.
public final class RealMartlet extends RealS3 {
  private final List<String> arguments = new ArrayList<>();

  /// @param options of `serve`, such as `--erasure=2+2`
  public RealMartlet(Path work, int disks, String... options) throws IOException {
    super(work, "us-east-1");
    arguments.add("--storage-port=" + FreePorts.findRow(4));
    arguments.addAll(List.of(options));
    for (int disk = 1; disk <= disks; disk++) {
      arguments.add(Files.createDirectories(work.resolve("d" + disk)).toString());
    }
    start();
  }

  @Override
  void launch() {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.putAll(MartletProcess.NO_RESERVE);
    variables.putAll(
        Map.of(
            "MARTLET_ACCESS_KEY",
            ACCESS_KEY,
            "MARTLET_SECRET_KEY",
            SECRET,
            "MARTLET_HOME",
            home().toString()));
    run(
        ports.getFirst(),
        variables,
        "%s serve --address 127.0.0.1 --port %d --console-port %d %s"
            .formatted(
                MartletProcess.home().resolve("martlet"),
                ports.getFirst(),
                ports.get(1),
                String.join(" ", arguments)));
    awaitBuckets();
  }

  public Path home() {
    return work.resolve("home");
  }

  /// Runs a command on its machine, which must succeed.
  public String martlet(String line) {
    try (MartletProcess command =
        MartletProcess.start(Map.of("MARTLET_HOME", home().toString()), line.split(" "))) {
      assertThat(command.exitCode()).as("%s: %s", line, command.output()).isZero();
      return command.output();
    }
  }

  public String addRemote(String name, RemoteAccess there) throws IOException {
    Path secret = Files.writeString(work.resolve("secret"), there.secret());
    return martlet(
        "remote add %s %s --replace --access-key %s --secret-file %s"
            .formatted(name, there.url(), there.login(), secret));
  }
}
