package org.martlet.replicator.fragment;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.ring.RingHolder;
import org.martlet.replicator.run.FragmentStatus;
import org.martlet.replicator.run.FragmentWork;
import org.martlet.replicator.run.PeerHealth;
import org.martlet.replicator.run.Progress;
import org.martlet.replicator.run.Space;

/// One body ring on one local device: what lasts from pass to pass.
///
/// - Threads: any.
record Site(
    RepairedDevice device,
    BodyRing bodies,
    RepairEnvironment environment,
    FragmentWork.Node node,
    Progress progress,
    Tally tally,
    Set<FragmentName> underWay) {
  /// Work on one fragment.
  interface Job<T> {
    T run() throws LocalFault;
  }

  static Site of(
      RepairedDevice device,
      BodyRing bodies,
      RepairEnvironment environment,
      FragmentWork.Node node) {
    return new Site(
        device,
        bodies,
        environment,
        node,
        new Progress(bodies.space(), device.name(), node.clock()),
        new Tally(node.clock()),
        ConcurrentHashMap.newKeySet());
  }

  /// A pass and several hints may ask for the same transfer at once.
  ///
  /// @return empty if another job has the fragment
  <T> Optional<T> alone(FragmentName name, Job<T> job) throws LocalFault {
    if (!underWay.add(name)) {
      return Optional.empty();
    }
    try {
      return Optional.of(job.run());
    } finally {
      underWay.remove(name);
    }
  }

  int policy() {
    return bodies.policy();
  }

  DeviceFragments local() {
    return device.fragments();
  }

  Instant now() {
    return node.clock().instant();
  }

  /// Whether so much time has passed since a moment, or the clock went back.
  boolean hasPassed(Duration time, Instant since) {
    Duration passed = Duration.between(since, now());
    return passed.isNegative() || passed.compareTo(time) >= 0;
  }

  FragmentStatus status() {
    return tally.status(bodies.space(), device.name(), bodies.scheme(bodies.rings().current()));
  }

  /// Of the devices of the body ring.
  PeerHealth health() {
    return health(bodies.space(), bodies.rings());
  }

  PeerHealth health(Space space, RingHolder rings) {
    return node.healths()
        .of(
            space,
            rings::current,
            (ring, peer) ->
                environment
                    .fragments()
                    .apply(peer)
                    .digests(policy(), ring.partPower(), List.of(new PartitionId(0))));
  }
}
