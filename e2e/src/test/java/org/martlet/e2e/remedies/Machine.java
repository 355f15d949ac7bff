package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.launcher.membership.InviteCommand;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Disks, files and a server process, at a loopback address of their own.
final class Machine implements AutoCloseable {
  static final String ACCESS_KEY = "OPERATOR";
  static final String SECRET = "the-key-of-the-first-operator";

  /// The first storage port. It is below those of [org.martlet.e2e.FreePorts].
  static final int PORT = 14_300;

  private static final Pattern STARTED = Pattern.compile(" ready$|serves, but is not ready");

  private final Path root;
  private final String host;
  private final List<Disk> disks = new ArrayList<>();
  private Path release = MartletProcess.home();
  private MartletProcess server;

  Machine(Path root, String host, int disks) throws IOException {
    this.root = Files.createDirectories(root);
    this.host = host;
    while (this.disks.size() < disks) {
      mountAnother();
    }
  }

  String host() {
    return host;
  }

  String url() {
    return "http://" + host + ":" + (PORT + 4);
  }

  Path root() {
    return root;
  }

  Path home() {
    return root.resolve("home");
  }

  /// Without a home, the files are where commands look for them in the working directory.
  Path etc() {
    return Files.exists(home()) ? home().resolve("etc") : root.resolve("martlet-data/etc");
  }

  Disk disk(int number) {
    return disks.get(number - 1);
  }

  List<Disk> disks() {
    return disks;
  }

  Disk mountAnother() throws IOException {
    disks.add(new Disk(root.resolve("disks/d" + (disks.size() + 1)), root));
    return disks.getLast();
  }

  /// The first start of `martlet serve`.
  void serve(Map<String, String> variables) {
    setUp(variables, "", "serve");
    awaitStart();
  }

  void init() {
    setUp(Map.of(), "--disk=", "cluster", "init", "--accept-plain", "--serve");
    awaitStart();
  }

  void join(Machine member) {
    JsonNode invitation = JsonMapper.shared().readTree(member.must(new InviteCommand(), "--json"));
    String address = invitation.path("address").asString();
    String token = invitation.path("token").asString();
    setUp(Map.of(), "--disk=", "cluster", "join", address, token, "--serve");
    awaitStart();
  }

  private void setUp(Map<String, String> variables, String diskOption, String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of("--address=" + host, "--storage-port=" + PORT));
    words.addAll(List.of("--port=" + (PORT + 4), "--console-port=" + (PORT + 5)));
    disks.forEach(disk -> words.add(diskOption + disk.directory()));
    launch(variables, words);
  }

  /// @param variables for this start only
  void launch(Map<String, String> variables) {
    launch(variables, Files.exists(home()) ? List.of("serve") : List.of("node", etc().toString()));
  }

  private void launch(Map<String, String> variables, List<String> arguments) {
    Map<String, String> all = new HashMap<>(MartletProcess.UNHURRIED);
    all.put("MARTLET_HOME", home().toString());
    all.put("MARTLET_ACCESS_KEY", ACCESS_KEY);
    all.put("MARTLET_SECRET_KEY", SECRET);
    all.put("MARTLET_REPLICATOR__REPLICATION__REQUESTS_PER_SECOND", "0");
    all.put("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100");
    all.put("MARTLET_OBJECT_SERVER__OUTBOX__RETRY_MAX", "10 s");
    all.put("MARTLET_CLUSTER__HEALTH__DISABLE_PATH", root.resolve("disabled").toString());
    all.putAll(variables);
    List<String> command = new ArrayList<>(arguments);
    command.addFirst(release.resolve("martlet").toString());
    server = MartletProcess.start(all, command);
  }

  void awaitStart() {
    server.await(STARTED);
  }

  void start() {
    launch(Map.of());
    awaitStart();
  }

  void stop() {
    assertThat(server.stop()).as(server.output()).isZero();
  }

  void kill() {
    server.close();
  }

  void restart() {
    restart(Map.of());
  }

  void restart(Map<String, String> variables) {
    stop();
    launch(variables);
    awaitStart();
  }

  /// What `systemctl reload` does.
  void reload() {
    server.reload();
  }

  /// The next start runs the `martlet` of this directory.
  void install(Path other) {
    release = other;
  }

  MartletProcess server() {
    return server;
  }

  /// Changes a file of its configuration, which need not exist.
  ///
  /// @return the earlier text
  String edit(String name, UnaryOperator<String> change) throws IOException {
    Path file = etc().resolve(name);
    String before = Files.exists(file) ? Files.readString(file) : "";
    assertThat(change.apply(before)).isNotEqualTo(before);
    Files.writeString(file, change.apply(before));
    return before;
  }

  /// Types a line into a terminal of this machine, and answers "y" if it asks. It must succeed.
  String paste(String line) {
    String shell =
        "export PATH=\"$0:$PATH\" MARTLET_HOME=\"$1\" SHELL=/bin/sh;"
            + " echo y | script --quiet --return --command \"$2\" /dev/null";
    Finished done =
        MartletProcess.run(List.of("sh", "-c", shell, release.toString(), homeIfAny(), line), root);
    assertThat(done.exitCode()).as("%s%n%s", line, done.output()).isZero();
    return done.output();
  }

  private String homeIfAny() {
    return Files.exists(home()) ? home().toString() : "";
  }

  /// Runs a command in this process, which saves the start of a JVM. Not for remedies.
  Finished run(Object command, String... arguments) {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    String cluster =
        Files.exists(home()) ? "--home=" + home() : "--cluster=" + etc().resolve("cluster.toml");
    int code =
        new CommandLine(command)
            .setOut(out)
            .setErr(out)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(
                Stream.concat(Stream.of(arguments), Stream.of(cluster)).toArray(String[]::new));
    return new Finished(code, printed.toString());
  }

  String must(Object command, String... arguments) {
    Finished done = run(command, arguments);
    assertThat(done.exitCode()).as("%s: %s", List.of(arguments), done.output()).isZero();
    return done.output();
  }

  void close(Disk disk) {
    must(new DiskCommands(), "close", disk.name(), "--force");
  }

  void open(Disk disk) {
    must(new DiskCommands(), "add", disk.directory().toString());
  }

  /// The last warnings and errors of its server.
  String log() {
    List<String> lines =
        (server == null ? "" : server.output())
            .lines()
            .filter(Pattern.compile("WARN|ERROR|^martlet: ").asPredicate())
            .toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - 8))
        .collect(Collectors.joining("\n", host + ":\n", ""));
  }

  @Override
  public void close() {
    // A process that waits for a frozen disk cannot be killed.
    disks.forEach(disk -> disk.image().thaw());
    if (server != null) {
      server.close();
    }
    disks.forEach(Disk::close);
  }
}
