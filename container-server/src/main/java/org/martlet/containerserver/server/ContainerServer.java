package org.martlet.containerserver.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceHost;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.SpaceGauge;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.LogUse;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.ownrows.OwnLogs;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.Roots;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.containerserver.listing.BlockUpkeep;
import org.martlet.containerserver.listing.ListingEnvironment;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.replica.PartsRecount;
import org.martlet.containerserver.listing.replica.Restoration;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.BodyCollector;
import org.martlet.containerserver.server.device.DeviceState;
import org.martlet.containerserver.server.device.ListingDevice;
import org.martlet.containerserver.server.device.ListingMemory;
import org.martlet.containerserver.server.device.ListingRings;
import org.martlet.containerserver.server.device.Standings;
import org.martlet.containerserver.server.peer.RebuildHandler;
import org.martlet.containerserver.server.peer.ReconAnswers;
import org.martlet.containerserver.server.peer.ReplicationHandler;
import org.martlet.containerserver.server.report.AccountReporter;
import org.martlet.containerserver.server.report.AccountTargets;
import org.martlet.containerserver.server.report.HttpStatSender;
import org.martlet.containerserver.server.report.LateRows;
import org.martlet.containerserver.server.usage.BucketMetrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The account and container services of one node: two handlers over the same devices.
///
/// The caller must give each handler its own port, and stop listening before [#close]. Devices come
/// and go while it runs. Until they are open, and if they cannot be opened, they answer 507.
///
/// Threads: any, but one at a time changes the device of a name; [#release] and [#close] block.
public final class ContainerServer implements DeviceHost, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerServer.class);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(7);
  private static final Duration PASS_LIMIT = Duration.ofSeconds(2);

  /// The limits for requests of replicas and services on one device. Each of them sends one request
  /// at a time.
  private static final DeviceLane.Limits BACKGROUND =
      new DeviceLane.Limits(2, 256, Duration.ofSeconds(10));

  private final ContainerServerConfig config;
  private final ListingClusterView cluster;
  private final ListingServerEnvironment machine;
  private final Map<String, ListingDevice> devices = new ConcurrentSkipListMap<>();
  private final ListingDeviceMeters meters;
  private final AccountReporter reporter;
  private final BucketMetrics buckets;
  private final OwnRows ownRows;
  private final HttpHandler containers;
  private final HttpHandler accounts;
  private final Chores chores;
  private volatile Optional<Chore> overdue = Optional.empty();

  /// One for each device: no device has two passes at a time, and one that hangs does not hold up
  /// the others.
  private final Map<String, Chore> reporting = new ConcurrentHashMap<>();

  private volatile Runnable lossListener = () -> {};

  /// Begins without devices.
  ///
  /// @param targets the accounts for the statistics of containers
  /// @param rings the listings that belong to each local device
  /// @param client sends statistics to accounts
  /// @param logs of the objects on the same devices
  public ContainerServer(
      ContainerServerConfig config,
      ListingClusterView cluster,
      ListingServerEnvironment machine,
      AccountTargets targets,
      ListingRings rings,
      HttpClient client,
      OwnLogs logs) {
    this.ownRows = new OwnRows(devices, cluster.hasher(), rings, logs);
    this.config = config;
    this.cluster = cluster;
    this.machine = machine;
    this.chores = Chores.of(machine.clock());
    this.meters = new ListingDeviceMeters(machine.meters());
    this.buckets =
        new BucketMetrics(config.bucketMetrics(), devices.values(), rings, machine.meters());
    LateRows late = new LateRows(cluster.policies(), machine.clock());
    this.reporter =
        new AccountReporter(
            targets,
            new HttpStatSender(client, cluster.signature(), config.reports().timeout()),
            config.reports(),
            late,
            machine.clock(),
            machine.ticker(),
            machine.meters());
    ListingMemory memory = new ListingMemory((int) config.requests().listings().bytes());
    BodyCollector batches =
        new BodyCollector((int) config.requests().batches().bytes(), UpdateBatch.MAX_BYTES);
    this.containers =
        handler(
            ListingKind.CONTAINER,
            rings,
            batches,
            replication(ListingKind.CONTAINER, rings, batches, memory),
            new ContainerVerbs(
                cluster.hasher(),
                rings,
                cluster.policies(),
                reporter,
                late,
                config.requests().listing(),
                new ListingAnswer(memory)));
    this.accounts =
        handler(
            ListingKind.ACCOUNT,
            rings,
            batches,
            replication(ListingKind.ACCOUNT, rings, batches, memory),
            new AccountVerbs(
                cluster.hasher(),
                cluster.policies(),
                machine.clock(),
                config.requests().listing(),
                new ListingAnswer(memory)));
  }

  /// Puts a new device in the place of an earlier one of its name, unless that is only expected.
  private ListingDevice add(String name, Path directory) {
    ListingDevice expected = devices.get(name);
    if (expected != null && expected.state() instanceof DeviceState.Opening) {
      return expected;
    }
    forget(name);
    ListingDevice device =
        new ListingDevice(
            name,
            directory,
            new ListingDevice.Lanes(
                new DeviceLane(
                    "listing-" + name,
                    config.requests().lane(),
                    machine.ticker()::read,
                    () -> new Refused(503, "The device is busy")),
                new DeviceLane(
                    "listing-background-" + name,
                    BACKGROUND,
                    machine.ticker()::read,
                    () -> new Refused(503, "The device is busy with other replicas")),
                machine.budgets().of(name)),
            machine.disk(),
            new SpaceGauge(
                machine.disk(), directory, config.requests().space(), machine.ticker()::read),
            config.requests().batchesOfOneDevice());
    meters.register(device);
    devices.put(name, device);
    return device;
  }

  private ReplicationHandler replication(
      ListingKind kind, ListingRings rings, BodyCollector bodies, ListingMemory memory) {
    return new ReplicationHandler(
        kind, rings, bodies, memory, config.devices().rejoin(), machine.clock());
  }

  private HttpHandler handler(
      ListingKind kind,
      ListingRings rings,
      BodyCollector batches,
      ReplicationHandler replication,
      Verbs verbs) {
    Verbs leasing = new LeasingVerbs(kind, verbs, cluster.hasher(), machine.ticker());
    return new ListingHandler(
        new StandingVerbs(kind, leasing, new Standings(rings), cluster.hasher()),
        replication,
        new RebuildHandler(kind, batches, this::takeBack),
        devices,
        cluster.signature(),
        batches,
        new ReconAnswers(kind, version(), devices, reporter::lastSweep));
  }

  private static String version() {
    String version = ContainerServer.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /// Starts to refuse requests that wait too long, and to measure buckets; returns at once.
  public void start() {
    buckets.start(chores);
    Duration wait = config.requests().queueWait();
    Duration commit = config.store().busyAfter();
    long tick = Math.clamp((wait.compareTo(commit) < 0 ? wait : commit).toMillis() / 4, 1, 500);
    overdue =
        Optional.of(chores.every("listing-timer", Duration.ofMillis(tick), this::refuseOverdue));
  }

  @Override
  public void expect(String name, Path directory) {
    add(name, directory);
  }

  /// Returns at once: the device opens on its own threads.
  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // the tasks log their failures by themselves
  public void open(String name, Path directory) {
    ListingDevice device = add(name, directory);
    device.lane().resume(opening(device));
    reporting.put(
        name, chores.every("account-reporter", config.reports().interval(), () -> report(device)));
  }

  @Override
  public void refuse(String name, Path directory, String reason) {
    add(name, directory).refuse(reason);
    release(name, reason);
  }

  @Override
  public Optional<String> failure(String name) {
    return Optional.ofNullable(devices.get(name)).flatMap(ListingDevice::failure);
  }

  @Override
  public boolean needsReopening(String name) {
    ListingDevice device = devices.get(name);
    return device != null
        && device.state() instanceof DeviceState.Online online
        && online.store().isCorrupt();
  }

  @Override
  public boolean awaitsSpace(String name) {
    ListingDevice device = devices.get(name);
    return device != null && device.awaitsSpace();
  }

  /// The ids of the losses for which devices wait to be rebuilt; never blocks.
  public Set<String> losses() {
    return devices.values().stream()
        .map(
            device ->
                device.state() instanceof DeviceState.Online online
                    ? online.store().loss().id()
                    : "")
        .filter(id -> !id.isEmpty())
        .collect(Collectors.toSet());
  }

  /// Ends one of them without a rebuild; blocks.
  public void endLoss(String id) {
    for (ListingDevice device : devices.values()) {
      if (device.isLost()) {
        device
            .lane()
            .call(
                () -> {
                  RebuildHandler.end(device, id, this::takeBack);
                  return true;
                })
            .join();
      }
    }
  }

  /// @param listener hears of each new one
  public void whenLost(Runnable listener) {
    lossListener = listener;
  }

  @Override
  public long changes(String name) {
    ListingDevice device = devices.get(name);
    return device != null && device.state() instanceof DeviceState.Online online
        ? online.store().writes()
        : 0;
  }

  /// Differs after every change of a listing. Empty while a device does not serve; never blocks.
  public Optional<?> state() {
    Map<ListingStore, Long> writes = new HashMap<>();
    for (ListingDevice device : devices.values()) {
      if (!(device.state() instanceof DeviceState.Online online)
          || online.store().unavailable() != null
          || device.isLost()) {
        return Optional.empty();
      }
      writes.put(online.store(), online.store().writes());
    }
    return Optional.of(writes);
  }

  @Override
  public boolean release(String name, String why) {
    Chore passes = reporting.remove(name);
    if (passes != null) {
      passes.close();
    }
    ListingDevice device = devices.get(name);
    return device == null || device.release(why, STOP_LIMIT);
  }

  @Override
  public void forget(String name) {
    devices.remove(name);
    reporter.forget(name);
    meters.remove(name);
  }

  private DeviceLane.Call<Boolean> opening(ListingDevice device) {
    return () -> {
      device.open(directory -> online(device.name(), directory));
      if (device.isLost()) {
        lossListener.run();
      }
      return true;
    };
  }

  private DeviceState.Online online(String name, Path directory) throws IOException {
    DeviceIdentity identity = DeviceIdentity.read(machine.disk(), directory, cluster.id());
    ListingEnvironment environment =
        new ListingEnvironment(
            cluster.hasher(),
            cluster.digestKey(),
            machine.clock(),
            machine.ticker(),
            machine.meters());
    ListingStore store =
        ListingStore.open(
            name, directory, machine.disk(), machine.databases(), config.store(), environment);
    DeviceState.Online online = DeviceState.Online.of(store, config.metadata());
    try {
      for (ListingKind kind : ListingKind.values()) {
        checkRejoin(directory, kind, online);
      }
      raiseFormat(identity, directory);
      takeBack(directory, store);
      ownRows.recover(name, online);
      store.beginServing();
      return online;
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
  }

  /// A disk without room for one small file must still serve reads. Its next opening raises it.
  private void raiseFormat(DeviceIdentity identity, Path directory) throws IOException {
    try {
      identity.raise(machine.disk(), directory, Database.LISTINGS);
    } catch (DiskFull e) {
      LOG.warn("{} keeps its disk format until it has space: {}", directory, e.getMessage());
    }
  }

  private void takeBack(ListingDevice device) {
    takeBack(device.directory(), device.online().store());
  }

  /// Takes lost settings from a fast drive that was given up, if that is back.
  private void takeBack(Path directory, ListingStore store) {
    try {
      Optional<Path> former =
          Database.formerListings(machine.disk(), directory)
              .map(base -> base.resolve(Database.LISTINGS.directoryName()));
      if (!store.closed().isEmpty() && former.isPresent() && machine.disk().exists(former.get())) {
        try (KeyValueStore old =
            machine.databases().open(former.get(), ListingKeys.FAMILIES, LogUse.ALWAYS)) {
          new Restoration(store).settings(old);
        }
        if (!store.awaitsSpace()) {
          machine.disk().delete(directory.resolve(Database.FORMER_PLACE));
        }
        LOG.info("{} has taken the buckets' settings back from {}", directory, former.get());
      }
    } catch (IOException | CompletionException e) {
      LOG.warn("the listings that {} has given up cannot be read", directory, e);
    }
  }

  /// @throws org.martlet.common.device.DeviceRefused if it has listings and was away for too long
  private void checkRejoin(Path directory, ListingKind kind, DeviceState.Online online)
      throws IOException {
    try {
      LastPass pass = new LastPass(machine.disk(), directory, kind.service());
      if (!online.replicas().isEmpty(kind)) {
        config.devices().rejoin().check(pass, directory, machine.clock());
      } else if (pass.read().isPresent() && !online.store().loss().isSet()) {
        // An empty device has missed nothing.
        pass.write(WitnessedClock.latest(machine.clock()));
      }
    } catch (ListingFault e) {
      throw new IOException("the listings cannot be read", e);
    }
  }

  private void refuseOverdue() {
    devices.values().forEach(ListingDevice::refuseOverdue);
  }

  private void report(ListingDevice device) {
    try {
      device.measureSpace();
      if (device.state() instanceof DeviceState.Online online) {
        online.store().mendCopy();
      }
      recount(device);
      if (!device.isLost()) {
        reporter.pass(device);
      }
      keepBlocks(device);
    } catch (RuntimeException e) {
      LOG.error("device {}: a pass of account reports failed", device.name(), e);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the next pass repeats a step that has failed
  private static void recount(ListingDevice device) {
    if (device.state() instanceof DeviceState.Online online) {
      try {
        PartsRecount.step(online.store());
      } catch (ListingFault e) {
        LOG.debug("device {}: the parts of uploads cannot be counted now", device.name(), e);
      }
    }
  }

  private static void keepBlocks(ListingDevice device) {
    if (device.state() instanceof DeviceState.Online online) {
      BlockUpkeep blocks = new BlockUpkeep(online.store());
      try {
        blocks.begin();
        blocks.step();
      } catch (ListingFault e) {
        LOG.debug("device {}: the digests of blocks cannot be made now", device.name(), e);
      }
    }
  }

  /// The listings, for an object server of this process that has the same devices.
  ///
  /// @param isHere whether an address of the container ring is this server's
  public OwnListings ownListings(Predicate<Endpoint> isHere) {
    return (server, device, row) ->
        isHere.test(server)
            ? ownRows.store(device, row)
            : OwnListings.NONE.store(server, device, row);
  }

  /// See [RootsPage.Devices#roots].
  public CompletableFuture<Roots> roots(ListingKind kind, RootQuestion question) {
    ListingDevice device = devices.get(question.device());
    if (device == null || question.kind() != RootQuestion.Kind.RECORDS) {
      throw new Refused(507, "Drive " + question.device() + " has no such digests here");
    }
    ListingReplicas replicas = device.whole().replicas();
    return device
        .background()
        .call(() -> question.answerFrom(replicas.roots(kind, question.partPower())));
  }

  /// Serves the container service's port.
  public HttpHandler containerHandler() {
    return containers;
  }

  /// Serves the account service's port.
  public HttpHandler accountHandler() {
    return accounts;
  }

  /// The names of the devices that are being opened; never blocks.
  public List<String> opening() {
    return devices.values().stream()
        .filter(device -> device.state() instanceof DeviceState.Opening)
        .map(ListingDevice::name)
        .toList();
  }

  /// Never blocks.
  public boolean anyServes() {
    return devices.values().stream()
        .anyMatch(device -> device.state() instanceof DeviceState.Online);
  }

  Collection<ListingDevice> devices() {
    return devices.values();
  }

  /// Finishes the accepted requests, then closes the databases of all devices at the same time. Due
  /// reports to accounts stay marked. A device that hangs is left open after some seconds.
  @Override
  public void close() {
    buckets.close();
    reporting.values().forEach(Chore::close);
    List<Thread> closing =
        devices.values().stream()
            .map(
                device ->
                    Thread.ofPlatform()
                        .daemon()
                        .name("stop-" + device.name())
                        .start(() -> device.close(STOP_LIMIT)))
            .toList();
    try {
      for (Thread device : closing) {
        device.join();
      }
      long until = System.nanoTime() + PASS_LIMIT.toNanos();
      for (Chore passes : reporting.values()) {
        if (!passes.join(Duration.ofNanos(until - System.nanoTime()))) {
          LOG.warn("a pass of account reports does not end");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    overdue.ifPresent(Chore::close);
  }
}
