package org.martlet.launcher.role;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.background.AccountReaper;
import org.martlet.background.DeletedAccounts;
import org.martlet.background.Expirer;
import org.martlet.background.ExpiringSource;
import org.martlet.background.HoldLimit;
import org.martlet.background.HorizonWatch;
import org.martlet.background.HttpMisplacedSource;
import org.martlet.background.LocalDevice;
import org.martlet.background.MisplacedSource;
import org.martlet.background.NodeStorage;
import org.martlet.background.Reconciler;
import org.martlet.background.Service;
import org.martlet.background.ServiceLoops;
import org.martlet.background.ServiceStatus;
import org.martlet.background.backend.Backends;
import org.martlet.background.backend.ContainerEventNotes;
import org.martlet.background.backend.ContainerSource;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.background.backend.EventNotes;
import org.martlet.background.event.EventServices;
import org.martlet.background.event.HttpEventSource;
import org.martlet.background.event.SealedEtags;
import org.martlet.background.inventory.Inventories;
import org.martlet.background.lifecycle.AgedSource;
import org.martlet.background.lifecycle.HttpAgedSource;
import org.martlet.background.lifecycle.LifecycleExpirer;
import org.martlet.background.lifecycle.LifecycleTransitions;
import org.martlet.background.mirror.MirrorServices;
import org.martlet.background.segments.HttpClearedContainers;
import org.martlet.background.segments.PartNote;
import org.martlet.background.segments.PartRemover;
import org.martlet.background.segments.PartScans;
import org.martlet.background.segments.SegmentRemover;
import org.martlet.clusterclient.fragment.Delays;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.common.budget.Priority;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.http.Endpoint;
import org.martlet.common.job.JobStatus;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.tls.Trust;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.RingMoves;
import org.martlet.control.device.DeviceWork;
import org.martlet.control.jobs.JobList;
import org.martlet.replicator.listing.HttpListingReplica;
import org.martlet.replicator.listing.ListingExchange;
import org.martlet.replicator.run.BackgroundShare;
import org.martlet.replicator.run.FragmentWork;
import org.martlet.replicator.run.Holding;
import org.martlet.replicator.run.ObjectExchange;
import org.martlet.replicator.run.RepairSource;
import org.martlet.replicator.run.ReplicationStatus;
import org.martlet.replicator.run.Replicator;
import org.martlet.replicator.run.ReplicatorConfig;
import org.martlet.replicator.run.Space;
import org.martlet.replicator.run.SpaceExchange;
import org.martlet.replicator.run.http.HttpObjectReplica;
import org.martlet.replicator.run.http.HttpRootServers;
import org.martlet.replicator.sweep.HandoverSummary;
import org.martlet.storageservice.scope.EncryptionConfig;

/// The background work of a storage process, for the services that run in it: all of a node's, or
/// only objects, or only listings. It does everything over HTTP, with its own services as with
/// others.
final class BackgroundService implements AutoCloseable, RingMoves {
  private final Replicator replicator;
  private final ServiceLoops services;
  private final Map<Space, RingHolder> rings;
  private final PolicyWork policies;
  private final Budget budget;
  private final Budget betweenRegions;
  private final NodeStorage storage;
  private final HorizonWatch horizon;
  private final Services servers;

  private BackgroundService(
      Replicator replicator,
      ServiceLoops services,
      Wiring wiring,
      Budget budget,
      NodeStorage storage,
      Services servers) {
    this.servers = servers;
    this.replicator = replicator;
    this.services = services;
    this.rings = wiring.rings;
    this.policies = wiring.policies;
    this.horizon = wiring.horizon;
    this.budget = budget;
    this.betweenRegions = wiring.betweenRegions;
    this.storage = storage;
  }

  /// The services of this process; null for one that does not run here.
  record Services(
      @Nullable LocalServer objects,
      @Nullable LocalServer containers,
      @Nullable LocalServer accounts) {
    /// The service that has a space.
    LocalServer of(Space space) {
      LocalServer server =
          switch (space.kind()) {
            case OBJECTS, FRAGMENTS, BODIES -> objects;
            case CONTAINERS -> containers;
            case ACCOUNTS -> accounts;
          };
      return Objects.requireNonNull(server);
    }

    String address() {
      return Objects.requireNonNull(objects == null ? containers : objects).endpoint().toString();
    }
  }

