package org.martlet.control.cluster;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.ClusterView;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigFiles;
import org.martlet.common.config.ConfigRole;
import org.martlet.common.config.Secret;
import org.martlet.common.config.SharedKeys;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.client.ClientTls;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Sha256;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.ring.RingInbox;
import org.martlet.common.ring.RingSeal;
import org.martlet.common.ring.RingWatcher;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.Timers;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.tls.TlsProblem;
import org.martlet.common.tls.Trust;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.Member;
import org.martlet.control.log.LogConfig;
import org.martlet.control.operator.UserMistake;
import org.martlet.storageservice.seal.SealingKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The cluster of a process: its configuration, and its rings, which can change.
public final class Cluster {
  private static final String ACCOUNT = "account";
  private static final String CONTAINER = "container";
  private static final int ID_BYTES = 16;
  private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

  /// Proxies keep previous rings until every server has noted the end of the move.
  private static final Duration WHILE_MOVING = Duration.ofMillis(250);

  private static final Duration AT_REST = Duration.ofSeconds(1);

  private final ClusterConfig config;
  private final PolicyRings rings;
  private final RingInbox inbox;
  private final ClusterSecret secret;
  private final SealingKeys sealing;
  private final SealingKeys sessionKeys;
  private final ClientTls tls;
  private final LayoutCopy layout;
  private final Path file;
  private final Platform platform;
  private final WitnessedClock clock;
  private final ProgressBoard progress = new ProgressBoard();
  private final OwnPlace place = new OwnPlace(this);

  private Cluster(
      Path file, ClusterConfig config, PolicyRings rings, ClientTls tls, Platform platform) {
    this.platform = platform;
    this.clock = new WitnessedClock(platform.timing());
    this.file = file;
    this.config = config;
    this.tls = tls;
    this.rings = rings;
    this.secret = secretOf(config.common());
    this.sealing = new SealingKeys(sealingKeys(config.common()));
    this.sessionKeys = new SealingKeys(sessionKeys(config.common()));
    this.inbox = new RingInbox(rings.byName(), ringSeal());
    this.layout = new LayoutCopy(new LayoutFile(ringDirectory()), rings, inbox, ringSeal());
  }

  /// Reads a cluster file, all its rings, and its trusted authorities.
  public static Cluster load(Path clusterFile)
      throws ConfigException, RingFileException, TlsProblem {
    return load(clusterFile, Platform.system());
  }

  public static Cluster load(Path clusterFile, Platform platform)
      throws ConfigException, RingFileException, TlsProblem {
    ClusterConfig config =
        ConfigFiles.read(ConfigRole.CLUSTER, clusterFile, ClusterConfig::read).config();
    Cluster cluster =
        new Cluster(
            clusterFile.toAbsolutePath().normalize(),
            config,
            rings(clusterFile, config, platform.timing().ticker()),
            ClientTls.of(config.tls()),
            platform);
    cluster.rings.follow(cluster.layout());
    return cluster;
  }

  private static PolicyRings rings(Path clusterFile, ClusterConfig config, Ticker ticker) {
    return new PolicyRings(
        clusterFile.toAbsolutePath().resolveSibling(config.common().ringDirectory()).normalize(),
        config,
        ticker);
  }

  /// Fetches the rings of a cluster file that are missing here or cannot be read: the first ones of
  /// a new machine. If a ring cannot be fetched, loading the cluster reports it.
  ///
  /// @param sources the places to fetch from, instead of those in the cluster file
  public static Map<String, RingPuller.Look> fetchMissingRings(Path clusterFile, List<URI> sources)
      throws ConfigException, TlsProblem {
    ClusterConfig config =
        ConfigFiles.read(ConfigRole.CLUSTER, clusterFile, ClusterConfig::read).config();
    Map<String, Path> missing = rings(clusterFile, config, Ticker.systemTicker()).files();
    missing.values().removeIf(Cluster::canBeRead);
    List<URI> urls = sources.isEmpty() ? config.common().ringSources().urls() : sources;
    return missing.isEmpty() || urls.isEmpty()
        ? Map.of()
        : RingPuller.ofFirst(
                urls,
                missing,
                ringSeal(config, secretOf(config.common())),
                ClientTls.of(config.tls()).trust().map(Trust::withPublicAuthorities))
            .look();
  }

