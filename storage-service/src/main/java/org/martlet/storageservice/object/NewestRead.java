package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Selection;
import org.martlet.storageservice.container.ObjectVisibility;

/// Reads the newest state of an object (`X-Newest`) where no majority decides.
///
/// The newest state is merged from the answers of all devices. No single device may have it: one
/// missed a POST, and another the PUT before it. So expiry and conditions are checked here against
/// the merged metadata. Then the device with the newest body sends it.
final class NewestRead {
  /// How many times a body is requested that a device announces but cannot send.
  private static final int ATTEMPTS = 3;

  private NewestRead() {}

  /// Blocks until the head of an answer has arrived.
  ///
  /// @param now decides whether the object has expired
  /// @return 503 if a device announces the newest body, but none can send it
  static BackendAnswer of(
      StorageCluster cluster, Placement placement, ObjectTarget target, Reading how, Timestamp now)
      throws InterruptedException {
    // Dates are decided by the head. Conditions on ETags stay: the body may have changed by then.
    Selection ofBody = how.selection().withConditions(how.conditions().withoutDates());
    ObjectTarget expiredToo =
        target.opensExpired() ? target : target.withVisibility(ObjectVisibility.EXPIRED);
    BackendRequest open = expiredToo.request(how.withBody(), ofBody, now);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      BackendAnswer head = cluster.newestHead(placement, open);
      Optional<BackendAnswer> decided = withoutBody(head, target, how, now);
      if (decided.isPresent()) {
        return decided.get();
      }
      Optional<BackendAnswer> body = cluster.readFrom(head, placement, open);
      if (body.isPresent()) {
        return body.get();
      }
    }
    return BackendAnswer.withoutBody(503, null);
  }

  /// The answer, if it needs no body.
  private static Optional<BackendAnswer> withoutBody(
      BackendAnswer head, ObjectTarget target, Reading how, Timestamp now) {
    if (!head.isSuccess()) {
      return Optional.of(head);
    }
    if (!target.opensExpired() && head.head().hasExpired(now, how.version().isPresent())) {
      return Optional.of(BackendAnswer.withoutBody(404, null));
    }
    int status = how.selection().status(head.head());
    if (status != 200) {
      return Optional.of(
          BackendAnswer.withoutBody(status, head.headers().copy().remove("Content-Length")));
    }
    return how.withBody() ? Optional.empty() : Optional.of(head);
  }
}
