package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.PreviousRings;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.ownrows.OwnLogs;
import org.martlet.common.runtime.RequestDeadline;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.recon.ReconContext;
import org.martlet.objectserver.outbox.DeviceLogs;
import org.martlet.objectserver.server.ObjectServerConfig;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The services of one storage machine with their background work, all or some of them in this
/// process.
///
/// Each process does the background work of its own services. So separate object and container
/// servers need no third process.
public final class StorageNode {
  private static final Logger LOG = LoggerFactory.getLogger(StorageNode.class);
  private static final Duration LOG_PATIENCE = Duration.ofSeconds(30);
  private static final Path PROC = Path.of("/proc");
  private static final Path SWIFT_CONF = Path.of("/etc/swift/swift.conf");

  private final Cluster cluster;
  private final SharedRuntime runtime;
  private final Running running;
  private final BackgroundPage page;
  private final ReconContext recon;

  /// @param directory of the configuration
  private StorageNode(Path directory, Cluster cluster, SharedRuntime runtime, Running running) {
    this.cluster = cluster;
    this.runtime = runtime;
    this.running = running;
    this.page =
        new BackgroundPage(
            cluster.signature(runtime.clock()), runtime.rings(), runtime.layout(), runtime.jobs());
    this.recon =
        new ReconContext(
            runtime.instance(),
            PROC,
            cluster.inbox().rings(),
            List.of(directory.resolve(SWIFT_CONF.getFileName()), SWIFT_CONF),
            page.recon(),
            runtime.clock(),
            runtime.files());
  }

  /// Starts object, container and account services from the files in one directory, in a process of
  /// their own. They stop together with `running`.
  static void start(Path directory, Cluster cluster, SharedRuntime runtime, Running running)
      throws IOException {
    BackgroundService background = startAll(directory, Optional.empty(), cluster, runtime, running);
    followMoves(background, cluster, runtime, running);
  }

  /// Keeps previous rings as long as proxies do, because their former primaries vote that long.
  private static void followMoves(
      BackgroundService background, Cluster cluster, SharedRuntime runtime, Running running) {
    cluster.noteArrivals(runtime.timer(), background.address(), background);
    running.add(
        "previous rings",
        PreviousRings.start(
            cluster.view(runtime.clock()).rings(),
            runtime.client(),
            BackendConfig.defaults(),
            cluster.timing()));
  }

  /// Like [#start], in a process whose proxy finds out when a move has ended.
  public static void startBesideProxy(
      Path directory, Cluster cluster, SharedRuntime runtime, Running running) throws IOException {
    ProxyServerConfig proxy = proxyConfig(directory.resolve("proxy-server.toml"));
    startAll(directory, Optional.of(proxy), cluster, runtime, running);
    cluster.keepProgress(runtime.timer());
  }

  private static BackgroundService startAll(
      Path directory,
      Optional<ProxyServerConfig> proxy,
      Cluster cluster,
      SharedRuntime runtime,
      Running running)
      throws IOException {
    RequestDeadline deadline =
        proxy
            .map(config -> RequestDeadline.of(config.backend().nodeTimeout()))
            .orElse(RequestDeadline.USUAL);
    ObjectServerConfig objectFile =
        runtime
            .configuration()
            .read(
                ConfigRole.OBJECT_SERVER,
                directory.resolve("object-server.toml"),
                root -> ObjectServerConfig.read(root, deadline))
            .config();
    ContainerServerConfig listingFile =
        runtime
            .configuration()
            .read(
                ConfigRole.CONTAINER_SERVER,
                directory.resolve("container-server.toml"),
                root -> ContainerServerConfig.read(root, deadline))
            .config();
    LiveFiles.LiveFile<BackgroundConfig> background = background(directory, runtime);
    StorageNode node = new StorageNode(directory, cluster, runtime, running);
    boolean shareDisks = objectFile.devices().root().equals(listingFile.devices().root());
    DeviceLogs logs = new DeviceLogs(LOG_PATIENCE);
    ContainerService listings = node.listings(listingFile, shareDisks ? logs : OwnLogs.NONE);
    ObjectService objects;
    try {
      objects = node.objects(objectFile, shareDisks ? listings.own() : OwnListings.NONE, logs);
    } catch (IOException | RuntimeException e) {
      logs.cancel();
      throw e;
    }
    running.add("listing rebuilder", listings.rebuilder(background.config(), cluster, runtime));
    return node.begin(
        background,
        proxy,
        new BackgroundService.Services(
            objects.local(), listings.localContainers(), listings.localAccounts()));
  }