  static BackgroundService start(
      BackgroundConfig config,
      Optional<EncryptionConfig> encryption,
      Services services,
      ClientRequests clients,
      Cluster cluster,
      SharedRuntime runtime) {
    ReplicatorConfig replication = config.replication();
    BackgroundShare share =
        new BackgroundShare(
            replication.shareBesideClients(),
            clients::count,
            new ProcessorLoad(),
            System::nanoTime);
    runtime.budgets().follow(replication.shareBesideClients(), share);
    Budget budget =
        new Budget(
            replication.bytesPerSecond().bytes(),
            replication.requestsPerSecond(),
            share,
            runtime.clock(),
            Thread::sleep);
    CallEnvironment wire =
        new CallEnvironment(
            runtime.client(),
            cluster.signature(runtime.clock()),
            replication.timeouts(),
            budget,
            Priority.SERVICE);
    Replicator replicator =
        new Replicator(
            replication,
            budget,
            new HttpRootServers(wire, space -> services.of(space).endpoint()),
            runtime.clock(),
            runtime.metrics().registry());
    list(new ReplicationJob(replicator, budget), services, runtime.jobs().list());
    NodeStorage storage =
        new NodeStorage(() -> ProxyService.storageOfNode(encryption, cluster, runtime), budget);
    HorizonWatch horizon =
        new HorizonWatch(
            Backends.over(cluster.view(runtime.clock()), wire, runtime.clock()),
            new HoldLimit(cluster.health().holdLimit(), storage::jobs),
            replication.reclaimPause(),
            runtime.clock());
    Wiring wiring = new Wiring(replication.reclaimAge(), cluster, wire, replicator, horizon);
    wiring.betweenRegions.set(replication.bytesBetweenRegions().bytes(), 0);
    SealedEtags etags = encryption.isPresent() ? storage::etag : (object, etag) -> Optional.empty();
    List<Service> made = wiring.services(config, services, runtime, storage, etags);
    if (services.objects() != null) {
      var sweeper = new SweepService(cluster, wire, replication.reclaimAge(), runtime.clock());
      made.add(sweeper);
      wiring.followObjects(services.objects(), sweeper, runtime.codecs());
    }
    if (services.containers() != null && services.accounts() != null) {
      wiring.followListings(services.containers(), services.accounts());
    }
    ServiceLoops.listed(made, budget::isPaused).forEach(runtime.jobs().list()::add);
    horizon.start();
    return new BackgroundService(
        replicator,
        ServiceLoops.start(made, runtime.metrics().registry(), runtime.clock()),
        wiring,
        budget,
        storage,
        services);
  }

  /// `martlet repair` does not reach a separate container server, so that has a pause of its own.
  private static void list(ReplicationJob repair, Services services, JobList jobs) {
    jobs.add(repair, JobStatus.REPLICATION + (services.objects() == null ? "-of-listings" : ""));
    jobs.add(repair::reconstruction);
  }

  /// Builds the parts of the replicator.
  private static final class Wiring {
    private final Cluster cluster;
    private final Duration reclaimAge;
    private final CallEnvironment wire;
    private final Budget betweenRegions = Budget.unlimited();
    private final HorizonWatch horizon;
    private final Replicator replicator;
    private final Map<Space, RingHolder> rings = new ConcurrentSkipListMap<>();
    private final PolicyWork policies;
    private final List<Sources<?>> sources = new ArrayList<>();

    /// The open devices of a server, as one of the background services asks them for work.
    private record Sources<S>(
        LocalServer server, Function<String, LocalDevice<S>> of, Map<String, LocalDevice<S>> open) {
      void add(String device) {
        open.put(device, of.apply(device));
      }
    }

