package org.martlet.containerserver.listing;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.Disk;
import org.martlet.common.kv.CachedStore;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.runtime.Buckets;
import org.martlet.containerserver.listing.row.BlockLap;
import org.martlet.containerserver.listing.row.DueReport;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.Totals;
import org.martlet.containerserver.listing.row.VersionRow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All listings of one device.
///
/// One committer thread makes all changes. It takes those that wait, applies them together, writes
/// one batch with one sync, and only then completes their futures. It never waits for more changes
/// to come. So rows, totals, digests and due marks always agree with each other. Before that,
/// [Lookups] read the rows of a change, so that the committer seldom waits for a read.
///
/// - Durability: what a future reports is synced, here or in the log of objects ([UnsyncedRows]).
/// - Errors: futures fail with [ListingFault]; after a failed write the store is offline for good.
/// - Threads: changes from any thread, without blocking. Futures complete on the committer, so
///   their callbacks must not block. Reads block on the device: platform threads only.
public final class ListingStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ListingStore.class);

  /// Every commit reads the state, the totals and some of the 256 digests of each listing that it
  /// changes. This is enough for a few busy listings: 0.2 MiB of heap.
  private static final int CACHED_VALUES = 1024;

  private static final String OTHER_KEY =
      "their digests were made with another digest_key, so replicas have to compare all rows: in"
          + " cluster.toml, set digest_key to the secret that was in force before it was changed."
          + " If only this device reports this, it was made after the change: move its listings/"
          + " away, and the other replicas fill it again";

  private final String device;
  private final KeyValueStore store;
  private final boolean ofKey;
  private final Filling filling;
  private final OpenDatabase database;
  private final UnsyncedRows unsynced;
  private final ListingStoreConfig config;
  private final ListingEnvironment environment;

  private final CommitQueue queue;
  private final RowsAhead ahead;
  private final Rehearsals rehearsals;
  private final Lookups lookups;
  private final StateHasher hasher;
  private final RowTrees trees = new RowTrees();
  private final LastSeeks seeks = new LastSeeks();
  private final Thread committer;
  private final Counter rowsChanged;
  private final Timer commits;
  private final DistributionSummary groups;
  private final Gauge waiting;
  private final AtomicLong writes = new AtomicLong();
  private final AtomicLong dropsWithBlocks = new AtomicLong();
  private volatile @Nullable ListingFault offline;
  private volatile boolean isCorrupt;
  private volatile boolean lackedSpace;
  private volatile boolean isServing;
  private volatile boolean committing;
  private volatile long commitBegan;

  private ListingStore(
      String device,
      OpenDatabase database,
      ListingStoreConfig config,
      ListingEnvironment environment) {
    this.device = device;
    this.store =
        new CachedStore(
            database.store(), List.of(ListingKeys.LISTINGS, ListingKeys.DIGESTS), CACHED_VALUES);
    this.database = database;
    this.ofKey = database.ofKey();
    this.filling = database.filling();
    this.unsynced = new UnsyncedRows(this.store);

    this.config = config;
    this.environment = environment;
    this.queue = new CommitQueue(config.queueRows());
    this.ahead = new RowsAhead(this.store);
    this.rehearsals = new Rehearsals(this.store, ahead, environment);
    this.lookups = new Lookups(device, queue, rehearsals, config, environment.ticker());
    this.hasher = environment.stateHasher();
    this.committer =
        Thread.ofPlatform().daemon().name("listing-committer-" + device).unstarted(this::run);
    MeterRegistry meters = environment.meters();
    this.rowsChanged =
        Counter.builder("martlet.listing.rows.changed")
            .description("changed rows of listings")
            .tag("device", device)
            .register(meters);
    this.commits =
        Timer.builder("martlet.listing.commit.duration")
            .description("time to make a group of changes durable")
            .serviceLevelObjectives(Buckets.device())
            .tag("device", device)
            .register(meters);
    this.groups =
        DistributionSummary.builder("martlet.listing.commit.group")
            .description("changes that one sync has made durable")
            .serviceLevelObjectives(Buckets.groups())
            .tag("device", device)
            .register(meters);
    this.waiting =
        Gauge.builder(
                "martlet.listing.commit.queued", () -> queue.waitingCost() + lookups.waitingCost())
            .description("rows that wait to be committed")
            .tag("device", device)
            .register(meters);
  }

  /// How many corrupt databases of a device were moved aside and are still there.
  public static int movedAside(Disk disk, Path device) throws IOException {
    return ListingDatabase.movedAside(disk, device);
  }

  /// Opens a device's listings; a corrupt database is moved aside and replaced by an empty one.
  ///
  /// @param device the device's directory, which must exist
  /// @throws IOException if the device or the database fails, or another version wrote it
  public static ListingStore open(
      Path device,
      Disk disk,
      KeyValueOpener opener,
      ListingStoreConfig config,
      ListingEnvironment environment)
      throws IOException {
    return open(device.getFileName().toString(), device, disk, opener, config, environment);
  }

  /// The same for a device whose name is not that of its directory.
  public static ListingStore open(
      String name,
      Path device,
      Disk disk,
      KeyValueOpener opener,
      ListingStoreConfig config,
      ListingEnvironment environment)
      throws IOException {
    ListingStore listings =
        new ListingStore(
            name, OpenDatabase.of(device, disk, opener, environment), config, environment);
    listings.committer.start();
    return listings;
  }

  /// A problem for the operator that does not prevent the listings from being served: the digests
  /// were made with another key, so replicas find a difference every time, and compare all rows;
  /// or the settings have no copy.
  public Optional<String> complaint() {
    if (database.copy().isMissing()) {
      return Optional.of(
          "settings.log cannot be written, so the buckets' settings have no copy on the disk: remove"
              + " the cause that the server's log names");
    }
    return ofKey ? Optional.empty() : Optional.of(OTHER_KEY);
  }

  /// Whether the digests were made with the cluster's key.
  public boolean isOfKey() {
    return ofKey;
  }

  /// Writes the copy of the settings if that has failed before; then it blocks on the device.
  public void mendCopy() {
    if (offline == null && database.copy().isMissing()) {
      database.copy().retry();
    }
  }

  /// How many batches were written since the database was opened; never blocks.
  public long writes() {
    return writes.get();
  }

  /// Whether the device may lack listings or rows that it has once acknowledged; never blocks.
  public boolean isFilling(ListingKind kind) {
    return filling.includes(kind);
  }

  /// Whether the last write has found no space, or the database is only a temporary copy because
  /// there was none to open it; never blocks.
  public boolean awaitsSpace() {
    return lackedSpace || database.isScratch();
  }

  /// Ends the recovery after the opening. From now on, a temporary copy refuses every change.
  public void beginServing() {
    isServing = true;
  }

  /// Whether it went offline for that reason; never blocks.
  public boolean isCorrupt() {
    return isCorrupt;
  }

  public LossMark loss() {
    return database.loss();
  }

  /// A view of the containers whose settings are lost; never blocks.
  public Set<ObjectPath> closed() {
    return Collections.unmodifiableSet(database.copy().closed());
  }

  /// Notes, durably, that the device has had everything that all other replicas have.
  public CompletableFuture<Void> filled(ListingKind kind) {
    return filling.end(kind, this);
  }

  /// From which sequence of the objects' log rows may be missing, because the database was not
  /// closed. Merge them, and call [#recovered], before anybody else uses it.
  public OptionalLong lostFrom() {
    return database.lostFrom();
  }

  /// @param isWhole false if rows may still be missing: then the device [#isFilling]
  public CompletableFuture<?> recovered(boolean isWhole) {
    return submit(
        transaction -> {
          transaction.write(
              batch -> {
                batch.delete(ListingKeys.LISTINGS, ListingKeys.replayFrom());
                if (!isWhole) {
                  filling.again(ListingKind.CONTAINER, batch);
                }
              });
          return isWhole;
        });
  }

  /// Completes when all changes that were reported by now are synced here, or fails.
  public CompletableFuture<?> synced() {
    return unsynced.synced();
  }

  RowTrees trees() {
    return trees;
  }

  /// How many listings with stored blocks were dropped since the database was opened.
  long dropsWithBlocks() {
    return dropsWithBlocks.get();
  }

  /// A span of a listing in blocks: see [BlockParts#join]. They may be larger than the edge says.
  public RowBlocks blocks(ListingId id, RowSpan span, int edge, ScanLimit end) throws ListingFault {
    StateHasher own = environment.stateHasher();
    return read(
        stored -> {
          if (!ofKey || BlockLap.read(stored).filter(lap -> lap.hasBuilt(id)).isEmpty()) {
            return trees.blocks(stored, id, span, edge, own, end);
          }
          try (KeyValueSnapshot snapshot = stored.snapshot();
              BlockWalk walk = new BlockWalk(snapshot, id, span, own, end)) {
            return walk.join(span, edge, end);
          }
        });
  }

  public ListingEnvironment environment() {
    return environment;
  }

  /// Queues a change. Changes that wait at the same time are made in any order.
  public <T> CompletableFuture<T> submit(ListingChange<T> change) {
    ListingFault fault = unavailable();
    if (fault != null) {
      return CompletableFuture.failedFuture(fault);
    }
    PendingChange<T> pending = new PendingChange<>(change, environment.ticker().read());
    lookups.offer(pending);
    return pending.future();
  }

  /// Refuses changes that have waited too long, even while a commit hangs; a timer calls this.
  public void refuseOverdue() {
    lookups.removeOverdue().forEach(ListingStore::refuse);
    queue
        .removeOverdue(environment.ticker().read(), config.busyAfter().toNanos())
        .forEach(ListingStore::refuse);
  }

  private static void refuse(PendingChange<?> change) {
    change.fail(new ListingFault(ListingFault.Kind.BUSY, "the change waited too long"));
  }

  /// Why changes are refused now; null if they are not.
  public @Nullable ListingFault unavailable() {
    ListingFault fault = offline;
    if (fault == null && committing && elapsed(commitBegan) > config.hungAfter().toNanos()) {
      fault = new ListingFault(ListingFault.Kind.HUNG, "a commit hangs");
    }
    if (fault == null && lookups.isHung()) {
      fault = new ListingFault(ListingFault.Kind.HUNG, "a lookup hangs");
    }
    return fault;
  }

  private long elapsed(long since) {
    return environment.ticker().read() - since;
  }

  /// A listing's state and totals.
  public ListingState state(ListingId id) throws ListingFault {
    return read(stored -> ListingState.read(stored, id));
  }

  /// Opens a listing to read its present state. A deleted listing is shown with its remaining rows.
  <R> ListingReader<R> open(ListingId id, RowType<R> type, ListingQuery query) throws ListingFault {
    return open(id, (info, totals) -> scan(id, type, query, info, totals));
  }

  /// All versions of a container's objects.
  ///
  /// @param after see [VersionScan]
  ListingReader<VersionRow> openVersions(
      ListingId id, ListingQuery query, Optional<Timestamp> after) throws ListingFault {
    return open(
        id, (info, totals) -> new VersionScan(id, query.orPolicy(info.policy()), after, totals));
  }

  ListingReader<ListingRow> openAll(ListingId id, ListingQuery query, Optional<Timestamp> after)
      throws ListingFault {
    return open(id, (info, totals) -> new AllRowsScan(id, query.orPolicy(info.policy()), after));
  }

  ListingReader<KnownName> openKnown(ListingId id, ListingQuery query, boolean withFlags)
      throws ListingFault {
    return open(id, (info, totals) -> new KnownScan(id, query, info.deleted(), withFlags));
  }

  private <R> ListingReader<R> open(ListingId id, BiFunction<ListingInfo, Totals, RowScan<R>> scan)
      throws ListingFault {
    return read(
        stored -> {
          KeyValueSnapshot snapshot = stored.snapshot();
          try {
            ListingState state = ListingState.read(snapshot, id);
            @Nullable ListingInfo info = state.info();
            return new ListingReader<>(
                this, snapshot, id, state, info == null ? null : scan.apply(info, state.totals()));
          } catch (KeyValueFault | RuntimeException e) {
            snapshot.close();
            throw e;
          }
        });
  }

  private static <R> ListingScan<R> scan(
      ListingId id, RowType<R> type, ListingQuery query, ListingInfo info, Totals totals) {
    if (!type.listsOwnPolicyOnly()) {
      return new ListingScan<>(id, type, query);
    }
    ListingScan<R> scan = new ListingScan<>(id, type, query.orPolicy(info.policy()));
    if (totals.of(query.policy().orElse(info.policy())).rows() == 0) {
      scan.goTo(ListingScan.Position.END);
    }
    return scan;
  }

  /// The digest of the rows on which another replica's page depends; empty if they are too many.
  ///
  /// @param entries the most that a page can have
  public Optional<Digest> digest(ListingId id, RowSpan span, int entries) throws ListingFault {
    return read(
        stored -> {
          try (KeyValueSnapshot snapshot = stored.snapshot()) {
            return SpanDigest.of(snapshot, id, span, entries, environment.stateHasher());
          }
        });
  }

  public ListingDigests digests() {
    return new ListingDigests(store);
  }

  /// The marks of containers that still have to report to their accounts, from a hash on.
  ///
  /// @param from inclusive; null for the first
  public List<DueReport> due(@Nullable ObjectHash from, int limit) throws ListingFault {
    return read(
        stored -> {
          List<DueReport> found = new ArrayList<>();
          KeyRange range = KeyRange.of(from == null ? null : ListingKeys.mark(from), null);
          try (KeyValueCursor cursor = stored.cursor(ListingKeys.DUE, range)) {
            boolean more = cursor.first();
            while (more && found.size() < limit) {
              found.add(DueReport.decode(ObjectHash.of(cursor.key()), cursor.value()));
              more = cursor.next();
            }
          }
          return found;
        });
  }

  /// Removes a container's mark, unless the container has changed since.
  ///
  /// @param changed the clock of the change that was reported to the account
  public CompletableFuture<Boolean> clearDue(ObjectHash container, Timestamp changed) {
    return editDue(container, changed, null);
  }

  /// Postpones a mark, unless the container has changed since.
  public CompletableFuture<Boolean> postponeDue(DueReport mark, Timestamp until) {
    return editDue(mark.hash(), mark.changed(), mark.postponed(until));
  }

  private CompletableFuture<Boolean> editDue(
      ObjectHash container, Timestamp changed, @Nullable DueReport replacement) {
    return submit(
        transaction -> {
          transaction.editDue(container, changed, replacement);
          return true;
        });
  }

  /// Reads the database.
  public interface Reading<T> {
    T of(KeyValueStore stored) throws KeyValueFault;
  }

  public <T> T read(Reading<T> reading) throws ListingFault {
    ListingFault fault = offline;
    if (fault != null) {
      throw fault;
    }
    try {
      return reading.of(store);
    } catch (KeyValueFault e) {
      if (e.kind() == KeyValueFault.Kind.CORRUPT) {
        throw corrupt(e);
      }
      LOG.error("device {}: a listing cannot be read", device, e);
      throw new ListingFault(ListingFault.Kind.OFFLINE, "a listing cannot be read", e);
    }
  }

  /// Takes the listings offline until the next opening, which begins with an empty database.
  private synchronized ListingFault corrupt(KeyValueFault cause) {
    ListingFault known = offline;
    if (known != null) {
      return known;
    }
    ListingFault fault =
        new ListingFault(ListingFault.Kind.OFFLINE, "the listing database is corrupt", cause);
    isCorrupt = true;
    offline = fault;
    LOG.error("device {}: the listing database is corrupt, and will be moved aside", device, cause);
    try {
      database.corruption().set();
    } catch (IOException e) {
      LOG.error("device {}: cannot mark its listing database as corrupt", device, e);
    }
    return fault;
  }

  private void run() {
    List<PendingChange<?>> group = queue.take(config.groupRows());
    while (!group.isEmpty()) {
      watched(fresh(group));
      commits.record(elapsed(commitBegan), TimeUnit.NANOSECONDS);
      groups.record(group.size());
      OptionalLong due = unsynced.dueIn(environment.ticker().read());
      if (due.isPresent() && !queue.await(due.getAsLong())) {
        watched(List.of());
      }
      group = queue.take(config.groupRows());
    }
    try {
      if (offline == null) {
        unsynced.close();
        database.copy().written(List.of(), WriteMode.SYNCED);
      }
    } catch (KeyValueFault e) {
      LOG.warn("device {}: the last rows of its listings cannot be synced", device, e);
    }
    unsynced.failed(ListingFault.closed());
  }

  /// @param group empty to sync only
  private void watched(List<PendingChange<?>> group) {
    commitBegan = environment.ticker().read();
    committing = true;
    commit(group);
    committing = false;
  }

  /// Refuses changes that have waited too long: their callers have given up by now.
  private List<PendingChange<?>> fresh(List<PendingChange<?>> group) {
    List<PendingChange<?>> fresh = new ArrayList<>(group.size());
    for (PendingChange<?> change : group) {
      if (elapsed(change.queuedNanos()) > config.busyAfter().toNanos()) {
        refuse(change);
      } else {
        fresh.add(change);
      }
    }
    return fresh;
  }

  private void commit(List<PendingChange<?>> group) {
    ListingFault fault = offline;
    if (fault != null) {
      unsynced.failed(fault);
      group.forEach(change -> change.fail(fault));
      return;
    }
    try {
      List<PendingChange<?>> applied = write(group);
      applied.forEach(PendingChange::complete);
    } catch (KeyValueFault e) {
      fail(group, e);
    } catch (RuntimeException | Error e) {
      LOG.error("device {}: a commit failed, the listings are offline", device, e);
      ListingFault broken = new ListingFault(ListingFault.Kind.OFFLINE, "a commit failed: " + e, e);
      offline = broken;
      unsynced.failed(broken);
      group.forEach(change -> change.fail(broken));
    }
  }

  /// Writes a group; a change that cannot be applied fails alone.
  private List<PendingChange<?>> write(List<PendingChange<?>> group) throws KeyValueFault {
    BooleanSupplier hasWaited = rehearsals.watch();
    List<PendingChange<?>> left = new ArrayList<>(group);
    ListingTransaction transaction = apply(left);
    while (transaction == null) {
      transaction = apply(left);
    }
    KeyValueBatch batch = store.newBatch();
    transaction.writeTo(batch);
    if (hasWaited.getAsBoolean()) {
      rehearsals.waitedFor(left);
    }
    ListingTransaction done = transaction;
    unsynced.write(
        left,
        batch,
        environment.ticker().read(),
        mode -> {
          trees.commit(() -> write(batch, mode), done, hasher);
          database.copy().written(done.settings(), mode);
          writes.incrementAndGet();
          dropsWithBlocks.addAndGet(done.dropsWithBlocks());
        });
    rowsChanged.increment(transaction.changedRows());
    return left;
  }

  private void write(KeyValueBatch batch, WriteMode mode) throws KeyValueFault {
    if (database.isScratch() && isServing) {
      throw new KeyValueFault(KeyValueFault.Kind.NO_SPACE, "the listings can only be read");
    }
    try {
      database.chain().addTo(batch);
      store.write(batch, mode);
      lackedSpace = false;
      database.chain().written();
    } finally {
      ahead.written(batch);
    }
  }

  /// Null if a change failed: it was taken out, and the rest must be applied to a new transaction.
  private @Nullable ListingTransaction apply(List<PendingChange<?>> changes) throws KeyValueFault {
    Timestamp now = Timestamp.of(environment.clock().instant());
    ListingTransaction transaction = new ListingTransaction(ahead, hasher, now, seeks);
    for (PendingChange<?> change : changes) {
      try {
        change.prefetch(transaction);
        change.apply(transaction);
      } catch (RuntimeException e) {
        LOG.error("device {}: a change of a listing failed", device, e);
        change.fail(e);
        changes.remove(change);
        return null;
      }
    }
    return transaction;
  }

  private void fail(List<PendingChange<?>> group, KeyValueFault cause) {
    ListingFault fault;
    if (cause.kind() == KeyValueFault.Kind.NO_SPACE) {
      if (!lackedSpace) {
        LOG.warn("device {}: no space for changes of listings: {}", device, cause.getMessage());
      }
      lackedSpace = true;
      fault = new ListingFault(ListingFault.Kind.FULL, "no space for changes", cause);
    } else if (cause.kind() == KeyValueFault.Kind.CORRUPT) {
      fault = corrupt(cause);
    } else {
      LOG.error("device {}: a commit failed, the listings are offline", device, cause);
      fault = new ListingFault(ListingFault.Kind.OFFLINE, "a commit failed", cause);
      offline = fault;
    }
    unsynced.failed(fault);
    group.forEach(change -> change.fail(fault));
  }

  /// Commits the waiting changes, then closes the database. Later changes and reads fail.
  ///
  /// If the device hangs, this returns after [ListingStoreConfig#hungAfter] and leaves the database
  /// open, because closing it would hang as well.
  @Override
  public void close() {
    release();
  }

  /// Closes it; can be repeated.
  ///
  /// @return false if a commit or a lookup hangs, so that the database stays open
  public boolean release() {
    boolean lookupsEnded = lookups.close();
    queue.close();
    environment.meters().remove(waiting);
    if (!lookupsEnded || !joinCommitter()) {
      LOG.error("device {} hangs, so its listing database is not closed", device);
      return false;
    }
    boolean isSound = offline == null;
    if (isSound) {
      offline = ListingFault.closed();
    }
    store.close();
    if (isSound) {
      database.copy().seal(database.device());
    }
    database.copy().close();
    return true;
  }

  private boolean joinCommitter() {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return committer.join(config.hungAfter());
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
