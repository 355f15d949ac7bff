package org.martlet.objectserver.server.peer;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.model.Facet;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.replication.FrameHead;
import org.martlet.common.replication.Loss;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.MergeResult.Outcome;
import org.martlet.common.replication.RecordClocks;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.device.Primaries;
import org.martlet.objectserver.server.object.ListingUpdates;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.PeerRecord;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// Decides which records from peers to accept, and merges them.
///
/// It trusts nothing in a frame. The record must have its checksum, be storable, have the name that
/// fits its hash, belong on this device by this server's ring, and come with the body that it
/// describes.
///
/// A merge sends the change to this device's replica of the listing in two cases: if the peer has
/// not updated its own replica yet, and if the change is young. In the second case, the first
/// devices may have reached only one replica of the listing, and the replicas agree only after
/// their next interval. The clock of a tombstone does not say when it was made: if an object
/// expired, it is the time of the expiry.
public final class RecordMerger {

  /// After this time, replicas of a listing have agreed. It is well above their interval and the
  /// difference between clocks.
  private static final Duration YOUNG = Duration.ofDays(1);

  private final PathHasher hasher;
  private final Primaries primaries;
  private final ListingUpdates listings;
  private final InstantSource clock;
  private final LateRecords late;

  public RecordMerger(
      PathHasher hasher,
      Primaries primaries,
      ListingUpdates listings,
      InstantSource clock,
      LateRecords late) {
    this.hasher = hasher;
    this.primaries = primaries;
    this.listings = listings;
    this.clock = clock;
    this.late = late;
  }

  /// Which devices a record is meant for.
  enum Addressee {
    PRIMARY,

    /// Also a primary of an earlier ring whose data is moving: a read may need that device for its
    /// majority.
    VOTER,

    /// Any device: it keeps the record until a full primary has room.
    STAND_IN
  }

  /// What to do about a frame, as far as its head and record show.
  sealed interface Verdict {}

  /// The result is known without its body.
  record Decided(MergeResult result) implements Verdict {}

  /// The device wants the record, and its body if there is one.
  ///
  /// @param bodyBytes the size of the body that follows, [FrameHead#OMITTED] for none
  /// @param use what the record counts as at least when the device is nearly full
  record Welcome(
      PeerRecord record, DueTargets due, long bodyBytes, SpaceUse use, Precondition condition)
      implements Verdict {
    /// For a record that comes alone. Only the replicator's batches have loss records whose writes
    /// may have had a majority. So no other way gives one to a device that lacks the write.
    Welcome alone() {
      DataVersion pushed = record.record().state().data();
      Precondition hasWrite =
          current ->
              current
                  .filter(
                      ours -> !pushed.timestamp().isAfter(ours.record().state().data().timestamp()))
                  .isPresent();
      return pushed.loss().isEmpty() ? this : new Welcome(record, due, bodyBytes, use, hasWrite);
    }
  }

  /// Does not block.
  ///
  /// @param record the bytes of the frame's record
  Verdict judge(Device device, int policy, FrameHead head, ByteBuffer record, Addressee to) {
    CRC32C crc = new CRC32C();
    crc.update(record.duplicate());
    if ((int) crc.getValue() != head.recordCrc()) {
      return refused();
    }
    PeerRecord decoded;
    try {
      decoded = PeerRecord.decode(ObjectKey.whole(policy, head.name()), record);
    } catch (IllegalArgumentException e) {
      return refused();
    }
    if (!hasItsName(decoded.record()) || !isFitting(decoded, head)) {
      return refused();
    }
    if (to != Addressee.STAND_IN
        && !primaries.isPrimary(policy, head.hash(), device)
        && !(to == Addressee.VOTER && primaries.wasPrimary(policy, head.hash(), device))) {
      return new Decided(new MergeResult(Outcome.NOT_PRIMARY, null));
    }
    ObjectClocks clocks = decoded.record().state().clocks();
    // A claim is stored as a tombstone: its row would hide the object. That of an ended choice
    // would choose the version null.
    boolean tell =
        head.name().facet() != Facet.CLAIM
            && (head.name().facet() != Facet.CHOICE || clocks.isLive())
            && LossRecords.hasRow(decoded.record())
            && !LedgerMark.isLedger(decoded.record().path())
            && (head.listingDue() || clocks.deleted() || isYoung(clocks));
    DueTargets due = tell ? primaries.target(policy, head.hash(), device) : DueTargets.NONE;
    DataVersion data = decoded.record().state().data();
    boolean bodyComes = !data.deleted() && !data.isCoded();
    long bodyBytes = bodyComes ? head.bodyBytes() : FrameHead.OMITTED;
    // A read waits for a write-back, but can do without one that would take much of the reserve.
    boolean isUrgent = to == Addressee.VOTER && bodyBytes <= device.store().inlineLimit();
    SpaceUse use =
        Reserves.useOf(decoded.record().path())
            .orMore(isUrgent ? SpaceUse.METADATA : SpaceUse.DATA);
    return new Welcome(decoded, due, bodyBytes, use, Precondition.NONE);
  }

