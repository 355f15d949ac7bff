package org.martlet.clusterclient.backend;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.UploadFanout.UploadLimits;
import org.martlet.clusterclient.quorum.MajorityRule;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.clusterclient.quorum.WriteRules;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Selection;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Completes an upload that has lost its quorum in the middle of its body: reads the body back from
/// a device that has stored it, and sends it to the others in a further pass.
///
/// That pass has the same timestamp, so the write takes effect once. A majority has consented to
/// that timestamp, so a device that has it or a later one counts. It heeds promises, because a
/// later claim may have missed the write.
///
/// An exclusive write keeps its guard instead: the removal of a version passes promises, and may
/// have reached only the devices that were lost.
///
/// - Source: `docs/adr/0040-uploads-are-completed.md`.
/// - Threads: that of the upload, which is blocked.
record UploadCompletion(
    StorageCluster cluster, Placement placement, MajorityRule majority, UploadLimits limits) {
  private static final Logger LOG = LoggerFactory.getLogger(UploadCompletion.class);

  /// How often a body is read back at most.
  private static final int PASSES = 3;

  /// Whether enough devices would take a further pass now.
  ///
  /// @param upload the request of the first pass
  boolean isPossible(BackendRequest upload) throws InterruptedException {
    try (UploadFanout trial = pass(upload, List.of())) {
      return trial.open().isEmpty();
    }
  }

  /// @param holders the devices that have stored the body; none if a later write has replaced it
  /// @param trailers those of the first pass, by which devices verify the body
  BackendAnswer run(BackendRequest upload, List<BackendNode> holders, Headers trailers)
      throws InterruptedException {
    LOG.info("{} is on too few devices: completing it from these", upload.path());
    List<BackendNode> sources = new ArrayList<>(holders);
    List<BackendNode> stored = new ArrayList<>(holders);
    BackendRequest again = upload;
    for (int passes = 1; ; passes++) {
      again = promisedAgain(again, stored);
      try (UploadFanout pass = pass(again, stored)) {
        Optional<BackendAnswer> refusal = pass.open();
        if (refusal.isPresent()) {
          return failure(refusal.get());
        }
        BackendAnswer answer =
            copy(upload, sources, pass) ? pass.finish(trailers) : pass.finishWithoutBody();
        if (answer.status() == 201) {
          return answer;
        }
        if (passes == PASSES || sources.isEmpty()) {
          return failure(answer);
        }
        sources.addAll(pass.holders());
        stored.addAll(pass.holders());
      }
    }
  }

  /// The body is stored somewhere, so no refusal but a lack of space is the client's to hear.
  private static BackendAnswer failure(BackendAnswer ofPass) {
    return BackendAnswer.withoutBody(ofPass.status() == 507 ? 507 : 503, null);
  }

  /// Without versions, a state never goes back. So a device that promises late may have any
  /// earlier one than the claim has seen.
  private BackendRequest promisedAgain(BackendRequest upload, List<BackendNode> holders)
      throws InterruptedException {
    DeviceChange change = CommandCodec.decode(upload.method(), upload.headers());
    if (!change.isClaimed()) {
      return upload;
    }
    DeviceChange claim = new DeviceCommand.Claim(Optional.empty(), true, false).at(change.at());
    List<Timestamp> late =
        cluster.exclusiveWrites().claimAgain(placement, request(claim, upload), holders);
    if (hasVersions(change)) {
      return upload;
    }
    Timestamp seen =
        change.claimed().stream()
            .filter(change.at()::isAfter)
            .reduce(Timestamp.ZERO, Timestamp::max);
    List<Timestamp> states =
        Stream.concat(change.claimed().stream(), late.stream().filter(seen::isAfter))
            .distinct()
            .toList();
    return request(change.withClaimed(states), upload);
  }

  private static boolean hasVersions(DeviceChange change) {
    return ((Put) change.command()).versioning() != Versioning.NEVER;
  }

  private BackendRequest request(DeviceChange change, BackendRequest upload) {
    return BackendRequest.of(change, upload.path(), cluster.policy(upload), upload.transactionId());
  }

  /// @param holders the devices that have stored the body in a pass
  private UploadFanout pass(BackendRequest upload, List<BackendNode> holders) {
    DeviceChange first = CommandCodec.decode(upload.method(), upload.headers());
    return first.isClaimed() ? guardedPass(upload, first, holders) : plainPass(upload, first);
  }

  /// With versions, a copy by replication does not count: it has passed no guard.
  private UploadFanout guardedPass(
      BackendRequest upload, DeviceChange change, List<BackendNode> holders) {
    List<BackendNode> members = placement.members();
    WriteRules rules = ExclusiveWrites.rules(placement, members, majority);
    List<Vote.Voter> guarded = holders.stream().map(BackendNode::voter).toList();
    return new UploadFanout(
        cluster.exclusiveWrites().conversation(placement, members, upload, rules),
        rules,
        limits,
        Optional.empty(),
        refusal ->
            change.at().equals(refusal.stored())
                && (!hasVersions(change) || guarded.contains(refusal.voter())));
  }

  private UploadFanout plainPass(BackendRequest upload, DeviceChange first) {
    DeviceChange again =
        first
            .command()
            .at(first.at())
            .withEvent(first.event())
            .withMirrors(first.mirrors())
            .withOpenExpired(first.opensExpired())
            .withHeedsPromises(true);
    BackendRequest request = request(again, upload);
    WriteRules rules =
        new WriteRules(
            cluster.durability(placement),
            majority,
            WriteRules.Conflicts.OVERTAKEN,
            WriteRules.Missing.ANSWER,
            201,
            1);
    return new UploadFanout(
        cluster.conversation(placement, request, rules, above -> request.headers()),
        rules,
        limits,
        Optional.empty());
  }

  /// Removes the sources that no longer have the body, or fail.
  ///
  /// @return whether the pass has got all of it
  private boolean copy(BackendRequest upload, List<BackendNode> sources, UploadFanout pass)
      throws InterruptedException {
    WaitClock clock = cluster.client().clock();
    while (!sources.isEmpty() && pass.wantsBody()) {
      Optional<Body> stored = open(upload, sources.getFirst());
      if (stored.isEmpty()) {
        sources.removeFirst();
        continue;
      }
      try (Body body = stored.get()) {
        for (Chunk chunk = clock.next(body); chunk.size() > 0; chunk = clock.next(body)) {
          if (!pass.write(chunk) || !pass.wantsBody()) {
            return false;
          }
        }
        return true;
      } catch (HttpFault e) {
        cluster.client().note(sources.removeFirst(), e);
        return false;
      }
    }
    return false;
  }

  private Optional<Body> open(BackendRequest upload, BackendNode source)
      throws InterruptedException {
    DeviceChange change = CommandCodec.decode(upload.method(), upload.headers());
    Versioning versioning = ((Put) change.command()).versioning();
    Optional<VersionId> version =
        switch (versioning) {
          case NEVER -> Optional.empty();
          case ON -> Optional.of(new VersionId(change.at()));
          case SUSPENDED -> Optional.of(VersionId.NULL);
        };
    BackendRequest get =
        BackendRequest.read(
            true,
            Selection.ALL.withVersion(version).encode(change.at(), true, versioning),
            upload.path(),
            cluster.policy(upload),
            upload.transactionId());
    CompletableFuture<Response> asked = cluster.client().send(source, 0, get).response();
    try {
      Response response = cluster.client().clock().get(asked, late -> late.body().close());
      ObjectHead head = ObjectHead.of(response.status(), response.headers());
      if (response.status() == 200 && head.data().equals(change.at())) {
        return Optional.of(response.body());
      }
      response.body().close();
    } catch (HttpFault e) {
      cluster.client().note(source, e);
    }
    return Optional.empty();
  }
}
