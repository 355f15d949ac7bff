package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.device.Database;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.DiskLock;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.SpaceGauge;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.FullCompaction;
import org.martlet.common.protocol.ObjectFacts;
import org.martlet.common.recon.AuditReport;
import org.martlet.common.recon.CompactionReport;
import org.martlet.common.recon.QuarantineReport;
import org.martlet.common.recon.VolumesReport;
import org.martlet.common.recon.WrittenReport;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.RecordRange;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.index.MirrorIndex;
import org.martlet.objectserver.index.ObjectIndex;
import org.martlet.objectserver.index.PolicyCounts;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.DeviceFacts;
import org.martlet.objectserver.store.DeviceStatus;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DeviceStoreConfig;
import org.martlet.objectserver.store.DeviceTimes;
import org.martlet.objectserver.store.DueMark;
import org.martlet.objectserver.store.FaultCounts;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.LeafDigest;
import org.martlet.objectserver.store.Losses;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NamedBodies;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.OpeningProgress;
import org.martlet.objectserver.store.PolicyStatistics;
import org.martlet.objectserver.store.QuarantineListener;
import org.martlet.objectserver.store.RecoveryReport;
import org.martlet.objectserver.store.Scrubber;
import org.martlet.objectserver.store.StoreEnvironment;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;
import org.martlet.objectserver.store.Tombstones;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A device whose log is its volumes.
///
/// It has threads of its own: the committer, the only one that changes objects, and one each to
/// flush the index, remove blobs, rewrite volumes and audit. Reads run on the callers' threads. The
/// lock file `object.lock` keeps other processes out.
public final class LogDeviceStore implements DeviceStore {
  private static final Logger LOG = LoggerFactory.getLogger(LogDeviceStore.class);
  static final String SERVICE = "object";
  private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

  private final DeviceStoreConfig config;
  private final DiskLock lock;
  private final DeviceIdentity identity;
  private final DeviceTimes times;
  private final CountedDisk disk;
  private final DiskBudget budget;
  private final DeviceParts parts;
  private final PassNotes passes;
  private final RecoveryReport recovery;
  private final CommitQueue queue;
  private final IndexFlusher flusher;
  private final BlobRemover remover;
  private final ObjectReads reads;
  private final Submissions submissions;
  private final Compactor compactor;
  private final FullCompactor fullCompactor;
  private final Auditor auditor;
  private final LeafRefiner refiner;
  private final Tombstones tombstones;
  private final Quarantine quarantine;
  private final StoreInspection inspection;
  private final Committer committer;
  private final Thread committerThread;
  private final DamagedRecords damaged;
  private volatile boolean closed;

  private record Named(
      DeviceIdentity identity, DeviceTimes times, CountedDisk disk, DiskBudget budget) {}

  private LogDeviceStore(
      DeviceStoreConfig config,
      StoreEnvironment environment,
      DiskLock lock,
      Named named,
      DeviceOpening.Opened opened)
      throws KeyValueFault {
    this.config = config;
    this.lock = lock;
    this.identity = named.identity();
    this.times = named.times();
    this.disk = named.disk();
    this.budget = named.budget();
    this.parts = opened.parts();
    this.passes = new PassNotes(environment.disk(), config.root(), SERVICE, parts.health());
    this.recovery = opened.report();
    this.queue = new CommitQueue(config.queue(), environment.ticker());
    String name = String.valueOf(config.root().getFileName());
    DeviceStoreConfig.Background background = config.background();
    this.flusher = new IndexFlusher("flush-" + name, parts, background.flush());
    this.remover = new BlobRemover("remove-" + name, parts.blobs(), parts.health());
    this.damaged = new DamagedRecords(parts, queue);
    this.reads = new ObjectReads(parts, new BufferPool(), damaged);
    this.submissions = new Submissions(parts, reads, queue, longInlineLimit());
    Pacer.Factory pacers = new Pacer.Factory(budget, environment.ticker(), environment.timers());
    this.compactor =
        new Compactor("compact-" + name, parts, queue, flusher, damaged, config, pacers);
    this.auditor =
        new Auditor(
            "audit-" + name,
            parts,
            damaged,
            this::removeOrphans,
            environment.clock(),
            background.audit(),
            pacers);
    this.refiner = new LeafRefiner("digests-" + name, parts, queue, flusher, config, pacers);
    this.tombstones = new IndexedTombstones(parts, queue, flusher, environment.ticker().read());
    this.quarantine =
        new Quarantine(
            "quarantine-" + name,
            environment.disk(),
            config.root().resolve(DeviceOpening.QUARANTINE),
            environment.clock(),
            background.quarantine(),
            () -> damaged.count() > 0,
            opened.gaps());
    this.inspection =
        new StoreInspection(
            new StoreInspection.Device(environment.disk(), config.root(), config.space(), identity),
            parts,
            recovery,
            this);
    this.committer = new Committer(parts, queue, flusher, remover, times, environment.ticker());
    this.fullCompactor =
        new FullCompactor(
            parts, queue, committer, compactor, remover, quarantine, environment.threads());
    this.committerThread = environment.threads().newThread(committer);
    this.committerThread.setName("commit-" + name);
  }

