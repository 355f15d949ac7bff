package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.recon.WrittenReport;
import org.martlet.objectserver.index.IndexChange;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.index.LeafRefinement;
import org.martlet.objectserver.index.LogPosition;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.MirroredChange;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.DueMark;
import org.martlet.objectserver.store.FragmentedBody;
import org.martlet.objectserver.store.InlineBody;
import org.martlet.objectserver.store.KeptBody;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.StagedBlob;
import org.martlet.objectserver.volume.BodyLocation;
import org.martlet.objectserver.volume.Envelope;
import org.martlet.objectserver.volume.MalformedRecord;
import org.martlet.objectserver.volume.RecordKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Commits one group of requests: decides each of them, given the index and the earlier changes of
/// the group; appends the records and syncs them; then updates the index. Only after that does
/// anybody get an answer.
///
/// Threads: the committer's.
final class GroupCommit {
  private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);
  private static final Duration RETRY = Duration.ofMillis(100);

  /// Events beyond this many are dropped, if nobody takes them: about 1 GB.
  private static final int MAX_WAITING = 1_000_000;

  private final DeviceParts parts;
  private final CommitQueue queue;
  private final BlobRemover remover;
  private final IndexChange change;
  private final GroupLog log;
  private final MirrorLog mirrors;
  private final List<Runnable> answers = new ArrayList<>();
  private final List<StagedBlob> unused = new ArrayList<>();
  private final List<Long> quarantined = new ArrayList<>();
  private final List<Long> orphans = new ArrayList<>();
  private long relocatedBytes;
  private long blobBytes;

  GroupCommit(DeviceParts parts, CommitQueue queue, BlobRemover remover) {
    this.parts = parts;
    this.remover = remover;
    this.queue = queue;
    this.change = parts.index().change();
    this.log = new GroupLog(parts, change);
    this.mirrors = new MirrorLog(parts, change, log);
  }

  /// Decides all requests and makes the changes durable and visible. Call [#answer] afterwards to
  /// complete the requests.
  ///
  /// @throws DiskFault from the log: nothing of the group is visible
  /// @throws KeyValueFault from the index: the group may be in the log
  void run(List<Request> group) throws IOException {
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      log(group);
    } finally {
      watch.end();
    }
    if (movesIndex()) {
      moveIndex();
    }
  }

  /// The index follows the log into an empty volume too, so that the earlier ones can go.
  private boolean movesIndex() {
    return !change.isEmpty() || log.isBegun();
  }

  /// Decides all requests and makes the changes durable in the log.
  private void log(List<Request> group) throws IOException {
    if (group.stream().anyMatch(Request.BeginVolume.class::isInstance)) {
      log.beginVolume();
    }
    for (Request request : group) {
      switch (request) {
        case Request.Change mutation -> mutate(mutation);
        case Request.Quarantine quarantine -> quarantine(quarantine);
        case Request.Clear clear -> clear(clear);
        case Request.Relocate relocate -> {
          long before = log.bytes();
          relocate(relocate);
          relocatedBytes += log.bytes() - before;
        }
        case Request.BeginVolume begin ->
            answers.add(() -> begin.answer().complete(OptionalInt.of(parts.writer().number())));
        case Request.Sweep sweep -> sweep(sweep);
        case Request.Expired expired -> expire(expired);
        case Request.BeginRefinement begin -> answers.add(() -> beginRefinement(begin));
        case Request.Refine refine -> refine(refine);
        case Request.IndexTombstones piece -> {
          change.indexTombstones(piece.found(), piece.asOf(), piece.reached());
          answers.add(() -> piece.answer().complete(true));
        }
        case Request.EndRefinement end -> answers.add(() -> endRefinement(end));
      }
    }
    if (log.isBegun()) {
      parts.writer().sync();
    }
    if (movesIndex()) {
      noteRemovals();
      change.prepare(position());
    }
  }

  /// The index may become durable before these files are gone, and no start would then find them in
  /// the log.
  private void noteRemovals() {
    if (!change.releasedBlobs().isEmpty()) {
      List<Long> ids = new ArrayList<>(remover.waiting());
      ids.addAll(change.releasedBlobs());
      change.noteRemovals(ids);
    }
  }

  /// The log has the group, so the index must get it, too. If there is no space for the index, this
  /// waits until there is. Meanwhile the device counts as full, not as hung, because it can be
  /// read.
  private void moveIndex() throws KeyValueFault {
    try {
      for (boolean moved = false; !moved; ) {
        moved = writeIndex();
      }
    } finally {
      parts.health().indexHasSpace();
    }
  }

  /// @return false, after a while, if there was no space
  private boolean writeIndex() throws KeyValueFault {
    DeviceHealth.Watch watch = parts.health().watch();
    try {
      change.write();
      return true;
    } catch (KeyValueFault e) {
      if (e.kind() != KeyValueFault.Kind.NO_SPACE) {
        throw e;
      }
      watch.end();
      parts.health().indexFull(e);
      LOG.debug("no space for the index: {}", e.getMessage());
      if (queue.awaitClose(RETRY)) {
        throw e;
      }
      return false;
    } finally {
      watch.end();
    }
  }

  private LogPosition position() {
    return log.isBegun()
        ? new LogPosition(parts.writer().number(), parts.writer().end(), parts.sequences().epoch())
        : parts.index().position();
  }

  /// The bytes that were written for the group.
  WrittenReport written() {
    return new WrittenReport(log.bytes() - relocatedBytes + blobBytes, relocatedBytes);
  }

  /// See [GroupLog#unencrypted].
  int unencrypted() {
    return log.unencrypted();
  }

  /// Removes the appended records after the disk turned out to be full.
  void undo() throws DiskFault {
    if (log.isBegun()) {
      parts.writer().undo();
    }
  }

  /// Completes every request with its outcome.
  void answer() {
    answers.forEach(Runnable::run);
  }

  /// Gets rid of the files that nothing refers to any more.
  void cleanUp() throws IOException {
    List<Long> superfluous = new ArrayList<>();
    unused.forEach(blob -> superfluous.add(blob.id()));
    for (long id : orphans) {
      // An older one may be the only trace of a record that the log has lost, and any may be the
      // body of a loss record that was missing for a while.
      if (parts.sequences().isOfThisStart(id) && parts.index().losses().count() == 0) {
        superfluous.add(id);
      } else {
        parts.blobs().quarantine(id);
      }
    }
    for (long id : change.releasedBlobs()) {
      if (quarantined.contains(id)) {
        parts.blobs().quarantine(id);
      } else {
        superfluous.add(id);
      }
    }
    remover.remove(superfluous);
  }

  private void expire(Request.Expired expired) {
    if (expired.request() instanceof Request.Change mutation) {
      keepUnused(mutation.mutation());
    }
    answers.add(() -> expired.refuse(new MutationOutcome.Busy()));
  }

  private void keepUnused(Mutation mutation) {
    if (Request.Change.body(mutation) instanceof StagedBlob blob) {
      unused.add(blob);
    }
  }

  private void mutate(Request.Change request) throws IOException {
    Mutation mutation = request.mutation();
    Current current = current(request);
    Plan plan =
        mutation instanceof Mutation.Attended attended
                && !attended.guard().holds(mutation.key(), change)
            ? new Plan.Answer(new MutationOutcome.PreconditionFailed(current.optionalClocks()))
            : Planner.plan(mutation, current);
    if (plan instanceof Plan.NeedsRecord && current.entry() != null) {
      try {
        current = new Current(current.entry(), readRecord(mutation.key(), current.entry()));
        plan = Planner.plan(mutation, current);
      } catch (MalformedRecord e) {
        plan = new Plan.Answer(new MutationOutcome.Busy());
      }
    }
    MutationOutcome outcome =
        switch (plan) {
          case Plan.Answer answer -> answer.outcome();
          case Plan.Write write -> {
            if (mutation instanceof Mutation.Attended attended) {
              attend(attended, write, current);
            }
            yield write(write, mutation, current);
          }
          case Plan.Forget forget -> forget(forget, mutation.key(), current);
          case Plan.NeedsRecord needs -> throw new IllegalStateException("the record was given");
        };
    if (!(plan instanceof Plan.Write write) || write.newBody() == null) {
      keepUnused(mutation);
    }
    CompletableFuture<MutationOutcome> future = request.answer();
    answers.add(() -> future.complete(outcome));
  }

  private void attend(Mutation.Attended attended, Plan.Write write, Current current)
      throws IOException {
    if (attended.event().isPresent()) {
      leave(attended.event().get(), write, current);
    }
    for (MirroredChange mirrored : attended.mirrored()) {
      mirrors.add(mirrored);
    }
  }

  /// Writes the event of a change; none if a deletion found nothing to delete.
  private void leave(ObjectRecord event, Plan.Write write, Current current) throws IOException {
    ObjectState state = write.record().state();
    ObjectClocks before = current.clocks();
    boolean wasThere = before != null && (before.isLive() || before.isMarker());
    if (!state.isLive() && !state.data().isMarker() && !wasThere) {
      return;
    }
    if (parts.index().waiting() < MAX_WAITING) {
      put(event.key(), event.path(), event.state(), BodyLocation.NONE);
    } else if (parts.health().faults().eventDropped() == 1) {
      LOG.error("{} events wait on the device: further ones are dropped", MAX_WAITING);
    }
  }

  private Current current(Request.Change request) throws KeyValueFault {
    ObjectKey key = request.key();
    Current seen = request.seen();
    IndexEntry entry = change.get(key, seen.entry(), request.seenAt());
    Envelope envelope = log.written(key);
    if (envelope == null && entry != null && entry.sequence() == seen.sequence()) {
      envelope = seen.envelope();
    }
    return new Current(entry, envelope);
  }

  private Envelope readRecord(ObjectKey key, IndexEntry entry) throws DiskFault, MalformedRecord {
    return parts.records().readEnvelope(key, entry.record());
  }

  private MutationOutcome write(Plan.Write plan, Mutation mutation, Current current)
      throws IOException {
    IndexEntry before = current.entry();
    NewBody body = plan.newBody();
    ObjectClocks replaced = replaced(plan, current);
    if (replaced != null && before != null) {
      // This comes first, so that no crash leaves the change without it.
      noteReplaced(plan.record(), before, replaced.data(), current);
    }
    long due = mutation.due().mask() | (before == null ? 0 : before.due());
    Envelope envelope =
        plan.record().state().data().loss().isPresent()
            ? Successors.loss(plan.record(), due)
            : new Envelope(plan.record(), place(plan, before), bodyCrc(plan, current), due);
    int oldest = before == null ? 0 : before.oldestVolume();
    long sequence = log.put(plan.kind(), envelope, GroupLog.Content.of(body), before, oldest);
    blobBytes += body instanceof StagedBlob blob ? blob.size() : 0;
    return new MutationOutcome.Stored(plan.record(), sequence, current.optionalClocks());
  }

  /// The clocks of the body that this write replaces; null if it replaces none.
  private static @Nullable ObjectClocks replaced(Plan.Write plan, Current current) {
    ObjectClocks there = current.clocks();
    boolean replaces = plan.newBody() != null || !plan.record().state().isLive();
    return replaces && there != null && there.isLive() ? there : null;
  }

  /// Leaves a note for a watched object that has ended, and one for a coded body that has lost its
  /// record.
  private void noteReplaced(ObjectRecord by, IndexEntry before, Timestamp data, Current current)
      throws IOException {
    ObjectKey key = by.key();
    boolean repairs =
        before.isLoss() && by.state().isLive() && by.state().data().timestamp().equals(data);
    boolean endsWatched =
        before.isWatched() && !repairs && !Forms.isRewriteOf(by.state().data(), data);
    if (!endsWatched && before.codedBody() == null) {
      return;
    }
    Envelope old = current.envelope();
    try {
      old = old == null ? readRecord(key, before) : old;
    } catch (MalformedRecord e) {
      LOG.error("cannot read the record that is replaced, so no note of it is kept: {}", key, e);
      return;
    }
    if (endsWatched) {
      put(
          key.with(Facet.REPLACED, data),
          by.path(),
          noted(old.record().state()),
          BodyLocation.NONE);
    }
    Optional<CodedBody> body = old.record().state().data().coded();
    if (body.isPresent() && !body.equals(by.state().data().coded())) {
      HeaderMap named = HeaderMap.of(Map.of(Attributes.CODED, body.get().text()));
      put(
          key.noteOf(body.get().id()),
          by.path(),
          ObjectState.put(data, Etag.NONE, 0, named, "", HeaderMap.EMPTY),
          BodyLocation.IN_FRAGMENTS);
    }
  }

  /// The removal of parts needs only the mark. A deleted object's metadata must not outlive it.
  private static ObjectState noted(ObjectState old) {
    String mark = old.data().headers().get(Attributes.UPLOAD_LEDGER);
    if (mark == null) {
      return old;
    }
    HeaderMap kept =
        HeaderMap.of(
            Map.of(Attributes.UPLOAD_LEDGER, mark, Attributes.QUEUE_IF_REPLACED, LedgerMark.NOTE));
    return ObjectState.put(old.data().timestamp(), Etag.NONE, 0, kept, "", HeaderMap.EMPTY);
  }

  /// Adds a note to the queue, unless it is there already.
  private void put(ObjectKey note, ObjectPath path, ObjectState state, BodyLocation body)
      throws IOException {
    IndexEntry there = change.get(note);
    if (there == null || !there.isPresent()) {
      ObjectRecord record = new ObjectRecord(note, path, state);
      Envelope envelope = new Envelope(record, body, 0, 0);
      int oldest = there == null ? 0 : there.oldestVolume();
      log.put(RecordKind.POST, envelope, GroupLog.Content.NONE, there, oldest);
    }
  }

  /// The place of the body of a state that is to be written; null if it is in the record itself.
  private static @Nullable BodyLocation place(Plan.Write plan, @Nullable IndexEntry before) {
    return switch (plan.newBody()) {
      case InlineBody inline -> null;
      case StagedBlob blob -> new BodyLocation.InBlob(blob.id());
      case FragmentedBody fragments -> BodyLocation.IN_FRAGMENTS;
      case KeptBody kept -> Objects.requireNonNull(before).body();
      case null ->
          plan.record().state().isLive() && before != null ? before.body() : BodyLocation.NONE;
    };
  }

  private static int bodyCrc(Plan.Write plan, Current current) {
    NewBody body = plan.newBody();
    if (body != null && !(body instanceof KeptBody)) {
      return body.crc32c();
    }
    Envelope envelope = current.envelope();
    return plan.record().state().isLive() && envelope != null ? envelope.bodyCrc() : 0;
  }

  private MutationOutcome forget(Plan.Forget plan, ObjectKey key, Current current)
      throws IOException {
    IndexEntry before = current.entry();
    if (before != null) {
      log.gone(plan.kind(), key, before);
    }
    return new MutationOutcome.Forgotten();
  }

  private void quarantine(Request.Quarantine request) throws IOException {
    IndexEntry entry = change.get(request.key());
    boolean unchanged = entry != null && isSamePlace(entry, request.damaged());
    if (entry != null && unchanged) {
      if (request.key().facet() == Facet.MIRROR) {
        mirrors.markGap(MirroredChange.queueOf(request.key()));
      }
      if (request.successor().isPresent()) {
        succeed(entry, request.successor().get());
      } else if (log.written(request.key()) == null) {
        // Otherwise it is a gap mark, which has just been replaced.
        log.gone(RecordKind.QUARANTINE, request.key(), entry);
      }
      if (entry.body() instanceof BodyLocation.InBlob blob) {
        quarantined.add(blob.id());
      }
    }
    answers.add(() -> request.answer().complete(unchanged));
  }

  private void succeed(IndexEntry damaged, Envelope by) throws IOException {
    long due = LossRecords.hasRow(by.record()) ? damaged.due() : 0;
    log.put(
        RecordKind.RELOCATE,
        new Envelope(by.record(), by.body(), by.bodyCrc(), due),
        GroupLog.Content.NONE,
        damaged,
        damaged.oldestVolume());
  }

  private void sweep(Request.Sweep request) throws IOException {
    int before = orphans.size();
    for (long id : request.blobs()) {
      if (isOrphan(id)) {
        orphans.add(id);
      }
    }
    int found = orphans.size() - before;
    answers.add(() -> request.answer().complete(found));
  }

  /// Looks for the file last, because the remover may delete it at any moment before.
  private boolean isOrphan(long id) throws IOException {
    return !parts.blobs().isUnsettled(id)
        && !parts.index().isReferenced(id)
        && !remover.isWaiting(id)
        && parts.blobs().exists(id);
  }

  /// Copies a record to the end of the log, unless the object has changed since it was read.
  private void relocate(Request.Relocate request) throws IOException {
    ObjectKey key = request.key();
    IndexEntry entry = change.get(key);
    boolean unchanged = entry != null && entry.sequence() == request.found().sequence();
    if (entry != null && unchanged) {
      switch (request.copy()) {
        case Request.Copy.Gone gone -> relocateGone(gone, key, entry);
        case Request.Copy.Whole whole -> relocateWhole(whole, entry);
      }
    }
    answers.add(() -> request.answer().complete(unchanged));
  }

  /// A gone record is needed while an older volume may have a record of the key.
  private void relocateGone(Request.Copy.Gone gone, ObjectKey key, IndexEntry entry)
      throws IOException {
    int behind =
        gone.volumeStays()
            ? entry.newestVolume() + 1
            : entry.record().volume() - entry.clearVolumes();
    OptionalInt oldest = parts.volumes().oldest(entry.oldestVolume(), behind);
    if (oldest.isPresent()) {
      log.moveGone(gone.kind(), key, entry, oldest.getAsInt());
    } else {
      change.remove(key, entry);
    }
  }

  private void relocateWhole(Request.Copy.Whole copy, IndexEntry entry) throws IOException {
    Envelope envelope =
        new Envelope(
            copy.envelope().record(), copy.place(), copy.envelope().bodyCrc(), entry.due());
    int oldest =
        parts
            .volumes()
            .oldest(entry.oldestVolume(), entry.record().volume())
            .orElse(entry.record().volume());
    GroupLog.Content content = new GroupLog.Content(copy.body(), copy.checksums());
    log.put(RecordKind.RELOCATE, envelope, content, entry, oldest);
  }

  private static boolean isSamePlace(IndexEntry now, IndexEntry then) {
    return now.isPresent() == then.isPresent()
        && now.record().equals(then.record())
        && now.body().equals(then.body());
  }

  private void clear(Request.Clear request) throws KeyValueFault {
    int cleared = 0;
    for (DueMark mark : request.marks()) {
      cleared += clear(mark) ? 1 : 0;
    }
    boolean wereDue = cleared == request.marks().size();
    answers.add(() -> request.answer().complete(wereDue));
  }

  private boolean clear(DueMark mark) throws KeyValueFault {
    IndexEntry entry = change.get(mark.key());
    long bit = 1L << mark.target();
    boolean isDue =
        entry != null && entry.sequence() == mark.sequence() && (entry.due() & bit) != 0;
    if (entry != null && isDue) {
      change.set(mark.key(), entry, entry.withoutDue(bit));
    }
    return isDue;
  }

  /// Runs between two groups: the index has all changes of this group and none of the next.
  private void beginRefinement(Request.BeginRefinement begin) {
    try {
      begin.answer().complete(Optional.of(parts.index().refineDigests(begin.leafBits())));
    } catch (KeyValueFault e) {
      begin.answer().completeExceptionally(e);
    }
  }

  private void refine(Request.Refine refine) {
    LeafRefinement.Leaves piece = refine.piece();
    if (piece == null) {
      change.end(refine.refinement());
    } else {
      change.add(refine.refinement(), piece);
    }
    answers.add(() -> refine.answer().complete(true));
  }

  private void endRefinement(Request.EndRefinement end) {
    parts.index().giveUp(end.refinement());
    end.answer().complete(true);
  }

  /// Refuses a whole group that could not be made durable.
  static void refuseAll(List<Request> group, MutationOutcome.Refusal refusal) {
    group.forEach(request -> request.refuse(refusal));
  }

  /// The blob files of a group that was refused.
  static List<StagedBlob> blobsOf(List<Request> group) {
    List<StagedBlob> blobs = new ArrayList<>();
    for (Request request : group) {
      Request inner = request instanceof Request.Expired expired ? expired.request() : request;
      if (inner instanceof Request.Change mutation) {
        Optional.ofNullable(Request.Change.body(mutation.mutation()))
            .filter(StagedBlob.class::isInstance)
            .map(StagedBlob.class::cast)
            .ifPresent(blobs::add);
      }
    }
    return blobs;
  }
}
