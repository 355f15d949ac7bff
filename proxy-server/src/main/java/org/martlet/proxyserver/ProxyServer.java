package org.martlet.proxyserver;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.martlet.clusterclient.backend.DeviceAnswers;
import org.martlet.clusterclient.backend.PreviousRings;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.UrlForm;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.inventory.CoverageNote;
import org.martlet.jobs.inventory.OpenReports;
import org.martlet.jobs.wiring.Jobs;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.LinkAuthors;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.front.AccessLog;
import org.martlet.proxyserver.front.CatchErrors;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.Healthcheck;
import org.martlet.proxyserver.front.Pipeline;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Tracing;
import org.martlet.proxyserver.front.TransactionIds;
import org.martlet.proxyserver.minio.MinioAdminApi;
import org.martlet.proxyserver.s3.S3Api;
import org.martlet.proxyserver.s3.S3ByToken;
import org.martlet.proxyserver.s3.S3Marks;
import org.martlet.proxyserver.s3.acl.Grantees;
import org.martlet.proxyserver.s3.replication.BucketReplication;
import org.martlet.proxyserver.s3.replication.PeerRequests;
import org.martlet.proxyserver.usage.QuotaService;
import org.martlet.proxyserver.usage.UsageService;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.keystore.KeyServices;
import org.martlet.storageservice.keystore.KeyWatch;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;
import org.martlet.storageservice.seal.SealCheck;
import org.martlet.storageservice.wiring.ClusterSettings;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running proxy: the cluster's public APIs on one port, and optionally only S3 on another. This
/// class puts its parts together.
///
/// - Threads: each request has a virtual thread of its own; the limit on connections also limits
///   their number.
public final class ProxyServer implements AutoCloseable {
  /// The name of the logger for the access log.
  public static final String ACCESS_LOG = "martlet.proxy.access";

  private final List<HttpServer> ports;
  private final ExecutorService requests;
  private final List<Runnable> stops;
  private final StorageService services;
  private final Jobs jobs;
  private final HttpHandler api;
  private final AccessControl access;
  private final Consumer<ProxyServerConfig> changes;

  private ProxyServer(
      List<HttpServer> ports,
      ExecutorService requests,
      List<Runnable> stops,
      Jobs jobs,
      HttpHandler api,
      AccessControl access,
      Consumer<ProxyServerConfig> changes) {
    this.ports = List.copyOf(ports);
    this.requests = requests;
    this.stops = stops;
    this.services = jobs.service();
    this.jobs = jobs;
    this.api = api;
    this.access = access;
    this.changes = changes;
  }

