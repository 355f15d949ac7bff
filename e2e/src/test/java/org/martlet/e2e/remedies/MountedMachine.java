package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.martlet.cli.disk.DiskCommands;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.Machine;

/// A machine whose disks are file systems. Without a home, it is a node of a cluster made by hand.
final class MountedMachine extends Machine {
  private static final Pattern STARTED = Pattern.compile(" ready$|serves, but is not ready");

  private final List<Disk> disks = new ArrayList<>();

  MountedMachine(Path root, String address, int disks) throws IOException {
    super(Files.createDirectories(root), address, 0);
    unset(MartletProcess.NO_RESERVE);
    set("MARTLET_OBJECT_SERVER__OUTBOX__RETRY_MAX", "10 s");
    set("MARTLET_CLUSTER__HEALTH__DISABLE_PATH", root.resolve("disabled").toString());
    while (this.disks.size() < disks) {
      add(mountAnother().directory());
    }
  }

  /// Without a home, the files are where commands look for them in the working directory.
  Path etc() {
    return Files.exists(home()) ? home().resolve("etc") : root().resolve("martlet-data/etc");
  }

  @Override
  public String clusterOption() {
    return Files.exists(home())
        ? super.clusterOption()
        : "--cluster=" + etc().resolve("cluster.toml");
  }

  Disk disk(int number) {
    return disks.get(number - 1);
  }

  List<Disk> disks() {
    return disks;
  }

  Disk mountAnother() throws IOException {
    disks.add(new Disk(root().resolve("disks/d" + (disks.size() + 1)), root()));
    return disks.getLast();
  }

  /// The first start of `martlet serve`.
  void serve(Map<String, String> once) {
    begin(once, "serve" + options().replace(" --disk", "")).awaitStart();
  }

  /// @param once variables for this start only
  void launch(Map<String, String> once) {
    begin(once, Files.exists(home()) ? "serve" : "node " + etc());
  }

  @Override
  public void awaitStart() {
    server().await(STARTED);
  }

  void start() {
    launch(Map.of());
    awaitStart();
  }

  void restart() {
    restart(Map.of());
  }

  void restart(Map<String, String> once) {
    stop();
    launch(once);
    awaitStart();
  }

  /// What `systemctl reload` does.
  void reload() {
    server().reload();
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

  /// Into a terminal, where it answers "y" to a question.
  @Override
  public String paste(String line) {
    String shell =
        "export PATH=\"$0:$PATH\" MARTLET_HOME=\"$1\" SHELL=/bin/sh;"
            + " echo y | script --quiet --return --command \"$2\" /dev/null";
    String home = Files.exists(home()) ? home().toString() : "";
    return succeed(
        MartletProcess.run(List.of("sh", "-c", shell, release().toString(), home, line), root()),
        line);
  }

  void close(Disk disk) {
    call(new DiskCommands(), "close", disk.name(), "--force");
  }

  void open(Disk disk) {
    call(new DiskCommands(), "add", disk.directory().toString());
  }

  @Override
  public void close() {
    // A process that waits for a frozen disk cannot be killed.
    disks.forEach(disk -> disk.image().thaw());
    super.close();
    disks.forEach(Disk::close);
  }
}
