package org.martlet.objectserver.index;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.CachedStore;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueFigure;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.common.replication.RecordRange;
import org.martlet.objectserver.state.ObjectKey;

/// The index of one device.
///
/// - Durability: changes are in memory until [#flush]. After a crash the index has all changes up
///   to some point after the last flush; [#position] says which point.
/// - Threads: reads from any platform thread; changes, through one [IndexChange] at a time, from
///   one.
public final class ObjectIndex implements AutoCloseable {
  private static final int LOOKED_BETWEEN = 1000;
  private static final int ATTEMPTS = 100;

  /// For objects that are read often, and for those just written, whose due marks are cleared soon
  /// after. Full of usual entries, they take 0.6 MiB of heap.
  private static final int CACHED_ENTRIES = 4096;

  private static final byte[] NO_VERSIONS = {0};
  private static final byte[] VERSIONS = {1};

  private final CachedStore store;
  private final TombstoneIndex tombstones;
  private final MirrorIndex mirrors;
  private final LossIndex losses;
  private final UUID device;
  private final byte[] digestSecret;
  private final StateDigest digests;
  private final IndexIdentity.Secret secret;
  private final ConcurrentMap<Integer, PolicyCounts> counts = new ConcurrentHashMap<>();
  private final UsedBytes uses = new UsedBytes();
  private final FenceFilter fences = new FenceFilter();

  /// False if no name here has ever had a version. Reads then skip the search for versions, which
  /// would cost each of them a lookup in the database.
  private volatile boolean hasVersions = true;

  /// Used only by the thread that changes the index.
  private final LeafCache changedLeaves = new LeafCache();

  private final RecentChanges recent = new RecentChanges();
  private final RootCache roots;
  private final AtomicLong queueChanges = new AtomicLong();

  /// The length of the queue.
  private final AtomicInteger waiting = new AtomicInteger();

  private volatile LogPosition position = LogPosition.START;
  private volatile LeafForm form = new LeafForm(0, 0);

  /// The refinement of digests that is under way; changed only by the thread that changes the
  /// index.
  private volatile @Nullable LeafRefinement refinement;

  /// @param store opened with [#families]; closed with this
  /// @param digestSecret the cluster's secret
  public ObjectIndex(KeyValueStore store, UUID device, byte[] digestSecret) {
    this.store = new CachedStore(store, List.of(Keys.OBJECTS), CACHED_ENTRIES);
    this.tombstones = new TombstoneIndex(this.store);
    this.mirrors = new MirrorIndex(this.store);
    this.losses = new LossIndex(this.store);
    this.roots = new RootCache(this.store);
    this.device = device;
    this.digestSecret = digestSecret.clone();
    this.digests = new StateDigest(digestSecret);
    this.secret = new IndexIdentity.Secret(digestSecret);
  }

  /// The key-value families of an index's database.
  public static List<KeyValueFamily> families() {
    return List.of(Keys.OBJECTS, Keys.DUE, Keys.EXPIRIES, Keys.DIGESTS, Keys.BLOBS, Keys.META);
  }

  public long figure(KeyValueFigure figure) throws KeyValueFault {
    return store.figure(figure);
  }

