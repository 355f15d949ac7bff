package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
import org.martlet.clusterclient.backend.UploadFanout;
import org.martlet.clusterclient.object.Herald;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.common.http.Body;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.container.Failure;

/// One attempt to store a record. A plain and a conditional write differ only in how a round gets
/// its timestamp and counts its votes, so the sender of a body need not know which it is.
interface Round {
  /// Brings the body to the devices, in one of the two ways.
  @FunctionalInterface
  interface Delivery {
    Outcome in(Round round) throws InterruptedException;

    /// Who must know each clock before it is sent.
    default Optional<Herald> herald() {
      return Optional.empty();
    }
  }

  /// The clock with which it is sent, or was last sent.
  Timestamp at();

  /// Sends a body from memory.
  Outcome send(byte[] body) throws InterruptedException;

  /// Prepares to send a body piece by piece. The caller must close the result.
  UploadFanout upload(UploadFanout.UploadLimits limits) throws InterruptedException;

  /// What the response to an upload means.
  Outcome count(BackendAnswer answer);

  /// Of a write without a condition. It is the only one: it throws a [Failure] if it fails.
  record Plain(PlainWriter.Write write) implements Round {
    @Override
    public Timestamp at() {
      return write.at();
    }

    @Override
    public Outcome send(byte[] body) throws InterruptedException {
      return count(write.send(() -> Body.of(body)));
    }

    @Override
    public UploadFanout upload(UploadFanout.UploadLimits limits) throws InterruptedException {
      return write.upload(limits);
    }

    @Override
    public Outcome count(BackendAnswer answer) {
      if (answer.status() != write.done()) {
        throw Failure.ofStatus(answer.status(), "writing the object");
      }
      return Outcome.TAKEN;
    }
  }

  /// Of a write that the devices have promised to accept.
  record Claimed(ExclusiveWrites writes, ExclusiveWrites.Claim claim, BackendRequest request)
      implements Round {
    @Override
    public Timestamp at() {
      return claim.at();
    }

    @Override
    public Outcome send(byte[] body) throws InterruptedException {
      return writes.change(claim, request.withBody(() -> Body.of(body)));
    }

    @Override
    public UploadFanout upload(UploadFanout.UploadLimits limits) {
      return writes.upload(claim, request, limits);
    }

    @Override
    public Outcome count(BackendAnswer answer) {
      return switch (answer.status()) {
        case 201 -> Outcome.TAKEN;
        case 507 -> Outcome.FULL;
        default -> Outcome.UNKNOWN;
      };
    }
  }
}