  private static boolean canBeRead(Path ring) {
    try {
      RingFile.load(ring);
      return true;
    } catch (RingFileException e) {
      LOG.debug("{} cannot be read", ring, e);
      return false;
    }
  }

  /// Reads the cluster's id from a cluster file.
  public static String id(Path clusterFile) throws ConfigException {
    return idOf(ConfigFiles.read(ConfigRole.CLUSTER, clusterFile, ClusterConfig::read).config());
  }

  /// Starts to watch the ring files for changes. Every server does, and no command.
  @SuppressWarnings("FutureReturnValueIgnored") // checks report their own failures
  public void watch(ScheduledExecutorService scheduler) {
    rings.serve();
    forEachRing(
        (name, ring) -> {
          // The record drops a device only when its data has moved, or it is called dead.
          if (layout().isEmpty() && name.startsWith(StoragePolicy.ringName(0))) {
            try {
              ring.noticeDepartures(timing());
            } catch (RingFileException e) {
              throw new UserMistake(Failures.inWords(e), e);
            }
          }
          ring.watch(scheduler);
        });
  }

  /// Calls the listener with each ring that is there, and with each that is added later.
  public void forEachRing(BiConsumer<String, RingWatcher> listener) {
    rings.forEach(listener);
  }

  /// Checks now whether ring files have changed, and applies newer ones.
  public void checkRings() {
    rings.byName().values().forEach(RingWatcher::check);
  }

  /// Lets this process's new devices vote by themselves once its own data has moved, and stores the
  /// progress of moves. Use this only without a proxy.
  ///
  /// @param server this process's address
  public void noteArrivals(
      ScheduledExecutorService scheduler, String server, SettledRings settled) {
    rings.byName().values().forEach(ring -> ring.recallSettled(server));
    followMoves(scheduler, () -> noteArrivals(settled));
  }

  /// Regularly stores what the proxy of this process has found out about the end of a move.
  public void keepProgress(ScheduledExecutorService scheduler) {
    followMoves(scheduler, () -> rings.byName().values().forEach(RingWatcher::keepProgress));
  }

  private void followMoves(ScheduledExecutorService scheduler, Runnable look) {
    Timers.repeat(
        scheduler,
        WHILE_MOVING,
        () -> {
          look.run();
          return rings.byName().values().stream().allMatch(one -> one.holder().previous().isEmpty())
              ? AT_REST
              : WHILE_MOVING;
        });
  }

  private void noteArrivals(SettledRings settled) {
    try {
      rings.byName().forEach((name, ring) -> noteArrival(name, ring, settled));
    } catch (RuntimeException e) {
      LOG.error("cannot find out which rings have settled", e);
    }
  }

  /// Reads the previous rings first, so that one that arrives meanwhile does not count.
  static void noteArrival(String name, RingWatcher ring, SettledRings settled) {
    List<Ring> moving = ring.holder().moving();
    if (!moving.isEmpty() && settled.hasSettled(name, ring.holder().current().version())) {
      ring.holder().arrived(moving);
    }
    ring.keepProgress();
  }

  /// Receives newer rings; it also has the rings by name.
  public RingInbox inbox() {
    return inbox;
  }

  /// Seals ring files for this cluster.
  public RingSeal ringSeal() {
    return ringSeal(config, secret);
  }

  private static RingSeal ringSeal(ClusterConfig config, ClusterSecret secret) {
    return switch (config.common().backendAuth()) {
      case HMAC -> RingSeal.with(secret);
      case NONE -> RingSeal.none();
    };
  }

  /// Whether requests between servers are signed.
  public boolean signs() {
    return config.common().backendAuth() == BackendAuth.HMAC;
  }

  /// The places from which rings are fetched, and how often.
  public RingSources ringSources() {
    return config.common().ringSources();
  }

  /// The same as addresses, with the machines of the cluster's record.
  public List<URI> ringUrls() {
    return Stream.concat(
            ringSources().urls().stream(),
            members().map(member -> ringsOf(member.endpoint(), config)))
        .distinct()
        .toList();
  }

