package org.martlet.launcher.role;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.device.Database;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.UrlForm;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.http.wire.BufferPool;
import org.martlet.common.http.wire.NetworkBuffers;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.peer.BatchHandler;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.bench.BenchPage;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.device.DevicePage;
import org.martlet.control.device.DeviceWatch;
import org.martlet.control.device.LocalDevices;
import org.martlet.control.fast.FastDrives;
import org.martlet.control.fast.SharedListings;
import org.martlet.control.recon.ReconContext;
import org.martlet.control.recon.ReconPage;
import org.martlet.control.witness.Witnesses;
import org.martlet.objectserver.outbox.ContainerNode;
import org.martlet.objectserver.outbox.DeviceLogs;
import org.martlet.objectserver.server.ObjectServer;
import org.martlet.objectserver.server.ObjectServerConfig;
import org.martlet.objectserver.server.ObjectServerEnvironment;
import org.martlet.objectserver.server.device.BufferedBodies;
import org.martlet.objectserver.server.device.ObjectRings;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.StoreEnvironment;

/// A running object server: its devices, its handler, its port.
final class ObjectService implements AutoCloseable {
  private final HttpServer http;
  private final ObjectServer server;
  private final LocalServer local;
  private final DeviceLogs logs;

  private ObjectService(HttpServer http, ObjectServer server, LocalServer local, DeviceLogs logs) {
    this.logs = logs;
    this.http = http;
    this.server = server;
    this.local = local;
  }

  /// Opens all devices at once, and starts the server. If a device cannot be opened, this is
  /// logged, requests for it get 507, and the others are served. So they are while one is slow.
  ///
  /// @param background the page about background work
  /// @param context the facts about the process
  static ObjectService start(
      ObjectServerConfig config,
      Cluster cluster,
      SharedRuntime runtime,
      BackgroundPage background,
      ReconContext context,
      OwnListings own,
      DeviceLogs logs)
      throws IOException {
    DeviceDirectories.check(config.devices());
    LocalDevices here = new LocalDevices(config.http().host(), config.http().port());
    Addressee addressee = new Addressee(here, cluster.objectServerRings());
    addressee.follow(runtime);
    Optional<ServerTls> tls = runtime.certificates().open(config.tls());
    ObjectServer server =
        new ObjectServer(
            config.requests(),
            config.outbox(),
            config.devices().rejoin(),
            knowledge(cluster, here, runtime, config.devices().rejoin()),
            new ObjectServerEnvironment(
                runtime.client(),
                config.memory().budget(config.requests().queueWait()),
                new BufferPool(runtime.loops(), config.memory().outgoing().bytes()),
                BufferedBodies.Memory.of(
                    runtime.loops(), config.memory().forLongBodies(NetworkBuffers.limit())),
                runtime.clock(),
                runtime.ticker(),
                new SecureRandom(),
                runtime.metrics().registry()),
            own);
    Witnesses witnesses = WitnessWiring.ofObjects(cluster, runtime, here);
    DeviceWatch watch =
        new DeviceWatch(
            config.devices(),
            runtime.disk(),
            cluster.id(),
            new ObjectHost(
                server.devices(),
                logs,
                config,
                cluster,
                environment(cluster, runtime, config.devices().rejoin()),
                runtime.budgets()),
            witnesses,
            new FastDrives(
                Database.INDEX,
                config.devices().fast(),
                new SharedListings(List.of()),
                runtime.disk()));
    ReconPage recon =
        new ReconPage(
            context,
            "object",
            DeviceDirectories.uses(config.devices(), watch.names(), runtime.disk()));
    DevicePage devices = new DevicePage(watch, cluster.signature(runtime.clock()));
    HttpHandler service =
        WitnessWiring.roots(server::roots, witnesses, cluster, runtime)
            .before(
                runtime.mounted(
                    new BatchHandler(
                        cluster.signature(runtime.clock()), server, System::nanoTime)));
    BenchPage bench = BenchWiring.page(config, server.devices(), cluster, runtime);
    HttpHandler pages =
        witnesses.before(background.before(devices.before(bench.before(recon.before(service)))));
    @Nullable HttpServer http = null;
    try {
      runtime.jobs().list().add(server.scrubbing());
      watch.recall();
      watch.openAll();
      http =
          HttpServer.start(
              config.http(),
              tls,
              runtime.loops(),
              runtime.metricsPage(runtime.storageFront(addressee.before(pages))),
              ServerMeters.of(runtime.metrics().registry(), "object", UrlForm.STORAGE),
              runtime.accessLog("object"),
              runtime.clock());
      watch.serve();
      new DeviceReadiness("object-server", server.devices()::anyAnswers, server.devices()::opening)
          .addTo(runtime.readiness());
      LocalServer local =
          LocalServer.of(config.http(), http.port(), watch, here).with(server.devices()::queues);
      runtime.reach(local.endpoint(), http, addressee);
      cluster.place().add(at -> here.isKnownHere(at) || at.equals(local.endpoint()));
      return new ObjectService(http, server, local, logs);
    } catch (IOException | RuntimeException e) {
      if (http != null) {
        http.close();
      }
      watch.close();
      server.close();
      throw e;
    }
  }

