package org.martlet.proxyserver;

import java.util.List;
import java.util.concurrent.ExecutorService;
import org.martlet.proxyserver.front.CatchErrors;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.swift.AccountController;
import org.martlet.proxyserver.swift.Constraints;
import org.martlet.proxyserver.swift.ContainerController;
import org.martlet.proxyserver.swift.CrossDomainPolicy;
import org.martlet.proxyserver.swift.Gatekeeper;
import org.martlet.proxyserver.swift.InfoPage;
import org.martlet.proxyserver.swift.ListingAnswers;
import org.martlet.proxyserver.swift.ObjectController;
import org.martlet.proxyserver.swift.PolicyChangeController;
import org.martlet.proxyserver.swift.QuotedEtags;
import org.martlet.proxyserver.swift.RenameController;
import org.martlet.proxyserver.swift.Router;
import org.martlet.proxyserver.swift.SelectorCheck;
import org.martlet.proxyserver.swift.SwiftCors;
import org.martlet.proxyserver.swift.SyncAuthentication;
import org.martlet.proxyserver.swift.SyncReceiver;
import org.martlet.proxyserver.swift.SyncToController;
import org.martlet.proxyserver.swift.VersionController;
import org.martlet.proxyserver.swift.access.FormPost;
import org.martlet.proxyserver.swift.access.TempUrlKeys;
import org.martlet.proxyserver.swift.access.TempUrls;
import org.martlet.proxyserver.swift.bulk.ArchiveUpload;
import org.martlet.proxyserver.swift.bulk.BulkDelete;
import org.martlet.proxyserver.swift.large.LargeObjectController;
import org.martlet.proxyserver.swift.large.ManifestUpload;
import org.martlet.proxyserver.swift.rules.DomainRemap;
import org.martlet.proxyserver.swift.rules.ListEndpoints;
import org.martlet.proxyserver.swift.rules.OpenExpired;
import org.martlet.proxyserver.swift.rules.StorageClassHeader;
import org.martlet.proxyserver.swift.web.StaticWeb;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.ObjectRenames;
import org.martlet.storageservice.container.CachedInfo;
import org.martlet.storageservice.container.PolicyChanges;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.rights.ContainerAcl;
import org.martlet.storageservice.sync.SyncedWrites;
import org.martlet.storageservice.wiring.ClusterSettings;
import org.martlet.storageservice.wiring.StorageService;

/// Puts the parts of Swift's API together. Each feature is a line in [#filters] or a layer in
/// [ObjectLayers].
final class SwiftApi {
  private SwiftApi() {}

  /// The filters for a request, in this order.
  static List<Filter> filters(
      ProxyServerConfig config,
      ClusterSettings cluster,
      ProxyEnvironment process,
      Reloadable reloadable,
      AccessControl access,
      StorageService services,
      ExecutorService requests) {
    CachedInfo cache = services.cache();
    SharedMemory heap = services.layers().heap();
    ClientApiConfig api = config.clientApi();
    RulesConfig rules = config.rules();
    TempUrlKeys keys = new TempUrlKeys(cache);
    return List.of(
        reloadable.accessLog(),
        access.challenge(),
        new CatchErrors(),
        new Gatekeeper(),
        new DomainRemap(rules.domainRemap()),
        reloadable.rules().names(),
        new OpenExpired(api.allowOpenExpired()),
        new StorageClassHeader(cluster.policies()),
        new ListEndpoints(rules.endpoints(), services.storage()::placeAny, cache),
        new QuotedEtags(cache, api.quotedEtags(), process.clock()),
        new InfoPage(
            () ->
                InfoSections.of(
                    config,
                    cluster.policies(),
                    services.keys(),
                    services.realms(),
                    process.version()),
            api.exposeInfo(),
            api.adminKey().reveal(),
            process.clock()),
        new SwiftCors(cache, api.cors())::showRefusals,
        new SelectorCheck(),
        containerSync(config, reloadable, access, services),
        new TempUrls(
            config.access().tempUrl(),
            keys,
            access.sessions().authors()::isCurrent,
            process.clock()),
        new FormPost(config.access().formDigests(), keys, requests),
        new CrossDomainPolicy(api.crossDomainPolicy()),
        reloadable.rules().readOnly(),
        access.logIn(),
        access.filter(),
        new BulkDelete(config.bulk(), requests, heap),
        new ArchiveUpload(config.bulk(), requests, heap),
        reloadable.rules().names()::handleNewNames,
        reloadable.rules().rates(),
        new StaticWeb(cache, requests));
  }

  /// Requests of container sync pass only the operator's rules, and no other feature.
  private static Filter containerSync(
      ProxyServerConfig config,
      Reloadable reloadable,
      AccessControl access,
      StorageService services) {
    ObjectLayers layers = services.layers();
    OperatorRules rules = reloadable.rules();
    SyncReceiver receiver =
        new SyncReceiver(
            new SyncedWrites(
                layers.objects(), layers.foreign(), layers.repair(), services.access()),
            new ManifestUpload(layers.large(), config.largeObjects(), layers.heap())::withStored,
            config.constraints());
    return new SyncAuthentication(
        services.realms(),
        services.cache(),
        Filter.chain(
            List.of(
                rules.readOnly(), access.filter(), rules.names()::handleNewNames, rules.rates()),
            receiver));
  }

  /// The router behind the filters.
  static Router router(
      ProxyServerConfig config,
      ClusterSettings cluster,
      StorageService services,
      PolicyChanges moves,
      ExecutorService requests) {
    Constraints constraints = config.constraints();
    ObjectLayers layers = services.layers();
    ManifestUpload manifests =
        new ManifestUpload(layers.large(), config.largeObjects(), layers.heap());
    ListingAnswers listings =
        new ListingAnswers(cluster.policies(), services.openParts()::current, requests);
    return new Router(
        new AccountController(
            services.accounts(),
            listings,
            cluster.policies(),
            constraints,
            config.clientApi().allowAccountManagement()),
        new SyncToController(
            new PolicyChangeController(
                new ContainerController(
                    services.containersWithSources(),
                    listings,
                    cluster.policies(),
                    constraints,
                    ContainerAcl::clean,
                    config.versionedWrites().allowVersionedWrites(),
                    services.foreignIds()),
                services.bucketStorage(moves)),
            services.containers(),
            services.realms(),
            services.mirrors()),
        new RenameController(
            new VersionController(
                new LargeObjectController(
                    new ObjectController(
                        layers.objects(), services.access(), constraints, manifests),
                    layers.large(),
                    manifests,
                    services.access(),
                    constraints,
                    config.largeObjects(),
                    requests),
                layers.versions(),
                services.foreignIds()),
            new ObjectRenames(
                layers.stored(),
                layers.objects(),
                services.access(),
                services.containers(),
                layers.classes()),
            constraints),
        constraints,
        new SwiftCors(services.cache(), config.clientApi().cors()));
  }
}
