package org.martlet.replicator.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.DataClock;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.replication.Repairs;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.Page;
import org.martlet.replicator.plan.DigestSet;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.plan.ModelReplica;
import org.martlet.replicator.plan.ModelState;

/// A device with objects in memory, by the rules of the object server: states are joined, each
/// change has a sequence, a body must come with a state that brings a new one, and what a device is
/// a primary of it decides by its own ring.
final class SimDevice {
  /// The container of all objects, unless a test sets [#containerOf].
  static final ObjectHash CONTAINER = new ObjectHash(7, 7);

  UnaryOperator<ObjectHash> containerOf = _ -> CONTAINER;

  /// How many records were read to learn their containers.
  int recordsRead;

  /// @param due whether a listing has yet to hear of it
  record Held(ModelState state, long sequence, boolean due) {}

  final DeviceId id;
  private final int leafBits;
  private final TreeMap<RecordName, Held> records = new TreeMap<>();
  private final TreeMap<Integer, Digest> leaves = new TreeMap<>();
  private final List<Repairs.Repair> repairs = new ArrayList<>();

  /// How often a record was lost here by a fault, and when last.
  private final Map<RecordName, Integer> losses = new HashMap<>();

  private final Map<RecordName, Long> lostAt = new HashMap<>();
  private long sequence;
  private long repairIds;
  Ring ring;
  boolean full;
  int tombstonesPerPage = Integer.MAX_VALUE;

  /// Whether a peer's request to forget tombstones fails.
  boolean failsToForget;

  /// Records that it refuses, because their coded bodies are missing.
  final Set<RecordName> orphans = new HashSet<>();

  /// Names whose records here have no body, as the device would find out.
  final Set<RecordName> gone = new HashSet<>();

  /// States that it refuses, because their coded bodies were swept.
  final Set<ModelState> swept = new HashSet<>();

  int inTouch;
  boolean knowsAll;

  SimDevice(DeviceId id, int leafBits, Ring ring) {
    this.id = id;
    this.leafBits = leafBits;
    this.ring = ring;
  }

  boolean isPrimaryOf(RecordName hash) {
    return ring.isPrimary(ring.partition(hash.hash()), id);
  }

  TreeMap<RecordName, Held> records() {
    return records;
  }

  ModelState state(RecordName hash) {
    Held held = records.get(hash);
    return held == null ? null : held.state();
  }

  int losses(RecordName hash) {
    return losses.getOrDefault(hash, 0);
  }

  long lostAt(RecordName hash) {
    return lostAt.getOrDefault(hash, 0L);
  }

  /// A client's change. Null if it was stored, else the newer data clock that is here.
  DataClock write(RecordName hash, ModelState change) {
    Held held = records.get(hash);
    if (held != null && held.state().data().compareTo(change.data()) >= 0) {
      return held.state().data();
    }
    store(hash, change, true);
    return null;
  }

  /// A client's POST; false if there is no object.
  boolean post(RecordName hash, long tick, int values) {
    Held held = records.get(hash);
    if (held == null || held.state().data().deleted()) {
      return false;
    }
    store(hash, held.state().post(tick, values), true);
    return true;
  }

  private void store(RecordName hash, ModelState change, boolean byClient) {
    Held held = records.get(hash);
    ModelState merged = held == null ? change : held.state().merge(change);
    boolean due = byClient || (held != null && held.due());
    if (held == null || !merged.equals(held.state()) || due != held.due()) {
      put(hash, new Held(merged, ++sequence, due));
    }
    if (byClient && !isPrimaryOf(hash)) {
      wantRepair(hash, Repairs.Reason.HANDOFF);
    }
  }

  void wantRepair(RecordName hash, Repairs.Reason reason) {
    repairs.add(new Repairs.Repair(++repairIds, 0, hash, reason, false));
  }

  private void put(RecordName hash, Held held) {
    toggle(hash);
    records.put(hash, held);
    toggle(hash);
  }

  private void remove(RecordName hash) {
    toggle(hash);
    records.remove(hash);
  }

