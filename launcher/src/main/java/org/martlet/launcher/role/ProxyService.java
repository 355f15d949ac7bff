package org.martlet.launcher.role;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.martlet.common.budget.ServiceClient;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.MetricsPage;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.runtime.Version;
import org.martlet.common.trace.TraceQueues;
import org.martlet.control.api.ClusterFacts;
import org.martlet.control.audit.ProcessAudit;
import org.martlet.control.audit.search.ClusterSearch;
import org.martlet.control.change.Installation;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.jobs.ApplyJob;
import org.martlet.control.recon.ProxyPage;
import org.martlet.control.trace.ClusterTracer;
import org.martlet.proxyserver.ConsoleLink;
import org.martlet.proxyserver.ListenConfig;
import org.martlet.proxyserver.MetricsConfig;
import org.martlet.proxyserver.ProxyEnvironment;
import org.martlet.proxyserver.ProxyServer;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.proxyserver.StartGate;
import org.martlet.replicator.run.BackgroundShare;
import org.martlet.replicator.run.ReplicatorConfig;
import org.martlet.storageservice.keystore.KeyWatch;
import org.martlet.storageservice.object.VersionExpiry;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.seal.SealCheck;
import org.martlet.storageservice.wiring.ClusterSettings;
import org.martlet.storageservice.wiring.ServiceEnvironment;
import org.martlet.storageservice.wiring.ServiceSettings;
import org.martlet.storageservice.wiring.StorageService;

/// Wires the proxy.
public final class ProxyService {
  private static final int METRICS_CONNECTIONS = 64;

  private ProxyService() {}

  /// A proxy that runs.
  ///
  /// @param tls the certificate for clients, if the port uses TLS
  public record Started(
      ProxyServerConfig config,
      ProxyServer proxy,
      Optional<ServerTls> tls,
      ControlPlane control,
      StartGate gate,
      ConsoleLink console,
      SealCheck seals) {}

  /// Starts a proxy and its port for metrics from a file, and follows changes of the file.
  public static Started start(
      Path path, StartGate gate, Cluster cluster, SharedRuntime runtime, Running running)
      throws IOException {
    LiveFiles.LiveFile<ProxyServerConfig> file =
        runtime.configuration().read(ConfigRole.PROXY_SERVER, path, ProxyServerConfig::read);
    Started started = start(file.config(), false, gate, cluster, runtime, running);
    file.onChange(ReloadedKeys.PROXY, started.proxy()::change);
    return started;
  }

  /// The same from settings that do not change.
  ///
  /// @param isTrial whether this is `martlet up`
  public static Started start(
      ProxyServerConfig config,
      boolean isTrial,
      Cluster cluster,
      SharedRuntime runtime,
      Running running)
      throws IOException {
    return start(config, isTrial, StartGate.OPEN, cluster, runtime, running);
  }

  private static Started start(
      ProxyServerConfig config,
      boolean isTrial,
      StartGate gate,
      Cluster cluster,
      SharedRuntime runtime,
      Running running)
      throws IOException {
    Optional<ServerTls> tls = runtime.certificates().open(config.tls().server());
    startMetrics(config, tls, runtime, running);
    CompletableFuture<ProxyServer> started = new CompletableFuture<>();
    ControlPlane control =
        ControlPlane.of(
            cluster,
            runtime,
            Installation.of(cluster, isTrial, config.console().builders()),
            new AccountNames(config.tempAuth().accountPrefixes()),
            (container, maxBytes) -> started.join().ownObjects(container, maxBytes));
    ConsoleLink console = new ConsoleLink();
    SealCheck seals =
        new SealCheck(
            () -> started.join().sealedEntries(),
            cluster.sealingKeys(),
            Ticker.systemTicker(),
            Thread::startVirtualThread);
    Parts parts = new Parts(control, gate, console, seals);
    ProxyServer proxy = serve(config, tls, cluster, runtime, parts, started);
    running.addPublic("proxy-server", proxy, proxy.ports());
    return new Started(
        config, proxy, tls, running.add("control plane", control), gate, console, seals);
  }

  /// The parts of a proxy that are made before it.
  private record Parts(
      ClusterFacts control, StartGate gate, ConsoleLink console, SealCheck seals) {}

