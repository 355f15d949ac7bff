package org.martlet.launcher.up;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.Failures;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TlsFiles;
import org.martlet.console.ConsoleSettings;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.log.Logging;
import org.martlet.control.machine.KeyFileAdvice;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.OwnCertificate;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.role.ConsoleService;
import org.martlet.launcher.role.FileCheck;
import org.martlet.launcher.role.ProxyService;
import org.martlet.launcher.role.Running;
import org.martlet.launcher.role.SampleSecrets;
import org.martlet.launcher.role.ServerProcess;
import org.martlet.launcher.role.SharedRuntime;
import org.martlet.launcher.role.StorageNode;
import org.martlet.proxyserver.ConsoleConfig;
import org.martlet.proxyserver.ListenTlsConfig;
import org.martlet.proxyserver.ProxyServerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What is particular to `up`: its directory, sample users, ports and banner. As for `serve`, a
/// [ServerProcess] starts the servers.
final class EmbeddedCluster {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);

  private static final ByteSize LEAST_SPACE = ByteSize.ofMiB(64);

  private static final int TRAINING_ROUNDS = 600;
  private static final Duration TRAINING_TIME = Duration.ofSeconds(10);

  private static final List<ConsoleSettings.Sample> SAMPLES =
      List.of(
          new ConsoleSettings.Sample("test:tester", "testing", "files"),
          new ConsoleSettings.Sample("admin:admin", "admin", "files and the cluster"));

  private final UpOptions options;
  private final PrintWriter out;

  EmbeddedCluster(UpOptions options, PrintWriter out) {
    this.options = options;
    this.out = out;
  }

  /// Starts, prints the information for users, and serves until the process is told to stop.
  ///
  /// @throws UserMistake if it cannot start because of a problem that the user can fix
  void run() {
    try (DataDirectory directory = DataDirectory.open(options);
        PortClaims ports = new PortClaims()) {
      checkSpace(directory.root());
      Logging.toFile(directory.logFile());
      EmbeddedRings rings = new EmbeddedRings(directory, ports, options.port() != 0);
      rings.prepare(InstantSource.system());
      new EmbeddedFiles(directory).write(rings);
      // The proxy's file is checked later, when the options are in it.
      ServerProcess process =
          new ServerProcess(directory.file(ConfigRole.CLUSTER), FileCheck::acceptStrayVariables)
              .inTerminal(directory.logFile(), () -> print("Stopping.\n"))
              .auditedIn(directory.logs().resolve("audit"))
              .withSmallCacheFor(directory.identity().devices());
      ServerProcess.Servers servers =
          (cluster, runtime, running) -> start(directory, cluster, runtime, running);
      if (options.stopWhenReady() || options.train()) {
        process.startAndStop(servers);
      } else {
        process.serve(servers);
      }
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
  }

  /// @return what to do when the servers are ready
  private Runnable start(
      DataDirectory directory, Cluster cluster, SharedRuntime runtime, Running running)
      throws IOException {
    List<String> missing = new EmbeddedDevices(directory, cluster.id()).initialise();
    ProxyServerConfig config = proxyConfig(directory, runtime);
    StorageNode.startBesideProxy(directory.etc(), cluster, runtime, running);
    ProxyService.Started proxy = ProxyService.start(config, true, cluster, runtime, running);
    int console =
        listen(config, new ConsoleService(proxy, proxy.tls(), cluster, runtime, running, SAMPLES));
    if (directory.created()) {
      directory.seal();
    } else {
      out.print(options.ignoredBy(directory.identity()));
    }
    missing.forEach(device -> out.println("Device " + device + " was missing and starts empty.\n"));
    if (options.train()) {
      return () -> train(runtime, proxy.proxy().port());
    }
    String banner = banner(directory, cluster, proxy, console);
    return () -> print(banner);
  }

  /// The proxy's file, with the address, port and TLS of the options.
  private ProxyServerConfig proxyConfig(DataDirectory directory, SharedRuntime runtime)
      throws IOException {
    Path path = directory.file(ConfigRole.PROXY_SERVER);
    ProxyServerConfig file =
        runtime
            .configuration()
            .read(ConfigRole.PROXY_SERVER, path, ProxyServerConfig::read)
            .config();
    ProxyServerConfig config =
        file.with(
            file.listen().withHost(options.address()).withPort(options.port()),
            tls(file, directory),
            file.console().withBuilders(directory.rings()));
    checkConsole(config, path);
    checkSamples(config, directory);
    return config;
  }

  private String banner(
      DataDirectory directory, Cluster cluster, ProxyService.Started proxy, int console) {
    ProxyServerConfig config = proxy.config();
    // With a port of its own for TLS, the one in the output is plain.
    Optional<TlsFiles> tls =
        config.tls().server().files().filter(files -> config.tls().port() == 0);
    return Banner.of(
        Network.ALONE.url(tls.isPresent(), options.address(), proxy.proxy().port()),
        Network.ALONE.url(proxy.tls().isPresent(), Network.LOOPBACK, console),
        tls.map(TlsFiles::certificate).map(EmbeddedCluster::shown),
        config.tempAuth().users(),
        directory.identity(),
        shown(directory.root()),
        shown(cluster.log().file().orElse(directory.logFile())),
        config.encryption().flatMap(KeyFileAdvice::fileOf).map(EmbeddedCluster::shown));
  }

  /// Here, the console is served even if the file has no port for it.
  private static void checkConsole(ProxyServerConfig config, Path file) {
    try {
      config.checkConsole();
    } catch (IllegalArgumentException e) {
      throw new UserMistake(file + ": " + e.getMessage(), e);
    }
  }

  /// A directory of an older release only gets a warning.
  private void checkSamples(ProxyServerConfig config, DataDirectory directory) {
    Optional<String> exposure =
        new SampleSecrets().add(config).listensAt(config.console().host()).exposure();
    if (exposure.isEmpty()) {
      return;
    }
    String text =
        "%s. To serve other machines, use martlet serve DIR, or change the users in %s"
            .formatted(exposure.get(), shown(directory.file(ConfigRole.PROXY_SERVER)));
    if (directory.identity().guarded()) {
      throw new UserMistake(text);
    }
    LOG.warn("{}", text);
    print("WARNING: " + text + "\n\n");
  }

  private void train(SharedRuntime runtime, int port) {
    int rounds =
        new TrainingLoad(
                runtime.client(), new Endpoint(options.address(), port, true), runtime.clock())
            .run(TRAINING_ROUNDS, TRAINING_TIME);
    print("Trained with " + rounds + " rounds of requests.\n");
  }

  private void print(String text) {
    out.print(text);
    out.flush();
  }

  /// The certificate from the user's configuration, or a new one if the user wants TLS.
  private ListenTlsConfig tls(ProxyServerConfig file, DataDirectory directory) throws IOException {
    return options.tls() && file.tls().server().files().isEmpty()
        ? new ListenTlsConfig(
            ServerTlsConfig.with(
                OwnCertificate.in(
                    directory.root().resolve("tls"), options.address(), InstantSource.system())),
            0)
        : file.tls();
  }

  /// On the usual port, or on any other one if that is taken, e.g. by another such cluster.
  private int listen(ProxyServerConfig config, ConsoleService console) throws IOException {
    int given = config.console().port();
    if (given != 0 || options.port() == 0) {
      return console.listen(given);
    }
    try {
      return console.listen(ConsoleConfig.USUAL_PORT);
    } catch (IOException e) {
      return console.listen(0);
    }
  }

  private static void checkSpace(Path root) throws IOException {
    long usable = Files.getFileStore(root).getUsableSpace();
    if (usable < LEAST_SPACE.bytes()) {
      throw new UserMistake(
          "no space: "
              + new ByteSize(usable >> 20 << 20)
              + " are free on the disk of "
              + root
              + ", but a cluster needs at least "
              + LEAST_SPACE);
    }
  }

  private static Path shown(Path path) {
    Path here = Path.of("").toAbsolutePath();
    return path.startsWith(here) ? here.relativize(path) : path;
  }
}