  /// Starts only the object service.
  static void startObjects(Path file, Cluster cluster, SharedRuntime runtime, Running running)
      throws IOException {
    ObjectServerConfig config =
        runtime
            .configuration()
            .read(ConfigRole.OBJECT_SERVER, file, ObjectServerConfig::read)
            .config();
    LiveFiles.LiveFile<BackgroundConfig> background =
        background(ServerCommand.directoryOf(file), runtime);
    StorageNode node = new StorageNode(ServerCommand.directoryOf(file), cluster, runtime, running);
    ObjectService objects = node.objects(config, OwnListings.NONE, new DeviceLogs(LOG_PATIENCE));
    BackgroundService begun =
        node.begin(
            background,
            Optional.empty(),
            new BackgroundService.Services(objects.local(), null, null));
    followMoves(begun, cluster, runtime, running);
  }

  /// Starts only the container and account services.
  static void startListings(Path file, Cluster cluster, SharedRuntime runtime, Running running)
      throws IOException {
    ContainerServerConfig config =
        runtime
            .configuration()
            .read(ConfigRole.CONTAINER_SERVER, file, ContainerServerConfig::read)
            .config();
    LiveFiles.LiveFile<BackgroundConfig> background =
        background(ServerCommand.directoryOf(file), runtime);
    StorageNode node = new StorageNode(ServerCommand.directoryOf(file), cluster, runtime, running);
    ContainerService listings = node.listings(config, OwnLogs.NONE);
    running.add("listing rebuilder", listings.rebuilder(background.config(), cluster, runtime));
    BackgroundService begun =
        node.begin(
            background,
            Optional.empty(),
            new BackgroundService.Services(
                null, listings.localContainers(), listings.localAccounts()));
    followMoves(begun, cluster, runtime, running);
  }

  /// The file beside the server's own; without it, everything has its default.
  private static LiveFiles.LiveFile<BackgroundConfig> background(
      Path directory, SharedRuntime runtime) {
    Path file = directory.resolve("replicator.toml");
    if (!ConfigFiles.isGiven(ConfigRole.REPLICATOR, file)) {
      LOG.info("there is no {}: background work uses its defaults", file);
    }
    return runtime
        .configuration()
        .readOptional(ConfigRole.REPLICATOR, file, BackgroundConfig::read);
  }

  private ObjectService objects(ObjectServerConfig config, OwnListings own, DeviceLogs logs)
      throws IOException {
    ObjectService service = ObjectService.start(config, cluster, runtime, page, recon, own, logs);
    return running.addStorage("object-server", service, service.ports());
  }

  private ContainerService listings(ContainerServerConfig config, OwnLogs logs) throws IOException {
    ContainerService service = ContainerService.start(config, cluster, runtime, page, recon, logs);
    return running.addStorage("container-server", service, service.ports());
  }

  /// @param proxy in this process
  private BackgroundService begin(
      LiveFiles.LiveFile<BackgroundConfig> file,
      Optional<ProxyServerConfig> proxy,
      BackgroundService.Services services) {
    Optional<EncryptionConfig> encryption =
        file.config()
            .encryptionFrom()
            .map(StorageNode::proxyConfig)
            .or(() -> proxy)
            .flatMap(ProxyServerConfig::encryption);
    if (encryption.isEmpty() && file.config().encryptionFrom().isPresent()) {
      throw new UserMistake(
          file.config().encryptionFrom().get()
              + " has no key in [encryption]: copy the tables of the proxies into it");
    }
    BackgroundService background =
        running.add(
            "background work",
            BackgroundService.start(
                file.config(), encryption, services, page.clients(), cluster, runtime));
    file.onChange(ReloadedKeys.BACKGROUND, background::change);
    page.began(background);
    runtime.rings().reportedBy(background);
    return background;
  }

  private static ProxyServerConfig proxyConfig(Path file) {
    return ServerFiles.read(ConfigRole.PROXY_SERVER, file, ProxyServerConfig::read);
  }
}
