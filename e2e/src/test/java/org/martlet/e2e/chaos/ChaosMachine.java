package org.martlet.e2e.chaos;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.martlet.control.machine.Network.Ports;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.Machine;

/// A machine in a [Network] that can be cut, with two disks that can fail. It logs to files.
///
/// Threads: one at a time.
final class ChaosMachine extends Machine {
  static final List<String> DISKS = List.of("d1", "d2");

  /// Seconds that a command may take.
  private static final String PATIENCE = "400";

  private final int number;
  private final Network network;
  private final Map<String, Medium> media = new TreeMap<>();

  /// @param variables for its server and its commands, instead of the usual ones of tests
  ChaosMachine(int number, Path work, Network network, Map<String, String> variables) {
    super(work.resolve("machine" + number), "", DISKS.size(), MartletProcess.home());
    this.number = number;
    this.network = network;
    unset(variables());
    variables.forEach(this::set);
  }

  /// File systems of their own, where that is possible.
  void mountDisks() throws IOException {
    Files.createDirectories(root());
    for (String name : DISKS) {
      media.put(
          name,
          Ext4Image.missing().isEmpty()
              ? Medium.image(disk(name + ".img"), disk(name))
              : Medium.directory(disk(name)));
    }
  }

  int number() {
    return number;
  }

  Path clusterFile() {
    return home().resolve("etc/cluster.toml");
  }

  Path rings() {
    return home().resolve("rings");
  }

  Path logFile() {
    return root().resolveSibling(this + ".log");
  }

  Medium medium(String name) {
    return Objects.requireNonNull(media.get(name), name);
  }

  Collection<Medium> media() {
    return media.values();
  }

  @Override
  public String address() {
    return network.address(number);
  }

  @Override
  protected Ports ports() {
    return new Ports(network.ports().proxy(), network.ports().console(), network.ports().object());
  }

  String proxyAddress() {
    return address() + ":" + ports().clients();
  }

  /// Notes the command in `commands.log`.
  @Override
  public MartletProcess.Finished run(String... arguments) {
    List<String> command = new ArrayList<>(network.prefix(number));
    command.addAll(List.of("timeout", PATIENCE, "env"));
    variables().forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(words(arguments));
    Instant began = Instant.now();
    MartletProcess.Finished finished = MartletProcess.run(command, null);
    try {
      Files.writeString(
          root().resolveSibling("commands.log"),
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
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return finished;
  }

  @Override
  protected MartletProcess spawn(Map<String, String> environment, List<String> command) {
    return MartletProcess.start(
        environment,
        Stream.concat(network.prefix(number).stream(), command.stream()).toList(),
        logFile());
  }

  /// Starts its server unless that runs, and does not wait.
  void revive() {
    if (!isAlive()) {
      begin("serve");
    }
  }

  /// Kills it, and erases its system disk.
  void loseHome() throws IOException {
    kill();
    MoreFiles.deleteRecursively(home(), RecursiveDeleteOption.ALLOW_INSECURE);
  }

  @Override
  public void close() {
    super.close();
    media().forEach(Medium::close);
  }

  @Override
  public String toString() {
    return "machine" + number;
  }
}