    Wiring(
        Duration reclaimAge,
        Cluster cluster,
        CallEnvironment wire,
        Replicator replicator,
        HorizonWatch horizon) {
      this.horizon = horizon;
      this.reclaimAge = reclaimAge;
      this.cluster = cluster;
      this.policies = new PolicyWork(cluster.policies());
      this.wire = wire;
      this.replicator = replicator;
    }

    void followObjects(LocalServer server, SweepService sweeper, Codecs codecs) {
      FragmentWiring fragments = new FragmentWiring(cluster, codecs, this::peer);
      cluster.forEachRing((name, ring) -> notePolicies());
      DeviceWork work =
          sweeper.beside(
              device -> local(server, device).at(Priority.SERVICE),
              server.devices(),
              device ->
                  begin(
                      server,
                      device,
                      cluster.policies().all().stream()
                          .map(policy -> objects(policy, server, device))
                          .toList(),
                      Optional.of(RepairSource.over(local(server, device))),
                      fragments.repair(device, server.named(device), local(server, device))));
      server.devices().follow(policies.around(work));
    }

    private void notePolicies() {
      for (StoragePolicy policy : cluster.policies().all()) {
        rings.put(Space.objects(policy.index()), cluster.objectRing(policy));
        if (policy.erasure().isPresent()) {
          rings.put(new Space(Space.Kind.FRAGMENTS, policy.index()), cluster.bodyRing(policy));
        }
      }
    }

    /// Both services have the same devices.
    void followListings(LocalServer containers, LocalServer accounts) {
      rings.put(Space.CONTAINERS, cluster.containerRing());
      rings.put(Space.ACCOUNTS, cluster.accountRing());
      containers
          .devices()
          .follow(
              device ->
                  begin(
                      containers,
                      device,
                      List.of(
                          listings(Space.CONTAINERS, cluster.containerRing(), containers, device),
                          listings(Space.ACCOUNTS, cluster.accountRing(), accounts, device)),
                      Optional.empty(),
                      Optional.empty()));
    }

    private DeviceWork.Begun begin(
        LocalServer server,
        String device,
        List<Holding> holdings,
        Optional<RepairSource> repairs,
        Optional<FragmentWork.Factory> fragments) {
      List<Sources<?>> asking =
          sources.stream().filter(of -> of.server().devices().equals(server.devices())).toList();
      asking.forEach(of -> of.add(device));
      Replicator.Work work = replicator.add(device, holdings, repairs, fragments);
      return () -> {
        asking.forEach(of -> of.open().remove(device));
        return work.stop();
      };
    }

    private Holding listings(Space space, RingHolder ring, LocalServer server, String device) {
      ListingExchange exchange =
          new ListingExchange(
              new HttpListingReplica(local(server, device)),
              peer -> new HttpListingReplica(peer(peer)),
              reclaimAge);
      return holding(space, ring, server, device, exchange);
    }

    private Holding holding(
        Space space, RingHolder ring, LocalServer server, String device, SpaceExchange exchange) {
      return new Holding(
          space,
          device,
          ring::current,
          ring::previous,
          server.named(device),
          exchange,
          horizon::known);
    }

    private Holding objects(StoragePolicy policy, LocalServer server, String device) {
      int index = policy.index();
      ObjectExchange exchange =
          new ObjectExchange(
              new HttpObjectReplica(local(server, device), index),
              peer -> new HttpObjectReplica(peer(peer), index));
      return holding(Space.objects(index), cluster.objectRing(policy), server, device, exchange);
    }

