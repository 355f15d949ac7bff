package org.martlet.objectserver.index;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueBatch;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.kv.WriteMode;
import org.martlet.common.model.Digest;
import org.martlet.common.model.Facet;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.volume.BodyLocation;

/// A set of changes to the index that becomes visible in one step. It includes everything that
/// follows from the changes: digests, counts, due marks, expiry times, references to blobs, live
/// bytes of volumes.
///
/// Threads: one.
public final class IndexChange {
  private final ObjectIndex index;
  private final KeyValueStore store;
  private final StateDigest digests;
  private final RootCache roots;
  private final List<RootCache.Change> rootChanges = new ArrayList<>();
  private final KeyValueBatch batch;
  private final Map<ObjectKey, IndexEntry> entries = new HashMap<>();
  private final Set<ObjectKey> removed = new HashSet<>();

  /// The value to add to each leaf; after [#prepare], the new digest of each leaf.
  private final Map<LeafName, Digest> leaves = new HashMap<>();

  private final Map<Integer, PolicyCounts> counts = new HashMap<>();
  private final Map<VolumeUse, Long> uses = new HashMap<>();
  private final List<Long> releasedBlobs = new ArrayList<>();
  private final NameChanges names;
  private final FragmentChanges fragments;
  private final TombstoneIndex.Changes tombstones;
  private final MirrorIndex.Changes mirrors;
  private final FenceFilter.Changes fences;
  private final LossIndex.Changes losses;

  /// By how much the queue grows.
  private int waiting;

  private LogPosition position = LogPosition.START;
  private @Nullable LeafRefinement ended;

  IndexChange(ObjectIndex index, KeyValueStore store, StateDigest digests, RootCache roots) {
    this.roots = roots;
    this.index = index;
    this.store = store;
    this.digests = digests;
    this.batch = store.newBatch();
    this.names = new NameChanges(index, store, new Changed());
    this.fragments = new FragmentChanges(batch);
    this.tombstones = index.tombstones().new Changes(batch);
    this.mirrors = index.mirrors().new Changes(batch);
    this.fences = index.fences().new Changes(batch);
    this.losses = index.losses().new Changes(batch);
  }

  /// The keys of this change.
  private final class Changed implements NameChanges.Pending {
    @Override
    public @Nullable IndexEntry get(ObjectKey key) throws KeyValueFault {
      return IndexChange.this.get(key);
    }

    @Override
    public boolean has(ObjectKey key) {
      return entries.containsKey(key) || removed.contains(key);
    }

    @Override
    public Iterable<ObjectKey> keys() {
      return entries.keySet();
    }
  }

  /// The entry of a key, including the changes made here so far.
  public @Nullable IndexEntry get(ObjectKey key) throws KeyValueFault {
    IndexEntry changed = entries.get(key);
    return changed != null || removed.contains(key) ? changed : index.get(key);
  }

  /// The same, for a caller that has read the entry before.
  ///
  /// @param seen the entry that was read
  /// @param asOf the value of [ObjectIndex#changes] before the read; -1 if nothing was read
  public @Nullable IndexEntry get(ObjectKey key, @Nullable IndexEntry seen, long asOf)
      throws KeyValueFault {
    IndexEntry changed = entries.get(key);
    return changed == null && !removed.contains(key) && index.isUnchanged(key, asOf)
        ? seen
        : get(key);
  }

  /// The record of the current version of a name, including the changes made here so far.
  ///
  /// @param own the key of the name's own record
  public ObjectKey current(ObjectKey own) throws KeyValueFault {
    CurrentVersion kept = names.now(own);
    ObjectKey current = kept == null ? own : kept.of(own, this::get);
    return current == null ? own : current;
  }

  /// The position for a new entry in the queue of a mirror.
  public Timestamp nextPosition(QueueId queue, Timestamp now) {
    return mirrors.next(queue, now);
  }

  public boolean isEmpty() {
    return entries.isEmpty()
        && removed.isEmpty()
        && leaves.isEmpty()
        && ended == null
        && !tombstones.hasProgress();
  }

  public int size() {
    return entries.size();
  }

