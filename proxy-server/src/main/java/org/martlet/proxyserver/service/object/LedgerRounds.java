package org.martlet.proxyserver.service.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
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
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.proxyserver.service.container.EndedUploadFailure;
import org.martlet.proxyserver.service.container.Failure;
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
      boolean hasLedger = mark.isPresent() && ledgers.create(mark.get(), name(target));
      Put sent = hasLedger ? marked(put, mark.get(), target) : put;
      return below.run(target, sent, condition, delivery);
    }
    try (PartHolds.Hold hold = holds.hold(upload)) {
      Optional<LedgerMark> mark = LedgerMark.in(put.attributes());
      return mark.isPresent()
          ? manifest(mark.get(), target, put, condition, delivery)
          : below.run(target, put, condition, delivery);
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
    Ledger.Holder holder =
        new Ledger.Holder(target.unique(timestamps.next()), name(target), Optional.empty());
    ManifestWrite write;
    try {
      write =
          ManifestWrite.begin(
                  ledgers, mark, holder, PartList.in(put.attributes()), put.addsVersion())
              .orElseThrow(EndedUploadFailure::new);
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
    Timestamp at;
    try {
      at = below.run(target, marked(put, mark, target), condition, noted(delivery, write));
    } catch (Failure failure) {
      end(write, target);
      throw failure;
    }
    end(write, target);
    return at;
  }

  /// A plain round raises its clock by itself if a device has a later one.
  private static Round.Delivery noted(Round.Delivery delivery, ManifestWrite write) {
    return round -> {
      Timestamp first = round.at();
      Outcome outcome = Outcome.UNKNOWN;
      try {
        outcome = delivery.in(round);
        return outcome;
      } finally {
        if (outcome != Outcome.REFUSED) {
          write.sent(first);
          write.sent(round.at());
        }
      }
    };
  }

  private static void end(ManifestWrite write, ObjectTarget target) throws InterruptedException {
    if (!write.end()) {
      LOG.warn("the ledger of {} does not answer: only a scan will free its parts", target.path());
    }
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
        put.transfer(),
        put.ifNoneMatch());
  }
}
