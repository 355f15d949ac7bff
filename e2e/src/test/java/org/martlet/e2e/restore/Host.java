package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.SwiftClient;

/// A machine with a home and the disks `d1` and `d2`.
final class Host implements AutoCloseable {
  private static final String KEY = "the-key-of-the-first-operator";

  /// Below those of `FreePorts`, and of the system.
  static final int PORT = 14_300;

  private final Path root;
  String address;

  /// Further variables of its server.
  final Map<String, String> settings = new HashMap<>();

  private @Nullable MartletProcess process;

  Host(Path root, String address) throws IOException {
    this.root = root;
    this.address = address;
    Files.createDirectories(disk("d1"));
    Files.createDirectories(disk("d2"));
  }

  Path home() {
    return root.resolve("home");
  }

  Path disk(String name) {
    return root.resolve(name);
  }

  /// The options that name its disks.
  String disks() {
    return " --disk %s --disk %s".formatted(disk("d1"), disk("d2"));
  }

  /// The options of a new machine.
  String options() {
    return " --address %s --storage-port %d --port %d --console-port %d"
            .formatted(address, PORT, PORT + 4, PORT + 5)
        + disks();
  }

  String name() {
    return address + ":" + PORT;
  }

  /// Starts a command that becomes the server, and does not wait for it.
  Host begin(String command) {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.putAll(MartletProcess.NO_RESERVE);
    variables.put("MARTLET_HOME", home().toString());
    variables.put("MARTLET_ACCESS_KEY", "FIRSTOPERATOR");
    variables.put("MARTLET_SECRET_KEY", KEY);
    variables.put("MARTLET_PROXY_SERVER__ENCRYPTION__OBJECTS", "all");
    variables.put("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "10 s");
    variables.put("MARTLET_REPLICATOR__REPLICATION__REQUESTS_PER_SECOND", "0");
    variables.put("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100");
    variables.putAll(settings);
    process = MartletProcess.start(variables, command.split(" "));
    return this;
  }

  void awaitReady() {
    process.await(Pattern.compile("Martlet is ready"));
  }

  static void start(List<Host> hosts) {
    hosts.forEach(host -> host.begin("serve"));
    hosts.forEach(Host::awaitReady);
  }

  String log() {
    return process.output();
  }

  void stop() {
    process.stop();
  }

  Finished attempt(String command) {
    List<String> words = new ArrayList<>(List.of("env", "MARTLET_HOME=" + home()));
    words.add(MartletProcess.home().resolve("martlet").toString());
    words.addAll(List.of(command.split(" ")));
    return MartletProcess.run(words, null);
  }

  /// Runs a command that must succeed.
  String run(String command) {
    Finished finished = attempt(command);
    assertThat(finished.exitCode()).as(command + "\n" + finished.output()).isZero();
    return finished.output();
  }

  /// The command with which another machine joins through this one.
  String invitation() {
    return run("cluster invite").replaceFirst("(?s).*martlet (cluster join \\S+ \\S+).*", "$1");
  }

  SwiftClient client() {
    return SwiftClient.login("http://" + address + ":" + (PORT + 4), "main:admin", KEY);
  }

  /// Kills its server.
  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