  private static org.martlet.objectserver.server.ObjectClusterView knowledge(
      Cluster cluster, LocalDevices local, SharedRuntime runtime, RejoinRule rejoin) {
    PathHasher hasher = cluster.hasher();
    return new org.martlet.objectserver.server.ObjectClusterView(
        hasher,
        cluster.policies(),
        cluster.signature(runtime.clock()),
        container -> containerReplicas(cluster.containerRing().current(), hasher, container),
        new LocalRings(cluster, local),
        cluster.erasureTimes(),
        SweepService.orphanCheck(cluster, runtime, rejoin.reclaimAge()));
  }

  /// The roles of the local devices, by the cluster's rings.
  private record LocalRings(Cluster cluster, LocalDevices local) implements ObjectRings {
    @Override
    public OptionalInt replica(int policy, ObjectHash hash, String device) {
      return cluster
          .policies()
          .find(policy)
          .map(found -> cluster.objectRing(found).current())
          .map(ring -> ObjectService.replica(ring, hash, device, local))
          .orElse(OptionalInt.empty());
    }

    @Override
    public List<DeviceId> primaries(int policy, ObjectHash hash) {
      return cluster.policies().find(policy).stream()
          .map(found -> cluster.objectRing(found).current())
          .flatMap(ring -> ring.primaries(ring.partition(hash)).stream())
          .map(RingDevice::id)
          .toList();
    }

    @Override
    public OptionalInt fragment(int policy, ObjectHash hash, String device) {
      return cluster
          .policies()
          .find(policy)
          .map(found -> cluster.bodyRing(found).current())
          .map(ring -> ObjectService.replica(ring, hash, device, local))
          .orElse(OptionalInt.empty());
    }

    @Override
    public DueTargets targets(int policy, int replica) {
      StoragePolicy found = cluster.policies().find(policy).orElseThrow();
      int replicas = Math.max(1, (int) cluster.objectRing(found).current().replicaCount());
      return DueTargets.shareOf(replica, replicas, cluster.containerRing().current().rows());
    }

    @Override
    public boolean isNewcomer(int policy, ObjectHash hash, String device) {
      List<Ring> earlier = earlier(policy, RingHolder::moving);
      return !earlier.isEmpty()
          && earlier.stream()
              .anyMatch(before -> ObjectService.replica(before, hash, device, local).isEmpty());
    }

    @Override
    public boolean wasPrimary(int policy, ObjectHash hash, String device) {
      return earlier(policy, RingHolder::previous).stream()
          .anyMatch(before -> ObjectService.replica(before, hash, device, local).isPresent());
    }

    @Override
    public boolean isAtRest(int policy, ObjectHash hash, int primaries) {
      return cluster
          .policies()
          .find(policy)
          .map(cluster::objectRing)
          .filter(RingHolder::hasRested)
          .map(RingHolder::current)
          .filter(ring -> ring.primaries(ring.partition(hash)).size() == primaries)
          .isPresent();
    }

    @Override
    public Duration age(int policy) {
      return cluster
          .policies()
          .find(policy)
          .map(found -> cluster.objectRing(found).age())
          .orElse(Duration.ZERO);
    }

    private List<Ring> earlier(int policy, Function<RingHolder, List<Ring>> which) {
      return cluster.policies().find(policy).map(cluster::objectRing).map(which).orElse(List.of());
    }
  }

  private static List<ContainerNode> containerReplicas(
      Ring ring, PathHasher hasher, ObjectPath container) {
    return ring.primaries(ring.partition(hasher.hash(container))).stream()
        .map(node -> new ContainerNode(new Endpoint(node.ip(), node.port()), node.device()))
        .toList();
  }

  private static OptionalInt replica(
      Ring ring, ObjectHash hash, String device, LocalDevices local) {
    List<RingDevice> primaries = ring.primaries(ring.partition(hash));
    for (int i = 0; i < primaries.size(); i++) {
      if (primaries.get(i).device().equals(device) && local.test(primaries.get(i))) {
        return OptionalInt.of(i);
      }
    }
    return OptionalInt.empty();
  }

  static StoreEnvironment environment(Cluster cluster, SharedRuntime runtime, RejoinRule rejoin) {
    return new StoreEnvironment(
        runtime.disk(),
        runtime.databases(),
        runtime.clock(),
        runtime.ticker(),
        runtime.clock()::timer,
        Thread.ofPlatform().daemon().factory(),
        new SecureRandom(),
        cluster.id(),
        cluster.digestKey().reveal(),
        rejoin);
  }

  /// The largest part power of all object rings.
  static int partPower(Cluster cluster) {
    return cluster.objectServerRings().stream()
        .mapToInt(ring -> ring.current().partPower())
        .max()
        .orElse(0);
  }

  /// The service, for the background work of this process.
  LocalServer local() {
    return local;
  }

  /// The ports of the service.
  List<HttpServer> ports() {
    return List.of(http);
  }

  /// Stops listening, finishes the accepted requests, closes the devices.
  @Override
  public void close() {
    logs.cancel();
    server.devices().cancelOpenings();
    local.devices().close();
    http.close();
    server.close();
  }
}
