package org.martlet.e2e.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.machine.Network.Ports;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.SwiftClient;
import picocli.CommandLine;

/// A home, its disks and its server process, at a loopback address that no other test uses. Server
/// and commands are those of the release that is installed on it. It runs `martlet serve`.
/// Subclasses mount file systems as its disks, put it into a network namespace, or run the other
/// commands that serve: [UpMachine] and [RoleMachine].
public class Machine implements AutoCloseable {
  public static final String USER = "main:admin";
  public static final String ACCESS_KEY = "FIRSTOPERATOR";

  /// That user's password, and the secret of its access key.
  public static final String SECRET = "the-key-of-the-first-operator";

  /// The ports are below those of `FreePorts`, and of the system. The golden machines have them.
  public static final int STORAGE_PORT = 14_200;

  private static final Ports PORTS = new Ports(14_080, 14_090, STORAGE_PORT);
  private static final Pattern TROUBLE = Pattern.compile("WARN|ERROR|^martlet: ");

  private final Path root;
  private final List<Path> disks = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
  private String address;
  private Path release;
  private MartletProcess server;

  /// With this build, a known operator, and repair at full speed.
  ///
  /// @param disks so many directories, from `d1` on
  public Machine(Path root, String address, int disks) {
    this(root, address, disks, MartletProcess.home());
    set("MARTLET_ACCESS_KEY", ACCESS_KEY).set("MARTLET_SECRET_KEY", SECRET);
    set("MARTLET_REPLICATOR__REPLICATION__REQUESTS_PER_SECOND", "0");
    set("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100");
  }

  /// With only the variables that all releases know.
  public Machine(Path root, String address, int disks, Path release) {
    this.root = root;
    this.address = address;
    this.release = release;
    variables.putAll(MartletProcess.NO_RESERVE);
    for (int number = 1; number <= disks; number++) {
      add(disk("d" + number));
    }
  }

  /// A variable of all later starts.
  public Machine set(String variable, String value) {
    variables.put(variable, value);
    return this;
  }

  /// Removes variables from all later starts.
  protected final void unset(Map<String, String> some) {
    variables.keySet().removeAll(some.keySet());
  }

  protected final Map<String, String> variables() {
    return Map.copyOf(variables);
  }

  protected Ports ports() {
    return PORTS;
  }

  public Path root() {
    return root;
  }

  /// A disk of all later starts.
  public Machine add(Path disk) {
    disks.add(disk);
    return this;
  }

  public void install(Path other) {
    release = other;
  }

  /// Only tells the test where it is now.
  public void moveTo(String other) {
    address = other;
  }

  public String address() {
    return address;
  }

  /// As commands name it.
  public String name() {
    return address() + ":" + ports().storage();
  }

  public String url() {
    return "http://" + address() + ":" + ports().clients();
  }

  public String console() {
    return "http://" + address() + ":" + ports().console() + "/";
  }

  public Path home() {
    return root.resolve("home");
  }

  public Path disk(String name) {
    return root.resolve(name);
  }

  public SwiftClient client() {
    return SwiftClient.login(url(), USER, SECRET);
  }

  /// The options that name its disks.
  public String diskOptions() {
    return disks.stream().map(disk -> " --disk " + disk).collect(Collectors.joining());
  }

  /// The options of a new machine, whose directories this makes.
  public String options() {
    disks.forEach(disk -> disk.toFile().mkdirs());
    return " --address %s --storage-port %d --port %d --console-port %d"
            .formatted(address(), ports().storage(), ports().clients(), ports().console())
        + diskOptions();
  }

  /// Starts a command that becomes the server, and does not wait for it.
  public Machine begin(String command) {
    return begin(Map.of(), command);
  }

