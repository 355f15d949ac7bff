package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.CopyStamps;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.parts.ManifestWrite;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.content.ManifestReader;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.seal.Seals;

/// The layer that tells scans, by the cluster's [CopyStamps], of the manifests and links that
/// listings cannot show them: those that were copied, and those that are about to be written. It
/// also tells a copy whether the segments behind a manifest are encrypted.
final class StampedCopies extends ObjectLayer {
  private final StorageCluster cluster;
  private final CopyStamps stamps;
  private final Ledgers ledgers;
  private final TimestampSource timestamps;

  StampedCopies(
      Objects below, StorageCluster cluster, Ledgers ledgers, TimestampSource timestamps) {
    super(below);
    this.cluster = cluster;
    this.stamps = new CopyStamps(cluster, timestamps);
    this.ledgers = ledgers;
    this.timestamps = timestamps;
  }

  @Override
  public boolean hasEncryptedContent(Caller caller, Found found) throws InterruptedException {
    if (found.isEncrypted() || !found.isJoined()) {
      return found.isEncrypted();
    }
    ManifestReader.ReferentVisitor<ObjectPath> encrypted =
        (name, head) -> Optional.of(name).filter(any -> Seals.areIn(head.attributes()));
    var manifests = new ManifestReader(cluster, caller);
    return manifests.findReferent(found.path(), found.head(), encrypted).isPresent();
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