  /// Opens a device that has an identity ([DeviceIdentity#create]), and raises it to the newest
  /// format. It fails with [DeviceRefused] if the device may not be opened here and now, and
  /// otherwise if the disk or the index fails.
  public static LogDeviceStore open(DeviceStoreConfig config, StoreEnvironment given)
      throws IOException {
    return open(config, given, new OpeningProgress(), DiskBudget.unshared());
  }

  /// The same for a disk that others in this process use, too; it tells how far it is.
  public static LogDeviceStore open(
      DeviceStoreConfig config, StoreEnvironment given, OpeningProgress progress, DiskBudget budget)
      throws IOException {
    FaultCounts faults = new FaultCounts();
    DeviceTimes times = new DeviceTimes();
    CountedDisk disk = new CountedDisk(given.disk(), faults, times, given.ticker());
    StoreEnvironment environment = given.on(disk);
    DeviceIdentity found = DeviceIdentity.read(disk, config.root(), environment.clusterId());
    DiskLock lock = ClosedDevice.lock(config, environment);
    try {
      SpaceGauge space =
          new SpaceGauge(
              environment.disk(), config.root(), config.space(), environment.ticker()::read);
      Database.INDEX.place(environment.disk(), config.root()).ifPresent(space::alsoWatch);
      DamagedIndexMark damagedIndex = new DamagedIndexMark(environment.disk(), config.root());
      DeviceHealth health =
          new DeviceHealth(
              config.root().toString(),
              environment.ticker(),
              config.queue().syncLimit(),
              space,
              damagedIndex,
              faults);
      DeviceIdentity identity = raise(found, disk, config.root(), health);
      DeviceOpening.Opened opened =
          new DeviceOpening(config, environment, identity.device(), damagedIndex, progress, health)
              .open();
      LogDeviceStore store =
          new LogDeviceStore(
              config, environment, lock, new Named(identity, times, disk, budget), opened);
      store.passes.load();
      store.quarantine.load();
      store.start(environment.threads(), opened.findings(), opened.gaps());
      return store;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /// A disk that has no room for the new format only serves reads, like one that has none for its
  /// index. It is opened again when it has space.
  private static DeviceIdentity raise(
      DeviceIdentity found, Disk disk, Path root, DeviceHealth health) throws IOException {
    try {
      return found.raise(disk, root, Database.INDEX);
    } catch (DiskFull e) {
      LOG.warn("{} only serves reads until it has space: {}", root, e.getMessage());
      health.indexIsScratch();
      return found;
    }
  }

  private void start(ThreadFactory threads, ReplayFindings findings, LogGaps gaps) {
    committerThread.start();
    if (findings.settle(this, reads) && !parts.health().isIndexScratch()) {
      gaps.forgetFilled();
    }
    compactor.keep(gaps.filled());
    loops().forEach(loop -> loop.start(threads));
    LOG.info("{} is open: {}", config.root(), recovery);
  }

  private List<BackgroundLoop> loops() {
    return List.of(
        flusher.loop(),
        remover.loop(),
        compactor.loop(),
        auditor.loop(),
        refiner.loop(),
        quarantine.loop());
  }

  /// What happened when the device was opened.
  public RecoveryReport recovery() {
    return recovery;
  }

  @Override
  public UUID deviceUuid() {
    return identity.device();
  }

  @Override
  public int format() {
    return identity.formatVersion();
  }

  @Override
  public DeviceStatus status() {
    return parts.health().status();
  }

  @Override
  public DeviceStatus lastStatus() {
    return parts.health().lastStatus();
  }

  @Override
  public boolean awaitsSpace() {
    return parts.health().awaitsSpace();
  }

  @Override
  public FaultCounts faults() {
    return parts.health().faults();
  }

  @Override
  public DeviceTimes times() {
    return times;
  }

  @Override
  public Optional<DiskSpace> lastSpace() {
    return parts.health().lastSpace();
  }

  @Override
  public long reserveBytes() {
    return parts.health().reserveBytes();
  }

  @Override
  public void whenQuarantined(QuarantineListener listener) {
    damaged.tell(listener);
  }

  @Override
  public Optional<MutationOutcome.Refusal> refusal(SpaceUse use, long bodyBytes) {
    return Optional.ofNullable(parts.health().refusal(use, bodyBytes));
  }

  @Override
  public Optional<IndexedObject> lookup(ObjectKey key) throws StoreFault {
    IndexEntry entry = reads.entry(key);
    ObjectClocks clocks = entry == null ? null : entry.clocks();
    return entry == null || clocks == null
        ? Optional.empty()
        : Optional.of(new IndexedObject(key, clocks, entry.sequence(), entry.due() != 0));
  }

  @Override
  public Optional<ObjectClocks> peek(ObjectKey own) {
    try {
      return parts.index().peek(own).map(IndexEntry::clocks);
    } catch (KeyValueFault reportedByLookup) {
      return Optional.empty();
    }
  }

  @Override
  public boolean mayHaveFence(ObjectKey name) {
    return parts.index().fences().mayContain(name);
  }

  @Override
  public boolean isQuarantined(ObjectKey key) throws StoreFault {
    return reads.isQuarantined(key);
  }

  @Override
  public ObjectKey current(ObjectKey own) throws StoreFault {
    return query(index -> index.current(own));
  }

  @Override
  public boolean hasVersions(ObjectKey own) throws StoreFault {
    return query(index -> index.hasVersions(own));
  }

  @Override
  public List<IndexedObject> queue(long after, int limit) throws StoreFault {
    return query(index -> index.queued(after, limit)).stream()
        .flatMap(found -> indexed(found).stream())
        .toList();
  }

  @Override
  public Tombstones tombstones() {
    return tombstones;
  }

  @Override
  public Optional<Instant> lastScan(int policy) {
    return passes.lastScan(policy);
  }

  @Override
  public void scanned(int policy, Instant moment) throws StoreFault {
    passes.scanned(policy, moment);
  }

  @Override
  public NamedBodies bodies() {
    return new IndexedBodies(parts, reads, disk, config.root());
  }

  @Override
  public Optional<StoredObject> read(ObjectKey key) throws StoreFault {
    return reads.read(key);
  }

  @Override
  public Optional<OpenObject> open(ObjectKey key) throws StoreFault {
    return reads.open(key);
  }

  @Override
  public Optional<OpenObject> openWhole(ObjectKey key) throws StoreFault {
    return reads.openWhole(key);
  }

  @Override
  public Optional<OpenBody> openBody(ObjectKey key) throws StoreFault {
    return reads.openBody(key);
  }

  @Override
  public CompletableFuture<MutationOutcome> submit(Mutation mutation, SpaceUse atLeast) {
    return submissions.submit(mutation, atLeast);
  }

  @Override
  public void refuseOverdue() {
    queue.refuseOverdue();
    parts.health().announce();
  }

  @Override
  public DiskKind kind() {
    return config.kind();
  }

  @Override
  public int queued() {
    return queue.depth();
  }

  @Override
  public Losses losses() {
    return damaged;
  }

  private int removeOrphans(List<Long> blobs) {
    CompletableFuture<Integer> answer = new CompletableFuture<>();
    return queue.add(new Request.Sweep(blobs, answer)) == null ? answer.join() : 0;
  }

  @Override
  public int inlineLimit() {
    return Math.toIntExact(config.inlineLimit().bytes());
  }

  @Override
  public int longInlineLimit() {
    return config.longInlineLimit();
  }

  /// A file frees its space without compaction, for which a nearly full disk has little room.
  @Override
  public boolean wantsLongBodies() {
    return config.kind() == DiskKind.HDD && !compactor.isSpaceShort();
  }

  @Override
  public BlobWriter newBlob(SpaceUse use) throws StoreFault {
    return BlobUpload.begin(parts, use);
  }

  @Override
  public List<DueMark> dueMarks(Optional<DueMark> after, int limit) throws StoreFault {
    ObjectIndex.Due from =
        after.map(m -> new ObjectIndex.Due(m.sequence(), m.key(), m.target())).orElse(null);
    return query(index -> index.due(from, limit)).stream()
        .map(due -> new DueMark(due.key(), due.target(), due.sequence()))
        .toList();
  }

  @Override
  public CompletableFuture<Boolean> clear(List<DueMark> marks) {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    if (parts.health().isOver() || queue.add(new Request.Clear(marks, answer)) != null) {
      answer.complete(false);
    }
    return answer;
  }

  @Override
  public List<Expiring> expiring(long until, Optional<Expiring> after, int limit)
      throws StoreFault {
    ObjectIndex.Expiring from =
        after.map(e -> new ObjectIndex.Expiring(e.deleteAt(), e.key())).orElse(null);
    return query(index -> index.expiring(until, from, limit)).stream()
        .map(found -> new Expiring(found.deleteAt(), found.key()))
        .toList();
  }

  @Override
  public Digest partitionDigest(int policy, int partPower, PartitionId partition)
      throws StoreFault {
    return query(index -> index.leaves(policy, partPower, partition, partPower)).values().stream()
        .reduce(Digest.ZERO, Digest::xor);
  }

  @Override
  public SortedMap<Integer, Digest> partitionDigests(int policy, int partPower) throws StoreFault {
    if (refiner.isAwaited(partPower)) {
      throw new StoreFault(
          "digests for a part power of " + partPower + " are in the making",
          new MutationOutcome.Busy());
    }
    return query(index -> index.roots(policy, partPower));
  }

  @Override
  public int leafBits() {
    return parts.index().leafBits();
  }

  @Override
  public List<LeafDigest> leafDigests(int policy, int partPower, PartitionId partition, int bits)
      throws StoreFault {
    if (bits < partPower || bits > 31) {
      throw new IllegalArgumentException("bits are not in " + partPower + "..31: " + bits);
    }
    return query(index -> index.leaves(policy, partPower, partition, bits)).entrySet().stream()
        .map(leaf -> new LeafDigest(leaf.getKey(), leaf.getValue()))
        .toList();
  }

  @Override
  public List<IndexedObject> list(int policy, ObjectHash from, ObjectHash to, int limit)
      throws StoreFault {
    return query(index -> index.list(policy, from, to, limit)).stream()
        .flatMap(found -> indexed(found).stream())
        .toList();
  }

  @Override
  public IndexPage scan(
      int policy,
      RecordRange range,
      int limit,
      Predicate<ObjectClocks> filter,
      BooleanSupplier isOver)
      throws StoreFault {
    ObjectIndex.Page page =
        query(
            index ->
                index.scan(
                    policy,
                    range,
                    limit,
                    entry -> entry.clocks() != null && filter.test(entry.clocks()),
                    isOver));
    List<IndexedObject> found =
        page.entries().stream().flatMap(entry -> indexed(entry).stream()).toList();
    return new IndexPage(found, Optional.ofNullable(page.next()));
  }

  private static Optional<IndexedObject> indexed(ObjectIndex.KeyedEntry found) {
    IndexEntry entry = found.entry();
    return Optional.ofNullable(entry.clocks())
        .map(clocks -> new IndexedObject(found.key(), clocks, entry.sequence(), entry.due() != 0));
  }

  @Override
  public List<ListedFragment> fragments(
      int policy, HashRange range, Optional<FragmentName> after, int limit) throws StoreFault {
    return query(index -> index.fragmentIndex().list(policy, range, after, limit));
  }

  @Override
  public List<ListedFragment> fragments(int policy, BodyName body) throws StoreFault {
    return query(index -> index.fragmentIndex().of(policy, body));
  }

  @Override
  public List<FragmentDigest> fragmentDigests(
      int policy, int partPower, IntUnaryOperator wanted, int enough) throws StoreFault {
    return query(index -> index.fragmentIndex().digests(policy, partPower, wanted, enough));
  }

  private <T> T query(IndexQuery<T> query) throws StoreFault {
    return IndexQuery.run(parts, query);
  }

  @Override
  public PolicyStatistics statistics(int policy) {
    PolicyCounts counts = parts.index().counts(policy);
    return new PolicyStatistics(
        counts.objects(),
        counts.bytes(),
        counts.tombstones(),
        counts.fragments(),
        counts.fragmentBytes());
  }

  @Override
  public List<Integer> policies() {
    return parts.index().policies();
  }

  /// Rewrites the volumes that have enough garbage, on the caller's thread.
  void compact() {
    compactor.pass();
  }

  @Override
  public void compactFully() {
    fullCompactor.start();
  }

  @Override
  public FullCompaction fullCompaction() {
    return fullCompactor.report();
  }

  /// Makes the index durable now, on the caller's thread.
  void checkpoint() {
    flusher.flushNow();
  }

  /// Deletes superfluous blobs now, on the caller's thread.
  void removeBlobs() {
    remover.removeWaiting();
  }

  /// Verifies everything now, on the caller's thread.
  void audit() {
    auditor.pass();
  }

  /// Makes finer digests now, on the caller's thread.
  void refineDigests(int leafBits) throws KeyValueFault {
    refiner.refine(leafBits);
  }

  @Override
  public AuditReport auditReport() {
    return auditor.report();
  }

  @Override
  public DiskBudget budget() {
    return budget;
  }

  @Override
  public Scrubber scrubber() {
    return auditor;
  }

  @Override
  public VolumesReport volumes() {
    LogPosition end = parts.index().position();
    SortedMap<Integer, Long> sizes = new TreeMap<>(parts.volumes().sealed());
    if (end.volume() > 0) {
      sizes.putIfAbsent(end.volume(), end.offset());
    }
    long bytes = sizes.values().stream().mapToLong(Long::longValue).sum();
    long live = sizes.keySet().stream().mapToLong(parts.index()::liveBytes).sum();
    long gone = sizes.keySet().stream().mapToLong(parts.index()::goneBytes).sum();
    return new VolumesReport(sizes.size(), bytes, live, gone);
  }

  @Override
  public WrittenReport written() {
    return committer.written();
  }

  @Override
  public CompactionReport compaction() {
    return compactor.report();
  }

  @Override
  public List<FragmentName> damagedFragments(int limit) throws IOException {
    return quarantine.fragments(this, limit);
  }

  @Override
  public QuarantineReport quarantine() {
    return quarantine.report();
  }

  @Override
  public void checked(Duration ago) {
    quarantine.checked(ago);
  }

  @Override
  public ObjectFacts inspect(ObjectKey key) throws StoreFault {
    return inspection.object(key);
  }

  @Override
  public DeviceFacts describe() {
    return inspection.device();
  }

  @Override
  public Optional<Instant> lastPass() throws StoreFault {
    return passes.last();
  }

  @Override
  public void passed(Instant moment, Duration lag) throws StoreFault {
    passes.passed(moment, lag);
  }

  @Override
  public long queueChanges() {
    return parts.index().queueChanges();
  }

  @Override
  public long mirrorChanges() {
    return parts.index().mirrors().changes();
  }

  @Override
  public List<MirrorIndex.Backlog> mirrorBacklogs() {
    return parts.index().mirrors().backlogs();
  }

  @Override
  public List<MirrorIndex.Queued> mirrorEntries(QueueId queue, Timestamp after, int limit)
      throws StoreFault {
    return query(index -> index.mirrors().entries(queue, after, limit));
  }

  @Override
  public Optional<Instant> wholeSince() throws StoreFault {
    return passes.wholeSince();
  }

  @Override
  public boolean knowsAll(int policy) {
    return passes.knowsAll(policy);
  }

  @Override
  public List<Integer> wholePolicies() {
    return passes.wholePolicies();
  }

  @Override
  public void caughtUp(int policy, Instant moment) throws StoreFault {
    passes.caughtUp(policy, moment);
  }

  @Override
  public boolean release(String why) {
    parts.health().released(why);
    close();
    return closed;
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    loops().forEach(BackgroundLoop::stop);
    // The committer still answers requests of the compactor and the auditor.
    queue.close();
    boolean stopped = hasEnded();
    if (stopped && !parts.health().isOver()) {
      flusher.flush();
      remover.removeWaiting();
    }
    parts.health().closed();
    if (!stopped) {
      LOG.error("{} does not stop: its files stay open", config.root());
      return;
    }
    closed = true;
    parts.index().close();
    parts.volumes().close();
    disk.revoke();
    try {
      lock.close();
    } catch (DiskFault e) {
      LOG.warn("closing {} failed", config.root(), e);
    }
  }

  private boolean hasEnded() {
    try {
      boolean ended = committerThread.join(STOP_LIMIT);
      ended &= fullCompactor.hasLeftVolumes(STOP_LIMIT);
      for (BackgroundLoop loop : loops()) {
        ended &= loop.join(STOP_LIMIT);
      }
      return ended;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      LOG.warn("interrupted while {} stops", config.root(), e);
      return false;
    }
  }
}