  private void toggle(RecordName hash) {
    Held held = records.get(hash);
    if (held != null) {
      int leaf = hash.hash().partition(leafBits).value();
      Digest digest = leaves.getOrDefault(leaf, Digest.ZERO).xor(digest(hash, held.state()));
      leaves.put(leaf, digest);
      leaves.values().removeIf(Digest.ZERO::equals);
    }
  }

  private static Digest digest(RecordName hash, ModelState state) {
    long mixed =
        (hash.hash().low() + 31 * hash.moment().ticks()) * 0x9E3779B97F4A7C15L
            + state.hashCode() * 0xBF58476D1CE4E5B9L;
    return new Digest(mixed ^ (mixed >>> 29), (mixed * 0x94D049BB133111EBL) | 1);
  }

  /// The digests anew, from the records.
  boolean digestsAreRight() {
    TreeMap<Integer, Digest> fresh = new TreeMap<>();
    records.forEach(
        (hash, held) ->
            fresh.merge(
                hash.hash().partition(leafBits).value(), digest(hash, held.state()), Digest::xor));
    fresh.values().removeIf(Digest.ZERO::equals);
    return fresh.equals(leaves);
  }

  /// A restart: what was in memory only is gone.
  void restart() {
    repairs.clear();
  }

  void wipe(long now) {
    knowsAll = false;
    for (RecordName hash : List.copyOf(records.keySet())) {
      lose(hash, now);
    }
    repairs.clear();
  }

  void quarantine(RecordName hash, long now) {
    lose(hash, now);
    wantRepair(hash, Repairs.Reason.DAMAGED);
  }

  private void lose(RecordName hash, long now) {
    remove(hash);
    losses.merge(hash, 1, Integer::sum);
    lostAt.put(hash, now);
  }

  /// Listings have heard of everything.
  void clearDue() {
    records.replaceAll((hash, held) -> new Held(held.state(), held.sequence(), false));
  }

  SortedMap<PartitionId, Digest> roots(int partPower) {
    SortedMap<PartitionId, Digest> roots = new TreeMap<>();
    leaves.forEach(
        (leaf, digest) ->
            roots.merge(new PartitionId(leaf >> (leafBits - partPower)), digest, Digest::xor));
    roots.values().removeIf(Digest.ZERO::equals);
    return roots;
  }

  SortedMap<PartitionId, Digest> differing(int partPower, SortedMap<PartitionId, Digest> theirs) {
    SortedMap<PartitionId, Digest> ours = roots(partPower);
    SortedMap<PartitionId, Digest> differing = new TreeMap<>();
    theirs.forEach(
        (partition, digest) -> {
          Digest own = ours.getOrDefault(partition, Digest.ZERO);
          if (!own.equals(digest)) {
            differing.put(partition, own);
          }
        });
    return differing;
  }

  LeafDigests leaves(int partPower, PartitionId partition, int bits) {
    int used = Math.clamp(bits, partPower, leafBits);
    Map<Leaf, Digest> found = new TreeMap<>();
    leaves.forEach(
        (leaf, digest) -> {
          if (leaf >> (leafBits - partPower) == partition.value()) {
            found.merge(new Leaf(used, leaf >> (leafBits - used)), digest, Digest::xor);
          }
        });
    return new LeafDigests(used, ring.isPrimary(partition, id), DigestSet.of(found));
  }

  /// @param most fewer than asked for at most, as a server that is short of time answers
  ObjectReplica.Listed list(RecordRange range, int most) {
    List<RecordEntry> entries = new ArrayList<>();
    for (Map.Entry<RecordName, Held> each : records.tailMap(range.first(), true).entrySet()) {
      if (entries.size() == most || !range.contains(each.getKey())) {
        break;
      }
      Held held = each.getValue();
      entries.add(new RecordEntry(each.getKey(), held.state().clocks(), held.sequence()));
    }
    return new ObjectReplica.Listed(
        ModelReplica.page(range, entries, most), isPrimaryOf(range.first()), false);
  }