  /// Starts to serve clients.
  ///
  /// @param tls the certificate for clients, if the port uses TLS
  /// @param started gets the proxy, for the parts that are made before it
  private static ProxyServer serve(
      ProxyServerConfig config,
      Optional<ServerTls> tls,
      Cluster cluster,
      SharedRuntime runtime,
      Parts parts,
      CompletableFuture<ProxyServer> started)
      throws IOException {
    TraceQueues traces = new TraceQueues(Ticker.systemTicker());
    runtime.tracePage().serve(traces);
    NodeClient proxies = NodeClient.over(runtime.client(), cluster, ClusterTracer.PATIENCE);
    ProxyServer proxy =
        ProxyServer.start(
            config,
            view(cluster, runtime),
            new ProxyEnvironment(
                runtime.loops(),
                tls,
                runtime.client(),
                runtime.clock(),
                runtime.timestamps(),
                runtime.codecs(),
                runtime.metrics().registry(),
                runtime.audit(),
                new ClusterSearch(cluster, runtime.client(), runtime.auditPage()),
                traces,
                new ClusterTracer(cluster, proxies, List.of(), Optional.of(traces)),
                parts.control(),
                ProcessAudit.hostName(),
                Version.text(),
                requests ->
                    new BackgroundShare(
                        ReplicatorConfig.DEFAULT.shareBesideClients(),
                        requests,
                        new ProcessorLoad(),
                        System::nanoTime),
                front(
                    cluster,
                    runtime,
                    () -> Optional.ofNullable(started.getNow(null)).map(ProxyServer::keyReport),
                    parts.seals()),
                parts.gate(),
                parts.console()));
    started.complete(proxy);
    runtime.layout().storedIn(proxy::ownObjects);
    Map<String, StoredJobs> jobs = new HashMap<>(proxy.jobs());
    jobs.put(ApplyJob.NAME, new ApplyJob(cluster.progress(), runtime.clock()));
    runtime.jobs().list().add(jobs, new AccountNames(config.tempAuth().accountPrefixes()));
    runtime.jobs().list().showMirrors(proxy.mirrors());
    listenAtKeptPort(config.listen(), proxy.http(), runtime);
    return proxy;
  }

  /// Opens the storage service for background work, in a process that need not have a proxy. It has
  /// the default settings: those for clients' requests do not matter here.
  static StorageService storageOfNode(
      Optional<EncryptionConfig> encryption, Cluster cluster, SharedRuntime runtime) {
    return StorageService.open(
        ServiceSettings.DEFAULT,
        encryption,
        "a storage node",
        view(cluster, runtime),
        new ServiceEnvironment(
            runtime.loops(),
            new ServiceClient(runtime.client()),
            runtime.clock(),
            runtime.timestamps(),
            runtime.codecs(),
            // A proxy in the same process has metrics of these names.
            new SimpleMeterRegistry()));
  }

  /// The cluster as proxies see it.
  private static ClusterSettings view(Cluster cluster, SharedRuntime runtime) {
    return new ClusterSettings(
        cluster.view(runtime.clock()),
        cluster.secret(),
        cluster.sealingKeys(),
        cluster.sessionKeys(),
        cluster.eventReceivers().stream().map(EventReceiver::name).collect(Collectors.toSet()),
        cluster.expiryKeepsVersions() ? VersionExpiry.HIDES : VersionExpiry.REMOVES);
  }

  /// The process is not ready before connections arrive from the kept port, because clients use
  /// that.
  private static void listenAtKeptPort(
      ListenConfig listen, HttpServer server, SharedRuntime runtime) {
    listen
        .keptPorts()
        .map(directory -> server.listenAlso(KeepPortsCommand.socket(directory, server.port())))
        .ifPresent(runtime.readiness()::add);
  }

  /// Serves the process's metrics on the configured port, if there is one. Shares it with another
  /// proxy if the clients' port is shared.
  ///
  /// @param tls as above
  private static void startMetrics(
      ProxyServerConfig config, Optional<ServerTls> tls, SharedRuntime runtime, Running running)
      throws IOException {
    MetricsConfig metrics = config.metrics();
    if (metrics.port() == 0) {
      return;
    }
    HttpServerConfig http =
        HttpServerConfig.on(metrics.host(), metrics.port())
            .withMaxConnections(METRICS_CONNECTIONS)
            .withSharedPort(config.listen().sharedPort());
    HttpServer server =
        running.add(
            "metrics",
            HttpServer.start(
                http,
                metrics.tls() ? tls : Optional.empty(),
                runtime.loops(),
                runtime
                    .operators()
                    .beforeProxy(runtime.front(runtime.metricsPage(MetricsPage::notFound))),
                ServerMeters.unseen(),
                RequestLog.NONE,
                runtime.clock()));
    listenAtKeptPort(config.listen(), server, runtime);
  }

  /// Proxies accept rings, and tell how they are, only if requests are signed.
  private static UnaryOperator<HttpHandler> front(
      Cluster cluster,
      SharedRuntime runtime,
      Supplier<Optional<KeyWatch.Report>> keys,
      SealCheck seals) {

    if (!cluster.signs()) {
      return runtime::front;
    }
    ProxyPage page =
        new ProxyPage(
            runtime.instance(),
            runtime.metrics().registry(),
            keys,
            seals::findings,
            cluster.signature(runtime.clock()),
            runtime.clock());
    return api ->
        runtime
            .operators()
            .beforeProxy(
                runtime.front(
                    runtime
                        .rings()
                        .beforeProxy(
                            runtime
                                .layout()
                                .beforeProxy(
                                    page.before(
                                        runtime
                                            .jobs()
                                            .beforeProxy(runtime.surveys().beforeProxy(api)))))));
  }
}
