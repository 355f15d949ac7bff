package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.CopyStamps;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.ManifestWrite;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;

/// The layer that tells scans, by the cluster's [CopyStamps], of the manifests and links that
/// listings cannot show them: those that were copied, and those that are about to be written.
final class StampedCopies extends ObjectLayer {
  private final CopyStamps stamps;
  private final Ledgers ledgers;
  private final TimestampSource timestamps;

  StampedCopies(Objects below, CopyStamps stamps, Ledgers ledgers, TimestampSource timestamps) {
    super(below);
    this.stamps = stamps;
    this.ledgers = ledgers;
    this.timestamps = timestamps;
  }

  @Override
  public void copiedReference(Caller caller, String account) throws InterruptedException {
    stamp(caller, account);
  }

  /// The stamp comes before the check. A scan reads it after it has missed the last reference, so
  /// either the scan sees the stamp, or the check fails.
  @Override
  public Optional<Timestamp> reserveParts(
      Caller caller, String upload, Optional<LedgerMark> mark, PartsCheck check)
      throws InterruptedException {
    Optional<Timestamp> deadline = Optional.of(ManifestWrite.deadline(timestamps.next()));
    if (isDecidedByLedger(upload, mark)) {
      return deadline;
    }
    stamp(caller, upload);
    return check.areStillReferenced() ? deadline : Optional.empty();
  }

  /// A manifest without a mark abandons the ledger here, since the part remover reads no stamps.
  private boolean isDecidedByLedger(String upload, Optional<LedgerMark> mark)
      throws InterruptedException {
    try {
      if (mark.isEmpty()) {
        ledgers.overrule(upload);
      }
      return mark.isPresent() && ledgers.look(mark.get()) instanceof Ledger.Open;
    } catch (Refusal unavailable) {
      return false;
    }
  }

  private void stamp(Caller caller, String subject) throws InterruptedException {
    try {
      stamps.renew(subject, caller.transactionId());
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }
}
