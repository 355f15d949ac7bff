package org.martlet.launcher.training;

import com.google.common.base.Stopwatch;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.control.cluster.NewSecret;
import org.martlet.control.machine.HomeCopies;
import org.martlet.launcher.serve.MachineServer;
import org.martlet.launcher.serve.MinioServerCommand;
import picocli.CommandLine;

/// Does in one process what users do first: it starts `up` and `server` and sends them requests,
/// founds a cluster with TLS, and runs the usual commands. It uses only a scratch directory, and
/// free ports of the loopback interface.
///
/// - Source: `docs/adr/0081-light-at-the-start-and-at-rest.md`.
public final class Training {
  private static final String HOST = "127.0.0.1";
  private static final String ACCESS_KEY = "training";

  /// For clients, the console, and four of storage.
  private static final int PORTS = 6;

  private static final List<String> COMMANDS = List.of("status", "users list", "cluster show");

  private final MachineServer machine;
  private final Commands commands;

  /// Runs a command line in this process.
  public interface Commands {
    /// @return its exit code
    @CanIgnoreReturnValue
    int execute(String... arguments);
  }

  public Training(MachineServer machine, Commands commands) {
    this.machine = machine;
    this.commands = commands;
  }

  /// Leaves two servers running, which end with the process.
  public void run(Path scratch) throws IOException, InterruptedException {
    if (commands.execute("up", "--data=" + scratch.resolve("up"), "--port=0", "--train") != 0) {
      throw new IllegalStateException("martlet up has failed");
    }
    serveAlone(scratch);
    serveWithTls(scratch);
  }

  private void serveAlone(Path scratch) throws IOException, InterruptedException {
    Path disk = Files.createDirectories(scratch.resolve("disk"));
    String home = "--home=" + HomeCopies.on(disk).root();
    String secret = NewSecret.random();
    int port = freePorts();
    CommandLine server =
        new CommandLine(
            new MinioServerCommand(
                machine, Map.of("MINIO_ROOT_USER", ACCESS_KEY, "MINIO_ROOT_PASSWORD", secret)));
    String[] options = {
      "--address=" + HOST + ":" + port,
      "--console-address=" + HOST + ":" + (port + 1),
      "--storage-port=" + (port + 2),
      "--certs-dir=" + scratch,
      home,
      disk.toString()
    };
    Thread serving = Thread.ofPlatform().name("server").start(() -> server.execute(options));
    try (EventLoops loops = EventLoops.start();
        HttpClient client = new NettyHttpClient(loops, HttpClientConfig.DEFAULT)) {
      SuiteLoad load = new SuiteLoad(client, new Endpoint(HOST, port, true), ACCESS_KEY, secret);
      load.awaitServer(serving::isAlive);
      load.run();
    }
    runCommands(home);
  }

  private void serveWithTls(Path scratch) throws IOException, InterruptedException {
    String home = "--home=" + scratch.resolve("member");
    int port = freePorts();
    String[] init = {
      "cluster",
      "init",
      "--serve",
      "--address=" + HOST,
      "--listen=" + HOST,
      "--port=" + port,
      "--console-port=" + (port + 1),
      "--storage-port=" + (port + 2),
      home,
      Files.createDirectories(scratch.resolve("member-disk")).toString()
    };
    Thread serving = Thread.ofPlatform().name("member").start(() -> commands.execute(init));
    Stopwatch waiting = Stopwatch.createStarted();
    while (commands.execute("users", "list", home) != 0) {
      if (!serving.isAlive() || waiting.elapsed().toMinutes() >= 10) {
        throw new IllegalStateException("the cluster's first machine does not start");
      }
      Thread.sleep(Duration.ofMillis(500));
    }
    runCommands(home);
  }

  private void runCommands(String home) {
    for (String command : COMMANDS) {
      // One that warns, as of a full disk, has taught the JVM as much.
      commands.execute(
          Stream.concat(Stream.of(command.split(" ")), Stream.of(home)).toArray(String[]::new));
    }
  }

  /// The first of a row. It lies below the ports that the system gives out, and above Martlet's.
  private static int freePorts() throws IOException {
    for (int attempt = 1; ; attempt++) {
      int first = ThreadLocalRandom.current().nextInt(20_000, 26_000);
      try {
        for (int port = first; port < first + PORTS; port++) {
          new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        }
        return first;
      } catch (BindException taken) {
        if (attempt == 100) {
          throw taken;
        }
      }
    }
  }
}