  String mark() {
    return Long.toString(sequence);
  }

  List<ObjectHash> containers(List<RecordName> names) {
    recordsRead += names.size();
    return names.stream().map(RecordName::hash).map(containerOf).toList();
  }

  Page<RecordEntry> tombstones(
      Timestamp since, Timestamp before, String mark, Optional<String> from, int most) {
    int limit = Math.min(most, tombstonesPerPage);
    RecordName first = from.map(RecordName::parse).orElse(RecordName.of(ObjectHash.MIN));
    List<RecordEntry> found =
        records.tailMap(first).entrySet().stream()
            .map(
                one ->
                    new RecordEntry(
                        one.getKey(), one.getValue().state().clocks(), one.getValue().sequence()))
            .filter(entry -> entry.clocks().data().deleted())
            .filter(entry -> !since.isAfter(entry.clocks().newest()))
            .filter(entry -> before.isAfter(entry.clocks().newest()))
            .filter(entry -> entry.sequence() <= Long.parseLong(mark))
            .limit(limit + 1L)
            .toList();
    return Page.of(
        found.subList(0, Math.min(limit, found.size())),
        found.stream().skip(limit).findFirst().map(next -> next.name().toString()));
  }

  /// @param bodySent whether the body of the state came along
  MergeResult merge(
      RecordName hash, ModelState state, boolean bodySent, boolean due, boolean standsIn) {
    if (!standsIn && !isPrimaryOf(hash)) {
      return new MergeResult(MergeResult.Outcome.NOT_PRIMARY, null);
    }
    if (full) {
      return new MergeResult(MergeResult.Outcome.TRY_LATER, null);
    }
    if (swept.contains(state)) {
      return new MergeResult(MergeResult.Outcome.BODY_GONE, null);
    }
    if (orphans.contains(hash)) {
      return new MergeResult(MergeResult.Outcome.BODY_MISSING, null);
    }
    Held held = records.get(hash);
    ModelState merged = held == null ? state : held.state().merge(state);
    boolean hasBody = held != null && held.state().data().equals(merged.data());
    if (!merged.data().deleted() && !hasBody && !bodySent) {
      return new MergeResult(MergeResult.Outcome.BODY_NEEDED, null);
    }
    boolean nowDue = due || (held != null && held.due());
    if (held == null || !merged.equals(held.state()) || nowDue != held.due()) {
      put(hash, new Held(merged, ++sequence, nowDue));
    }
    return new MergeResult(MergeResult.Outcome.MERGED, merged.clocks());
  }

  private ForgetItem asLapsed(RecordName name, Held held) {
    List<RingDevice> primaries = ring.primaries(ring.partition(name.hash()));
    return ForgetItem.lapsed(
        name, held.state().clocks(), primaries.stream().map(RingDevice::id).toList());
  }

  ForgetItem.Outcome forget(ObjectReplica.Reason reason, ForgetItem item) {
    Held held = records.get(item.name());
    if (held == null) {
      return ForgetItem.Outcome.GONE;
    }
    boolean allowed =
        switch (reason) {
          case DROPPED -> !isPrimaryOf(item.name());
          case BODY_GONE, OUTVOTED, IF_BODY_GONE -> gone.contains(item.name());
          case PURGED -> held.state().data().deleted();
          case LAPSED -> isPrimaryOf(item.name()) && item.equals(asLapsed(item.name(), held));
        };
    if (!allowed || (reason != ObjectReplica.Reason.LAPSED && held.sequence() != item.sequence())) {
      return ForgetItem.Outcome.CHANGED;
    }
    if (held.due()) {
      return ForgetItem.Outcome.LISTING_DUE;
    }
    remove(item.name());
    return ForgetItem.Outcome.FORGOTTEN;
  }

  Repairs repairs(long after, int limit) {
    return new Repairs(
        repairs.stream().filter(repair -> repair.id() > after).limit(limit).toList(), 0);
  }
}
