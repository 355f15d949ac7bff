package org.martlet.clusterclient.parts;

import java.time.Duration;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ObjectQuery;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.VersionId;

/// Reads the state that a majority shows of a record, whatever the policy's consistency.
///
/// - Threads: any; blocks.
public final class AgreedHeads {
  private final StorageCluster cluster;
  private final Hedging hedging = new Hedging(Duration.ofMillis(50), Duration.ofSeconds(1));

  public AgreedHeads(StorageCluster cluster) {
    this.cluster = cluster;
  }

  /// An object that has expired counts as live: its expiry can still be extended.
  ///
  /// @throws Refusal if no majority agrees
  public ObjectHead read(Ledger.Name name, VersionId version, Timestamp now)
      throws InterruptedException, Refusal {

    if (!cluster.policies().contains(name.policy())) {
      throw Refusal.unavailable("the manifest's storage policy is unknown");
    }
    Headers selection = Selection.ALL.withVersion(Optional.of(version)).encode(now, true);
    selection.set(BackendHeaders.ALLOW_RESERVED_NAMES, "true");
    BackendRequest head =
        BackendRequest.read(false, selection, name.path(), name.policy(), "txledger-look");
    Placement placement = cluster.place(name.path(), name.policy());
    Optional<BackendAnswer> agreed =
        cluster.agreedReads().settled(new ObjectQuery(placement, name.policy(), head, hedging));
    agreed.ifPresent(BackendAnswer::discard);
    return agreed
        .filter(answer -> answer.isSuccess() || answer.status() == 404)
        .map(BackendAnswer::head)
        .orElseThrow(() -> Refusal.unavailable("no majority agrees on the manifest"));
  }
}
