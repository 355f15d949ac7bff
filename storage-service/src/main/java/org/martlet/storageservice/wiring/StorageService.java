package org.martlet.storageservice.wiring;

import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.ClusterListings;
import org.martlet.clusterclient.backend.DeviceAnswers;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.clusterclient.backend.RepairHints;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.fragment.Delays;
import org.martlet.clusterclient.fragment.FragmentCounts;
import org.martlet.clusterclient.fragment.FragmentReader;
import org.martlet.clusterclient.fragment.FragmentTools;
import org.martlet.clusterclient.fragment.FragmentWriter;
import org.martlet.clusterclient.lease.LeasedListings;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.runtime.Sleeper;
import org.martlet.identity.OutgoingProxy;
import org.martlet.remote.connect.Connections;
import org.martlet.storageservice.AbandonedUploads;
import org.martlet.storageservice.AbsentContainers;
import org.martlet.storageservice.EarlierChoices;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.OpenObjectSearch;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.attach.Attachments;
import org.martlet.storageservice.classes.BucketStorage;
import org.martlet.storageservice.container.Accounts;
import org.martlet.storageservice.container.BucketNames;
import org.martlet.storageservice.container.CachedInfo;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.CurrentListings;
import org.martlet.storageservice.container.PolicyChanges;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.copy.Copies;
import org.martlet.storageservice.copy.ForeignIds;
import org.martlet.storageservice.copy.Imports;
import org.martlet.storageservice.copy.Pins;
import org.martlet.storageservice.copy.StoredForeignIds;
import org.martlet.storageservice.hashes.OpenedPages;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.hold.Holds;
import org.martlet.storageservice.keystore.KeyMeters;
import org.martlet.storageservice.keystore.KeyServices;
import org.martlet.storageservice.mirror.Destination;
import org.martlet.storageservice.mirror.Inflows;
import org.martlet.storageservice.mirror.MirrorGaps;
import org.martlet.storageservice.mirror.MirrorRefusals;
import org.martlet.storageservice.mirror.Mirroring;
import org.martlet.storageservice.mirror.Mirrors;
import org.martlet.storageservice.mirror.Peer;
import org.martlet.storageservice.mirror.RemotePeers;
import org.martlet.storageservice.mirror.martlet.MartletDestination;
import org.martlet.storageservice.mirror.martlet.Receiver;
import org.martlet.storageservice.mirror.martlet.ReplicaStore;
import org.martlet.storageservice.mirror.s3.S3Destination;
import org.martlet.storageservice.object.BodyPolicies;
import org.martlet.storageservice.object.Coding;
import org.martlet.storageservice.object.LostWrites;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.remote.Remotes;
import org.martlet.storageservice.scope.EncryptionConfig;
import org.martlet.storageservice.scope.ScopeKeyId;
import org.martlet.storageservice.scope.ScopeKeys;
import org.martlet.storageservice.sync.Realms;
import org.martlet.storageservice.sync.SyncDestination;
import org.martlet.storageservice.usage.CurrentUsage;
import org.martlet.storageservice.usage.OpenPartsCache;

