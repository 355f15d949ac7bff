package org.martlet.jobs.restore;

import java.util.List;
import java.util.UUID;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.RowClocks;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.ListingPart;
import org.martlet.storageservice.wiring.StorageService;

/// A bucket of this cluster.
record ClusterBucket(StorageService service, ObjectPath path) implements VersionedBucket {

  private Caller itself() {
    return new ClusterCaller("restore-" + UUID.randomUUID(), service.own().clock().instant());
  }

  @Override
  public ContainerInfo info() {
    return service.containers().known(path);
  }

  @Override
  public List<RowClocks> rows(ListingPart part, String afterVersion) throws InterruptedException {
    return service.containers().allRows(itself(), path, part, afterVersion);
  }

  @Override
  public void change(RestoreOrder order, RestoreStep step, Timestamp clock)
      throws InterruptedException {
    ObjectPath object =
        ObjectPath.object(path.account(), String.valueOf(path.container()), step.name());
    Caller caller = new RestoreCaller(path, order, itself().transactionId(), itself().at());
    service.layers().versions().restore(caller, object, step.wanted(), clock);
  }

  @Override
  public void setLifecyclePaused(boolean isPaused) throws InterruptedException {
    Caller caller = itself();
    service
        .containers()
        .update(
            caller,
            path,
            Headers.of(
                ListingAttributes.LIFECYCLE_PAUSED,
                isPaused ? Timestamp.of(caller.at()).normal() : ""));
  }
}
