package org.martlet.e2e.full;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;

/// A machine with two small ext4 disks and the shipped reserves, at a loopback address of its own.
final class SmallMachine implements AutoCloseable {
  static final String ACCESS_KEY = "FIRSTOPERATOR";
  static final String SECRET_KEY = "the-key-of-the-first-operator";

  /// Below those of `FreePorts`, and of the system.
  private static final int PORT = 14_700;

  private final Path root;
  private final String address;
  private final List<Ext4Image> disks = new ArrayList<>();
  private MartletProcess process;

  SmallMachine(Path root, String address) {
    this.root = root;
    this.address = address;
  }

  String url() {
    return "http://" + address + ":" + (PORT + 4);
  }

  Path newDisk() throws IOException {
    String name = "d" + (disks.size() + 1);
    Files.createDirectories(root);
    disks.add(
        Ext4Image.create(root.resolve(name + ".img"), root.resolve(name), 320L << 20, "defaults"));
    return disks.getLast().mountPoint();
  }

  /// @param command `cluster init` or `cluster join`, with its own arguments
  void setUp(String command) throws IOException {
    Map<String, String> variables = new HashMap<>(MartletProcess.UNHURRIED);
    variables.keySet().removeAll(MartletProcess.NO_RESERVE.keySet());
    variables.put("MARTLET_OBJECT_SERVER__STORE__RESERVE_PERCENT", "1.0");
    variables.put("MARTLET_OBJECT_SERVER__STORE__RESERVE_HARD_PERCENT", "0.1");
    variables.put("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_PERCENT", "1.0");
    variables.put("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_HARD_PERCENT", "0.1");
    variables.put("MARTLET_REPLICATOR__REPLICATION__REQUESTS_PER_SECOND", "0");
    variables.put("MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS", "100");
    variables.put("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "2 s");
    variables.put("MARTLET_OBJECT_SERVER__STORE__COMPACTION_INTERVAL", "2 s");
    variables.put("MARTLET_CLUSTER__ERASURE__GRACE", "3 s");
    variables.put("MARTLET_CLUSTER__ERASURE__COMMIT_WINDOW", "20 s");
    variables.put("MARTLET_ACCESS_KEY", ACCESS_KEY);
    variables.put("MARTLET_SECRET_KEY", SECRET_KEY);
    String line =
        "%s --serve --address %s --storage-port %d --port %d --console-port %d --disk %s --disk %s"
            .formatted(command, address, PORT, PORT + 4, PORT + 5, newDisk(), newDisk());
    process = MartletProcess.start(variables, words(line));
    process.await(Pattern.compile("^  home "));
  }

  void join(SmallMachine member) throws IOException {
    setUp(member.must("cluster invite").replaceFirst("(?s).*(cluster join \\S+ \\S+).*", "$1"));
  }

  /// Adds a foreign file that leaves this share of a disk free.
  void fill(int disk, double percent) throws IOException {
    Path directory = disks.get(disk).mountPoint();
    FileStore store = Files.getFileStore(directory);
    long bytes = store.getUsableSpace() - Math.round(store.getTotalSpace() * percent / 100);
    if (bytes > 0) {
      Path filler = Files.createTempFile(directory, "filler", "");
      MartletProcess.run(List.of("fallocate", "-l", "" + bytes, filler.toString()), null);
    }
  }

  /// The same on all its disks.
  void fill(double percent) throws IOException {
    for (int disk = 0; disk < disks.size(); disk++) {
      fill(disk, percent);
    }
  }

  /// Removes the foreign files.
  void clear() throws IOException {
    for (Ext4Image disk : disks) {
      try (DirectoryStream<Path> fillers = Files.newDirectoryStream(disk.mountPoint(), "filler*")) {
        for (Path filler : fillers) {
          Files.delete(filler);
        }
      }
    }
  }

  /// The free bytes of all its disks.
  long free() {
    return disks.stream().mapToLong(disk -> disk.mountPoint().toFile().getUsableSpace()).sum();
  }

  Finished run(String command) {
    return MartletProcess.run(words(command), null);
  }

  /// Runs a command that must succeed.
  String must(String command) {
    Finished finished = run(command);
    assertThat(finished.exitCode()).as("%s: %s", command, finished.output()).isZero();
    return finished.output();
  }

  private List<String> words(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addFirst(MartletProcess.home().resolve("martlet").toString());
    words.add("--home=" + root.resolve("home"));
    return words;
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
    disks.forEach(Ext4Image::close);
  }
}
