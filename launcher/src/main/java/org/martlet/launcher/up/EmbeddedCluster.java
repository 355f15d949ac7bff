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
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.Version;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TlsFiles;
import org.martlet.console.ConsoleSettings;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.RingFetching;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.log.ProcessLog;
import org.martlet.control.machine.KeyFileAdvice;
import org.martlet.control.machine.OwnCertificate;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.role.ConsoleService;
import org.martlet.launcher.role.ProxyService;
import org.martlet.launcher.role.Running;
import org.martlet.launcher.role.SampleSecrets;
import org.martlet.launcher.role.SharedRuntime;
import org.martlet.launcher.role.StorageNode;
import org.martlet.proxyserver.ConsoleConfig;
import org.martlet.proxyserver.ListenTlsConfig;
import org.martlet.proxyserver.ProxyServer;
import org.martlet.proxyserver.ProxyServerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A proxy and a storage node in this process, with one data directory.
final class EmbeddedCluster {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);

  /// Less memory than for a real storage machine, because this process shares a laptop.
  private static final KeyValueConfig MEMORY =
      new KeyValueConfig(ByteSize.ofMiB(48), ByteSize.ofMiB(24), 2, 256);

  private static final ByteSize LEAST_SPACE = ByteSize.ofMiB(64);

  private static final int TRAINING_ROUNDS = 1000;
  private static final Duration TRAINING_TIME = Duration.ofSeconds(20);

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
    try (Running running = new Running()) {
      DataDirectory directory = running.add("data directory", DataDirectory.open(options));
      checkSpace(directory.root());
      Logging.toFile(directory.logFile());
      prepare(directory, running.add("ports", new PortClaims()));
      Cluster cluster = ServerFiles.cluster(new EmbeddedFiles(directory).clusterFile());
      List<String> missing = new EmbeddedDevices(directory, cluster.id()).initialise();
      ProcessLog log =
          running.add("log", ProcessLog.start(cluster.log(), Optional.of(directory.logFile())));
      SharedRuntime runtime =
          running.add(
              "runtime", new SharedRuntime(MEMORY, cluster, log, audit(cluster, directory)));
      ProxyServerConfig file =
          runtime
              .configuration()
              .read(
                  ConfigRole.PROXY_SERVER,
                  new EmbeddedFiles(directory).proxyFile(),
                  ProxyServerConfig::read)
              .config();
      ListenTlsConfig tls = tls(file, directory);
      ProxyServerConfig config =
          file.with(
              file.listen().withHost(options.address()).withPort(options.port()),
              tls,
              file.console().withBuilders(directory.rings()));
      checkConsole(config, new EmbeddedFiles(directory).proxyFile());
      checkSamples(config, directory);
      Optional<ServerTls> shown = runtime.certificates().open(tls.server());
      ProxyServer proxy = start(config, shown, directory, cluster, runtime, running);
      int console =
          console(
              config, new ConsoleService(config, proxy, shown, cluster, runtime, running, SAMPLES));
      if (directory.created()) {
        directory.seal();
      }
      if (!directory.created()) {
        out.print(options.ignoredBy(directory.identity()));
      }
      missing.forEach(
          device -> out.println("Device " + device + " was missing and starts empty.\n"));
      String banner =
          Banner.of(
              (isSecure(tls) ? "https://" : "http://") + clientHost() + ":" + proxy.port(),
              (shown.isPresent() ? "https://" : "http://") + "127.0.0.1:" + console,
              isSecure(tls)
                  ? tls.server().files().map(TlsFiles::certificate).map(EmbeddedCluster::shown)
                  : Optional.empty(),
              config.tempAuth().users(),
              directory.identity(),
              shown(directory.root()),
              shown(cluster.log().file().orElse(directory.logFile())),
              config.encryption().flatMap(KeyFileAdvice::fileOf).map(EmbeddedCluster::shown));
      if (options.stopWhenReady()) {
        print(banner);
        return;
      }
      if (options.train()) {
        train(runtime, proxy.port());
        return;
      }
      running.serve(runtime.readiness(), () -> print(banner), () -> print("Stopping.\n"));
    } catch (IOException e) {
      throw new UserMistake(Failures.inWords(e), e);
    }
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
            .formatted(exposure.get(), shown(new EmbeddedFiles(directory).proxyFile()));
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

  private void prepare(DataDirectory directory, PortClaims ports) throws IOException {
    EmbeddedRings rings = new EmbeddedRings(directory, ports, options.port() != 0);
    rings.prepare(InstantSource.system());
    new EmbeddedFiles(directory).write(rings);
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

  /// Whether the port in the output uses TLS.
  private static boolean isSecure(ListenTlsConfig tls) {
    return tls.server().files().isPresent() && tls.port() == 0;
  }

  private static ProxyServer start(
      ProxyServerConfig config,
      Optional<ServerTls> tls,
      DataDirectory directory,
      Cluster cluster,
      SharedRuntime runtime,
      Running running)
      throws IOException {
    cluster.watch(runtime.timer());
    running.add("ring fetching", RingFetching.start(cluster, runtime.audit()));
    ProxyService.startMetrics(config, tls, runtime, running);
    StorageNode.startBesideProxy(directory.etc(), cluster, runtime, running);
    ProxyServer proxy = ProxyService.start(config, tls, cluster, runtime, Version.text());
    return running.addPublic("proxy-server", proxy, proxy.ports());
  }

  /// On the usual port, or on any other one if that is taken, e.g. by another such cluster.
  private int console(ProxyServerConfig config, ConsoleService console) throws IOException {
    console.watch();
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

  /// An address for clients on this machine, even if the proxy listens at all addresses.
  private String clientHost() {
    return switch (options.address()) {
      case "0.0.0.0", "::" -> "127.0.0.1";
      default ->
          options.address().indexOf(':') >= 0 ? "[" + options.address() + "]" : options.address();
    };
  }

  private static Path shown(Path path) {
    Path here = Path.of("").toAbsolutePath();
    return path.startsWith(here) ? here.relativize(path) : path;
  }

  private static AuditConfig audit(Cluster cluster, DataDirectory directory) {
    AuditConfig config = cluster.config().audit();
    Optional<String> problem = config.problem();
    if (problem.isPresent()) {
      throw new UserMistake(problem.get());
    }
    return config.orIn(directory.logs().resolve("audit"));
  }
}
