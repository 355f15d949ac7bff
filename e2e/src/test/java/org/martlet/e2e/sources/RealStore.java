package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import org.martlet.remote.RemoteAccess;

/// Another project's object store. It can be killed, and started again with its data and port.
public abstract class RealStore implements AutoCloseable {
  final Path work;
  final List<Integer> ports = FreePorts.find(8);
  private final List<MartletProcess> processes = new ArrayList<>();

  RealStore(Path work) throws IOException {
    this.work = Files.createDirectories(work);
  }

  public String url() {
    return "http://127.0.0.1:" + ports.getFirst();
  }

  /// What `martlet remote add` needs.
  public abstract RemoteAccess access();

  /// Returns when the store serves.
  public void start() throws IOException {
    try {
      launch();
    } catch (IOException | RuntimeException | AssertionError e) {
      kill();
      throw e;
    }
  }

  abstract void launch() throws IOException;

  public void kill() {
    processes.forEach(MartletProcess::close);
    processes.clear();
  }

  @Override
  public void close() {
    kill();
  }

  /// Starts a server, and waits for its port.
  ///
  /// @param line its words are the command
  void run(int port, Map<String, String> variables, String line) {
    MartletProcess process = MartletProcess.start(variables, List.of(line.split(" ")));
    processes.add(process);
    Waiting.until(
        Duration.ofMinutes(2), () -> listens(port) || ProcessHandle.of(process.pid()).isEmpty());
    assertThat(listens(port)).as("%s printed:%n%s", line, process.output()).isTrue();
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  /// @param path absolute, or below the programs from conda-forge
  static Path installed(String path) {
    Path file = Path.of(System.getProperty("user.home"), ".cache/martlet-clients").resolve(path);
    assumeTrue(
        Files.exists(file),
        file + " is not there (.ci/run import installs it): this test is skipped");
    return file;
  }
}
