package org.martlet.jobs.mirror;

import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.wiring.StorageService;

/// What an operator has set for a walk. It stays for later ones. That of the walk which sends also
/// holds for the mirror's queues.
///
/// @param bytesPerSecond 0 for any number, as `objectsPerSecond`
public record MirrorPace(boolean paused, long bytesPerSecond, long objectsPerSecond) {
  public static final MirrorPace FREE = new MirrorPace(false, 0, 0);

  /// That of a mirror's queues, for one of so many servers.
  public static MirrorPace ofQueues(StorageService service, Listed mirror, long servers)
      throws InterruptedException {
    MirrorPace all =
        WalkStore.over(service)
            .walk(mirror, WalkStore.Purpose.SEND)
            .read()
            .map(MirrorWalk::pace)
            .orElse(FREE);
    return new MirrorPace(
        all.paused,
        Math.ceilDiv(all.bytesPerSecond, servers),
        Math.ceilDiv(all.objectsPerSecond, servers));
  }
}
