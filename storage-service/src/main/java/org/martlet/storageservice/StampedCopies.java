package org.martlet.storageservice;

import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.parts.CopyStamps;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;

/// The layer that notes copies of manifests and links in the cluster's [CopyStamps].
final class StampedCopies extends ObjectLayer {
  private final CopyStamps stamps;

  StampedCopies(Objects below, CopyStamps stamps) {
    super(below);
    this.stamps = stamps;
  }

  @Override
  public void copiedReference(Caller caller, String account) throws InterruptedException {
    try {
      stamps.renew(account, caller.transactionId());
    } catch (Refusal refusal) {
      throw Failure.of(refusal);
    }
  }
}
