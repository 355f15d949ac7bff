package org.martlet.launcher.role;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.background.backend.Backends;
import org.martlet.background.rebuild.ListingRebuilder;
import org.martlet.common.device.Database;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.UrlForm;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.ownrows.OwnLogs;
import org.martlet.common.peer.BatchHandler;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.roots.RootsPage;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.containerserver.listing.DigestKey;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.ContainerServer;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.containerserver.server.ListingServerEnvironment;
import org.martlet.containerserver.server.RingListings;
import org.martlet.containerserver.server.report.RingAccountTargets;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.device.DevicePage;
import org.martlet.control.device.DeviceWatch;
import org.martlet.control.device.LocalDevices;
import org.martlet.control.fast.FastDrives;
import org.martlet.control.fast.SharedListings;
import org.martlet.control.recon.DiskUses;
import org.martlet.control.recon.ReconContext;
import org.martlet.control.recon.ReconPage;
import org.martlet.control.witness.Witnesses;

/// Running container and account services: their devices, two handlers, two ports.
final class ContainerService implements AutoCloseable {
  private final ContainerServer server;
  private final OwnListings own;
  private final HttpServer containers;
  private final HttpServer accounts;
  private final LocalServer localContainers;
  private final LocalServer localAccounts;

  private ContainerService(
      ContainerServer server,
      OwnListings own,
      HttpServer containers,
      HttpServer accounts,
      LocalServer localContainers,
      LocalServer localAccounts) {
    this.server = server;
    this.own = own;
    this.containers = containers;
    this.accounts = accounts;
    this.localContainers = localContainers;
    this.localAccounts = localAccounts;
  }

  /// The container service, for the background work of this process.
  LocalServer localContainers() {
    return localContainers;
  }

  /// The account service, for the background work of this process.
  LocalServer localAccounts() {
    return localAccounts;
  }

  /// Starts the services. Devices are opened in the background, and answer 507 until then.
  static ContainerService start(
      ContainerServerConfig config,
      Cluster cluster,
      SharedRuntime runtime,
      BackgroundPage background,
      ReconContext context,
      OwnLogs logs)
      throws IOException {
    DeviceDirectories.check(config.devices());
    LocalDevices containersHere =
        new LocalDevices(config.containers().host(), config.containers().port());
    LocalDevices accountsHere =
        new LocalDevices(config.accounts().host(), config.accounts().port());
    Optional<ServerTls> tls = runtime.certificates().open(config.tls());
    ContainerServer server = server(config, cluster, runtime, containersHere, accountsHere, logs);
    Witnesses witnesses = WitnessWiring.ofListings(cluster, runtime, containersHere);
    SharedListings shared =
        new SharedListings(
            List.of(
                new SharedListings.Served(cluster.containerRing(), containersHere),
                new SharedListings.Served(cluster.accountRing(), accountsHere)));
    FastDrives fast =
        new FastDrives(Database.LISTINGS, config.devices().fast(), shared, runtime.disk());
    DeviceWatch watch =
        new DeviceWatch(config.devices(), runtime.disk(), cluster.id(), server, witnesses, fast);
    DiskUses disks = DeviceDirectories.uses(config.devices(), watch.names(), runtime.disk());
    Function<ListingKind, RootsPage> roots =
        kind ->
            WitnessWiring.roots(asked -> server.roots(kind, asked), witnesses, cluster, runtime);
    HttpHandler ofContainers =
        new DevicePage(watch, cluster.signature(runtime.clock()))
            .before(
                new ReconPage(context, "container", disks)
                    .before(
                        roots
                            .apply(ListingKind.CONTAINER)
                            .before(
                                new BatchHandler(
                                    cluster.signature(runtime.clock()),
                                    server.containerHandler(),
                                    System::nanoTime))));
    HttpHandler ofAccounts =
        new ReconPage(context, "account", disks)
            .before(
                roots
                    .apply(ListingKind.ACCOUNT)
                    .before(
                        new BatchHandler(
                            cluster.signature(runtime.clock()),
                            server.accountHandler(),
                            System::nanoTime)));
    Addressee ofContainerRing = addressee(containersHere, cluster.containerRing(), runtime);
    Addressee ofAccountRing = addressee(accountsHere, cluster.accountRing(), runtime);
    @Nullable HttpServer containers = null;
    try {
      containers =
          listen(
              "container",
              config.containers(),
              tls,
              ofContainerRing.before(witnesses.before(background.before(ofContainers))),
              runtime);
      HttpServer accounts =
          listen(
              "account",
              config.accounts(),
              tls,
              ofAccountRing.before(witnesses.guard(background.before(ofAccounts))),
              runtime);
      server.start();
      watch.recall();
      watch.serve();
      new DeviceReadiness("container-server", server::anyServes, server::opening)
          .addTo(runtime.readiness());
      LocalServer localContainers =
          LocalServer.of(config.containers(), containers.port(), watch, containersHere);
      LocalServer localAccounts =
          LocalServer.of(config.accounts(), accounts.port(), watch, accountsHere);
      runtime.reach(localContainers.endpoint(), containers, ofContainerRing);
      runtime.reach(localAccounts.endpoint(), accounts, ofAccountRing);
      cluster.place().add(containersHere::isKnownHere);
      cluster.place().add(accountsHere::isKnownHere);
      cluster.place().addListings(server::state);
      return new ContainerService(
          server,
          server.ownListings(containersHere::isKnownHere),
          containers,
          accounts,
          localContainers,
          localAccounts);
    } catch (IOException | RuntimeException e) {
      if (containers != null) {
        containers.close();
      }
      watch.close();
      server.close();
      throw e;
    }
  }

