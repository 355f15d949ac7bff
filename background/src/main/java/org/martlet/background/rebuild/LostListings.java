package org.martlet.background.rebuild;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.common.http.Timeouts;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RebuildState;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// One look at the devices of the container ring, or of the account ring.
///
/// @param states by [BackendNode#key], of those that answer
record LostListings(RingHolder ring, Map<String, RebuildState> states) {

  private static final RebuildState SILENT = new RebuildState("", true, 0);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  static LostListings in(RingHolder ring, Devices devices) throws InterruptedException {
    Map<String, RebuildState> states = new HashMap<>();
    devices
        .ask(
            Devices.of(ring),
            (device, calls) -> state(calls.unpaced(new Timeouts(PATIENCE, PATIENCE, PATIENCE))))
        .forEach((device, state) -> states.put(BackendNode.key(device), state));
    return new LostListings(ring, states);
  }

  private static RebuildState state(DeviceCalls calls) throws ReplicaFault {
    return calls.get(
        RebuildState.PATH, Devices.MAX_ANSWER, answer -> answer.json(RebuildState.class));
  }

  RebuildState of(RingDevice device) {
    return states.getOrDefault(BackendNode.key(device), SILENT);
  }

  List<RingDevice> lost() {
    return Devices.of(ring).stream().filter(device -> of(device).isLost()).toList();
  }

  /// Whether the sound replicas of some lost listing may all lack an acknowledged change.
  boolean needRebuild() {
    return Devices.partitions(ring)
        .anyMatch(
            primaries ->
                primaries.stream().anyMatch(device -> of(device).isLost()) && !areSound(primaries));
  }

  /// Whether each partition has a sound replica of every acknowledged change.
  boolean areSound() {
    return Devices.partitions(ring).allMatch(this::areSound);
  }

  private boolean areSound(List<RingDevice> primaries) {
    return Devices.meetEveryMajority(primaries, device -> !of(device).filling());
  }

  /// Without those that were away while the others may have forgotten deletions.
  List<RingDevice> withUsableSettings(Duration reclaimAge) {
    long latest = states.values().stream().mapToLong(RebuildState::lastPass).max().orElse(0);
    return lost().stream()
        .filter(
            device ->
                of(device).lastPass() == 0
                    || latest - of(device).lastPass() <= reclaimAge.toSeconds())
        .toList();
  }
}