    List<Service> services(
        BackgroundConfig config,
        Services services,
        SharedRuntime runtime,
        NodeStorage storage,
        SealedEtags etags) {
      Backends plain = Backends.over(cluster.view(runtime.clock()), wire, runtime.clock());
      var mirrors =
          new MirrorServices(
              plain, storage::service, runtime.metrics().registry(), runtime.clock());
      Backends backends = plain.mirrored(mirrors::queuesOf);
      Backends batching =
          Backends.batching(cluster.view(runtime.clock()), wire, runtime.clock())
              .mirrored(mirrors::queuesOf);
      EventNotes notes =
          cluster.eventReceivers().isEmpty()
              ? EventNotes.NONE
              : new ContainerEventNotes(backends, runtime.ticker(), runtime.clock());
      PartHolds holds =
          new PartHolds(backends.cluster(), cluster.erasureTimes().grace(), Delays.system());
      List<Service> made = new ArrayList<>();
      LocalServer objects = services.objects();
      if (objects != null) {
        Iterable<LocalDevice<ExpiringSource>> devices = devices(objects, ExpiringSource::over);
        made.add(new Expirer(config.expirer(), batching, notes, devices, runtime.clock()));
        Iterable<LocalDevice<DeviceQueue<PartNote>>> ended = devices(objects, PartNote::queue);
        made.add(PartRemover.over(config.segments(), backends, holds, ended, runtime.clock()));
        made.addAll(events(objects, backends, etags, runtime));
      }
      LocalServer accounts = services.accounts();
      if (accounts != null) {
        Iterable<LocalDevice<DeletedAccounts>> devices = devices(accounts, DeletedAccounts::over);
        made.add(new AccountReaper(config.reaper(), backends, devices, runtime.clock()));
      }
      LocalServer containers = services.containers();
      if (containers != null) {
        Iterable<LocalDevice<MisplacedSource>> devices =
            devices(containers, HttpMisplacedSource::new);

        made.add(
            new Reconciler(
                config.reconciler(), backends, storage::copier, devices, runtime.clock()));
        Iterable<LocalDevice<ContainerSource>> cleared =
            devices(containers, HttpClearedContainers::new);
        PartScans parts = PartScans.over(backends, holds, runtime.clock());
        made.add(
            new SegmentRemover(
                config.segments(),
                cluster.erasureTimes().keepUnreferenced(),
                backends,
                parts,
                cleared,
                device -> containers.devices().probations(device, "segments"),
                runtime.clock()));
        Iterable<LocalDevice<AgedSource>> aged = devices(containers, HttpAgedSource::new);
        made.add(
            new LifecycleExpirer(
                config.lifecycle(), batching, notes, storage::transition, aged, runtime.clock()));
        made.add(
            new LifecycleTransitions(
                config.lifecycle(), backends, storage::transition, aged, runtime.clock()));
        Iterable<LocalDevice<ContainerSource>> inventories =
            devices(
                containers, calls -> ContainerSource.having(calls, ListingAttributes.INVENTORY));
        made.add(
            new Inventories(
                config.inventory(), backends, storage::report, inventories, runtime.clock()));
      }
      made.addAll(ofMirrors(mirrors, objects));
      return made;
    }

    private List<Service> events(
        LocalServer objects, Backends backends, SealedEtags etags, SharedRuntime runtime) {
      return EventServices.of(
          cluster.eventReceivers(),
          new EventServices.Environment(
              backends,
              devices(objects, HttpEventSource::new),
              peer -> new HttpEventSource(peer(peer).at(Priority.SERVICE)),
              etags,
              cluster.tls().trust().map(Trust::withPublicAuthorities),
              runtime.clock(),
              runtime.metrics().registry()));
    }

    private List<Service> ofMirrors(MirrorServices mirrors, @Nullable LocalServer objects) {
      if (objects == null) {
        return List.of(mirrors.gapWatch(List.of()));
      }
      var queues = devices(objects, MirrorServices::queuesOn);
      return List.of(mirrors.sender(queues, this::peer), mirrors.gapWatch(queues));
    }

    private <S> Iterable<LocalDevice<S>> devices(
        LocalServer server, Function<DeviceCalls, S> source) {
      Sources<S> made =
          new Sources<>(
              server,
              device ->
                  new LocalDevice<S>(
                      device,
                      server.named(device),
                      source.apply(local(server, device).at(Priority.SERVICE))),
              new ConcurrentSkipListMap<>());
      sources.add(made);
      return made.open().values();
    }

    private DeviceCalls local(LocalServer server, String device) {
      return new DeviceCalls(wire, server.endpoint(), device, server.queues().apply(device))
          .at(Priority.REPAIR);
    }

