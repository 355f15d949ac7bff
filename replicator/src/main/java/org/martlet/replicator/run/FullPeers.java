package org.martlet.replicator.run;

import com.google.common.collect.Streams;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.Leaf;

/// The devices that had no room during one pass, and what may be left undone because of them. A
/// full device may stay so for weeks, and a change of the ring, its cure, cannot wait for that.
///
/// - Invariant: what may wait was on a majority by the previous rings only if it is on one by the
///   present ring. So the previous rings may be forgotten.
/// - Source: `docs/adr/0037-full-is-an-ordinary-state.md`.
/// - Threads: any.
public final class FullPeers {
  /// A device is offered small bodies in vain up to this many bytes, each counted with its record.
  /// Some of them may be the cluster's own, which it takes.
  private static final long OFFERED_IN_VAIN = 8 << 20;

  private static final long RECORD_BYTES = 8 << 10;

  /// @param smallest the size of the smallest body among them
  private record Refusals(long smallest, long bytes) {
    Refusals plus(Refusals more) {
      return new Refusals(Math.min(smallest, more.smallest), bytes + more.bytes);
    }
  }

  private final Ring ring;
  private final DeviceId self;
  private final List<Ring> previous;
  private final Set<String> selfLabels;
  private final Map<DeviceId, Refusals> refusals = new ConcurrentHashMap<>();

  /// @param self the local device's id in the ring
  /// @param previous the rings before it, until all data has moved
  /// @param labels of the local device, in any of these rings
  public FullPeers(Ring ring, DeviceId self, List<Ring> previous, Set<String> labels) {
    this.ring = ring;
    this.self = self;
    this.previous = previous;
    this.selfLabels = labels;
  }

  /// Notes that a device had no room for a body.
  void refused(DeviceId device, long size) {
    refusals.merge(device, new Refusals(size, size + RECORD_BYTES), Refusals::plus);
  }

  /// Whether to spare a device a body that it will most likely refuse.
  boolean wouldRefuse(DeviceId device, long size) {
    Refusals known = refusals.get(device);
    return known != null && known.bytes >= OFFERED_IN_VAIN && size >= known.smallest;
  }

  /// Whether the local device is being emptied, so that nothing may stay on it.
  public boolean isLeaving() {
    RingDevice device = ring.device(self);
    return device == null || device.weight() == 0;
  }

  /// Whether a local copy may wait for some primaries, while all others have it. It may if these
  /// others are a majority, or if it has lost none: no device that lacks it is new in its place.
  public boolean mayWait(ObjectHash hash, Collection<RingDevice> lacking) {
    int primaries = primariesOf(ring, hash).size();
    int holders = primaries - lacking.size();
    Set<String> labels = lacking.stream().map(PeerHealth::label).collect(Collectors.toSet());
    return holders > primaries / 2
        || previous.stream()
            .map(before -> primariesOf(before, hash))
            .filter(former -> former.stream().anyMatch(selfLabels::contains))
            .allMatch(
                former ->
                    holders > 0 && former.containsAll(labels) && former.size() <= primaries + 1);
  }

  /// Whether a new ring has replaced the local device together with all other primaries.
  public boolean haveAllLeft(ObjectHash hash) {
    return previous.stream()
        .map(before -> primariesOf(before, hash))
        .anyMatch(
            former ->
                !Collections.disjoint(former, selfLabels)
                    && Collections.disjoint(former, primariesOf(ring, hash)));
  }

  /// The labels of a name's primaries, by the present ring and by each previous one.
  List<Set<String>> primariesByRing(ObjectHash hash) {
    return Stream.concat(Stream.of(ring), previous.stream())
        .map(one -> primariesOf(one, hash))
        .toList();
  }

  Set<String> selfLabels() {
    return selfLabels;
  }

  int previousRings() {
    return previous.size();
  }

  /// Whether a former primary may still have data of a partition.
  boolean isMoving(PartitionId partition) {
    ObjectHash hash = Leaf.of(partition, ring.partPower()).range().first();
    return previous.stream()
        .anyMatch(before -> !primariesOf(ring, hash).containsAll(primariesOf(before, hash)));
  }

  private static Set<String> primariesOf(Ring ring, ObjectHash hash) {
    return ring.primaries(ring.partition(hash)).stream()
        .map(PeerHealth::label)
        .collect(Collectors.toSet());
  }

  /// Whether primaries must copy data to each other before the previous rings may be forgotten:
  /// replicas were added, or lost with their device.
  boolean needsCopies() {
    return previous.stream()
        .anyMatch(
            before ->
                ring.replicaCount() > before.replicaCount()
                    || before.devices().stream().anyMatch(this::isLost));
  }

  private boolean isLost(RingDevice former) {
    return ring.device(former.id()) == null;
  }

  /// Whether the local primary's data may wait for so many others.
  boolean mayCopyLater(ObjectHash hash, int lacking) {
    int primaries = primariesOf(ring, hash).size();
    return primaries - lacking > primaries / 2
        || previous.stream()
            .map(before -> before.primaries(before.partition(hash)))
            .noneMatch(
                former -> former.size() < primaries || former.stream().anyMatch(this::isLost));
  }

  /// The handoffs that may keep a copy in place of a device that leaves, best first.
  public List<RingDevice> standIns(ObjectHash hash) {
    return Streams.stream(ring.handoffs(ring.partition(hash)))
        .filter(device -> device.weight() > 0 && !device.id().equals(self))
        .limit(ring.rows())
        .toList();
  }
}
