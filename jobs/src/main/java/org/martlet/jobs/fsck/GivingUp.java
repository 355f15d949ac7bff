package org.martlet.jobs.fsck;

import java.util.List;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.common.budget.Priority;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes what is lost, and out of every client's reach: one of the cluster's own objects, or a
/// record whose name no listing has.
///
/// @param last only what this check of the cluster has found can be given up
record GivingUp(StorageService service, FsckReport last) {
  private static final Logger LOG = LoggerFactory.getLogger(GivingUp.class);

  void of(String path) throws InterruptedException, ReplicaFault {
    FsckFinding found =
        last.results().findings().stream()
            .filter(one -> last.hasEnded() && one.path().equals(path) && isOutOfReach(one))
            .findAny()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the last check has not ended with %s as a lost hash, or as a lost object of the cluster's own. Delete other objects with a client"
                            .formatted(path)));
    if (found.account().isEmpty()) {
      forget(RecordName.parse(found.name()));
    } else {
      delete(service.own().in(found.account(), found.bucket()), found.name());
    }
    LOG.warn("fsck: an operator has given up {}", path);
  }

  private static boolean isOutOfReach(FsckFinding one) {
    return List.of(Kind.LOST, Kind.MISSING, Kind.STATE_LOST).contains(one.kind())
        && (one.account().isEmpty() || one.account().startsWith("."));
  }

  private void forget(RecordName name) throws InterruptedException, ReplicaFault {
    if (last.results().counts().containsKey(Kind.BUCKET_CLOSED)) {
      throw new IllegalArgumentException("a closed bucket may list " + name + ": reopen it first");
    }
    Devices devices = new Devices(service.storage(), Priority.UNPACED);
    for (int policy : service.storage().policies()) {
      new PolicyRecords(devices, policy).forgetLoss(name);
    }
  }

  private static void delete(SmallObjects objects, String name) throws InterruptedException {
    try {
      if (objects.read(name).isPresent()) {
        throw new IllegalArgumentException(name + " can be read again, and stays");
      }
    } catch (LostFailure stillLost) {
      // As the check has found it.
    }
    objects.delete(name);
  }
}
