package org.martlet.launcher.role;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.budget.DiskBudgets;
import org.martlet.common.config.Secret;
import org.martlet.common.disk.Disk;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.local.LocalClient;
import org.martlet.common.http.server.HealthPage;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.MetricsPage;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.kv.KeyValueConfig;
import org.martlet.common.kv.KeyValueEngine;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Metrics;
import org.martlet.common.runtime.Readiness;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Version;
import org.martlet.control.audit.AuditConfig;
import org.martlet.control.audit.ProcessAudit;
import org.martlet.control.audit.search.AuditPage;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ClusterAudit;
import org.martlet.control.cluster.LayoutFollowing;
import org.martlet.control.cluster.LayoutPage;
import org.martlet.control.cluster.RingMeters;
import org.martlet.control.cluster.RingPage;
import org.martlet.control.health.PeersPage;
import org.martlet.control.health.Reach;
import org.martlet.control.jobs.JobList;
import org.martlet.control.jobs.JobsPage;
import org.martlet.control.jobs.StoredPauses;
import org.martlet.control.log.LogPage;
import org.martlet.control.log.ProcessLog;
import org.martlet.control.log.StorageAccessLog;
import org.martlet.control.recon.ReconContext;
import org.martlet.control.status.SurveyPage;
import org.martlet.control.trace.TracePage;

/// The parts that all servers in one process share: event loops, the client's connections, the
/// memory of the databases, clocks, meters, and a timer for small regular work.
///
/// Closed last, after every server that uses it.
public final class SharedRuntime implements AutoCloseable {
  private static final int FILES_WAITING = 64;
  private static final int FILES_IDLE_SECONDS = 5;

