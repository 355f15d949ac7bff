package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
import org.martlet.clusterclient.object.Herald;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.ManifestWrite;
import org.martlet.clusterclient.parts.PartHolds;
import org.martlet.clusterclient.parts.PartList;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.EndedUploadFailure;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the ledgers of multipart uploads. Every record that refers to parts passes here: that of
/// an upload, and each manifest, whether a completion, a rename or an archive writes it.
///
/// - Source: `docs/internals/part-removal.md`.
/// - Errors: an [EndedUploadFailure] if the parts of a manifest may be gone.
/// - Threads: any; blocks.
final class LedgerRounds implements ReplicatedStore.Rounds {
  private static final Logger LOG = LoggerFactory.getLogger(LedgerRounds.class);

  private final ReplicatedStore.Rounds below;
  private final Ledgers ledgers;
  private final PartHolds holds;
  private final TimestampSource timestamps;

  LedgerRounds(
      ReplicatedStore.Rounds below, Ledgers ledgers, PartHolds holds, TimestampSource timestamps) {
    this.below = below;
    this.ledgers = ledgers;
    this.holds = holds;
    this.timestamps = timestamps;
  }

  @Override
  @SuppressWarnings("try") // the hold only has to last
  public Timestamp run(
      ObjectTarget target, Put put, Optional<WriteCondition> condition, Round.Delivery delivery)
      throws InterruptedException {
    String upload = put.attributes().get(Attributes.UPLOAD_ID);
    if (upload == null) {
      Optional<LedgerMark> mark = newMark(target, put.attributes());
      if (mark.isEmpty() || !ledgers.isAvailable(mark.get())) {
        return below.run(target, put, condition, delivery);
      }
      Timestamp at = below.run(target, marked(put, mark.get(), target), condition, delivery);
      if (!ledgers.create(mark.get(), name(target))) {
        warnOfScan(target);
      }
      return at;
    }
    // A writer brings the deadline that has begun when it reserved the parts.
    ObjectTarget due =
        target.dueBy(
            BackendFields.timestamp(put.attributes(), BackendHeaders.COMMIT_BY)
                .orElseGet(() -> ManifestWrite.deadline(timestamps.next())));
    try (PartHolds.Hold hold = holds.hold(upload)) {
      Optional<LedgerMark> mark = LedgerMark.in(put.attributes());
      if (mark.isPresent()) {
        return manifest(mark.get(), due, put, condition, delivery);
      }
      overrule(upload, target);
      return below.run(due, put, condition, delivery);
    }
  }

  /// No device will note the end of a manifest without a mark, so no ledger may decide about its
  /// parts. An upload that began without a ledger must not need a majority for one now.
  private void overrule(String upload, ObjectTarget target) throws InterruptedException {
    try {
      ledgers.overrule(upload);
    } catch (Refusal unavailable) {
      LOG.warn("no majority tells whether the upload of {} has a ledger", target.path());
    }
  }

  /// Present if the record is that of an upload that begins.
  private static Optional<LedgerMark> newMark(ObjectTarget target, Headers attributes) {
    ObjectPath record = target.path();
    if (UploadNames.containerOfUploads(record).isEmpty()) {
      return Optional.empty();
    }
    return UploadNames.idOf(String.valueOf(record.object()))
        .flatMap(
            id ->
                UploadNames.partsOfUpload(record, attributes)
                    .map(parts -> new LedgerMark(id, target.policy(), parts)));
  }

  private Timestamp manifest(
      LedgerMark mark,
      ObjectTarget target,
      Put put,
      Optional<WriteCondition> condition,
      Round.Delivery delivery)
      throws InterruptedException {
    ManifestWrite write =
        new ManifestWrite(
            ledgers,
            mark,
            new ManifestWrite.Manifest(
                target.unique(timestamps.next()),
                name(target),
                PartList.in(put.attributes()),
                put.addsVersion()));
    Timestamp at;
    try {
      at = below.run(target, marked(put, mark, target), condition, new Announced(delivery, write));
    } catch (Failure failure) {
      end(write, target);
      throw failure;
    }
    end(write, target);
    return at;
  }

  /// Sends a manifest only with clocks that its ledger has.
  private record Announced(Round.Delivery delivery, ManifestWrite write)
      implements Round.Delivery, Herald {
    @Override
    public Optional<Herald> herald() {
      return Optional.of(this);
    }

    @Override
    public void announce(Timestamp at) throws InterruptedException {
      try {
        if (!write.announce(at)) {
          throw write.mayBeStored()
              ? Failure.unavailable("the upload has ended, and its manifest may be stored")
              : new EndedUploadFailure();
        }
      } catch (Refusal refusal) {
        throw write.mayBeStored()
            ? Failure.unavailable("the upload's ledger did not take the manifest", refusal)
            : Failure.of(refusal);
      }
    }

    @Override
    public Outcome in(Round round) throws InterruptedException {
      Outcome outcome = delivery.in(round);
      if (outcome == Outcome.REFUSED) {
        write.refused(round.at());
      }
      return outcome;
    }
  }

  private static void end(ManifestWrite write, ObjectTarget target) throws InterruptedException {
    if (!write.end()) {
      warnOfScan(target);
    }
  }

  private static void warnOfScan(ObjectTarget target) {
    LOG.warn("the ledger of {} does not answer: its parts may wait for a scan", target.path());
  }

  private static Ledger.Name name(ObjectTarget target) {
    return new Ledger.Name(target.path(), target.policy());
  }

  private static Put marked(Put put, LedgerMark mark, ObjectTarget target) {
    return new Put(
        put.versioning(),
        put.version(),
        mark.addedTo(put.attributes(), target.path(), target.policy()),
        put.registers(),
        put.transfer());
  }
}
