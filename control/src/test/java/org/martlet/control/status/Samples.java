package org.martlet.control.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.control.settings.MachineSettings;

/// Parts of a status, well unless said otherwise.
public final class Samples {
  public static final String NOW = "2026-11-23T10:00:00Z";
  public static final Clues NO_CLUES =
      new Clues(
          List.of(),
          Map.of(),
          Map.of(),
          Set.of(),
          Map.of(),
          List.of(),
          List.of(),
          Remedies.BY_HAND,
          Optional.empty(),
          Map.of(),
          Map.of(),
          Damage.NONE,
          MachineSettings.NONE,
          Map.of());

  private Samples() {}

  public static ClusterStatus.Device device(
      String node, String device, String state, ClusterStatus.@Nullable DiskSize disk) {
    return new ClusterStatus.Device(
        node, device, 1, 1, 100, state, null, disk, 10, 1000, 0, 2000, 0, 0, 0, 0, 0, null, null,
        null, null, List.of());
  }

  /// A device that was compared with its peers.
  static ClusterStatus.Device compared(String node, String device, String state) {
    return new ClusterStatus.Device(
        node, device, 1, 1, 100, state, null, null, 10, 1000, 0, 2000, 0, 0, 0, 0, 0, null, null,
        null, NOW, List.of());
  }

  public static ClusterStatus.Node node(String address, @Nullable String fault) {
    return new ClusterStatus.Node(
        address,
        List.of("object 6200"),
        fault == null,
        fault,
        fault == null ? "1.0" : null,
        60L,
        null,
        0.1);
  }

  public static ClusterStatus.Pass pass(
      String phase, List<String> waiting, List<ClusterStatus.PeerFault> faults) {
    return pass("n1:6200", "object", waiting, List.of(), faults);
  }

  public static ClusterStatus.Pass pass(
      String node,
      String ring,
      List<String> waiting,
      List<ClusterStatus.PeerDown> down,
      List<ClusterStatus.PeerFault> faults) {
    return new ClusterStatus.Pass(
        node, "d1", ring, 3, "idle", 5, 2, 10L, 1000, 7, 7000, 1, 0, 0, 0, NOW, waiting, down,
        faults);
  }

  public static ClusterStatus status(
      List<ClusterStatus.Node> nodes,
      List<ClusterStatus.Device> devices,
      List<ClusterStatus.RingState> rings,
      List<ClusterStatus.Pass> passes,
      ClusterStatus.Outbox outbox,
      Erasure... erasure) {
    return new ClusterStatus(
        1,
        NOW,
        true,
        List.of(),
        nodes,
        List.of(),
        devices,
        List.of(),
        rings,
        passes,
        List.of(),
        List.of(),
        outbox,
        new ClusterStatus.Capacity(
            100, 10, 90, true, List.of(), new ClusterStatus.ObjectCounts(8L, 22, 30), null),
        new ClusterStatus.Copies("Every object has three replicas online.", "", true, List.of()),
        Remaining.of(passes),
        new ClusterStatus.Reads(true, List.of(), null, List.of()),
        List.of(erasure),
        List.of(),
        MirrorOverview.NONE);
  }

  public static ClusterStatus well() {
    return status(
        List.of(node("n1:6200", null)),
        List.of(device("n1:6200", "d1", "online", null)),
        List.of(new ClusterStatus.RingState("object", 3, 3, true, List.of(), false)),
        List.of(pass("idle", List.of(), List.of())),
        new ClusterStatus.Outbox(0, 0, 0));
  }
}