  /// Starts to serve clients.
  ///
  /// @throws IOException that explains the problem with the address, e.g. that the port is in use
  public static ProxyServer start(
      ProxyServerConfig config, ClusterSettings cluster, ProxyEnvironment process)
      throws IOException {
    ExecutorService requests =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("proxy-", 0).factory());
    String name = name(config.listen(), process);
    StorageService services =
        StorageService.open(
            config.service(), config.encryption(), name, cluster, process.services());
    Jobs jobs = Jobs.over(services);
    AccessLog accessLog = accessLog(config.clientApi(), process);
    AccessControl access =
        AccessControl.of(config, cluster, services, environment(process, requests));
    countFailures(process.meters(), access.users());
    OperatorRules rules = OperatorRules.of(config, services.cache(), process.clock());
    Reloadable reloadable = new Reloadable(accessLog, rules);
    S3Api s3 = s3(config, cluster, services, access, rules, requests);
    Filter.Next swift =
        Filter.chain(
            SwiftApi.filters(config, cluster, process, reloadable, access, services, requests),
            SwiftApi.router(config, cluster, services, jobs.moves(), requests));
    var json = JsonRoutes.of(config, services, jobs, access, reloadable, requests, process);
    LongAdder clients = new LongAdder();
    Dispatcher.Apis apis =
        apis(
            config,
            process,
            accessLog,
            access,
            counted(s3, clients),
            counted(swift, clients),
            json,
            minioAdmin(config, process, access, services, rules));
    S3Marks marks = new S3Marks(config.s3().domains(), s3, services.names());
    Dispatcher shared = new Dispatcher(config, Dispatcher.Port.SHARED, apis, marks);
    Dispatcher onlyS3 = new Dispatcher(config, Dispatcher.Port.ONLY_S3, apis, marks);
    Filter byToken =
        new S3ByToken(config.s3(), s3, List.of(accessLog, new CatchErrors(), access.filter()));
    List<HttpServer> ports = new ArrayList<>();
    try {
      HttpHandler api = handler(config, process, services, requests, shared);
      HttpHandler s3Api = handler(config, process, services, requests, onlyS3);
      listen(
          config, process, api, s3Api, request -> shared.takesFromPages(request, requests), ports);
      PreviousRings previousRings =
          PreviousRings.start(
              cluster.servers().rings(), process.client(), config.backend(), cluster.timing());
      services.encryption().ifPresent(KeyServices::startWatching);
      jobs.mirrors().reports().register(process.meters());
      jobs.resume(process.backgroundShare().apply(clients::sum));
      return new ProxyServer(
          ports,
          requests,
          List.of(
              jobs::close, CoverageNote.publish(services), services::close, previousRings::close),
          jobs,
          handler(config, process, services, requests, Filter.chain(List.of(byToken), shared)),
          access,
          changed -> {
            reloadable.change(changed);
            services
                .limiter()
                .set(changed.backend().errorLimit(), changed.backend().errorInterval());
            access.change(changed, cluster.secret(), process.clock());
          });
    } catch (IOException | RuntimeException e) {
      ports.forEach(HttpServer::close);
      services.close();
      requests.close();
      throw e;
    }
  }

  private static String name(ListenConfig listen, ProxyEnvironment process) {
    String port =
        listen.port() == 0 ? UUID.randomUUID().toString() : Integer.toString(listen.port());
    return process.host() + "/" + listen.host() + ":" + port;
  }

  private static void countFailures(MeterRegistry meters, ReloadableAuth auth) {
    countFailures(meters, auth, "key", ReloadableAuth::wrongKeys);
    countFailures(meters, auth, "token", ReloadableAuth::wrongTokens);
  }

  private static void countFailures(
      MeterRegistry meters,
      ReloadableAuth auth,
      String kind,
      ToDoubleFunction<ReloadableAuth> number) {
    FunctionCounter.builder("martlet.proxy.auth.failures", auth, number)
        .description(
            "requests with a wrong user, key or signature, or with a forged or expired token")
        .tag("kind", kind)
        .register(meters);
  }

  /// Jobs make room for these requests.
  private static Filter.Next counted(Filter.Next api, LongAdder requests) {
    return request -> {
      requests.increment();
      return api.handle(request);
    };
  }

  private static Dispatcher.Apis apis(
      ProxyServerConfig config,
      ProxyEnvironment process,
      AccessLog log,
      AccessControl access,
      Filter.Next s3,
      Filter.Next swift,
      Filter.Next json,
      Filter.Next minio) {
    Filter httpsOnly = httpsOnly(config, process);
    return new Dispatcher.Apis(
        Filter.chain(List.of(log, httpsOnly), s3),
        Filter.chain(List.of(log, httpsOnly, new CatchErrors()), access.query(config.s3())),
        Filter.chain(List.of(log, httpsOnly, new CatchErrors(MinioAdminApi::error)), minio),
        swift,
        json,
        Filter.chain(List.of(new CatchErrors()), new Healthcheck()),
        process.console());
  }

  private static MinioAdminApi minioAdmin(
      ProxyServerConfig config,
      ProxyEnvironment process,
      AccessControl access,
      StorageService services,
      OperatorRules rules) {
    return new MinioAdminApi(
        access.signatures(config.s3()),
        access.administration(),
        new QuotaService(services, rules),
        new UsageService(services),
        process.cluster(),
        access.users()::countWrongKey,
        new SecureRandom());
  }

  /// Opens the port for both APIs, and the one for S3 alone if it is configured.
  ///
  /// @param isS3 whether a request passes the pages that the process puts in front of the APIs
  /// @param ports gets each server as soon as it listens, for the caller to close
  private static void listen(
      ProxyServerConfig config,
      ProxyEnvironment process,
      HttpHandler api,
      HttpHandler onlyS3,
      Function<Request, CompletableFuture<Boolean>> isS3,
      List<HttpServer> ports)
      throws IOException {
    HttpHandler withPages = process.front().apply(api);
    HttpHandler shared =
        server ->
            isS3.apply(server.request()).thenCompose(is -> (is ? api : withPages).handle(server));
    ports.add(listen(config, config.listen(), process, shared, "proxy"));
    if (config.tls().port() != 0) {
      ports.getFirst().listenAlso(config.tls().port(), process.tls().orElseThrow());
    }
    if (config.s3().port().isPresent()) {
      ListenConfig own = config.listen().withPort(config.s3().port().getAsInt());
      ports.add(listen(config, own, process, onlyS3, "s3"));
    }
  }

  /// Uses TLS if there is a certificate, unless HTTPS has a port of its own.
  private static HttpServer listen(
      ProxyServerConfig config,
      ListenConfig where,
      ProxyEnvironment process,
      HttpHandler handler,
      String name)
      throws IOException {
    return HttpServer.start(
        where.http(config.constraints()),
        config.tls().port() == 0 ? process.tls() : Optional.empty(),
        process.loops(),
        handler,
        ServerMeters.of(process.meters(), name, UrlForm.PUBLIC),
        RequestLog.NONE,
        process.clock());
  }

  /// The bound port, even if the system chose it.
  public int port() {
    return http().port();
  }

  /// The server for both APIs.
  public HttpServer http() {
    return ports.getFirst();
  }

  /// All servers of this proxy.
  public List<HttpServer> ports() {
    return ports;
  }

  /// The handler for the console's port: the public APIs, and [S3ByToken].
  public HttpHandler api() {
    return api;
  }

  /// The users who may sign in.
  public ReloadableAuth users() {
    return access.users();
  }

  /// The access keys that the cluster stores.
  public AccessKeys accessKeys() {
    return access.stored().keys();
  }

  /// Counts wrong passwords, wherever they are entered.
  public PasswordGuesses guesses() {
    return access.sessions().guesses();
  }

  /// The identity policies that bind a user; may block.
  public Attached policiesOf(Principal who) {
    return access.authorizer().attached(who);
  }

  /// Whether a user may create a bucket of some name, perhaps under conditions.
  public boolean mayCreateBuckets(Principal who, String account) {
    Effect creation = Effect.of(Action.CREATE_BUCKET, ObjectPath.container(account, "any"));
    return policiesOf(who).policies().values().stream()
            .anyMatch(one -> one.mayAllow(creation.action()))
        || access
            .authorizer()
            .decide(Optional.of(who), creation, ContainerInfo.missing(), _ -> null)
            .isAllowed();
  }

  /// The external users.
  public Federation federation() {
    return access.sessions().federation();
  }

  public Revocations revocations() {
    return access.sessions().revocations();
  }

  public LinkAuthors linkAuthors() {
    return access.sessions().authors();
  }

  /// The cluster's jobs, by their kind.
  public Map<String, StoredJobs> jobs() {
    Map<String, StoredJobs> all = new HashMap<>(jobs.listed());
    all.put(OpenReports.KIND, OpenReports.over(jobs.service()));
    return all;
  }

  public MirrorOverview.Reader mirrors() {
    return jobs.mirrors().reports();
  }

  /// How this proxy's keys are; does not block.
  public KeyWatch.Report keyReport() {
    return services.encryption().map(keys -> keys.watch().report()).orElse(KeyWatch.Report.OFF);
  }

  /// Reads the sealed entries of each kind, by its name in messages.
  public Map<String, SealCheck.Source> sealedEntries() {
    return new SealedEntries(access.stored(), services).sources();
  }

  /// A container for the cluster's own objects, beside those of its users and keys.
  ///
  /// @param maxBytes of one object
  public SmallObjects ownObjects(String container, int maxBytes) {
    return services.own().in(AccessKeys.Place.ACCOUNT, container, maxBytes);
  }

  /// Stops listening, and gives running requests the drain timeout. Then cuts them off.
  @Override
  public void close() {
    ports.forEach(HttpServer::close);
    requests.shutdownNow();

    stops.forEach(Runnable::run);
  }

  /// Applies settings that can change while the proxy serves: the access log, the error limits for
  /// devices, and the users.
  public void change(ProxyServerConfig config) {
    changes.accept(config);
  }

  private static AccessKeys.Environment environment(
      ProxyEnvironment process, ExecutorService requests) {
    return new AccessKeys.Environment(
        process.clock(), Ticker.systemTicker(), new SecureRandom(), requests);
  }

  private static S3Api s3(
      ProxyServerConfig config,
      ClusterSettings cluster,
      StorageService services,
      AccessControl access,
      OperatorRules rules,
      ExecutorService requests) {
    return new S3Api(
        config.s3(),
        config.clientApi().cors(),
        access.signatures(config.s3()),
        access.authorizer(),
        new S3Api.Services(
            services.accounts(),
            services.containersWithSources(),
            services.access(),
            services.layers(),
            services.uploads(),
            services.keys(),
            services.names(),
            services.foreignIds(),
            new BucketReplication(services.containers(), services.mirrors(), services.remotes()),
            new PeerRequests(services.receiver(), services.layers().heap().pool(64 << 20)),
            new Grantees(access::mayMeanAnybody),
            rules,
            cluster.eventReceivers(),
            access.users()::countWrongKey,
            requests),
        new S3Api.Limits(
            config.constraints().names().object(),
            Math.min(
                config.constraints().accountListingLimit(),
                config.constraints().containerListingLimit())),
        cluster.secret());
  }

  private static HttpHandler handler(
      ProxyServerConfig config,
      ProxyEnvironment process,
      StorageService services,
      ExecutorService requests,
      Filter.Next dispatcher) {
    DeviceAnswers answers = services.storage().client().answers();
    ClientApiConfig api = config.clientApi();
    TransactionIds ids =
        new TransactionIds(() -> ThreadLocalRandom.current().nextLong(), api.transactionIdSuffix());
    Filter tracing =
        new Tracing(
            process.traces(), process.host() + ":" + config.listen().port(), process.clock());
    Filter memory = RequestContext.holdingBodiesIn(services.layers().heap().pool(16 << 20));
    Filter.Next first = Filter.chain(List.of(tracing, memory), dispatcher);
    var pipeline =
        new Pipeline(ids, process.clock(), api.proxies(), process.audit(), answers, first);
    return process.gate().before(BlockingHandlers.on(requests, pipeline));
  }

  /// A port with TLS lets plain HTTP through to the paths of health checks, which can be keys.
  private static Filter httpsOnly(ProxyServerConfig config, ProxyEnvironment process) {
    ListenTlsConfig tls = config.tls();
    boolean needsTls = process.tls().isPresent() && tls.port() == 0 && !tls.server().acceptPlain();
    return (request, next) ->
        needsTls && !request.isSecure()
            ? Response.text(421, "This port takes HTTPS only.\n")
            : next.handle(request);
  }

  private static AccessLog accessLog(ClientApiConfig api, ProxyEnvironment process) {
    Logger lines = LoggerFactory.getLogger(ACCESS_LOG);
    AccessLog log =
        new AccessLog(process.clock(), line -> lines.info("{}", line), api.revealSensitivePrefix());
    log.set(api.accessLog(), api.revealSensitivePrefix());
    return log;
  }
}
