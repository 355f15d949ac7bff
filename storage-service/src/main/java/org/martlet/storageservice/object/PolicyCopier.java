package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;

/// Copies a version to the records of another storage policy: its stored bytes, attributes and
/// registers as they are, so without keys. It removes nothing.
///
/// The copy has its body with its record. A repeated copy has the same clock and ETag, so devices
/// could not choose between two sets of fragments. A job then brings the body to its place.
///
/// - Errors: a [Failure]. Some replicas may have the copy, and the call may be repeated.
/// - Threads: any; blocks.
public record PolicyCopier(
    ReplicatedStore records, CodingStore coded, Coding coding, TimestampSource timestamps) {
  private static final String TRANSACTION = "reconcile";

  /// @param from the policy whose records have it
  /// @param seen its body and metadata there
  public record Original(ObjectPath path, VersionId version, int from, ObjectHead seen) {}

  /// Returns when a majority has the copy or something newer.
  ///
  /// @param at the clock of the copy
  /// @throws Failure `RIVAL` if the original has changed
  public void copy(Original original, int to, Timestamp at, Budget budget)
      throws InterruptedException {
    Found found =
        new StoredVersion(target(original.path, original.from), original.version, timestamps)
            .open(coded);
    try {
      ObjectHead read = found.head();
      if (!read.data().equals(original.seen.data())
          || !read.metadata().equals(original.seen.metadata())) {
        throw new Failure(Failure.Kind.RIVAL, "It changed while it was copied.");
      }
      records
          .with(RewriteRound.copying(coding.writer().cluster(), original.version, at))
          .put(
              target(original.path, to),
              new Objects.NewObject(LedgerMark.removedFrom(read.attributes()), Optional.empty()),
              new PacedContent(new StoredContent(found, read.etag()), budget));
    } finally {
      found.body().close();
    }
  }

  /// Asks for a job if the body of a copy belongs elsewhere than with its record.
  public void place(ObjectPath path, int policy, ObjectHead version) {
    if (coded
        .destination(target(path, policy), version.attributes(), version.size().orElse(-1))
        .isPresent()) {
      coding.misplaced().accept(path, version.data());
    }
  }

  private static ObjectTarget target(ObjectPath path, int policy) {
    return new ObjectTarget(path, policy, TRANSACTION, true, Versioning.NEVER);
  }
}
