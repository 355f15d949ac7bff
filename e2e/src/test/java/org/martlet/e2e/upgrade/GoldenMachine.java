package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.machine.Machine;

/// The home and the disks of a cluster of one machine with [StoredData], in an archive that never
/// changes. `main COMMIT` lets that commit write another one.
final class GoldenMachine {
  /// What the release that wrote the archive showed to clients.
  static final String SEEN = "seen.txt";

  private GoldenMachine() {}

  static Machine in(Path root, Path release) {
    return new Machine(root, "127.0.50.9", 3, release);
  }

  static void unpack(String commit, Path root) {
    run(root, "tar", "-xzof", archive(commit).toString());
  }

  public static void main(String[] arguments) throws IOException {
    Path archive = archive(arguments[0]);
    assertThat(archive).doesNotExist();
    Path release = OldRelease.of(arguments[0]);
    Path root = Files.createTempDirectory("golden");
    try (Machine machine = in(root, release)) {
      machine.init();
      machine.must("cluster", "apply", "--yes", "--erasure=2+1", "--default");
      Logins logins = new Logins();
      StoredData.store(machine, logins);
      Files.write(root.resolve(SEEN), StoredData.check(machine, logins));
      machine.awaitHealth();
      assertThat(machine.must("where", "/AUTH_photos/album/encrypted-coded"))
          .contains("3 of 3 fragments of its body are sound");
      machine.stop();
      // Without the logs, which describe the computer.
      run(root, "tar", "-czf", archive.toString(), "--exclude=LOG*", "--exclude=audit", ".");
    } finally {
      run(root.getParent(), "rm", "-r", root.toString());
    }
  }

  private static Path archive(String commit) {
    return MartletProcess.home()
        .resolve("e2e/src/test/resources/golden/machine-" + commit + ".tar.gz");
  }

  private static void run(Path directory, String... command) {
    Finished done = MartletProcess.run(List.of(command), directory);
    assertThat(done.exitCode()).as(done.output()).isZero();
  }
}
