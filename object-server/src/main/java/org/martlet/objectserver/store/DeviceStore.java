package org.martlet.objectserver.store;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.RecordName;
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
import org.martlet.objectserver.index.MirrorIndex;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// The objects of one device.
///
/// - Durability: a mutation whose future completes with [MutationOutcome.Stored] is on stable
///   storage together with its due marks; any other one, including those whose future never
///   completes because the process died, is stored completely or not at all.
/// - Errors: expected answers are outcomes; [StoreFault] is thrown by reads when the device cannot
///   answer. Futures never complete exceptionally.
/// - Threads: any platform thread except event loops: every method that reads, and [#submit], may
///   block on the device. Callers bound how many threads do so. Threads in here are never
///   interrupted.
public interface DeviceStore extends AutoCloseable {

  /// The identity in `device.json`.
  UUID deviceUuid();

  /// The format in `device.json`: the newest, unless the disk had no room for it at the opening.
  int format();

  /// Begins a full compaction, unless one is running; never blocks.
  void compactFully();

  /// The last full compaction since the device was opened; never blocks.
  FullCompaction fullCompaction();

  /// The device's condition now; one call a second measures the space, which may block.
  DeviceStatus status();

  /// The device's condition as of the last measure of the space; never blocks.
  DeviceStatus lastStatus();

  /// Whether the index has run out of space, so that the device should be opened again when there
  /// is some; never blocks.
  boolean awaitsSpace();

  /// Counts the faults since the device was opened.
  FaultCounts faults();

  /// How long the calls to the device take.
  DeviceTimes times();

  /// The space as it was last measured; empty before the first measure; never blocks.
  Optional<DiskSpace> lastSpace();

  /// The bytes that bodies must leave free, as last measured; never blocks.
  long reserveBytes();

  /// Sets the listener for objects that are quarantined from now on, and replaces the previous one.
  /// It runs on the thread that found the damage, and must be quick.
  void whenQuarantined(QuarantineListener listener);

  /// Whether the device would refuse a mutation with a body of this length now, whatever waits in
  /// the queue. Ask this before you receive the first byte of a body. Never blocks on the device's
  /// writes.
  Optional<MutationOutcome.Refusal> refusal(SpaceUse use, long bodyBytes);

  /// The index entry, also for tombstones; empty if the device has nothing.
  Optional<IndexedObject> lookup(ObjectKey key) throws StoreFault;

  /// The clocks of a name without versions that was used lately. Never blocks, so any thread may
  /// ask. Empty says nothing: [#lookup] knows.
  Optional<ObjectClocks> peek(ObjectKey own);

  /// False for most names without a [fence][ObjectKey#fence] whose write is pending; never blocks.
  boolean mayHaveFence(ObjectKey name);

  /// Whether the record was found damaged, and nothing has replaced it.
  boolean isQuarantined(ObjectKey key) throws StoreFault;

  Losses losses();

  /// The first fragments that were found damaged, also before a restart, and are not back yet.
  List<FragmentName> damagedFragments(int limit) throws IOException;

  /// The record that a name stands for: its own, or the version that is current.
  ///
  /// @param own the key of the name's own record
  ObjectKey current(ObjectKey own) throws StoreFault;

  /// Whether a name has versions beside its own record, including delete markers.
  ///
  /// @param own the key of the name's own record
  boolean hasVersions(ObjectKey own) throws StoreFault;

  /// The queue of events and of notes about replaced bodies, oldest first. To remove an entry,
  /// forget it ([Mutation.Forget]).
  ///
  /// @param after the sequence of the last entry on the previous page, 0 to begin
  /// @param limit 1 or more
  List<IndexedObject> queue(long after, int limit) throws StoreFault;

  NamedBodies bodies();

  Tombstones tombstones();

  /// When the garbage collector last checked all fragments of a policy, and left nothing open.
  Optional<Instant> lastScan(int policy);

  /// Notes that, durably.
  void scanned(int policy, Instant moment) throws StoreFault;

  /// The full record, verified, also for tombstones; empty if the device has nothing.
  Optional<StoredObject> read(ObjectKey key) throws StoreFault;

  /// The full record, with its body ready to be read. For a small body, this is one read of the
  /// volume. Tombstones have an empty body. Empty if the device has nothing.
  Optional<OpenObject> open(ObjectKey key) throws StoreFault;