  /// Replaces the entry of a key.
  ///
  /// @param before the entry from [#get]
  public void set(ObjectKey key, @Nullable IndexEntry before, IndexEntry after) {
    entries.put(key, after);
    removed.remove(key);
    if (before != null) {
      account(key, before, -1);
      forgetMarks(key, before);
    }
    account(key, after, 1);
    setMarks(key, after);
    names.touch(key);
    tombstones.replace(key, before, after);
    fences.replace(key, before, after);
    moveExpiry(key, before == null ? 0 : before.deleteAt(), after.deleteAt());
    moveBlob(key, before == null ? BodyLocation.NONE : before.body(), after.body());
  }

  /// Forgets a gone entry, so that the key is as if it had never been seen.
  ///
  /// @param before the entry from [#get]
  public void remove(ObjectKey key, IndexEntry before) {
    if (before.isPresent()) {
      throw new IllegalArgumentException(key + " is not gone");
    }
    entries.remove(key);
    removed.add(key);
    account(key, before, -1);
    names.touch(key);
  }

  private void account(ObjectKey key, IndexEntry entry, int sign) {
    PolicyCounts count = counts.getOrDefault(key.policy(), index.counts(key.policy()));
    counts.put(key.policy(), count.plus(key, entry, sign));
    VolumeUse.of(entry, (use, bytes) -> uses.merge(use, sign * bytes, Long::sum));
    if (entry.isLoss()) {
      losses.account(key, sign);
    }
    if (entry.clocks() != null && key.isFragment()) {
      fragments.account(key, entry.clocks(), sign);
    } else if (entry.clocks() != null && key.facet() == Facet.MIRROR) {
      mirrors.account(key, entry.clocks(), sign);
    } else if (entry.clocks() != null) {
      Digest value = digests.of(key, entry.clocks());
      rootChanges.add(new RootCache.Change(key, value));
      for (LeafForm form : index.keptForms()) {
        leaves.merge(form.nameOf(key), value, Digest::xor);
      }
    }
  }

  /// Adds the digests of a part of the index, as it was when the refinement began. All later
  /// changes were added when they were made.
  public void add(LeafRefinement refinement, LeafRefinement.Leaves found) {
    checkUnderWay(refinement);
    found.digests().forEach((leaf, digest) -> leaves.merge(leaf, digest, Digest::xor));
  }

  /// Adds tombstones that a scan has found to the [TombstoneIndex], as they are now.
  ///
  /// @param asOf the value of [ObjectIndex#changes] before the scan
  public void indexTombstones(
      List<ObjectIndex.KeyedEntry> found, long asOf, TombstoneIndex.Progress reached)
      throws KeyValueFault {
    for (ObjectIndex.KeyedEntry one : found) {
      IndexEntry now = get(one.key(), one.entry(), asOf);
      if (now != null) {
        tombstones.replace(one.key(), null, now);
      }
    }
    tombstones.reach(reached);
  }

  /// Replaces the digests by finer ones, when all of these were added.
  public void end(LeafRefinement refinement) {
    checkUnderWay(refinement);
    ended = refinement;
  }

  private void checkUnderWay(LeafRefinement refinement) {
    if (!index.isUnderWay(refinement)) {
      throw new IllegalStateException("other digests are in the making");
    }
  }

  private void forgetMarks(ObjectKey key, IndexEntry entry) {
    for (long rest = entry.due(); rest != 0; rest &= rest - 1) {
      int target = Long.numberOfTrailingZeros(rest);
      batch.delete(Keys.DUE, Keys.due(entry.sequence(), key, target));
    }
    if (key.facet().isNote() && entry.isPresent()) {
      batch.delete(Keys.DUE, Keys.queued(key, entry));
      waiting -= entry.codedBody() == null ? 1 : 0;
    }
  }

  private void setMarks(ObjectKey key, IndexEntry entry) {
    for (long rest = entry.due(); rest != 0; rest &= rest - 1) {
      int target = Long.numberOfTrailingZeros(rest);
      batch.put(Keys.DUE, Keys.due(entry.sequence(), key, target), new byte[0]);
    }
    if (key.facet().isNote() && entry.isPresent()) {
      batch.put(Keys.DUE, Keys.queued(key, entry), new byte[0]);
      waiting += entry.codedBody() == null ? 1 : 0;
    }
  }