  /// The same for sources on a command line. It reads no ring.
  ///
  /// @param sources URLs, or storage servers as `HOST:PORT`
  /// @throws IllegalArgumentException if a URL is not valid
  public static List<URI> ringUrls(Path clusterFile, List<String> sources) throws ConfigException {
    ClusterConfig config =
        ConfigFiles.read(ConfigRole.CLUSTER, clusterFile, ClusterConfig::read).config();
    return sources.stream()
        .map(
            one ->
                one.contains("/")
                    ? RingSources.url(one)
                    : ringsOf(NodeClient.endpoint(one), config))
        .toList();
  }

  private static URI ringsOf(Endpoint server, ClusterConfig config) {
    return RingSources.url(
        (config.tls().betweenServers() ? "https://" : "http://") + server + "/rings");
  }

  /// The proxies, as far as the cluster's file or its record names them.
  public List<Endpoint> proxies() {
    return Stream.concat(
            separateProxies().stream(), members().flatMap(member -> member.proxy().stream()))
        .distinct()
        .toList();
  }

  /// The proxies that the cluster's file names.
  public List<Endpoint> separateProxies() {
    return config.common().proxies();
  }

  private Stream<Member> members() {
    return layout().stream().flatMap(known -> known.living().stream());
  }

  /// This machine's copy of the cluster's record; empty if the rings are made by hand.
  public Optional<Layout> layout() {
    return layout.current();
  }

  public Platform platform() {
    return platform;
  }

  public Timing timing() {
    return clock;
  }

  /// The same, for its witnesses.
  public WitnessedClock clock() {
    return clock;
  }

  public OwnPlace place() {
    return place;
  }

  public ProgressBoard progress() {
    return progress;
  }

  /// Where `cluster.toml` is, or would be.
  public Path file() {
    return file;
  }

  public LayoutCopy layoutCopy() {
    return layout;
  }

  /// The directory of the ring files.
  public Path ringDirectory() {
    return rings.directory();
  }

  public RingHolder accountRing() {
    return rings.ring(ACCOUNT);
  }

  public RingHolder containerRing() {
    return rings.ring(CONTAINER);
  }

  public RingHolder objectRing(StoragePolicy policy) {
    return rings.ring(policy.ringName());
  }

  /// The ring of the bodies that lie apart from their records: the policy's fragment ring, or its
  /// object ring if it is replicated.
  public RingHolder bodyRing(StoragePolicy policy) {
    return rings.ring(policy.bodyRingName());
  }

  /// The object rings and fragment rings of all policies.
  public List<RingHolder> objectServerRings() {
    return policies().all().stream().flatMap(p -> p.ringNames().stream()).map(rings::ring).toList();
  }

  public ErasureTimes erasureTimes() {
    return config.erasure();
  }

  /// The cluster as the clients of its storage servers see it: proxies and background services.
  public ClusterView view(InstantSource clock) {
    return new ClusterView(
        rings.forClients(),
        policies(),
        hasher(),
        signature(clock),
        reclaimAge(),
        erasureTimes(),
        place,
        timing());
  }

  /// The scheme of a fragment ring; empty for all other rings.
  public Optional<Scheme> schemeOf(String ring) {
    return policies().all().stream()
        .filter(policy -> policy.bodyRingName().equals(ring))
        .findFirst()
        .flatMap(StoragePolicy::erasure);
  }

  public StoragePolicies policies() {
    return rings.policies();
  }

  public PathHasher hasher() {
    return new PathHasher(
        config.common().hashPrefix().reveal(), config.common().hashSuffix().reveal());
  }

  public BackendSignature signature(InstantSource clock) {
    return switch (config.common().backendAuth()) {
      case HMAC -> BackendSignature.with(secret, clock);
      case NONE -> BackendSignature.none(clock);
    };
  }

  /// Distinguishes this cluster's devices from those of others. It is derived from the hash prefix
  /// and suffix, on which the content of devices depends, and which never change.
  public String id() {
    return idOf(config);
  }