  /// The same for a caller that reads all of the body with one call. That saves a blob a seek, but
  /// only the read finds damage in its file.
  Optional<OpenObject> openWhole(ObjectKey key) throws StoreFault;

  /// Only the body. For a blob, that saves a hard disk the seek to the record; its checksum is then
  /// known from the first read on.
  Optional<OpenBody> openBody(ObjectKey key) throws StoreFault;

  /// Queues a mutation for the next group commit.
  ///
  /// The future completes on the committer's thread: continuations must be short, or be moved
  /// elsewhere (`thenAcceptAsync`). Buffers of an inline body belong to the store until then.
  default CompletableFuture<MutationOutcome> submit(Mutation mutation) {
    return submit(mutation, SpaceUse.DATA);
  }

  /// The same for a mutation that may take more of the reserve than its kind and its name allow.
  CompletableFuture<MutationOutcome> submit(Mutation mutation, SpaceUse atLeast);

  /// Refuses, as [MutationOutcome.Busy], mutations that have waited too long for the committer,
  /// even while the device hangs. Call this regularly; it never blocks on the device.
  void refuseOverdue();

  /// How many mutations wait for the committer now; never blocks on the device.
  int queued();

  DiskKind kind();

  /// The largest *small* body: one that goes into a volume on any disk.
  int inlineLimit();

  /// The largest body that may go into a volume; a larger one goes through [#newBlob]. Those
  /// between the limits are *long*. Repair brings them in batches, which share a sync.
  int longInlineLimit();

  /// Whether a volume is now the better place for a client's long body, too; blocks on the device.
  boolean wantsLongBodies();

  /// Starts a body that is streamed to its own file.
  ///
  /// @throws StoreFault if the device accepts no bodies now; see [StoreFault#refusal]
  BlobWriter newBlob(SpaceUse use) throws StoreFault;

  /// The same for a tenant's body.
  default BlobWriter newBlob() throws StoreFault {
    return newBlob(SpaceUse.DATA);
  }

  /// Listing updates that are due, beginning with the smallest sequence (unchanged for the longest
  /// time).
  ///
  /// @param after the last mark of the previous page; empty to begin at the oldest
  /// @param limit 1 or more
  List<DueMark> dueMarks(Optional<DueMark> after, int limit) throws StoreFault;

  /// Removes marks whose updates were delivered, unless an object has changed since its mark was
  /// read: then the mark has a later sequence and stays.
  ///
  /// Not logged: after a crash, or an index rebuild, an update may be due again.
  ///
  /// @return false if a mark was not there any more
  CompletableFuture<Boolean> clear(List<DueMark> marks);

  /// A live object that expires.
  ///
  /// @param deleteAt seconds since the epoch
  record Expiring(long deleteAt, ObjectKey key) {}

  /// The objects that expire up to and including a time, in the order of their expiry.
  ///
  /// @param until seconds since the epoch
  /// @param after the last object of the previous page; empty to begin with the first
  /// @param limit 1 or more
  List<Expiring> expiring(long until, Optional<Expiring> after, int limit) throws StoreFault;

  /// The digest over all objects and tombstones of a partition; [Digest#ZERO] for none.
  Digest partitionDigest(int policy, int partPower, PartitionId partition) throws StoreFault;

  /// The digests of all partitions with data on this device, in order. This scans the leaves once.
  /// For a part power above [#leafBits], it computes the digests from the entries, and starts to
  /// make finer leaves. If that takes long, it fails as [MutationOutcome.Busy] until they are
  /// ready.
  SortedMap<Integer, Digest> partitionDigests(int policy, int partPower) throws StoreFault;

  /// How many leading bits of the hash select a digest leaf on this device.
  int leafBits();

  /// The digests of the non-empty leaves of a partition, in order.
  ///
  /// @param bits how many leading bits of the hash select a leaf: at least `partPower`, at most
  ///     [#leafBits] (peers compare at the smaller of theirs)
  List<LeafDigest> leafDigests(int policy, int partPower, PartitionId partition, int bits)
      throws StoreFault;

  /// The index entries in a range of hashes, in key order, tombstones included.
  ///
  /// @param from the first hash, inclusive
  /// @param to the last hash, inclusive
  /// @param limit 1 or more; to continue, list again after the last returned key
  List<IndexedObject> list(int policy, ObjectHash from, ObjectHash to, int limit) throws StoreFault;