  private void moveExpiry(ObjectKey key, long before, long after) {
    if (before == after) {
      return;
    }
    if (before != 0) {
      batch.delete(Keys.EXPIRIES, Keys.expiry(before, key));
    }
    if (after != 0) {
      batch.put(Keys.EXPIRIES, Keys.expiry(after, key), new byte[0]);
    }
  }

  private void moveBlob(ObjectKey key, BodyLocation before, BodyLocation after) {
    if (before.equals(after)) {
      return;
    }
    if (before instanceof BodyLocation.InBlob blob && !blob.equals(BodyLocation.LOST)) {
      batch.delete(Keys.BLOBS, Keys.blob(blob.id()));
      releasedBlobs.add(blob.id());
    }
    if (after instanceof BodyLocation.InBlob blob && !blob.equals(BodyLocation.LOST)) {
      batch.put(Keys.BLOBS, Keys.blob(blob.id()), Keys.object(key));
    }
  }

  /// Blob files to which nothing refers after the commit.
  public List<Long> releasedBlobs() {
    return releasedBlobs;
  }

  /// Stores which blob files are still to be removed, for a start after a crash.
  public void noteRemovals(List<Long> blobs) {
    StartKeys.putRemovals(batch, blobs);
  }

  /// Makes all changes visible in one step.
  ///
  /// @param newPosition the position in the log up to which the index is complete after this; the
  ///     log must be on stable storage up to there
  public void commit(LogPosition newPosition) throws KeyValueFault {
    prepare(newPosition);
    write();
  }

  /// Ends the changes; [#write] makes them visible.
  ///
  /// @param newPosition see [#commit]
  public void prepare(LogPosition newPosition) throws KeyValueFault {
    position = newPosition;
    entries.forEach(
        (key, entry) -> batch.put(Keys.OBJECTS, Keys.object(key), EntryCodec.encode(entry)));
    removed.forEach(key -> batch.delete(Keys.OBJECTS, Keys.object(key)));
    names.write(batch);
    fences.write(index::get, this::get);
    fragments.writeSums(store);
    for (Map.Entry<LeafName, Digest> change : leaves.entrySet()) {
      change.setValue(putLeaf(change.getKey(), change.getValue()));
    }
    if (ended != null) {
      index.replaceLeaves(batch, ended);
    }
    counts.forEach((policy, count) -> batch.put(Keys.META, Keys.policy(policy), count.encode()));
    uses.replaceAll((use, difference) -> index.bytes(use) + difference);
    uses.forEach(this::putBytes);
    batch.put(Keys.META, Keys.POSITION, encode(newPosition));
  }

  /// Makes the prepared changes visible. Can be repeated after a fault: it changes all or nothing.
  public void write() throws KeyValueFault {
    roots.write(() -> store.write(batch, WriteMode.NO_LOG), rootChanges);
    Set<ObjectKey> keys = new HashSet<>(entries.keySet());
    keys.addAll(removed);
    index.committed(position, keys, counts, uses);
    index.waitsFor(waiting);
    tombstones.written();
    mirrors.written();
    fences.written();
    losses.written();
    leaves.forEach(index::keepLeaf);
    if (ended != null) {
      index.ended(ended);
      roots.clear();
    }
  }

  /// @return the digest of the leaf with this change
  private Digest putLeaf(LeafName leaf, Digest change) throws KeyValueFault {
    Digest digest = index.leaf(leaf).xor(change);
    byte[] key = leaf.key();
    if (digest.equals(Digest.ZERO)) {
      batch.delete(Keys.DIGESTS, key);
    } else if (!change.equals(Digest.ZERO)) {
      batch.put(Keys.DIGESTS, key, DigestRebuild.encode(digest));
    }
    return digest;
  }

  /// A volume without live bytes needs no entry in the index.
  private void putBytes(VolumeUse use, long bytes) {
    if (bytes == 0) {
      batch.delete(Keys.META, use.key());
    } else {
      batch.put(Keys.META, use.key(), Keys.blob(bytes));
    }
  }

  private static byte[] encode(LogPosition position) {
    return ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
        .putInt(position.volume())
        .putLong(position.offset())
        .putInt(position.epoch())
        .array();
  }
}