  private boolean hasItsName(ObjectRecord record) {
    return record.path().equals(LossRecords.UNNAMED)
        ? record.key().facet() == Facet.CHOICE
            || record.state().data().loss().equals(Optional.of(Loss.NAME))
        : hasher.hash(record.path()).equals(record.key().hash());
  }

  /// Comes between [#judge] and [#merge]; see [LateRecords#screen].
  CompletableFuture<List<Verdict>> screen(Device device, List<Verdict> verdicts) {
    return late.screen(device, verdicts);
  }

  private boolean isYoung(ObjectClocks clocks) {
    return clocks.newest().isAfter(Timestamp.of(clock.instant().minus(YOUNG)));
  }

  private static Verdict refused() {
    return new Decided(new MergeResult(Outcome.REFUSED, null));
  }

  /// Whether the body is as long as the record says, if it comes at all.
  private static boolean isFitting(PeerRecord record, FrameHead head) {
    DataVersion data = record.record().state().data();
    return head.bodyBytes() == FrameHead.OMITTED
        || head.bodyBytes() == (data.isCoded() ? 0 : data.size());
  }

  /// The device's state, if it already covers the whole record. Blocks.
  Optional<MergeResult> covered(Device device, Welcome welcome) throws StoreFault {
    RecordClocks pushed = PeerClocks.of(welcome.record().record().state().clocks());
    return device
        .store()
        .lookup(welcome.record().record().key())
        .map(IndexedObject::clocks)
        .map(PeerClocks::of)
        .filter(ours -> ours.covers(pushed))
        .map(ours -> new MergeResult(Outcome.MERGED, ours));
  }

  /// Whether a body is the one that a record describes.
  static boolean isBodyOf(Welcome welcome, NewBody body) {
    boolean isLoss = welcome.record().record().state().data().loss().isPresent();
    return (isLoss || body.crc32c() == welcome.record().bodyCrc())
        && body.size() == welcome.bodyBytes();
  }

  /// Queues a record to be merged; blocks as [org.martlet.objectserver.store.DeviceStore#submit].
  ///
  /// @param body see [#isBodyOf]; empty if there was none
  CompletableFuture<MergeResult> merge(Device device, Welcome welcome, Optional<NewBody> body) {
    DueTargets due = welcome.due();
    ObjectRecord record = welcome.record().record();
    Optional<NewBody> coded =
        record
            .state()
            .data()
            .coded()
            .map(named -> NewBody.inFragments(named.size(), named.crc32c()));
    Mutation.Apply merge =
        new Mutation.Apply(record, coded.or(() -> body), welcome.condition(), due);
    return device
        .merged()
        .whileSubmitting(
            merge.key(),
            merge.record().state().clocks(),
            () ->
                device
                    .store()
                    .submit(merge, welcome.use())
                    .thenApply(outcome -> result(device, due, outcome)));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a mark stays until its update is delivered
  private MergeResult result(Device device, DueTargets due, MutationOutcome outcome) {
    return switch (outcome) {
      case MutationOutcome.Stored stored -> {
        device.merged().add(stored.now().key(), stored.now().state().clocks());
        listings.sent(device, stored, due, "");
        yield with(Outcome.MERGED, Optional.of(stored.now().state().clocks()));
      }
      case MutationOutcome.Superseded superseded ->
          with(Outcome.MERGED, Optional.of(superseded.current()));
      case MutationOutcome.BodyNeeded needed -> with(Outcome.BODY_NEEDED, needed.current());
      case MutationOutcome.Refusal refusal -> refused(refusal);
      case MutationOutcome.PreconditionFailed failed -> new MergeResult(Outcome.BODY_MISSING, null);
      case MutationOutcome.NotFound missing ->
          throw new IllegalStateException("a merge found nothing");
      case MutationOutcome.Forgotten forgotten ->
          throw new IllegalStateException("a merge forgot an object");
    };
  }

  static MergeResult refused(MutationOutcome.Refusal refusal) {
    boolean isFull = refusal instanceof MutationOutcome.InsufficientStorage;
    return new MergeResult(isFull ? Outcome.FULL : Outcome.TRY_LATER, null);
  }

  private static MergeResult with(Outcome outcome, Optional<ObjectClocks> now) {
    return new MergeResult(outcome, now.map(PeerClocks::of).orElse(null));
  }
}
