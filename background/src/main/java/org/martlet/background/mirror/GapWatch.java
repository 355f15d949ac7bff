package org.martlet.background.mirror;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.clusterclient.backend.MirrorBacklogs;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Mirrors;

/// Finds the gaps that no device can mark: those of [KnownMirrors], and by a [Census] those of lost
/// devices. The few nodes that are primaries of its name take the census.
///
/// - Cost: without mirrors, one listing a pass on those nodes. It writes only when devices change.
final class GapWatch extends DeviceService<DeviceQueues> {
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final ObjectPath CENSUS = ObjectPath.object(Mirrors.ACCOUNT, "queues", "census");

  private final StorageCluster cluster;
  private final KnownMirrors known;
  private final StorageOutlet outlet;
  private boolean takesCensus;

  GapWatch(
      StorageCluster cluster,
      KnownMirrors known,
      StorageOutlet outlet,
      Iterable<LocalDevice<DeviceQueues>> devices,
      InstantSource clock) {
    super("mirror gaps", INTERVAL, devices, clock);
    this.cluster = cluster;
    this.known = known;
    this.outlet = outlet;
  }

  @Override
  public Optional<String> whyNoPause() {
    return Optional.of("mirrors would lack changes, and nobody would know");
  }

  @Override
  protected void pass(LocalDevice<DeviceQueues> device) {
    takesCensus |=
        cluster.place(CENSUS, cluster.withoutMajority().defaultPolicy()).primaries().stream()
            .anyMatch(device.isIt());
  }

  @Override
  protected void finish() {
    try {
      known.reportGaps(outlet);
      Optional<Timestamp> firstMirror = takesCensus ? known.firstBegun() : Optional.empty();
      if (firstMirror.isPresent()) {
        takeCensus(firstMirror.get());
      }
    } catch (Failure e) {
      progress().failed("the queues cannot be checked", e);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    takesCensus = false;
  }

  private void takeCensus(Timestamp firstMirror) throws InterruptedException {
    StoredDocument.Snapshot<Census> stored = outlet.census(CENSUS).snapshot();
    MirrorBacklogs.Survey survey = cluster.mirrorBacklogs().survey();
    int replicas = cluster.policies().stream().mapToInt(cluster::recordReplicas).min().orElse(1);
    Optional<Census> before = stored.value();
    Census.Step step =
        before
            .orElseGet(() -> Census.first(survey, firstMirror))
            .after(survey, Math.max(1, (replicas + 1) / 2), clock().instant());
    if (step.isGapForAll()) {
      outlet.reportGapForAll();
    }
    for (QueueId queue : step.gaps()) {
      outlet.reportGap(queue);
    }
    if (!before.equals(Optional.of(step.next())) && stored.replace(step.next())) {
      progress().done();
    }
  }
}
