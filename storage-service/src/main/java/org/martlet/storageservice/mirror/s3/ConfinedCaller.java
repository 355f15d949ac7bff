package org.martlet.storageservice.mirror.s3;

import java.time.Instant;
import java.util.stream.Stream;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;

/// Reads only a bucket, and the containers in which Swift's clients keep its segments. Whoever set
/// the mirror may have no right to anything else that a link or a manifest names.
record ConfinedCaller(String transactionId, Instant at, ObjectPath bucket) implements Caller {
  @Override
  public void must(Effect effect, ContainerInfo container) {
    ObjectPath asked = UploadNames.bucketOf(effect.path());
    if (!asked.account().equals(bucket.account())
        || Stream.of("", "_segments", "+segments")
            .noneMatch(end -> (bucket.container() + end).equals(asked.container()))) {
      throw new Failure(Failure.Kind.DENIED);
    }
  }

  @Override
  public void concerns(int policyIndex) {}
}
