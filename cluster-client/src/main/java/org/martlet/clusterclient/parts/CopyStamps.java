package org.martlet.clusterclient.parts;

import java.util.Collections;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.http.Body;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;

/// Tells a scan whether a manifest or a link may have moved past it. A proxy renews the account's
/// stamp after it has copied one, and before anybody can delete the source for that. So a reading
/// with the same stamp before and after it has met the source or the copy.
///
/// An upload without an open ledger has a stamp, too. A proxy renews it before it writes a manifest.
///
/// - Shape: a stamp is the clock of a tombstone that no listing has, so it goes by itself.
/// - Source: `docs/adr/0071-absence-is-weak-evidence.md`.
/// - Threads: any; blocks.
public final class CopyStamps {
  private static final int ROUNDS = 3;

  private final StorageCluster cluster;
  private final TimestampSource timestamps;

  public CopyStamps(StorageCluster cluster, TimestampSource timestamps) {
    this.cluster = cluster;
    this.timestamps = timestamps;
  }

  /// @param subject the account of the segments or parts, or the id of an upload
  public void renew(String subject, String transactionId) throws InterruptedException, Refusal {
    Target stamp = new Stamp(LedgerMark.stampOf(subject), policy(), transactionId);
    BackendAnswer answer =
        new PlainWriter(cluster, timestamps, ROUNDS)
            .begin(stamp, new DeviceCommand.Delete(Versioning.NEVER), Optional.empty())
            .send(Body::empty);
    answer.discard();
    if (!answer.isSuccess() && answer.status() != 404) {
      throw Refusal.unavailable("no majority has noted the write of a manifest or a link");
    }
  }

  /// Zero if there was no copy, or its stamp is reclaimed.
  public Timestamp read(String subject) throws InterruptedException, Refusal {
    Ledger.Name name = new Ledger.Name(LedgerMark.stampOf(subject), policy());
    return new AgreedHeads(cluster).read(name, VersionId.NULL, timestamps.next()).data();
  }

  private int policy() {
    return Collections.min(cluster.policies());
  }

  private record Stamp(ObjectPath path, int policy, String transactionId) implements Target {
    @Override
    public Timestamp unique(Timestamp at) {
      return at;
    }

    @Override
    public BackendRequest request(DeviceChange change) {
      return BackendRequest.of(change.withoutListingUpdate(), path, policy, transactionId);
    }
  }
}
