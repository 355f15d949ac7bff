package org.martlet.storageservice.hold;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.backend.DeviceFormats;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Containers;
import org.martlet.storageservice.container.Failure;

/// Writes and releases [Hold]s. Storage nodes release the earliest ones that no bucket needs.
///
/// - Errors: a [Failure].
/// - Threads: any; blocks.
public record Holds(Containers containers, SmallObjects objects, DeviceFormats servers) {
  /// Covers copies that are still on their way at the end.
  private static final Duration AFTER_END = Duration.ofDays(1);

  /// Returns if the storage servers respect holds. Before a cluster's first one, all must answer.
  /// Afterwards, an earlier release cannot open their disks, so a silent one does not matter.
  ///
  /// @throws Failure `CONFLICT` if an upgrade is not complete
  public void mustBeRespected() {
    Map<String, DeviceFormats.Release> releases = servers.releases();
    boolean isFirst = !wereUsed();
    releases.forEach(
        (server, release) -> {
          if (release == DeviceFormats.Release.EARLIER) {
            throw notUpgraded("The server " + server + " runs");
          }
          if (release == DeviceFormats.Release.UNKNOWN && isFirst) {
            throw new Failure(
                Failure.Kind.UNAVAILABLE,
                "The server "
                    + server
                    + " does not answer. A cluster's first import or replication needs all storage servers.");
          }
        });
    if (servers
            .oldest()
            .orElseThrow(
                () -> Failure.unavailable("the storage servers do not tell their releases"))
        < DeviceIdentity.SCALE_FORMAT) {
      throw notUpgraded("Disks have the format of");
    }
  }

  /// Whether the cluster has ever had one.
  private boolean wereUsed() {
    return containers.known(Hold.LISTING).exists();
  }

  private static Failure notUpgraded(String beginning) {
    return new Failure(
        Failure.Kind.CONFLICT,
        beginning
            + " an earlier release, which cannot import or replicate. Upgrade all servers, and run martlet finalize.");
  }

  public void add(Hold hold) throws InterruptedException {
    objects.write(hold.name(), new byte[0], Optional.empty());
  }

  /// The earliest ones of a kind, also those that are no longer needed.
  public List<Hold> earliest(String prefix, int limit) throws InterruptedException {
    return objects.list(prefix, "", limit).stream().map(Hold::parse).toList();
  }

  /// Lets a hold end in a day, unless it is needed.
  public void release(Hold hold, Instant now) throws InterruptedException {
    if (!hold.isNeededBy(containers.known(hold.bucket()))) {
      if (!hold.kind().equals(Hold.STOPPED)) {
        objects.write(hold.name(Hold.ENDED), new byte[0], Optional.of(now.plus(AFTER_END)));
      }
      objects.delete(hold.name());
    }
  }
}