  private static ContainerServer server(
      ContainerServerConfig config,
      Cluster cluster,
      SharedRuntime runtime,
      LocalDevices containersHere,
      LocalDevices accountsHere,
      OwnLogs logs) {
    return new ContainerServer(
        config,
        new org.martlet.containerserver.server.ListingClusterView(
            cluster.id(),
            cluster.hasher(),
            cluster.policies(),
            cluster.signature(runtime.clock()),
            new DigestKey(cluster.digestKey().reveal().getBytes(StandardCharsets.UTF_8))),
        new ListingServerEnvironment(
            runtime.disk(),
            runtime.databases(),
            runtime.clock(),
            runtime.ticker(),
            runtime.metrics().registry(),
            runtime.budgets()),
        new RingAccountTargets(
            cluster.containerRing()::current,
            cluster.accountRing()::current,
            cluster.hasher(),
            containersHere),
        new RingListings(
            cluster.containerRing(), cluster.accountRing(), containersHere, accountsHere),
        runtime.client(),
        logs);
  }

  private static Addressee addressee(LocalDevices here, RingHolder ring, SharedRuntime runtime) {
    Addressee addressee = new Addressee(here, List.of(ring));
    addressee.follow(runtime);
    return addressee;
  }

  private static HttpServer listen(
      String name,
      HttpServerConfig config,
      Optional<ServerTls> tls,
      HttpHandler handler,
      SharedRuntime runtime)
      throws IOException {
    return HttpServer.start(
        config,
        tls,
        runtime.loops(),
        runtime.metricsPage(runtime.storageFront(handler)),
        ServerMeters.of(runtime.metrics().registry(), name, UrlForm.STORAGE),
        runtime.accessLog(name),
        // Lifecycle rules take the day from the Date of these responses.
        () -> WitnessedClock.proven(runtime.clock()));
  }

  /// The listings, for an object service on the same devices.
  OwnListings own() {
    return own;
  }

  /// Begins to rebuild the listings that are lost, now or later.
  ListingRebuilder rebuilder(BackgroundConfig config, Cluster cluster, SharedRuntime runtime) {
    Timing clock = runtime.clock();
    CallEnvironment wire =
        new CallEnvironment(
            runtime.client(),
            cluster.signature(clock),
            config.replication().timeouts(),
            Budget.unlimited());
    ListingRebuilder rebuilder =
        new ListingRebuilder(
            Suppliers.memoize(() -> Backends.over(cluster.view(clock), wire, clock).cluster()),
            server::losses,
            server::endLoss,
            config.replication().reclaimAge(),
            clock);
    server.whenLost(rebuilder::wake);
    rebuilder.start();
    return rebuilder;
  }

  /// The ports of the services.
  List<HttpServer> ports() {
    return List.of(containers, accounts);
  }

  /// Stops listening, finishes the accepted requests, closes the databases.
  @Override
  public void close() {
    localContainers.devices().close();
    containers.close();
    accounts.close();
    server.close();
  }
}