  /// Loads the figures that are kept in memory. Call this once, before anything else.
  ///
  /// @return false if this is not the index of this device: [#clear] it and rebuild it
  public boolean load() throws KeyValueFault {
    IndexIdentity identity = IndexIdentity.decode(store.get(Keys.META, Keys.IDENTITY));
    byte[] bytes = store.get(Keys.META, Keys.POSITION);
    if (identity == null || bytes == null || !identity.device().equals(device)) {
      return false;
    }
    form = identity.form();
    hasVersions = !Arrays.equals(store.get(Keys.META, Keys.NAMES), NO_VERSIONS);
    try {
      loadAll(bytes);
      tombstones.load();
      mirrors.load();
    } catch (BufferUnderflowException e) {
      throw new KeyValueFault(KeyValueFault.Kind.CORRUPT, "the index cannot be read", e);
    }
    waiting.set(0);
    try (KeyValueCursor cursor = store.cursor(Keys.DUE, Keys.queuedAfter(0))) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        waiting.incrementAndGet();
      }
    }
    return true;
  }

  private void loadAll(byte[] storedPosition) throws KeyValueFault {
    ByteBuffer from = ByteBuffer.wrap(storedPosition);
    position = new LogPosition(from.getInt(), from.getLong(), from.getInt());
    try (KeyValueCursor cursor = store.cursor(Keys.META, FragmentKeys.OTHERS)) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        loadMeta(ByteBuffer.wrap(cursor.key()), ByteBuffer.wrap(cursor.value()));
      }
    }
  }

  private void loadMeta(ByteBuffer key, ByteBuffer value) throws KeyValueFault {
    byte prefix = key.get();
    switch (prefix) {
      case Keys.FENCES_PREFIX -> fences.load(key, value);
      case Keys.LOSSES_PREFIX -> losses.load(key);
      case Keys.POLICY_PREFIX ->
          counts.put(Short.toUnsignedInt(key.getShort()), PolicyCounts.read(value));
      case Keys.VOLUME_PREFIX, Keys.GONE_PREFIX ->
          uses.set(VolumeUse.read(prefix, key), value.getLong());
      default -> {}
    }
  }

  /// Empties the index.
  public void clear() throws KeyValueFault {
    var batch = store.newBatch();
    byte[] behindAll = new byte[64];
    Arrays.fill(behindAll, (byte) 0xff);
    for (KeyValueFamily family : families()) {
      batch.deleteRange(family, new byte[0], behindAll);
    }
    batch.put(Keys.META, Keys.NAMES, NO_VERSIONS);
    store.write(batch, WriteMode.NO_LOG);
    hasVersions = false;
    counts.clear();
    tombstones.clear();
    mirrors.clear();
    uses.clear();
    fences.clear();
    losses.clear();
    waiting.set(0);
    changedLeaves.clear();
    roots.clear();
    position = LogPosition.START;
    form = new LeafForm(0, 0);
  }

  /// Makes sure that digests have enough leaves and the right secret, and records which device the
  /// index belongs to. Scans the whole index if it has to compute the digests again.
  ///
  /// @param minimumLeafBits see [IndexIdentity]
  /// @return whether it computed them again; call [#flush] to keep the result
  public boolean settleDigests(int minimumLeafBits) throws KeyValueFault {
    IndexIdentity current = IndexIdentity.decode(store.get(Keys.META, Keys.IDENTITY));
    IndexIdentity wanted = wanted(minimumLeafBits);
    if (current != null && current.isGoodEnough(wanted, minimumLeafBits)) {
      return false;
    }
    form = wanted.form();
    changedLeaves.clear();
    new DigestRebuild(digests, form).run(store);
    roots.clear();
    var batch = store.newBatch();
    batch.put(Keys.META, Keys.IDENTITY, wanted.encode());
    store.write(batch, WriteMode.NO_LOG);
    return true;
  }

  /// Whether the digests are right, however coarse: [#refineDigests] can then do the rest.
  public boolean hasSoundDigests() throws KeyValueFault {
    IndexIdentity current = IndexIdentity.decode(store.get(Keys.META, Keys.IDENTITY));
    return current != null && current.equals(wanted(0).with(current.form()));
  }

  private IndexIdentity wanted(int minimumLeafBits) {
    // A device of a large cluster has its records in a small part of all hashes.
    long crowded =
        policies().stream()
            .mapToLong(policy -> (long) (records(counts(policy)) / roots.shareHeld(policy)))
            .sum();
    return IndexIdentity.wanted(device, secret, minimumLeafBits, crowded);
  }

  /// Objects and tombstones of all policies.
  public long records() {
    return counts.values().stream().mapToLong(ObjectIndex::records).sum();
  }

  private static long records(PolicyCounts of) {
    return of.objects() + of.tombstones();
  }

  /// Whether digests should have more leaves than they have.
  ///
  /// @param minimumLeafBits see [#settleDigests]
  public boolean needsFinerDigests(int minimumLeafBits) {
    IndexIdentity wanted = wanted(minimumLeafBits);
    return !wanted.with(form).isGoodEnough(wanted, minimumLeafBits);
  }

  /// Begins to make finer digests while the present ones are in use. From now on, every change
  /// updates both. An earlier refinement that is not finished is dropped.
  ///
  /// Only the thread that changes the index may call this, between two changes.
  ///
  /// @param minimumLeafBits see [#settleDigests]
  /// @return the refinement, which the caller must close
  public LeafRefinement refineDigests(int minimumLeafBits) throws KeyValueFault {
    refinement = null;
    LeafForm next = form.refined(wanted(minimumLeafBits).form().bits());
    var batch = store.newBatch();
    for (int policy : policies()) {
      try (KeyValueCursor cursor = store.cursor(Keys.DIGESTS, next.range(policy))) {
        if (cursor.first()) {
          deleteLeaves(batch, next, policy);
        }
      }
    }
    if (batch.count() > 0) {
      store.write(batch, WriteMode.NO_LOG);
    }
    changedLeaves.clear();
    LeafRefinement begun =
        new LeafRefinement(store.snapshot(), new StateDigest(digestSecret), next);
    refinement = begun;
    return begun;
  }

  /// Forgets finer digests that were not finished.
  ///
  /// Only the thread that changes the index may call this, between two changes.
  public void giveUp(LeafRefinement given) {
    if (isUnderWay(given)) {
      refinement = null;
    }
  }

  boolean isUnderWay(LeafRefinement given) {
    return refinement == given;
  }

  /// The digests that each change must update.
  List<LeafForm> keptForms() {
    LeafRefinement underWay = refinement;
    return underWay == null ? List.of(form) : List.of(form, underWay.form());
  }

  /// This must come last in a batch, so that it also removes changes which the batch has made to
  /// the old digests.
  void replaceLeaves(KeyValueBatch batch, LeafRefinement by) throws KeyValueFault {
    IndexIdentity current = IndexIdentity.decode(store.get(Keys.META, Keys.IDENTITY));
    if (current == null) {
      throw new KeyValueFault(KeyValueFault.Kind.CORRUPT, "the index has lost its identity");
    }
    policies().forEach(policy -> deleteLeaves(batch, form, policy));
    batch.put(Keys.META, Keys.IDENTITY, current.with(by.form()).encode());
  }

  private static void deleteLeaves(KeyValueBatch batch, LeafForm of, int policy) {
    batch.deleteRange(Keys.DIGESTS, of.first(policy).key(), of.last(policy).keyBehind());
  }

  void ended(LeafRefinement given) {
    form = given.form();
    refinement = null;
  }

  /// The position in the log up to which the index has all changes.
  public LogPosition position() {
    return position;
  }

  /// The entry of a key, including gone ones.
  public @Nullable IndexEntry get(ObjectKey key) throws KeyValueFault {
    byte[] value = store.get(Keys.OBJECTS, Keys.object(key));
    return value == null ? null : EntryCodec.decode(value);
  }

  /// The same for many keys, which should be sorted. Keys without an entry are left out.
  public Map<ObjectKey, IndexEntry> getAll(List<ObjectKey> keys) throws KeyValueFault {
    var values = store.multiGet(Keys.OBJECTS, keys.stream().map(Keys::object).toList());
    Map<ObjectKey, IndexEntry> found = new HashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      byte[] value = values.get(i);
      if (value != null) {
        found.put(keys.get(i), EntryCodec.decode(value));
      }
    }
    return found;
  }

  /// The entry of a name without versions, if memory has all that this takes. Never blocks.
  ///
  /// @param own the key of the name's own record
  public Optional<IndexEntry> peek(ObjectKey own) throws KeyValueFault {
    if (hasVersions
        && store
            .peek(Keys.OBJECTS, Keys.name(own))
            .filter(note -> note.value().isEmpty())
            .isEmpty()) {
      return Optional.empty();
    }
    Optional<byte[]> value =
        store.peek(Keys.OBJECTS, Keys.object(own)).flatMap(CachedStore.Known::value);
    return value.isPresent() ? Optional.of(EntryCodec.decode(value.get())) : Optional.empty();
  }

  /// The record of the current version of a name, which may be the name's own record.
  ///
  /// @param own the key of the name's own record
  public ObjectKey current(ObjectKey own) throws KeyValueFault {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      CurrentVersion kept = ofName(own);
      ObjectKey current = kept == null ? own : kept.of(own, this::get);
      if (current != null) {
        return current;
      }
    }
    return own;
  }

  /// Whether a name has versions that are not removed, including delete markers.
  ///
  /// @param own the key of the name's own record
  public boolean hasVersions(ObjectKey own) throws KeyValueFault {
    return ofName(own) != null;
  }

  /// The note about a name with versions.
  @Nullable CurrentVersion ofName(ObjectKey own) throws KeyValueFault {
    return hasVersions ? CurrentVersion.decode(store.get(Keys.OBJECTS, Keys.name(own))) : null;
  }

  /// Must be called before a change becomes visible that gives a name its first version.
  void beginVersions(KeyValueBatch batch) {
    batch.put(Keys.META, Keys.NAMES, VERSIONS);
    hasVersions = true;
  }

  public FenceFilter fences() {
    return fences;
  }

  public LossIndex losses() {
    return losses;
  }

  public MirrorIndex mirrors() {
    return mirrors;
  }

  /// The length of the queue; any thread.
  public int waiting() {
    return waiting.get();
  }

  /// Grows after each change of an entry of the queue, or of a note; any thread.
  public long queueChanges() {
    return queueChanges.get();
  }

  /// Changes the length of the queue; only for the thread that changes the index.
  void waitsFor(int more) {
    waiting.addAndGet(more);
  }

  /// Entries of the queue, oldest first.
  ///
  /// @param after a sequence
  public List<KeyedEntry> queued(long after, int limit) throws KeyValueFault {
    return marked(Keys.queuedAfter(after), limit);
  }

  /// The same for the notes of coded bodies that were replaced.
  public List<KeyedEntry> notes(long after, int limit) throws KeyValueFault {
    return marked(Keys.notesAfter(after), limit);
  }

  private List<KeyedEntry> marked(KeyRange marks, int limit) throws KeyValueFault {
    List<KeyedEntry> found = new ArrayList<>();
    try (KeyValueCursor cursor = store.cursor(Keys.DUE, marks)) {
      for (boolean on = cursor.first(); on && found.size() < limit; on = cursor.next()) {
        ByteBuffer from = ByteBuffer.wrap(cursor.key());
        ObjectKey key = ObjectKey.read(from.position(1 + Long.BYTES));
        IndexEntry entry = get(key);
        if (entry != null && entry.isPresent()) {
          found.add(new KeyedEntry(key, entry));
        }
      }
    }
    return found;
  }

  /// Begins a change. The previous one must be committed, or is discarded.
  public IndexChange change() {
    return new IndexChange(this, store, digests, roots);
  }

  /// The digest of a leaf; [Digest#ZERO] for an empty one.
  Digest leaf(LeafName leaf) throws KeyValueFault {
    Digest known = changedLeaves.get(leaf);
    if (known != null) {
      return known;
    }
    byte[] stored = store.get(Keys.DIGESTS, leaf.key());
    return stored == null ? Digest.ZERO : Digest.read(ByteBuffer.wrap(stored));
  }

  void keepLeaf(LeafName leaf, Digest digest) {
    changedLeaves.put(leaf, digest);
  }

  /// How many changes were made; for [IndexChange#get].
  public long changes() {
    return recent.count();
  }

  boolean isUnchanged(ObjectKey key, long asOf) {
    return recent.isUnchanged(key, asOf);
  }

  void committed(
      LogPosition newPosition,
      Set<ObjectKey> keys,
      Map<Integer, PolicyCounts> c,
      Map<VolumeUse, Long> changed) {
    recent.add(keys);
    if (keys.stream().anyMatch(key -> key.facet().isNote())) {
      queueChanges.incrementAndGet();
    }
    position = newPosition;
    counts.putAll(c);
    changed.forEach(uses::set);
  }

  /// Returns once everything committed so far is on stable storage.
  public void flush() throws KeyValueFault {
    store.flush();
  }

  /// See [KeyValueStore#compactFully].
  public void compactFully() throws KeyValueFault {
    store.compactFully();
  }

  /// Present entries of a range of hashes, both ends inclusive, in order.
  public List<KeyedEntry> list(int policy, ObjectHash from, ObjectHash to, int limit)
      throws KeyValueFault {
    List<KeyedEntry> found = new ArrayList<>();
    if (from.compareTo(to) > 0) {
      return found;
    }
    try (EntryCursor cursor = new EntryCursor(store, Keys.objects(policy, from, to).readOnce())) {
      for (boolean on = cursor.first(); on && found.size() < limit; on = cursor.next()) {
        IndexEntry entry = cursor.entry();
        if (entry.isPresent()) {
          found.add(new KeyedEntry(cursor.key(), entry));
        }
      }
    }
    return found;
  }

  /// A part of a listing.
  ///
  /// @param next where to continue; null at the end of the range
  public record Page(List<KeyedEntry> entries, @Nullable RecordName next) {}

  /// The entries of a range that replicas share and that pass the filter, in order.
  ///
  /// @param isOver called every thousand entries: whether to end early
  public Page scan(
      int policy,
      RecordRange range,
      int limit,
      Predicate<IndexEntry> filter,
      BooleanSupplier isOver)
      throws KeyValueFault {
    List<KeyedEntry> found = new ArrayList<>();
    int looked = 0;
    KeyRange keys = Keys.shared(policy, range);
    boolean isOfOneName =
        range.until() != null && range.until().hash().equals(range.first().hash());
    try (EntryCursor cursor = new EntryCursor(store, isOfOneName ? keys : keys.readOnce())) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        ObjectKey key = cursor.key();
        if (key.facet().isQueued()) {
          continue;
        }
        boolean pause = ++looked % LOOKED_BETWEEN == 0 && isOver.getAsBoolean();
        if (key.isFragment()) {
          if (pause) {
            // The records of a name follow its fragments.
            return new Page(found, key.own().name());
          }
          continue;
        }
        if (found.size() >= limit || pause) {
          return new Page(found, key.name());
        }
        IndexEntry entry = cursor.entry();
        if (filter.test(entry)) {
          found.add(new KeyedEntry(key, entry));
        }
      }
    }
    return new Page(found, null);
  }

  /// Receives entries.
  public interface EntryVisitor {
    void entry(ObjectKey key, IndexEntry entry) throws IOException;
  }

  /// Visits all entries, including gone ones, as they were at one moment.
  public void forEach(EntryVisitor visitor) throws IOException {
    forEachIn(KeyRange.all().readOnce(), visitor);
  }

  /// The same for the records of one name that replicas share.
  public void forEachOf(ObjectKey own, EntryVisitor visitor) throws IOException {
    forEachIn(Keys.sharedOf(own), visitor);
  }

  private void forEachIn(KeyRange range, EntryVisitor visitor) throws IOException {
    try (EntryCursor cursor = new EntryCursor(store, range)) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        visitor.entry(cursor.key(), cursor.entry());
      }
    }
  }

  /// Computes digests, counts and live bytes again from the entries, as of one moment.
  ///
  /// @param pace learns from time to time how many bytes of the index were read; if it throws, the
  ///     check ends
  /// @return descriptions of the first twenty differences; empty if there are none
  public List<String> check(Pace pace) throws IOException {
    try (KeyValueSnapshot snapshot = store.snapshot()) {
      return new IndexCheck(snapshot, new StateDigest(digestSecret), formIn(snapshot), pace)
          .run()
          .differences();
    }
  }

  /// Slows down a long scan.
  public interface Pace {
    void bytes(long count) throws IOException;
  }

  /// A blob with the object that refers to it.
  public record BlobOwner(long id, ObjectKey key) {}

  /// The blobs that belong to objects, in the order of their ids.
  ///
  /// @param after return only greater ids
  public List<BlobOwner> blobs(long after, int limit) throws KeyValueFault {
    List<BlobOwner> found = new ArrayList<>();
    KeyRange range = KeyRange.of(Keys.blob(after + 1), null).readOnce();
    try (KeyValueCursor cursor = store.cursor(Keys.BLOBS, range)) {
      for (boolean on = cursor.first(); on && found.size() < limit; on = cursor.next()) {
        long id = ByteBuffer.wrap(cursor.key()).getLong();
        found.add(new BlobOwner(id, ObjectKey.read(ByteBuffer.wrap(cursor.value()))));
      }
    }
    return found;
  }

  /// Stores the audit's progress. It is lost if the index is lost.
  public void keepAuditNote(byte[] note) throws KeyValueFault {
    var batch = store.newBatch();
    batch.put(Keys.META, Keys.AUDIT, note);
    store.write(batch, WriteMode.NO_LOG);
  }

  /// The last stored note; null if there is none.
  public byte @Nullable [] auditNote() throws KeyValueFault {
    return store.get(Keys.META, Keys.AUDIT);
  }

  /// A key with its entry.
  public record KeyedEntry(ObjectKey key, IndexEntry entry) {}

  /// A listing update that is due.
  public record Due(long sequence, ObjectKey key, int target) {}

  /// The listing updates that are due, lowest sequence first.
  ///
  /// @param after null: from the beginning
  public List<Due> due(@Nullable Due after, int limit) throws KeyValueFault {
    byte[] last = after == null ? null : Keys.due(after.sequence(), after.key(), after.target());
    byte[] from = last == null ? null : Arrays.copyOf(last, last.length + 1);
    List<Due> found = new ArrayList<>();
    try (KeyValueCursor cursor = store.cursor(Keys.DUE, Keys.dueFrom(from))) {
      for (boolean on = cursor.first(); on && found.size() < limit; on = cursor.next()) {
        ByteBuffer key = ByteBuffer.wrap(cursor.key());
        long sequence = key.getLong();
        ObjectKey object = ObjectKey.read(key);
        found.add(new Due(sequence, object, Byte.toUnsignedInt(key.get())));
      }
    }
    return found;
  }

  /// An object that expires.
  ///
  /// @param deleteAt seconds since the epoch
  public record Expiring(long deleteAt, ObjectKey key) {}

  /// The objects that expire up to and including a time, in the order of their expiry.
  ///
  /// @param after null: from the beginning
  public List<Expiring> expiring(long until, @Nullable Expiring after, int limit)
      throws KeyValueFault {
    byte[] last = after == null ? null : Keys.expiry(after.deleteAt(), after.key());
    byte[] from = last == null ? null : Arrays.copyOf(last, last.length + 1);
    byte[] behind = Keys.blob(until + 1);
    List<Expiring> found = new ArrayList<>();
    if (from != null && Arrays.compareUnsigned(from, behind) >= 0) {
      return found;
    }
    try (KeyValueCursor cursor = store.cursor(Keys.EXPIRIES, KeyRange.of(from, behind))) {
      for (boolean on = cursor.first(); on && found.size() < limit; on = cursor.next()) {
        ByteBuffer key = ByteBuffer.wrap(cursor.key());
        found.add(new Expiring(key.getLong(), ObjectKey.read(key)));
      }
    }
    return found;
  }

  /// Whether a blob file belongs to an object.
  public boolean isReferenced(long blob) throws KeyValueFault {
    return store.get(Keys.BLOBS, Keys.blob(blob)) != null;
  }

  public int leafBits() {
    return form.bits();
  }

  private static LeafForm formIn(KeyValueReader snapshot) throws KeyValueFault {
    IndexIdentity identity = IndexIdentity.decode(snapshot.get(Keys.META, Keys.IDENTITY));
    return identity == null ? new LeafForm(0, 0) : identity.form();
  }

  /// The digests of the non-empty partitions, in order. All are from the same moment.
  public SortedMap<Integer, Digest> roots(int policy, int partPower) throws KeyValueFault {
    return roots.roots(
        policy, partPower, snapshot -> leaves(snapshot, policy, 0, new PartitionId(0), partPower));
  }

  /// The digests of the non-empty leaves of a partition, by the first `bits` bits of the hash, in
  /// order. All are from the same moment.
  ///
  /// @param bits `partPower` to 31
  public SortedMap<Integer, Digest> leaves(
      int policy, int partPower, PartitionId partition, int bits) throws KeyValueFault {
    try (KeyValueSnapshot snapshot = store.snapshot()) {
      return leaves(snapshot, policy, partPower, partition, bits);
    }
  }

  private SortedMap<Integer, Digest> leaves(
      KeyValueReader snapshot, int policy, int partPower, PartitionId partition, int bits)
      throws KeyValueFault {
    LeafForm kept = formIn(snapshot);
    if (bits > kept.bits()) {
      LeafForm finer = new LeafForm(bits, kept.generation());
      return new DigestRebuild(new StateDigest(digestSecret), finer)
          .leavesOf(snapshot, policy, partPower, partition);
    }
    return leaves(snapshot, kept, policy, Leaves.of(kept.bits(), partPower, partition, bits));
  }

  /// The leaves of a request.
  ///
  /// @param shift how many bits to remove from their numbers
  private record Leaves(int from, int to, int shift) {
    static Leaves of(int kept, int partPower, PartitionId partition, int bits) {
      int from = partition.value() << (kept - partPower);
      int to = ((partition.value() + 1) << (kept - partPower)) - 1;
      return new Leaves(from, to, kept - bits);
    }
  }

  private static SortedMap<Integer, Digest> leaves(
      KeyValueReader snapshot, LeafForm kept, int policy, Leaves wanted) throws KeyValueFault {
    SortedMap<Integer, Digest> leaves = new TreeMap<>();
    KeyRange range = kept.range(policy, wanted.from(), wanted.to());
    try (KeyValueCursor cursor = snapshot.cursor(Keys.DIGESTS, range)) {
      for (boolean on = cursor.first(); on; on = cursor.next()) {
        int leaf = LeafName.read(cursor.key()).leaf();
        Digest digest = Digest.read(ByteBuffer.wrap(cursor.value()));
        leaves.merge(leaf >>> wanted.shift(), digest, Digest::xor);
      }
    }
    leaves.values().removeIf(Digest.ZERO::equals);
    return leaves;
  }

  public TombstoneIndex tombstones() {
    return tombstones;
  }

  public StartKeys startKeys() {
    return new StartKeys(store);
  }

  public FragmentIndex fragmentIndex() {
    return new FragmentIndex(store);
  }

  public PolicyCounts counts(int policy) {
    return counts.getOrDefault(policy, PolicyCounts.ZERO);
  }

  /// The storage policies of which this device has ever stored data.
  public List<Integer> policies() {
    return counts.keySet().stream().sorted().toList();
  }

  long bytes(VolumeUse use) {
    return uses.get(use);
  }

  /// Bytes of a volume's records that can be read.
  public long liveBytes(int volume) {
    return bytes(new VolumeUse(volume, VolumeUse.LIVE));
  }

  /// Bytes of a volume's gone records, whether they are still needed or not.
  public long goneBytes(int volume) {
    return goneBytes(volume, from -> true);
  }

  /// Bytes of a volume's gone records that must stay.
  ///
  /// @param olderFrom whether there is a volume before this one, with at least this number
  public long goneBytes(int volume, IntPredicate olderFrom) {
    return uses.gone(volume, olderFrom);
  }

  /// Whether any entry refers to a volume.
  public boolean refersTo(int volume) {
    return liveBytes(volume) > 0 || goneBytes(volume) > 0;
  }

  /// The volumes that entries refer to.
  public Set<Integer> volumesInUse() {
    return uses.volumes();
  }

  /// Releases the database, without a flush.
  @Override
  public void close() {
    store.close();
  }
}
