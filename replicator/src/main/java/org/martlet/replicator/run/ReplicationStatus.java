package org.martlet.replicator.run;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.martlet.common.recon.ReplicationReport.Backlog;
import org.martlet.common.recon.ReplicationReport.PeerDown;
import org.martlet.common.recon.ReplicationReport.PeerFault;
import org.martlet.common.recon.ReplicationReport.RepairStatus;

/// The state of a node's replication: its work so far, its current work, and the reasons why it
/// waits. Immutable.
///
/// @param paused whether an operator has paused it
/// @param holdings one for each local device and space
/// @param repairs one for each local device with objects
/// @param fragments one for each local device and space of bodies
public record ReplicationStatus(
    boolean paused,
    List<HoldingStatus> holdings,
    List<RepairStatus> repairs,
    List<FragmentStatus> fragments) {
  public ReplicationStatus {
    holdings = List.copyOf(holdings);
    repairs = List.copyOf(repairs);
    fragments = List.copyOf(fragments);
  }

  /// Whether this node has given away all data of a space that belongs elsewhere by the ring of
  /// this version.
  public boolean isSettled(Space space, long ringVersion) {
    return holdings.stream()
        .filter(holding -> holding.space().ring().equals(space))
        .allMatch(holding -> holding.ring().settled() && holding.ring().version() == ringVersion);
  }

  /// Whether all data of a space on this node is also in all other places that the ring of this
  /// version gives it: each local device has settled, and a pass with that ring has reached every
  /// peer.
  public boolean isComplete(Space space, long ringVersion) {
    return isSettled(space, ringVersion)
        && holdings.stream()
            .filter(holding -> holding.space().ring().equals(space))
            .allMatch(holding -> holding.ring().complete());
  }

  /// The partitions with held records by device, if nothing else keeps this node from being
  /// [complete][#isComplete].
  public Map<String, List<Integer>> held(Space space, long ringVersion) {
    Map<String, List<Integer>> held = new TreeMap<>();
    for (HoldingStatus holding : holdings) {
      RingState ring = holding.ring();
      if (holding.space().ring().equals(space)) {
        if (ring.version() != ringVersion
            || !ring.complete()
            || (!ring.settled() && ring.held().isEmpty())) {
          return Map.of();
        }
        if (!ring.settled()) {
          held.put(holding.device(), ring.held());
        }
      }
    }
    return held;
  }

  /// The present phase of a pass.
  public enum Phase {
    IDLE,
    HANDOFFS,
    COMPARING,
    REPAIRING,
    RECLAIMING
  }

  /// @param faults of the current or the last pass
  public record HoldingStatus(
      Space space,
      String device,
      PassState pass,
      Moved moved,
      Backlog backlog,
      RingState ring,
      List<PeerFault> faults) {
    public HoldingStatus {
      faults = List.copyOf(faults);
    }
  }

  /// @param number of the current or the last pass; 0 before the first
  /// @param done partitions, counted once for each peer that shares them
  /// @param left of the same
  /// @param eta until the end of the pass; empty if there is none, or no basis for an estimate
  /// @param lastComplete when a pass last ended that had reached every peer
  /// @param lastTook how long that pass took
  /// @param waiting reasons as texts; empty if nothing holds it up
  /// @param peersDown devices that are left out until they answer
  public record PassState(
      long number,
      Phase phase,
      int done,
      int left,
      Optional<Duration> eta,
      Optional<Instant> lastComplete,
      Optional<Duration> lastTook,
      List<String> waiting,
      List<PeerDown> peersDown) {
    public PassState {
      waiting = List.copyOf(waiting);
      peersDown = List.copyOf(peersDown);
    }
  }

  /// @param objects records that were sent to other devices since the start
  /// @param bytes of the same, as they were sent
  /// @param bytesPerSecond in the current or the last pass
  public record Moved(long objects, long bytes, double bytesPerSecond) {}

  /// @param version of the ring in the current or the last pass
  /// @param settled whether this device has given away all data that the ring moved
  /// @param complete whether a pass with this ring has reached every peer, and all of them had the
  ///     same ring; and whether this device has its vote
  /// @param delivered whether it has settled, or only keeps copies of what all primaries have but
  ///     for silent ones, which are no majority
  /// @param held the partitions with held records, if nothing else keeps it from settling
  public record RingState(
      long version, boolean settled, boolean complete, boolean delivered, List<Integer> held) {}
}
