package org.martlet.storageservice;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.EitherOfTwo;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Selection;
import org.martlet.storageservice.container.Failure;

/// Reads the cluster's own objects from [EitherOfTwo]. Their container has no majority then, so it
/// asks in every storage policy.
///
/// - Errors: a [Failure] unless each policy is `strong`, and has an answer.
/// - Threads: any; blocks.
public record SurvivingReplica(StorageCluster cluster, InstantSource clock) {

  Optional<byte[]> read(ObjectPath path, int maxBytes) throws InterruptedException {
    List<Optional<byte[]>> records = new ArrayList<>();
    for (int policy : cluster.policies()) {
      BackendAnswer answer = ask(path, policy);
      try (BlockingBody body = new BlockingBody(answer.body())) {
        if (answer.isSuccess()) {
          records.add(Optional.of(body.readAll(maxBytes)));
        } else if (answer.head().isKnown()) {
          records.add(Optional.empty());
        }
      } catch (HttpFault e) {
        throw Failure.unavailable("the surviving replica broke off", e);
      }
    }
    if (records.size() > 1) {
      throw Failure.unavailable("the surviving replicas differ");
    }
    return records.stream().flatMap(Optional::stream).findFirst();
  }

  private BackendAnswer ask(ObjectPath path, int policy) throws InterruptedException {
    if (!cluster.withoutMajority().isStrong(policy)) {
      throw Failure.unavailable("no replica of one of the cluster's own objects answers");
    }
    BackendRequest request =
        BackendRequest.read(
            true, Selection.ALL.encode(Timestamp.of(clock.instant()), false), path, policy, "-");
    return new EitherOfTwo(cluster.client())
        .read(cluster.place(path, policy), request)
        .orElseThrow(() -> Failure.unavailable("no surviving replica has a vote"));
  }
}
