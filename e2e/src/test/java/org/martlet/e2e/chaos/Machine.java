package org.martlet.e2e.chaos;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;

/// One machine that runs `martlet serve`: its home, its two disks, and its process.
///
/// Threads: one at a time.
final class Machine implements AutoCloseable {
  static final List<String> DISKS = List.of("d1", "d2");

  /// Seconds that a command may take.
  private static final String PATIENCE = "400";

  private final int number;
  private final Path work;
  private final Network network;
  private final Map<String, String> variables;
  private final Map<String, Medium> disks = new TreeMap<>();
  private @Nullable ServerProcess process;

  /// @param variables for its server and its commands
  Machine(int number, Path work, Network network, Map<String, String> variables) {
    this.number = number;
    this.work = work;
    this.network = network;
    this.variables = new HashMap<>(variables);
    this.variables.put("MARTLET_HOME", home().toString());
  }

  /// File systems of their own, where that is possible.
  void mountDisks() throws IOException {
    Path directory = Files.createDirectories(home().getParent());
    for (String name : DISKS) {
      disks.put(
          name,
          Ext4Image.missing().isEmpty()
              ? Medium.image(directory.resolve(name + ".img"), directory.resolve(name))
              : Medium.directory(directory.resolve(name)));
    }
  }

  int number() {
    return number;
  }

  Path home() {
    return work.resolve(toString()).resolve("home");
  }

  Path clusterFile() {
    return home().resolve("etc/cluster.toml");
  }

  Path rings() {
    return home().resolve("rings");
  }

  Path log() {
    return work.resolve(this + ".log");
  }

  Medium disk(String name) {
    return Objects.requireNonNull(disks.get(name), name);
  }

  Collection<Medium> disks() {
    return disks.values();
  }

  String address() {
    return network.address(number);
  }

  /// Of the server that has its objects.
  String storageAddress() {
    return address() + ":" + network.ports().object();
  }

  String proxyAddress() {
    return address() + ":" + network.ports().proxy();
  }

  String url() {
    return "http://" + proxyAddress();
  }

  /// A command that makes a home, with the options for this machine's address, ports and disks.
  String[] settingUp(String... command) {
    Ports ports = network.ports();
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--address", address(), "--storage-port", "" + ports.object()));
    all.addAll(List.of("--port", "" + ports.proxy(), "--console-port", "" + ports.console()));
    disks().forEach(disk -> all.addAll(List.of("--disk", disk.path().toString())));
    return all.toArray(String[]::new);
  }

  /// Runs `martlet` here, and notes that in `commands.log`.
  MartletProcess.Finished attempt(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(network.prefix(number));
    command.addAll(List.of("timeout", PATIENCE, "env"));
    variables.forEach((name, value) -> command.add(name + "=" + value));
    command.add(MartletProcess.home().resolve("martlet").toString());
    command.addAll(List.of(arguments));
    Instant began = Instant.now();
    MartletProcess.Finished finished = MartletProcess.run(command, null);
    Files.writeString(
        work.resolve("commands.log"),
        "%s %s# martlet %s\n%s%s exit code %d\n\n"
            .formatted(
                began,
                this,
                String.join(" ", arguments),
                finished.output(),
                Instant.now(),
                finished.exitCode()),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    return finished;
  }

  /// The same for a command that must succeed.
  ///
  /// @return what it has printed
  String run(String... arguments) throws IOException {
    MartletProcess.Finished finished = attempt(arguments);
    if (finished.exitCode() != 0) {
      throw new AssertionError(
          "martlet %s on %s ended with %d:\n%s"
              .formatted(
                  String.join(" ", arguments), this, finished.exitCode(), finished.output()));
    }
    return finished.output();
  }

  /// Starts its server unless that runs, and does not wait.
  void serve() {
    if (!isAlive()) {
      launch(Map.of(), "serve");
    }
  }

  /// Starts a command that goes on as its server.
  void launch(Map<String, String> environment, String... arguments) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(environment);
    process = ServerProcess.start(network.prefix(number), all, log(), List.of(arguments));
  }

  ServerProcess process() {
    return Objects.requireNonNull(process, this + " was never started");
  }

  boolean isAlive() {
    return process != null && process.isAlive();
  }

  /// Kills it, and erases its system disk.
  void loseHome() throws IOException {
    process().kill();
    MoreFiles.deleteRecursively(home(), RecursiveDeleteOption.ALLOW_INSECURE);
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
    disks().forEach(Medium::close);
  }

  @Override
  public String toString() {
    return "machine" + number;
  }
}