  /// @param once variables for this start only
  public Machine begin(Map<String, String> once, String command) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(once);
    server = spawn(all, words(command));
    return this;
  }

  protected MartletProcess spawn(Map<String, String> environment, List<String> command) {
    return MartletProcess.start(environment, command);
  }

  /// The last one that was started.
  public MartletProcess server() {
    return server;
  }

  public boolean isAlive() {
    return server != null && server.isAlive();
  }

  /// The server may still wait for other machines.
  public void awaitStart() {
    server.await(Pattern.compile("^  home "));
  }

  public void awaitReady() {
    server.await(Pattern.compile("Martlet is ready"));
  }

  /// Without `--serve`, the command would start a unit of systemd.
  ///
  /// @param command `cluster init` or `cluster join`, with its own arguments
  public Machine setUp(String command) {
    begin(command + " --serve" + options()).awaitStart();
    return this;
  }

  public Machine init() {
    return setUp("cluster init --accept-plain");
  }

  /// The command with which one other machine joins through this one.
  public String invitation() {
    return must("cluster invite").replaceFirst("(?s).*martlet (cluster join \\S+ \\S+).*", "$1");
  }

  public Machine join(Machine member) {
    return setUp(member.invitation());
  }

  /// With its disks on the command line.
  public void serve() {
    begin("serve" + diskOptions().replace(" --disk", "")).awaitStart();
  }

  /// Starts machines that need each other to become ready.
  public static void start(List<Machine> machines) {
    machines.forEach(machine -> machine.begin("serve"));
    machines.forEach(Machine::awaitReady);
  }

  public void stop() {
    assertThat(server.stop()).as(server.output()).isZero();
  }

  public void kill() {
    server.close();
  }

  /// The jar of the running JVM, as the operating system reports it.
  public Path runningJar() throws IOException {
    List<String> arguments =
        List.of(ProcessHandle.of(server.pid()).orElseThrow().info().arguments().orElseThrow());
    return Path.of(arguments.get(arguments.indexOf("-jar") + 1)).toRealPath();
  }

  /// The two loops of a rolling restart in `docs/run/upgrade.md`.
  public void awaitHealth() {
    AtomicReference<Finished> status = new AtomicReference<>();
    Waiting.until(
        Duration.ofMinutes(3),
        () -> {
          if (status.get() != null && run("repair pass").exitCode() == 2) {
            // The upgrade tests begin with builds in which the command has this name.
            run("replication pass");
          }
          status.set(run("status"));
          return status.get().exitCode() == 0;
        });
    succeed(status.get(), "status");
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpRequest ready = HttpRequest.newBuilder(URI.create(url() + "/ready")).build();
      Waiting.await(
          address() + " to be ready",
          () -> http.send(ready, BodyHandlers.discarding()).statusCode() == 200);
    }
  }

  /// Runs `martlet` with these words, which may also have spaces between them.
  public Finished run(String... command) {
    return MartletProcess.run(words(command), null);
  }

  /// The same for a command that must succeed.
  public String must(String... command) {
    return succeed(run(command), String.join(" ", command));
  }

  /// Types lines into a shell of this machine. The last one must succeed.
  public String paste(String lines) {
    String shell = "export PATH=\"$0:$PATH\" MARTLET_HOME=\"$1\"\n" + lines;
    return succeed(
        MartletProcess.run(List.of("sh", "-c", shell, release.toString(), home().toString()), null),
        lines);
  }

  /// Runs a command in this process, which saves the start of a JVM.
  public Finished attempt(Object command, String... arguments) {
    StringWriter printed = new StringWriter();
    return new Finished(execute(command, arguments, printed, printed), printed.toString());
  }

  /// The same for a command that must succeed.
  ///
  /// @return its standard output
  public String call(Object command, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    assertThat(execute(command, arguments, out, err))
        .as("%s: %s%s", List.of(arguments), out, err)
        .isZero();
    return out.toString();
  }

  private int execute(Object command, String[] arguments, StringWriter out, StringWriter err) {
    return new CommandLine(command)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .execute(
            Stream.concat(Stream.of(arguments), Stream.of(clusterOption())).toArray(String[]::new));
  }

  /// How a command in another process's environment finds the cluster.
  public String clusterOption() {
    return "--home=" + home();
  }

  protected static String succeed(Finished done, String what) {
    assertThat(done.exitCode()).as("%s%n%s", what, done.output()).isZero();
    return done.output();
  }

  /// The words before each `martlet` of this machine.
  protected List<String> prefix() {
    return List.of("env", "MARTLET_HOME=" + home());
  }

  protected final List<String> words(String... command) {
    List<String> words = new ArrayList<>(prefix());
    words.add(release.resolve("martlet").toString());
    words.addAll(List.of(String.join(" ", command).split(" ")));
    return words;
  }

  protected final Path release() {
    return release;
  }

  /// All that its last server process has printed.
  public String log() {
    return server == null ? "" : server.output();
  }

  /// The last warnings and errors of its server.
  public String warnings() {
    List<String> lines = log().lines().filter(TROUBLE.asPredicate()).toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - 20))
        .collect(Collectors.joining("\n", address() + ":\n", ""));
  }

  /// Kills its server.
  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
  }
}
