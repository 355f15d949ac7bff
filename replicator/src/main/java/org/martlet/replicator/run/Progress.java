package org.martlet.replicator.run;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.ReplicationReport.Backlog;
import org.martlet.common.recon.ReplicationReport.PeerDown;
import org.martlet.common.recon.ReplicationReport.PeerFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;
import org.martlet.replicator.run.ReplicationStatus.Moved;
import org.martlet.replicator.run.ReplicationStatus.PassState;
import org.martlet.replicator.run.ReplicationStatus.Phase;
import org.martlet.replicator.run.ReplicationStatus.RingState;

/// Counts the replication work for one local device in one space.
///
/// - Bound: faults for each device of the ring, from zero in each pass.
/// - Threads: any; nothing blocks.
public final class Progress implements DevicePass.Report {
  private static final String NO_ROOM =
      " is full, and no other disk can stand in: make room on it, by deleting objects or foreign"
          + " files, or with a larger file system";

  private record Faults(long count, String last) {}

  private final Space space;
  private final String device;
  private final InstantSource clock;
  private final Map<String, Faults> faults = new TreeMap<>();
  private final TreeSet<String> otherRings = new TreeSet<>();

  private final TreeSet<String> awaitedRoom = new TreeSet<>();
  private long passes;
  private Phase phase = Phase.IDLE;
  private Instant began;
  private long bytesBefore;
  private int done;
  private int left;
  private @Nullable Instant lastComplete;
  private @Nullable Duration lastTook;
  private @Nullable String localFault;

  private long objects;
  private long bytes;
  private double lastRate;
  private int handoffPartitions;
  private int parkedPartitions;
  private long handoffsKept;
  private long handoffsHeld;
  private long tombstonesKept;
  private long ringVersion;
  private boolean settled;
  private int deliveredPartitions;
  private boolean delivered;
  private final Set<Integer> heldInPass = new TreeSet<>();
  private List<Integer> held = List.of();
  private boolean complete;
  private boolean knowsAll;

  /// Whether a pass with this ring has left the device without a vote.
  private boolean filling;

  /// The space of the pass.
  public Space space() {
    return space;
  }

  public Progress(Space space, String device, InstantSource clock) {
    this.space = space;
    this.device = device;
    this.clock = clock;
    this.began = clock.instant();
  }

  /// Records were sent to another device, or fetched from it.
  public synchronized void moved(long count, long size) {
    objects += count;
    bytes += size;
  }

  /// By its own ring, a device is not a primary of the data that our ring gives it.
  public synchronized void ringsDiffer(RingDevice peer) {
    otherRings.add(PeerHealth.label(peer));
  }

  /// The ring cannot settle until a device has room.
  public synchronized void awaitsRoom(String label) {
    awaitedRoom.add(label);
  }

  /// Whether the passes with this ring have reached every peer, and moved all that it moves.
  public synchronized boolean isDoneWithRing() {
    return (settled || !held.isEmpty()) && complete && otherRings.isEmpty();
  }

  /// Notes what the local device said at the end of a pass ([Replica#inTouch]).
  synchronized void knowsAll(boolean said) {
    knowsAll = said;
    filling = !said;
  }

  synchronized boolean knowsAll() {
    return knowsAll;
  }

  public synchronized void failed(RingDevice peer, ReplicaFault fault) {
    faults.merge(
        PeerHealth.label(peer),
        new Faults(1, String.valueOf(fault.getMessage())),
        (before, now) -> new Faults(before.count + 1, now.last));
  }

  public synchronized void failedLocally(LocalFault fault) {
    localFault = fault.getMessage();
  }

  public synchronized void begin(Ring ring) {
    passes++;
    began = clock.instant();
    bytesBefore = bytes;
    done = 0;
    left = 0;
    faults.clear();
    otherRings.clear();
    awaitedRoom.clear();
    localFault = null;
    settled &= ring.version() == ringVersion;
    delivered &= ring.version() == ringVersion;
    complete &= ring.version() == ringVersion;
    filling &= ring.version() == ringVersion;
    held = ring.version() == ringVersion ? held : List.of();
    ringVersion = ring.version();
  }

  @Override
  public synchronized void phase(Phase now, int partitions) {
    phase = now;
    left += partitions;
  }