/// The storage service of a process: the operations under every API, job and background service.
///
/// - Threads: any.
///
/// @param storage the storage servers
/// @param limiter knows which of their devices fail
/// @param hints tells devices about the changes that others missed
/// @param cache for the attributes of accounts and containers
/// @param own the objects that the cluster stores for itself
/// @param misplaced hears of bodies that are not stored where they belong
public record StorageService(
    ClusterSettings cluster,
    StorageCluster storage,
    ErrorLimiter limiter,
    RepairHints hints,
    CachedInfo cache,
    Accounts accounts,
    Containers containers,
    ObjectAccess access,
    ObjectLayers layers,
    Uploads uploads,
    OpenPartsCache openParts,
    BucketNames names,
    OwnObjects own,
    Remotes remotes,
    Realms realms,
    Attachments attachments,
    ScopeKeys keys,
    Optional<KeyServices> encryption,
    MisplacedBodies misplaced)
    implements AutoCloseable {
  /// Holds the scope keys, and the job that encrypts stored objects.
  public static final String ENCRYPTION_ACCOUNT = ".encryption";

  /// The object in which a scope key is stored.
  public static ObjectPath pathOf(ScopeKeyId id) {
    return ObjectPath.object(ENCRYPTION_ACCOUNT, KeyWiring.KEYS, id.text());
  }

  /// Sends no request yet.
  ///
  /// @param encryption empty without a master key
  /// @param name tells this process from the others that hold keys
  public static StorageService open(
      ServiceSettings config,
      Optional<EncryptionConfig> encryption,
      String name,
      ClusterSettings cluster,
      ServiceEnvironment process) {
    BackendConfig backend = config.backend();
    RepairHints hints =
        RepairHints.start(
            process.client(), cluster.servers().signature(), backend, process.meters());
    DeviceAnswers answers = new DeviceAnswers(System::nanoTime);
    KeyWiring wiring = new KeyWiring(cluster, process, backend, hints, answers);
    Optional<KeyServices> keys = encryption.map(table -> wiring.open(table, name));
    new KeyMeters(process.meters()).register(keys);
    return over(config, cluster, process, backend, hints, answers, keys);
  }

  static StorageService over(
      ServiceSettings config,
      ClusterSettings cluster,
      ServiceEnvironment process,
      BackendConfig backend,
      RepairHints hints,
      DeviceAnswers answers,
      Optional<KeyServices> encryption) {
    ErrorLimiter limiter =
        new ErrorLimiter(backend.errorLimit(), backend.errorInterval(), process.clock());
    StorageCluster storage =
        cluster
            .servers()
            .client(process.client(), backend, limiter, hints, process.clock(), answers);
    ScopeKeys keys = encryption.map(KeyServices::keys).orElse(ScopeKeys.NONE);
    MajorityPages majority = new MajorityPages(storage);
    ListingPages pages = new OpenedPages(majority, keys);
    LeasedListings leased = leased(storage, pages, cluster.timing());
    CachedInfo cache = config.cache().over(leased, cluster.timing().ticker());
    ListingServers listingServers = new CurrentListings(leased, cache);
    Accounts accounts =
        new Accounts(
            listingServers,
            cache,
            process.timestamps(),
            cluster.policies(),
            config.accountAutocreate());
    Containers plain =
        new Containers(listingServers, accounts, cache, cluster.policies(), config.accountLimits());
    // Objects read through to sources, whose records and copies are objects.
    CompletableFuture<StorageService> made = new CompletableFuture<>();
    ObjectAccess access =
        new ObjectAccess(
            cache,
            cluster.expiry(),
            (of, container) -> made.join().attachments.of(of, container),
            queue -> made.join().mirrorGaps().report(queue.toString()));
    ListingPages merged =
        Attachments.showing(
            (of, container, page) -> made.join().attachments.merged(of, container, page),
            pages,
            cache);
    OpenPartsCache openParts =
        new OpenPartsCache(leased, cache, config.cache().recheck(), cluster.timing().ticker());
    MisplacedBodies misplaced = new MisplacedBodies();
    Coding coding = coding(config.objects(), cluster, process, storage, access, misplaced::report);
    ObjectLayers layers =
        layers(config, process, storage, merged, access, keys, coding)
            .withQuotas(
                access,
                cluster.policies(),
                openParts,
                new CurrentUsage(listingServers, cluster.policies(), cluster.timing().ticker()));
    BucketNames names = names(config, cluster, layers, plain);
    LostWrites lost = new LostWrites(leased, layers.racing());
    Containers containers =
        plain.followedBy(
            config.buckets().enabled()
                ? List.of(lost, names, new AbandonedUploads(layers.objects(), plain))
                : List.of(lost));
    register(new ServiceMeters(process.meters()), limiter, storage, leased, majority, layers);
    Uploads uploads =
        Uploads.over(
            layers,
            access,
            containers,
            process.timestamps(),
            () -> ThreadLocalRandom.current().nextLong());
    OwnObjects own =
        new OwnObjects(
            layers.objects(),
            containers,
            process.clock(),
            storage,
            new AbsentContainers(containers, cluster.servers().topology()::listingsState));
    Remotes remotes = remotes(own, cluster, process);
    Copies copies =
        new Copies(
            containers,
            layers.foreign(),
            layers.objects(),
            layers.repair(),
            uploads,
            Pins.in(own.in(Pins.ACCOUNT, Pins.CONTAINER), containers),
            own.clock());
    Attachments attachments =
        new Attachments(
            remotes::source, copies, pages, config.limits().listingPage(), layers.heap());
    made.complete(
        new StorageService(
            cluster,
            storage,
            limiter,
            hints,
            cache,
            accounts,
            containers,
            access,
            layers,
            uploads,
            openParts,
            names,
            own,
            remotes,
            realms(own, cluster),
            attachments,
            keys,
            encryption,
            misplaced));
    return made.join();
  }

  /// @param work moves the stored bodies after a change
  public BucketStorage bucketStorage(PolicyChanges work) {
    return new BucketStorage(containers, cluster.policies(), layers.classes(), work);
  }

  /// The records of the buckets' imports.
  public Imports imports() {
    return new Imports(containers, holds(), attachments::mayHaveAcls);
  }

  /// What keeps the tombstones of buckets for imports and mirrors.
  public Holds holds() {
    return new Holds(containers, own.in(Hold.ACCOUNT, Hold.CONTAINER));
  }

  /// Asks for walks where the queues of mirrors have lost entries.
  public MirrorGaps mirrorGaps() {
    return new MirrorGaps(
        own.in(Mirrors.ACCOUNT, "gaps"), bucket -> containers.known(bucket).mirrors().all());
  }

  /// What mirrors cannot send.
  public MirrorRefusals mirrorRefusals() {
    return new MirrorRefusals(own.in(Mirrors.ACCOUNT, "refusals", MirrorFinding.MAX_DOCUMENT));
  }

  /// The ways to other Martlets.
  public Peer.Directory peers() {
    return new RemotePeers(remotes);
  }

  /// The records of the buckets' mirrors.
  public Mirrors mirrors() {
    return new Mirrors(
        mirroring(), own.in(Mirrors.ACCOUNT, Mirrors.CONTAINER), holds(), new SecureRandom());
  }

  /// The records of the mirrors that send to this cluster.
  public Inflows inflows() {
    return new Inflows(containers, holds());
  }

  /// Sends versions to the destinations of mirrors.
  public Mirroring mirroring() {
    Map<MirrorTarget.Kind, Destination> destinations = new EnumMap<>(MirrorTarget.Kind.class);
    destinations.put(MirrorTarget.Kind.MARTLET, new MartletDestination(receiver(), peers()));
    destinations.put(MirrorTarget.Kind.S3, new S3Destination(remotes, containers, layers));
    destinations.put(
        MirrorTarget.Kind.SWIFT,
        new SyncDestination(
            realms, remotes::transport, access, layers.foreign(), layers.objects()));
    return new Mirroring(containers, destinations);
  }

  /// Takes what the mirrors of Martlets send.
  public Receiver receiver() {
    return new Receiver(
        new ReplicaStore(
            containers,
            layers,
            uploads,
            copies().pins(),
            foreignIds(),
            own.in(EarlierChoices.ACCOUNT, EarlierChoices.CONTAINER, EarlierChoices.MAX_BYTES),
            own.clock()),
        inflows());
  }

  /// Copies objects from other stores.
  public Copies copies() {
    return attachments.copies();
  }

  /// Finds imported versions by the ids that they had at their source.
  public ForeignIds foreignIds() {
    return new StoredForeignIds(containers, layers.foreign(), copies().pins());
  }

  /// Containers as clients list them. [#containers] lists only what is stored here.
  public Containers containersWithSources() {
    return containers.showing(attachments);
  }

  @Override
  public void close() {
    encryption.ifPresent(KeyServices::close);
    hints.close();
  }

  /// Their connections end with the process's event loops.
  private static Remotes remotes(
      OwnObjects own, ClusterSettings cluster, ServiceEnvironment process) {
    return new Remotes(
        own.in(Remotes.ACCOUNT, Remotes.CONTAINER, Remotes.MAX_BYTES),
        cluster.sealing(),
        new Connections(process.loops(), Connections.TIMEOUTS, OutgoingProxy.by(System.getenv()))
            .connector(process.clock()),
        new SecureRandom());
  }

  private static Realms realms(OwnObjects own, ClusterSettings cluster) {
    return new Realms(
        own.in(Remotes.ACCOUNT, Realms.CONTAINER, Realms.MAX_BYTES),
        cluster.sealing(),
        cluster.timing().ticker(),
        new SecureRandom());
  }

  private static LeasedListings leased(
      StorageCluster storage, ListingPages pages, Sleeper sleeper) {
    return new LeasedListings(
        new ClusterListings(storage, pages),
        storage.withoutMajority(),
        storage.policies(),
        UUID.randomUUID().toString(),
        sleeper);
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
        config.limits().maxFileSize(),
        config.limits().listingPage(),
        SharedMemory.ofHeap(Runtime.getRuntime().maxMemory()),
        keys,
        coding);
  }

  private static void register(
      ServiceMeters meters,
      ErrorLimiter limiter,
      StorageCluster storage,
      LeasedListings leased,
      MajorityPages majority,
      ObjectLayers layers) {
    meters.register(limiter, storage);
    meters.register(leased);
    meters.register(majority);
    meters.register(storage.agreedReads());
    meters.register(layers.hedging(), "objects");
    meters.register(storage.listingHedging(), "listings");
  }

  private static BucketNames names(
      ServiceSettings config, ClusterSettings cluster, ObjectLayers layers, Containers plain) {
    OpenObjectSearch search =
        new OpenObjectSearch(
            layers.stored(), plain, config.cache().recheck(), cluster.timing().ticker());
    return new BucketNames(plain, search, config.buckets().uniqueNames());
  }

  private static Coding coding(
      ObjectConfig config,
      ClusterSettings cluster,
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
    ServiceMeters meters = new ServiceMeters(process.meters());
    meters.register(tools.counts());
    meters.register(hedging, "fragments");
    return new Coding(
        new BodyPolicies(cluster.policies(), access),
        new FragmentWriter(storage, tools, process.clock(), new SecureRandom()),
        new FragmentReader(storage, tools, hedging, Delays.system()),
        misplaced);
  }
}