  private final Timing clock;
  private final TimestampSource timestamps;
  private final Metrics metrics = new Metrics().withJvm().withVersion(Version.text());
  private final Optional<Secret> metricsToken;
  private final Disk disk;
  private final DiskBudgets budgets = new DiskBudgets();
  private final Codecs codecs = Codecs.fastest();
  private final EventLoops loops;
  private final LocalClient local;
  private final HttpClient client;
  private final KeyValueEngine databases;
  private final ExecutorService files = makeFiles();
  private final RingPage rings;
  private final LayoutPage layout;
  private final JobsPage jobs;
  private final SurveyPage surveys;
  private final LayoutFollowing following;
  private final ReconContext.Instance instance;
  private final Readiness readiness = new Readiness();
  private final HealthPage health;
  private final Reach reach;
  private final PeersPage peers;
  private final LogPage log;
  private final ProcessAudit audit;
  private final AuditPage auditPage;
  private final TracePage tracePage;
  private final OperatorAudit operators;
  private final BooleanSupplier logsAllRequests;
  private final PeerKey key;
  private final List<UnaryOperator<HttpHandler>> pages = new CopyOnWriteArrayList<>();
  private final LiveFiles configuration;
  private final Certificates certificates;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("timer").factory());

  private final Chore timeouts;
  private final List<Chore> chores = new CopyOnWriteArrayList<>();

  /// @param memory of the databases
  /// @param cluster whose rings the process sends and receives
  /// @param log the one whose levels can be set over the network
  public SharedRuntime(
      KeyValueConfig memory, Cluster cluster, ProcessLog log, AuditConfig auditing) {
    this.clock = cluster.timing();
    this.timestamps = new TimestampSource(clock);
    this.metricsToken = cluster.health().metricsToken();
    this.disk = cluster.platform().disk();
    this.instance = new ReconContext.Instance(Version.text(), UUID.randomUUID(), clock.instant());
    this.audit =
        ProcessAudit.start(
            auditing, cluster.tls().trust(), instance.id(), clock, metrics.registry());
    Optional<BackendSignature> signature =
        cluster.signs() ? Optional.of(cluster.signature(clock)) : Optional.empty();
    this.auditPage = new AuditPage(auditing, instance.id(), signature);
    this.tracePage = new TracePage(signature);
    this.operators = new OperatorAudit(audit, signature);
    ClusterAudit.start(cluster, audit);
    this.configuration = new LiveFiles(cluster.sharedKeys(), audit);
    this.logsAllRequests = log::hasAllStorageRequests;
    this.key = cluster.signature(clock);
    this.loops = EventLoops.start();
    this.local = new LocalClient(cluster.client(loops, metrics.registry()), Ticker.systemTicker());
    this.client = cluster.platform().transport().apply(local);
    this.timeouts = clock.chores().every("timeouts", Duration.ofSeconds(1), local::sweep);
    this.certificates = new Certificates(cluster.tls(), clock, metrics.registry());
    certificates.watch(timer);
    this.databases = new KeyValueEngine(memory);
    loops.measure(metrics.registry());
    Gauge.builder("martlet.database.cache", databases, KeyValueEngine::cacheBytes)
        .description("bytes in use in the cache of the databases, write buffers included")
        .baseUnit("bytes")
        .register(metrics.registry());
    RingMeters.register(cluster, metrics.registry());

    this.rings =
        new RingPage(
            cluster.inbox(), cluster.ringSeal(), cluster.signature(clock), instance.id(), files);
    this.layout = new LayoutPage(cluster, cluster.signature(clock));
    Executor waiting = Thread.ofVirtual().name("jobs")::start;
    this.jobs =
        new JobsPage(
            new JobList(
                metrics.registry(), clock, waiting, new StoredPauses(cluster.ringDirectory())),
            instance.id(),
            cluster.signature(clock),
            waiting);
    this.surveys = new SurveyPage(cluster.signature(clock), waiting);
    this.following = LayoutFollowing.start(cluster, client);
    this.health =
        new HealthPage(
            readiness,
            cluster.health().disablingFile(),
            Thread.ofPlatform().daemon().name("health")::start);
    this.reach = Reach.of(cluster, client);
    health.add("cluster", reach::whyIsolated);
    this.peers = new PeersPage(cluster, reach, cluster.signature(clock), Ticker.systemTicker());
    this.log = new LogPage(log, instance.id(), cluster.signature(clock), cluster.signs());
  }

  Ticker ticker() {
    return clock.ticker();
  }

  public Timing clock() {
    return clock;
  }

  public TimestampSource timestamps() {
    return timestamps;
  }

  public Metrics metrics() {
    return metrics;
  }

  HttpHandler metricsPage(HttpHandler behind) {
    return new MetricsPage(metrics, metricsToken, behind);
  }

  public Codecs codecs() {
    return codecs;
  }

  public Disk disk() {
    return disk;
  }

  DiskBudgets budgets() {
    return budgets;
  }

  public EventLoops loops() {
    return loops;
  }

  public HttpClient client() {
    return client;
  }

  public AuditLog audit() {
    return audit;
  }

  AuditPage auditPage() {
    return auditPage;
  }

  TracePage tracePage() {
    return tracePage;
  }

  /// Records operators' requests, in front of all pages of a port.
  OperatorAudit operators() {
    return operators;
  }

  /// The log of the requests to a storage server.
  RequestLog accessLog(String service) {
    return new StorageAccessLog("martlet." + service + ".access", logsAllRequests, clock);
  }

  /// Has the client reach a server of this process without a connection, and other processes over
  /// links.
  void reach(Endpoint address, HttpServer server, Addressee addressee) {
    server.acceptLinks(key, addressee::isOwn);
    local.reach(address, server.localDoor());
  }

  public KeyValueEngine databases() {
    return databases;
  }

  /// The files from which the process was started.
  public LiveFiles configuration() {
    return configuration;
  }

  /// The certificates and the trusted authorities for TLS.
  public Certificates certificates() {
    return certificates;
  }

  /// Whether the process should get requests.
  public Readiness readiness() {
    return readiness;
  }

  /// Serves `/ready?member`, which asks for this beside all of `/ready?cluster`.
  public void checkMember(HealthPage.Check member) {
    health.add(
        "member",
        () ->
            reach
                .whyIsolated()
                .thenCombine(
                    member.whyNot(), (isolated, own) -> isolated.isEmpty() ? own : isolated)
                .thenApply(reasons -> reasons.isEmpty() ? peers.whyLeaving() : reasons));
  }

  /// Returns a handler that answers the requests that every port knows, and passes on all others.
  HttpHandler front(HttpHandler behind) {
    return health.before(peers.before(log.before(auditPage.before(tracePage.before(behind)))));
  }

  /// Returns the [#front] of a storage port, which also audits operators' requests and refuses
  /// peers of another generation.
  HttpHandler storageFront(HttpHandler behind) {
    return operators.beforeService(ProtocolGeneration.guard(front(behind)));
  }

  /// Returns a handler that answers the requests of mounted pages, and passes on all others.
  HttpHandler mounted(HttpHandler behind) {
    HttpHandler handler = behind;
    for (UnaryOperator<HttpHandler> page : pages) {
      handler = page.apply(handler);
    }
    return handler;
  }

  /// Adds a page to the object server's port, which clients need not reach, before that opens.
  ///
  /// @param page returns a handler that answers its own requests, and passes on all others
  public void mount(UnaryOperator<HttpHandler> page) {
    pages.add(page);
  }

  /// The process's rings, in front of all its services.
  RingPage rings() {
    return rings;
  }

  /// The cluster's record, in front of all its services.
  LayoutPage layout() {
    return layout;
  }

  /// The process's part of the list of jobs and services.
  public JobsPage jobs() {
    return jobs;
  }

  /// The surveys of this process's console, for other consoles.
  SurveyPage surveys() {
    return surveys;
  }

  /// What this process tells about its log.
  LogPage log() {
    return log;
  }

  /// Identifies this process.
  ReconContext.Instance instance() {
    return instance;
  }

  /// Reads and writes small files for requests.
  public ExecutorService files() {
    return files;
  }

  /// For requests that need small files: one at a time, some may wait, and more are rejected.
  private static ExecutorService makeFiles() {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            1,
            1,
            FILES_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(FILES_WAITING),
            Thread.ofPlatform().daemon().name("files").factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  public ScheduledExecutorService timer() {
    return timer;
  }

  /// Repeats a task that may block, as long as the process serves.
  public void every(String name, Duration pause, Runnable task) {
    chores.add(clock.chores().every(name, pause, task));
  }

  @Override
  public void close() {
    following.close();
    layout.close();
    codecs.close();
    timer.shutdownNow();
    chores.forEach(Chore::abort);
    files.shutdownNow();
    audit.record(AuditEntry.change("server:Stop", ""));
    audit.close();
    auditPage.close();
    client.close();
    timeouts.close();
    loops.close();
    certificates.close();
    databases.close();
    metrics.close();
  }
}
