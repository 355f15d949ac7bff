package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A home, its disks and its server process. Server and commands are those of the release that is
/// installed on the machine.
final class Machine implements AutoCloseable {
  /// Below the ports of [org.martlet.e2e.FreePorts].
  private static final int PORT = 14_080;

  private static final int CONSOLE_PORT = 14_090;
  private static final int STORAGE_PORT = 14_200;
  private static final Pattern STARTED = Pattern.compile("^  home ");

  private final Path root;
  private final String address;
  private final List<String> disks;
  private final Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
  private Path release;
  private MartletProcess server;

  /// @param address a loopback address that no other test uses
  Machine(Path root, String address, int disks, Path release) {
    this.root = root;
    this.address = address;
    this.disks =
        IntStream.rangeClosed(1, disks).mapToObj(n -> root.resolve("d" + n).toString()).toList();
    this.release = release;
  }

  String url() {
    return "http://" + address + ":" + PORT;
  }

  void init() throws IOException {
    setUp("cluster", "init", "--accept-plain");
  }

  void join(Machine member) throws IOException {
    JsonNode invite = JsonMapper.shared().readTree(member.must("cluster", "invite", "--json"));
    setUp("cluster", "join", invite.path("address").asString(), invite.path("token").asString());
  }

  /// Without `--serve`, these commands would start a unit of systemd.
  private void setUp(String... command) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--serve", "--address=" + address, "--port=" + PORT));
    arguments.addAll(List.of("--console-port=" + CONSOLE_PORT, "--storage-port=" + STORAGE_PORT));
    for (String disk : disks) {
      arguments.add("--disk=" + Files.createDirectories(Path.of(disk)));
    }
    startServer(arguments);
  }

  /// For all later starts.
  void set(String variable, String value) {
    variables.put(variable, value);
  }

  void install(Path other) {
    release = other;
  }

  void serve() {
    startServer(Stream.concat(Stream.of("serve"), disks.stream()).toList());
  }

  private void startServer(List<String> arguments) {
    variables.putAll(MartletProcess.NO_RESERVE);
    server = MartletProcess.start(variables, command(arguments));
    server.await(STARTED);
  }

  void stop() {
    assertThat(server.stop()).as(server.output()).isZero();
  }

  /// The jar of the running JVM, as the operating system reports it.
  Path runningJar() throws IOException {
    List<String> arguments =
        List.of(ProcessHandle.of(server.pid()).orElseThrow().info().arguments().orElseThrow());
    return Path.of(arguments.get(arguments.indexOf("-jar") + 1)).toRealPath();
  }

  /// The two loops of a rolling restart in `docs/run/upgrade.md`.
  void awaitHealth() {
    AtomicReference<Finished> status = new AtomicReference<>();
    Waiting.until(
        Duration.ofMinutes(3),
        () -> {
          if (status.get() != null) {
            run("replication", "pass");
          }
          status.set(run("status"));
          return status.get().exitCode() == 0;
        });
    assertThat(status.get().exitCode()).as(status.get().output()).isZero();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpRequest ready = HttpRequest.newBuilder(URI.create(url() + "/ready")).build();
      Waiting.await(
          address + " to be ready",
          () -> http.send(ready, BodyHandlers.discarding()).statusCode() == 200);
    }
  }

  /// Runs a command that must succeed, and returns its output.
  String must(String... arguments) {
    Finished done = run(arguments);
    assertThat(done.exitCode()).as("%s: %s", List.of(arguments), done.output()).isZero();
    return done.output();
  }

  Finished run(String... arguments) {
    return MartletProcess.run(command(List.of(arguments)), null);
  }

  private List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>(arguments);
    command.addFirst(release.resolve("martlet").toString());
    command.add("--home=" + root.resolve("home"));
    return command;
  }

  /// The warnings and errors of the last server process.
  String warnings() {
    return (server == null ? "" : server.output())
        .lines()
        .filter(Pattern.compile("WARN|ERROR").asPredicate())
        .limit(40)
        .collect(Collectors.joining("\n", address + ":\n", ""));
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
  }
}