  @Override
  public synchronized void partitionsDone(int count) {
    done += count;
    left -= count;
  }

  @Override
  public synchronized void handoffsFound(int partitions) {
    handoffPartitions = partitions;
    handoffsKept = 0;
    handoffsHeld = 0;
    // What waited for room is found again by every pass.
    settled &= partitions == 0 || parkedPartitions > 0;
    parkedPartitions = 0;
    deliveredPartitions = 0;
    heldInPass.clear();
  }

  @Override
  public synchronized void gaveAway(SpaceExchange.Handover handover) {
    handoffsKept += handover.kept();
    handoffsHeld += handover.held();
    handoffPartitions -= handover.isComplete() ? 1 : 0;
    parkedPartitions += handover.isParked() ? 1 : 0;
  }

  @Override
  public synchronized void delivered() {
    deliveredPartitions++;
  }

  @Override
  public synchronized void holds(PartitionId partition) {
    heldInPass.add(partition.value());
  }

  @Override
  public synchronized void settled() {
    delivered =
        deliveredPartitions > 0 && handoffPartitions == parkedPartitions + deliveredPartitions;
    settled = handoffPartitions == parkedPartitions;
    held =
        handoffPartitions == parkedPartitions + heldInPass.size()
            ? List.copyOf(heldInPass)
            : List.of();
  }

  @Override
  public synchronized void reclaimed(SpaceExchange.Reclaimed reclaimed) {
    tombstonesKept = reclaimed.kept();
  }

  /// No pass is running.
  public synchronized void idle() {
    phase = Phase.IDLE;
    left = 0;
  }

  /// @param everyPeer whether every peer was reached
  public synchronized void end(boolean everyPeer) {
    phase = Phase.IDLE;
    left = 0;
    Instant now = clock.instant();
    lastRate = rate(now);
    if (everyPeer) {
      complete = true;
      lastComplete = now;
      Duration took = Duration.between(began, now);
      lastTook = took.isNegative() ? Duration.ZERO : took;
    }
  }

  /// @param budget the reason why somebody waits for it
  /// @param down the devices that do not answer
  public synchronized HoldingStatus status(Budget.Waiting budget, List<PeerDown> down) {
    Instant now = clock.instant();
    Duration passed = Duration.between(began, now);
    Optional<Duration> eta =
        phase == Phase.IDLE || done == 0 || passed.isNegative()
            ? Optional.empty()
            : Optional.of(Duration.ofMillis(passed.toMillis() * left / done));
    return new HoldingStatus(
        space,
        device,
        new PassState(
            passes,
            phase,
            done,
            left,
            eta,
            Optional.ofNullable(lastComplete),
            Optional.ofNullable(lastTook),
            waiting(budget, down),
            down),
        new Moved(objects, bytes, phase == Phase.IDLE ? lastRate : rate(now)),
        new Backlog(handoffPartitions, handoffsKept, handoffsHeld, tombstonesKept),
        new RingState(ringVersion, settled, complete && !filling, settled || delivered, held),
        faults.entrySet().stream()
            .map(
                entry ->
                    new PeerFault(entry.getKey(), entry.getValue().count, entry.getValue().last))
            .toList());
  }

  private double rate(Instant now) {
    double seconds = Duration.between(began, now).toNanos() / 1e9;
    return seconds <= 0 ? 0 : (bytes - bytesBefore) / seconds;
  }

  private List<String> waiting(Budget.Waiting budget, List<PeerDown> down) {
    List<String> reasons = new ArrayList<>();
    switch (budget) {
      case NOT -> {}
      case PAUSED -> reasons.add("paused");
      case FOR_BYTES -> reasons.add("the budget of bytes is used up");
      case FOR_REQUESTS -> reasons.add("the budget of requests is used up");
      case FOR_CLIENTS -> reasons.add("it gives way to clients");
    }
    if (localFault != null) {
      reasons.add("this device: " + localFault);
    }
    down.forEach(peer -> reasons.add(peer.reason()));
    awaitedRoom.forEach(peer -> reasons.add(peer + NO_ROOM));
    otherRings.forEach(peer -> reasons.add(peer + " had another ring in this pass"));
    return reasons;
  }
}
