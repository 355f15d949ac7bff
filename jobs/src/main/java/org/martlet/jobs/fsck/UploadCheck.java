package org.martlet.jobs.fsck;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.martlet.clusterclient.parts.ClusterLedgers;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.DataClock;
import org.martlet.common.runtime.TimestampSource;

/// Checks by their ledgers that something refers to the parts in a container.
record UploadCheck(Turn turn, ObjectPath parts) {
  /// @param before the last name of the previous page, whose upload is checked
  void check(List<RowClocks> page, String before) throws InterruptedException {
    ObjectPath bucket = UploadNames.bucketOf(parts);
    int policy = turn.service().containers().info(UploadNames.uploads(bucket)).policy();
    Ledgers ledgers =
        new ClusterLedgers(
            turn.cluster(),
            new TimestampSource(turn.service().cluster().timing()),
            new Random(),
            attempt -> {});
    List<String> uploads =
        page.stream()
            .map(row -> UploadNames.uploadOfPart(row.name()))
            .filter(id -> !id.isEmpty() && !id.equals(UploadNames.uploadOfPart(before)))
            .distinct()
            .toList();
    Turn.each(uploads, id -> trouble(ledgers.look(new LedgerMark(id, policy, parts))))
        .forEach(
            (id, kind) ->
                turn.tally()
                    .add(
                        new FsckFinding(
                            kind, bucket.account(), String.valueOf(bucket.container()), id, "")));
  }

  private Optional<Kind> trouble(Ledger ledger) throws InterruptedException, ReplicaFault {
    if (!(ledger instanceof Ledger.Open open)) {
      return Optional.of(
          ledger == Ledger.Final.CLOSED ? Kind.UNREFERENCED_PARTS : Kind.UNTRACKED_PARTS);
    }
    for (Ledger.Holder holder : open.holders()) {
      if (written(holder.name(), holder.written().version())
          .filter(at -> LockableVersion.isSameWrite(at, holder.written().at()))
          .isPresent()) {
        return Optional.empty();
      }
    }
    return open.upload().isPresent() && written(open.upload().get(), VersionId.NULL).isPresent()
        ? Optional.empty()
        : Optional.of(Kind.UNREFERENCED_PARTS);
  }

  private Optional<Timestamp> written(Ledger.Name name, VersionId version)
      throws InterruptedException, ReplicaFault {
    PolicyRecords records = turn.records(name.policy());
    return records.onPrimaries(List.of(records.name(name.path(), version))).values().stream()
        .map(RecordReplicas::newest)
        .filter(data -> !data.deleted())
        .map(DataClock::timestamp)
        .findAny();
  }
}
