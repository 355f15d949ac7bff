package org.martlet.proxyserver;

import com.google.common.base.Ticker;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import org.martlet.clusterclient.backend.ClusterListings;
import org.martlet.clusterclient.backend.DeviceFormats;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.fragment.Delays;
import org.martlet.clusterclient.fragment.FragmentCounts;
import org.martlet.clusterclient.fragment.FragmentReader;
import org.martlet.clusterclient.fragment.FragmentTools;
import org.martlet.clusterclient.fragment.FragmentWriter;
import org.martlet.clusterclient.lease.LeasedListings;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.jobs.Backfill;
import org.martlet.jobs.BucketMoves;
import org.martlet.storageservice.AbandonedUploads;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.OpenObjectSearch;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.classes.BucketStorage;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.CachedInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.CurrentListings;
import org.martlet.storageservice.container.Finalization;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.hashes.OpenedPages;
import org.martlet.storageservice.keystore.KeyServices;
import org.martlet.storageservice.object.BodyPolicies;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.scope.FinalizedKeys;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.usage.CurrentUsage;
import org.martlet.storageservice.usage.OpenPartsCache;

/// The services under every API.
///
/// @param cache for the attributes of accounts and containers
/// @param own the objects that the cluster stores for itself
record Services(
    CachedInfo cache,
    Accounts accounts,
    Containers containers,
    ObjectAccess access,
    ObjectLayers layers,
    Uploads uploads,
    OpenPartsCache openParts,
    BucketNames names,
    OwnObjects own,
    Backfill backfill,
    BucketMoves policyChanges,
    ScopeKeys keys,
    Optional<KeyServices> encryption,
    Set<String> eventReceivers) {
  static Services of(
      ServiceSettings config,
      ProxyClusterView cluster,
      ServiceEnvironment process,
      StorageCluster storage,
      Optional<KeyServices> encryption) {
    ScopeKeys stored = encryption.map(KeyServices::keys).orElse(ScopeKeys.NONE);
    MajorityPages majority = new MajorityPages(storage);
    ListingPages pages = new OpenedPages(majority, stored);
    LeasedListings leased = leased(storage, pages);
    CachedInfo cache = config.cache().over(leased);
    ListingServers listingServers = new CurrentListings(leased, cache);
    CompletableFuture<OwnObjects> ownLater = new CompletableFuture<>();
    BucketMoves policyChanges =
        new BucketMoves(
            most -> ownLater.join().in(BucketMoves.ACCOUNT, "jobs", most),
            cluster.policies(),
            process.clock());
    Accounts accounts =
        new Accounts(
            listingServers,
            cache,
            process.timestamps(),
            cluster.policies(),
            config.accountAutocreate());
    Containers plain =
        new Containers(listingServers, accounts, cache, cluster.policies(), config.accountLimits());
    ObjectAccess access = new ObjectAccess(cache, cluster.expiry());
    ScopeKeys keys = finalized(stored, cluster, storage, cache);
    OpenPartsCache openParts =
        new OpenPartsCache(leased, cache, config.cache().recheck(), Ticker.systemTicker());
    Coding coding =
        coding(config.objects(), cluster, process, storage, access, policyChanges::misplaced);
    ObjectLayers layers =
        layers(config, process, storage, pages, access, keys, coding)
            .withQuotas(
                access,
                cluster.policies(),
                openParts,
                new CurrentUsage(listingServers, cluster.policies(), Ticker.systemTicker()));
    BucketNames names = names(config, layers, plain);
    Containers containers =
        config.s3().enabled()
            ? plain.followedBy(List.of(names, new AbandonedUploads(layers.objects(), plain)))
            : plain;
    register(new ProxyMeters(process.meters()), storage, leased, majority, layers);
    Uploads uploads =
        Uploads.over(
            layers,
            access,
            containers,
            process.timestamps(),
            () -> ThreadLocalRandom.current().nextLong());
    OwnObjects own = new OwnObjects(layers.objects(), containers, process.clock(), storage);
    ownLater.complete(own);
    return new Services(
        cache,
        accounts,
        containers,
        access,
        layers,
        uploads,
        openParts,
        names,
        own,
        backfill(storage, cache, layers, own),
        policyChanges,
        keys,
        encryption,
        cluster.eventReceivers());
  }

  BucketStorage bucketStorage(StoragePolicies policies) {
    return new BucketStorage(containers, policies, layers.classes(), policyChanges);
  }

  /// Has a proxy take part in the jobs that rewrite stored objects.
  void resumeJobs(StorageCluster storage) {
    encryption.ifPresent(any -> backfill.resume());
    policyChanges.resume(storage, layers.mover());
  }

  void closeJobs() {
    backfill.close();
    policyChanges.close();
  }

  private static LeasedListings leased(StorageCluster storage, ListingPages pages) {
    return new LeasedListings(
        new ClusterListings(storage, pages),
        storage.withoutMajority(),
        storage.policies(),
        UUID.randomUUID().toString(),
        Thread::sleep);
  }

  private static ObjectLayers layers(
      ServiceSettings config,
      ServiceEnvironment process,
      StorageCluster storage,
      ListingPages pages,
      ObjectAccess access,
      ScopeKeys keys,
      Coding coding) {
    return ObjectLayers.over(
        storage,
        pages,
        access,
        process.timestamps(),
        config.objects(),
        config.constraints().maxFileSize(),
        config.constraints().containerListingLimit(),
        SharedMemory.ofHeap(Runtime.getRuntime().maxMemory()),
        keys,
        coding);
  }

  private static void register(
      ProxyMeters meters,
      StorageCluster storage,
      LeasedListings leased,
      MajorityPages majority,
      ObjectLayers layers) {
    meters.register(leased);
    meters.register(majority);
    meters.register(storage.agreedReads());
    meters.register(layers.hedging(), "objects");
    meters.register(storage.listingHedging(), "listings");
  }

  private static BucketNames names(ServiceSettings config, ObjectLayers layers, Containers plain) {
    OpenObjectSearch search =
        new OpenObjectSearch(
            layers.stored(), plain, config.cache().recheck(), Ticker.systemTicker());
    return new BucketNames(plain, search, config.s3().uniqueNames());
  }

  private static Backfill backfill(
      StorageCluster storage, CachedInfo cache, ObjectLayers layers, OwnObjects own) {
    return Backfill.over(
        storage,
        cache,
        layers.encrypter(),
        most -> own.in(KeyWiring.ACCOUNT, "jobs", most),
        own.clock());
  }

  private static Coding coding(
      ObjectConfig config,
      ProxyClusterView cluster,
      ServiceEnvironment process,
      StorageCluster storage,
      ObjectAccess access,
      BiConsumer<ObjectPath, Timestamp> misplaced) {
    FragmentTools tools =
        new FragmentTools(
            process.codecs(),
            process.stripes(),
            cluster.servers().erasureTimes(),
            new FragmentCounts());
    Hedging hedging = new Hedging(config.hedgeMin(), config.hedgeMax());
    ProxyMeters meters = new ProxyMeters(process.meters());
    meters.register(tools.counts());
    meters.register(hedging, "fragments");
    return new Coding(
        new BodyPolicies(cluster.policies(), access),
        new FragmentWriter(storage, tools, process.clock(), new SecureRandom()),
        new FragmentReader(storage, tools, hedging, Delays.system()),
        new Finalization(
            new DeviceFormats(cluster.servers().rings(), storage.client())::oldest,
            Ticker.systemTicker()),
        misplaced);
  }

  private static ScopeKeys finalized(
      ScopeKeys keys, ProxyClusterView cluster, StorageCluster storage, CachedInfo cache) {
    return new FinalizedKeys(
        keys,
        new DeviceFormats(cluster.servers().rings(), storage.client())::oldest,
        () -> cache.containerInfo(KeyWiring.ACCOUNT, KeyWiring.KEYS).exists(),
        Ticker.systemTicker());
  }
}
