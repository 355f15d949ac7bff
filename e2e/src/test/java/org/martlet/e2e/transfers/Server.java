package org.martlet.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;

/// A machine with the disks `d1` and `d2`, at a loopback address of its own.
final class Server implements AutoCloseable {
  static final String ACCESS_KEY = "FIRSTOPERATOR";
  static final String SECRET_KEY = "the-key-of-the-first-operator";

  /// Below those of `FreePorts`, and of the system.
  private static final int PORT = 14_400;

  private final Path root;
  private final String address;
  private MartletProcess process;

  Server(Path root, String address) {
    this.root = root;
    this.address = address;
  }

  String url() {
    return "http://" + address + ":" + (PORT + 4);
  }

  /// @param command `cluster init` or `cluster join`, with its own arguments
  void setUp(String command) throws IOException {
    launch(
        "%s --serve --address %s --storage-port %d --port %d --console-port %d --disk %s --disk %s"
            .formatted(
                command,
                address,
                PORT,
                PORT + 4,
                PORT + 5,
                Files.createDirectories(root.resolve("d1")),
                Files.createDirectories(root.resolve("d2"))));
  }

  void start() {
    launch("serve");
  }

  /// A pause must outlast the timeouts, so these are shorter than in other tests.
  private void launch(String command) {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.putAll(MartletProcess.NO_RESERVE);
    variables.put("MARTLET_PROXY_SERVER__BACKEND__NODE_TIMEOUT", "20 s");
    variables.put("MARTLET_PROXY_SERVER__OBJECTS__STALL_TIMEOUT", "6 s");
    variables.put("MARTLET_REPLICATOR__REPLICATION__REQUESTS_PER_SECOND", "0");
    variables.put("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100");
    variables.put("MARTLET_ACCESS_KEY", ACCESS_KEY);
    variables.put("MARTLET_SECRET_KEY", SECRET_KEY);
    process = MartletProcess.start(variables, words(command));
    process.await(Pattern.compile("^  home "));
  }

  /// @param name as for `kill`
  void signal(String name) {
    assertThat(MartletProcess.run(List.of("kill", "-" + name, "" + process.pid()), null).exitCode())
        .isZero();
  }

  /// Runs a command that must succeed.
  String run(String command) {
    Finished finished = MartletProcess.run(words(command), null);
    assertThat(finished.exitCode()).as("%s: %s", command, finished.output()).isZero();
    return finished.output();
  }

  /// Waits until a command prints something.
  void await(String command, String text) {
    Waiting.until(
        Duration.ofMinutes(2),
        () -> MartletProcess.run(words(command), null).output().contains(text));
  }

  private List<String> words(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addFirst(MartletProcess.home().resolve("martlet").toString());
    words.add("--home=" + root.resolve("home"));
    return words;
  }

  String log() {
    return process == null ? "" : process.output();
  }

  /// Kills its process.
  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
