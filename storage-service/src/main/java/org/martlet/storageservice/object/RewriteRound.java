package org.martlet.storageservice.object;

import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites.Outcome;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.UploadFanout;
import org.martlet.clusterclient.quorum.MajorityRule;
import org.martlet.clusterclient.quorum.WriteRules;
import org.martlet.common.http.Body;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.storageservice.container.Failure;

/// Sends a body as the next form of a version that was read, and not as a new write. It is the only
/// round, and needs a majority under every storage policy.
///
/// - Errors: a [Failure]; `RIVAL` if the version has changed. Some replicas may have the new form.
/// - Source: `docs/adr/0035-rewrites.md`.
record RewriteRound(
    StorageCluster cluster,
    Placement placement,
    BackendRequest request,
    Timestamp at,
    WriteRules.Conflicts conflicts)
    implements Round {
  /// @param read the response of one device to a read that has named the version
  static ReplicatedStore.Rounds of(StorageCluster cluster, ObjectHead read) {
    String state = read.attributes().get(BackendHeaders.STATE);
    if (state == null) {
      throw Failure.unavailable("the device has not told the state of the object");
    }
    return (target, put, condition, delivery) -> {
      DeviceCommand rewrite =
          new DeviceCommand.Rewrite(read.version(), state, put.attributes(), put.transfer());
      delivery.in(
          new RewriteRound(
              cluster,
              cluster.place(target.path(), target.policy()),
              target.request(rewrite.at(read.data())),
              read.data(),
              WriteRules.Conflicts.ANSWER));
      return read.data();
    };
  }

  /// Sends the first form of a version that another policy has, with a given clock and without a
  /// row for its container. A device that has it already, or something newer, counts.
  static ReplicatedStore.Rounds copying(StorageCluster cluster, VersionId version, Timestamp at) {
    return (target, put, condition, delivery) -> {
      DeviceCommand copy =
          new DeviceCommand.Put(
              Versioning.NEVER,
              Optional.of(version),
              put.attributes(),
              Register.in(put.attributes()),
              put.transfer());
      delivery.in(
          new RewriteRound(
              cluster,
              cluster.place(target.path(), target.policy()),
              target.request(copy.at(at).withoutListingUpdate()),
              at,
              WriteRules.Conflicts.OVERTAKEN));
      return at;
    };
  }

  @Override
  public Outcome send(byte[] body) throws InterruptedException {
    return count(
        cluster.change(
            placement, request.withBody(() -> Body.of(body)), rules(), above -> request.headers()));
  }

  @Override
  public UploadFanout upload(UploadFanout.UploadLimits limits) {
    return cluster.upload(placement, request, rules(), above -> request.headers(), limits);
  }

  private WriteRules rules() {
    return new WriteRules(
        cluster.durability(placement),
        new MajorityRule(placement.electorate(), Consistency.STRONG),
        conflicts,
        WriteRules.Missing.ANSWER,
        201,
        1);
  }

  @Override
  public Outcome count(BackendAnswer answer) {
    answer.discard();
    return switch (answer.status()) {
      case 201 -> Outcome.TAKEN;
      case 409 -> throw new Failure(Failure.Kind.RIVAL, "It changed while it was rewritten.");
      case 400, 413, 422, 431 ->
          throw new Failure(
              Failure.Kind.INVALID,
              "The devices refuse its new form with status " + answer.status() + ".");
      default -> throw Failure.ofStatus(answer.status(), "rewriting the object");
    };
  }
}
