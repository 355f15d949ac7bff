package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.ObjectQuery;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.Conditions;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ObjectHead;

/// Reads objects. If a device fails before or during the body, another one continues.
///
/// Threads: any; blocks until the head of an answer has arrived, but not for the body.
public final class ObjectReader {

  private final StorageCluster cluster;
  private final Hedging hedging;

  public ObjectReader(StorageCluster cluster, Hedging hedging) {
    this.cluster = cluster;
    this.hedging = hedging;
  }

  /// Reads a stored object. A device that has the state of a majority evaluates range, conditions
  /// and expiry.
  ///
  /// @param now decides whether the object has expired
  BackendAnswer read(ObjectTarget target, Reading how, Timestamp now) throws InterruptedException {
    BackendRequest request = target.request(how.withBody(), how.selection(), now);
    Placement placement = cluster.place(target.path(), target.policy());
    ObjectQuery query = new ObjectQuery(placement, target.policy(), request, hedging);
    boolean newest = how.consistency() != Reading.Consistency.MAJORITY;
    Optional<BackendAnswer> agreed =
        how.consistency() == Reading.Consistency.LASTING
            ? cluster.agreedReads().readLasting(query)
            : cluster.agreedReads().read(query, newest);
    BackendAnswer answer;
    if (agreed.isPresent()) {
      answer = agreed.get();
    } else if (newest) {
      answer = NewestRead.of(cluster, placement, target, how, now);
    } else {
      answer = cluster.read(placement, request, false, hedging);
    }
    if (!allowsPart(how.conditions(), answer, now)) {
      answer.discard();
      return read(target, how.with(how.selection().withRange(Optional.empty())), now);
    }
    return how.withBody() && answer.isSuccess()
        ? ResumingBody.protect(cluster, placement, request, answer)
        : answer;
  }

  /// See [org.martlet.clusterclient.backend.AgreedReads#settled].
  BackendAnswer settled(ObjectTarget target, Reading how, Timestamp now)
      throws InterruptedException {
    BackendRequest request = target.request(false, how.selection(), now);
    Placement placement = cluster.place(target.path(), target.policy());
    return cluster
        .agreedReads()
        .settled(new ObjectQuery(placement, target.policy(), request, hedging))
        .orElseGet(() -> BackendAnswer.withoutBody(503, null));
  }

  /// See [org.martlet.clusterclient.backend.AgreedReads#level].
  void level(ObjectTarget target, Reading how, BackendAnswer read, Timestamp now)
      throws InterruptedException {
    BackendRequest request = target.request(false, how.selection(), now);
    Placement placement = cluster.place(target.path(), target.policy());
    cluster
        .agreedReads()
        .level(new ObjectQuery(placement, target.policy(), request, hedging), read);
  }

  /// Whether the client may get a part of this version. This is decided here, so that it does not
  /// depend on the device. The [EncryptingStore] decides it for its objects.
  private static boolean allowsPart(Conditions conditions, BackendAnswer answer, Timestamp now) {
    if ((answer.status() != 206 && answer.status() != 416)
        || answer.headers().contains(Attributes.CRYPTO)) {
      return true;
    }
    ObjectHead head = answer.head();
    return conditions.allowPart(head.etag(), head.lastModified(), now.toInstant().getEpochSecond());
  }
}