  /// A part of a listing of whole objects, versions and tombstones.
  ///
  /// @param next where to continue; empty at the end of the range
  record IndexPage(List<IndexedObject> objects, Optional<RecordName> next) {}

  /// The index entries of whole objects, versions and tombstones in a range, in order.
  ///
  /// @param limit 1 or more
  /// @param filter selects entries; called often, so it must be quick
  /// @param isOver called from time to time: whether to end early
  IndexPage scan(
      int policy,
      RecordRange range,
      int limit,
      Predicate<ObjectClocks> filter,
      BooleanSupplier isOver)
      throws StoreFault;

  /// The fragments in a range of hashes, in the order of their names.
  ///
  /// @param after the last name of the previous page
  List<ListedFragment> fragments(
      int policy, HashRange range, Optional<FragmentName> after, int limit) throws StoreFault;

  /// The fragments of one body; usually one.
  List<ListedFragment> fragments(int policy, BodyName body) throws StoreFault;

  /// The digests of the fragments in some partitions, by partition and index.
  ///
  /// @param wanted gives the first wanted partition from one on; -1 if there is none
  /// @param enough with so many digests, no further partition is begun
  List<FragmentDigest> fragmentDigests(
      int policy, int partPower, IntUnaryOperator wanted, int enough) throws StoreFault;

  /// Counts of one policy; zeros if the device has no data of it.
  PolicyStatistics statistics(int policy);

  /// The policies of which the device has data.
  List<Integer> policies();

  /// The findings of the audit; never blocks.
  AuditReport auditReport();

  Scrubber scrubber();

  /// Shares the disk between clients and background work.
  DiskBudget budget();

  /// The content of the volumes; never blocks.
  VolumesReport volumes();

  /// The bytes that changes and compaction have written; never blocks.
  WrittenReport written();

  /// The work of compaction; never blocks.
  CompactionReport compaction();

  /// The content of the quarantine, as of the last look; never blocks.
  QuarantineReport quarantine();

  /// A check of the cluster that began so long ago has missed no data. Never blocks.
  void checked(Duration ago);

  /// Describes an object on this device and verifies every checksum; quarantines nothing.
  ///
  /// Reads the whole body, which may take long: do not call this on threads that serve clients.
  ObjectFacts inspect(ObjectKey key) throws StoreFault;

  /// Describes the device; data that cannot be read is reported as a problem.
  ///
  /// May take seconds: do not call this on threads that serve clients.
  DeviceFacts describe();

  /// When a replication pass over this device last ended, under a ring that contains the device;
  /// empty if there was none.
  Optional<Instant> lastPass() throws StoreFault;

  /// Notes that moment; see [org.martlet.common.device.LastPass#renew].
  void passed(Instant moment, Duration lag) throws StoreFault;

  /// Grows after each change of an event or a note; never blocks.
  long queueChanges();

  /// The same for the queues of mirrors.
  long mirrorChanges();

  /// The queues of mirrors that are not empty. Never blocks.
  List<MirrorIndex.Backlog> mirrorBacklogs();

  /// The first entries of a mirror's queue after a position.
  List<MirrorIndex.Queued> mirrorEntries(QueueId queue, Timestamp after, int limit)
      throws StoreFault;

  /// When the device first [knew all][#knowsAll] of any policy, since it was made or has lost
  /// records.
  Optional<Instant> wholeSince() throws StoreFault;

  /// Whether the device has had everything that all others of a storage policy have, since it was
  /// made or since it last lost data. Only then is it certain to have all that it ever promised.
  /// Never blocks.
  boolean knowsAll(int policy);

  /// The policies of which it [#knowsAll]; never blocks.
  List<Integer> wholePolicies();

  /// Stores that the device has everything that all others have, durably.
  void caughtUp(int policy, Instant moment) throws StoreFault;

  /// Takes the device offline at once, unless it is offline already, and closes it. The next
  /// opening replays the end of the log, as after a crash. Blocks; can be repeated.
  ///
  /// @param why for operators
  /// @return whether all its files are closed; false while its disk hangs
  boolean release(String why);

  /// Accepts no more mutations, commits those that are queued, makes the index durable and releases
  /// the device.
  ///
  /// Idempotent. Open bodies fail afterwards.
  @Override
  void close();
}