  private static String idOf(ClusterConfig config) {
    MessageDigest sha256 = Sha256.digest();
    sha256.update("martlet cluster id".getBytes(StandardCharsets.US_ASCII));
    sha256.update((byte) 0);
    sha256.update(config.common().hashPrefix().reveal().getBytes(StandardCharsets.UTF_8));
    sha256.update((byte) 0);
    sha256.update(config.common().hashSuffix().reveal().getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(sha256.digest(), 0, ID_BYTES);
  }

  /// How long all servers remember deletions: the default if only their own files set it.
  public Duration reclaimAge() {
    return config.reclaimAge().orElse(RejoinRule.DEFAULT.reclaimAge());
  }

  /// The web services that can receive the events of containers.
  public List<EventReceiver> eventReceivers() {
    return config.eventReceivers();
  }

  /// Whether a new expiry only hides an object whose versions are kept.
  public boolean expiryKeepsVersions() {
    return config.common().expiryKeepsVersions();
  }

  /// The values that the files of all servers share.
  public SharedKeys sharedKeys() {
    return config.sharedKeys();
  }

  /// The content of the cluster's file at the start.
  public ClusterConfig config() {
    return config;
  }

  /// The log settings of each process.
  public LogConfig log() {
    return config.log();
  }

  /// When servers and devices count as well.
  public HealthConfig health() {
    return config.health();
  }

  /// The TLS settings for this cluster's servers, which can change.
  public ClientTls tls() {
    return tls;
  }

  /// Also signs clients' tokens.
  public ClusterSecret secret() {
    return secret;
  }

  /// Seals stored secrets.
  public SealingKeys sealingKeys() {
    return sealing;
  }

  /// Seals the session tokens that clients hold. These keys change with the secret, so that
  /// somebody who knew an earlier secret or the sealing key cannot make a token.
  public SealingKeys sessionKeys() {
    return sessionKeys;
  }

  /// The key of the digests with which replicas are compared. It never changes.
  public Secret digestKey() {
    return config.common().digestKey();
  }

  /// Applies the secrets of a changed file, and its setting for TLS between servers.
  ///
  /// @throws IllegalStateException if the digest key would change
  public void change(ClusterConfig changed) {
    ClusterConfig.Common next = changed.common();
    if (!next.digestKey().equals(digestKey())) {
      throw new IllegalStateException(
          "the cluster's secrets stay as they were, because the digest_key would change with them."
              + " Where digest_key is not set, it is the secret: set it to the cluster's first"
              + " secret");
    }
    secret.change(bytes(next.secret()), next.otherSecret().map(Cluster::bytes).orElse(null));
    sealing.change(sealingKeys(next));
    sessionKeys.change(sessionKeys(next));
    try {
      tls.change(changed.tls());
    } catch (TlsProblem e) {
      throw new IllegalStateException("[tls] stays as it was: " + e.getMessage(), e);
    }
  }

  static List<byte[]> sealingKeys(ClusterConfig.Common common) {
    return keys(common.sealingKey(), common.otherSealingKey());
  }

  private static List<byte[]> sessionKeys(ClusterConfig.Common common) {
    return keys(common.secret(), common.otherSecret());
  }

  private static List<byte[]> keys(Secret first, Optional<Secret> other) {
    return Stream.concat(Stream.of(first), other.stream()).map(Cluster::bytes).toList();
  }

  /// The same cluster for somebody who knows only one of its secrets: first with the one that
  /// signs, then with the other one if there is one.
  public List<Cluster> bySecret() {
    return Stream.concat(
            Stream.of(config.common().secret()), config.common().otherSecret().stream())
        .map(
            one ->
                new Cluster(file, config.with(config.common().withOnly(one)), rings, tls, platform))
        .toList();
  }

  private static ClusterSecret secretOf(ClusterConfig.Common common) {
    return new ClusterSecret(
        bytes(common.secret()), common.otherSecret().map(Cluster::bytes).orElse(null));
  }

  private static byte[] bytes(Secret secret) {
    return secret.reveal().getBytes(StandardCharsets.UTF_8);
  }

  /// A new client for this cluster's servers, with TLS if they use it.
  public HttpClient client(EventLoops loops, MeterRegistry meters) {
    return new NettyHttpClient(loops, HttpClientConfig.DEFAULT, tls(), meters);
  }
}
