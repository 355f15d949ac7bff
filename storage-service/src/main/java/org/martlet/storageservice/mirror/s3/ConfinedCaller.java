package org.martlet.storageservice.mirror.s3;

import java.time.Instant;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.container.Failure;

/// Reads only the names that a mirror covers, in its bucket and the containers in which Swift's
/// clients keep its segments. Whoever set the mirror may have no right to anything else that a link
/// or a manifest names.
record ConfinedCaller(String transactionId, Instant at, ObjectPath bucket, Mirror mirror)
    implements Caller {
  @Override
  public void must(Effect effect, ContainerInfo container) {
    ObjectPath asked = UploadNames.bucketOf(effect.path());
    String name = effect.path().object();
    boolean isPart = !effect.path().account().equals(asked.account());
    if ((name != null && !isPart && !mirror.concerns(name))
        || !(asked.equals(bucket) || S3Destination.segmentsOf(bucket).contains(asked))) {
      throw new Failure(Failure.Plain.DENIED);
    }
  }

  @Override
  public void concerns(int policyIndex) {}
}