    /// Uses the ring's addresses for replication.
    private DeviceCalls peer(RingDevice peer) {
      Endpoint endpoint = new Endpoint(peer.replicationIp(), peer.replicationPort());
      CallEnvironment way = cluster.place().isFar(peer) ? wire.over(betweenRegions) : wire;
      return new DeviceCalls(way, endpoint, peer.device()).at(Priority.REPAIR);
    }
  }

  ReplicationStatus status() {
    return replicator.status();
  }

  /// The spaces that are replicated here.
  List<Space> spaces() {
    return List.copyOf(rings.keySet());
  }

  long ringVersion(Space space) {
    RingHolder ring = rings.get(space);
    return ring == null ? 0 : ring.current().version();
  }

  List<Departure> departures(Space space) {
    RingHolder ring = rings.get(space);
    return ring == null ? List.of() : ring.awaited();
  }

  List<RingDevice> formerServers(Space space) {
    RingHolder ring = rings.get(space);
    return ring == null ? List.of() : ring.formerServers();
  }

  int previousRings(Space space) {
    RingHolder ring = rings.get(space);
    return ring == null ? 0 : ring.previous().size();
  }

  boolean mayHaveNewcomers(Space space) {
    RingHolder ring = rings.get(space);
    return ring != null && ring.mayHaveNewcomers();
  }

  /// See [ReplicationStatus#held].
  Map<String, List<Integer>> held(Space space, long version) {
    return policies.confirmed(() -> status().held(space, version)).orElse(Map.of());
  }

  /// Whether a change may end although devices here hold records.
  private boolean endsBesideHeld(Space space, long version) {
    Set<String> holders = held(space, version).keySet();
    return !holders.isEmpty()
        && previousRings(space) == 0
        && holders.stream().allMatch(device -> staysInUse(space, device));
  }

  /// The end of a change tells operators that they may remove any other device.
  private boolean staysInUse(Space space, String device) {
    RingHolder ring = rings.get(space);
    return ring != null
        && ring.current().devices().stream()
            .filter(servers.of(space).named(device))
            .anyMatch(own -> own.weight() > 0);
  }

  /// A ring whose devices all belong to other processes is always settled here.
  @Override
  public boolean hasSettled(String ring, long version) {
    return policies.confirms(
        () -> spacesOf(ring).allMatch(space -> status().isSettled(space, version)));
  }

  @Override
  public boolean isComplete(String ring, long version) {
    return policies.confirms(
        () ->
            spacesOf(ring)
                .allMatch(
                    space ->
                        status().isComplete(space, version) || endsBesideHeld(space, version)));
  }

  @Override
  public boolean holds(String ring, long version) {
    return spacesOf(ring).anyMatch(space -> !held(space, version).isEmpty());
  }

  /// The address of this process's first service.
  String address() {
    return servers.address();
  }

  private Stream<Space> spacesOf(String ring) {
    return rings.keySet().stream().filter(space -> space.toString().equals(ring));
  }

  /// Applies settings that can change while it runs: the budget.
  void change(BackgroundConfig config) {
    budget.set(
        config.replication().bytesPerSecond().bytes(), config.replication().requestsPerSecond());
    betweenRegions.set(config.replication().bytesBetweenRegions().bytes(), 0);
  }

  /// The state of all services except replication.
  List<ServiceStatus> serviceStatus() {
    return services.status();
  }

  Optional<ReplicationReport.KeptParts> keptParts() {
    return services.find(PartRemover.class).flatMap(PartRemover::kept);
  }

  /// See [PartRemover#waiting].
  long waitingPartBytes() {
    return services.find(PartRemover.class).map(PartRemover::waiting).orElse(0L);
  }

  /// Empty without an object server, or without that policy.
  Optional<HandoverSummary> handovers(int policy) {
    return services
        .find(SweepService.class)
        .flatMap(sweeper -> sweeper.handovers().summary(policy));
  }

  void passNow() {
    replicator.passNow();
    services.passNow();
  }

  /// Closes the replicator first: this ends all waiting for the budget.
  @Override
  public void close() {
    betweenRegions.stop();
    replicator.close();
    services.close();
    horizon.close();
    storage.close();
  }
}
