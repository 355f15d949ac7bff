package org.martlet.launcher.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.options.HomeOption;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.UserMistake;

/// `martlet.service`, which serves the installed home.
final class ServiceUnit {
  static final String NAME = "martlet.service";

  private static final Duration START = Duration.ofMinutes(3);
  private static final Duration ANSWER = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int MAX_OUTPUT_BYTES = 4096;

  /// Asking systemd costs a process, so not after every pause.
  private static final int ROUNDS_PER_LOOK = 10;

  private final Home home;

  private ServiceUnit(Home home) {
    this.home = home;
  }

  /// Empty unless systemd runs, the unit is for this home, and this process may start it.
  static Optional<ServiceUnit> of(Home home) {
    boolean usable =
        Files.isDirectory(Path.of("/run/systemd/system"))
            && Home.isRoot()
            && HomeOption.isInstalled(home);
    return usable ? Optional.of(new ServiceUnit(home)) : Optional.empty();
  }

  void stop() throws IOException {
    systemctl("stop");
  }

  /// Starts it, now and at every boot, and waits until the server is ready.
  ///
  /// @throws UserMistake if it does not get ready
  void start() throws IOException {
    systemctl("enable", "--now");
    Endpoint server = home.machine().network().storage(RingKind.OBJECT);
    long deadline = System.nanoTime() + START.toNanos();
    try (NodeClient client = new NodeClient(ServerFiles.cluster(home.clusterFile()), ANSWER)) {
      for (int round = 1; ; round++) {
        NodeClient.Answer answer = NodeClient.await(client.send(server, "GET", "/ready"));
        if (answer.fault() == null) {
          return;
        }
        if (round % ROUNDS_PER_LOOK == 0 && run("is-active").code() != 0) {
          throw notReady("its server has ended");
        }
        if (System.nanoTime() - deadline > 0) {
          throw notReady(server + " is not ready: " + answer.fault());
        }
        Pause.of(PAUSE);
      }
    }
  }

  private static UserMistake notReady(String why) {
    return new UserMistake(
        "this machine is set up, but %s. See journalctl -u %s, then repeat this command"
            .formatted(why, NAME));
  }

  private static void systemctl(String... verb) throws IOException {
    Finished finished = run(verb);
    if (finished.code() != 0) {
      throw new UserMistake(
          "systemctl %s %s failed: %s".formatted(String.join(" ", verb), NAME, finished.output()));
    }
  }

  private record Finished(int code, String output) {}

  private static Finished run(String... verb) throws IOException {
    List<String> command = new ArrayList<>(List.of("systemctl"));
    command.addAll(List.of(verb));
    command.add(NAME);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readNBytes(MAX_OUTPUT_BYTES), UTF_8);
    process.getInputStream().close();
    return new Finished(process.onExit().join().exitValue(), output.strip());
  }
}
