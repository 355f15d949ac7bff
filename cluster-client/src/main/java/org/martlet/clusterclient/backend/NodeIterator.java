package org.martlet.clusterclient.backend;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// The devices to ask about a partition, best first: primaries, for reads the primaries of previous
/// rings, then handoffs, each once.
///
/// The ring alone decides which devices these are: the first `nodesPerReplica` for each replica.
/// Devices that failed recently come last, but no further device replaces them. So a read looks at
/// the same devices as the write did, whichever were down meanwhile. Reads also ask the devices of
/// previous rings. For a change, each primary has a slot of its own, whether it failed or not.
///
/// - Threads: not safe.
public final class NodeIterator {
  private final ErrorLimiter limiter;
  private final Map<Integer, BackendNode> ofSlots = new HashMap<>();
  private final List<BackendNode> earlier = new ArrayList<>();
  private final Deque<BackendNode> first = new ArrayDeque<>();
  private final Deque<BackendNode> limitedPrimaries = new ArrayDeque<>();
  private final Deque<BackendNode> limited = new ArrayDeque<>();
  private final Deque<Handoffs> handoffs = new ArrayDeque<>();
  private final Set<DeviceKey> seen = new HashSet<>();

  /// The handoffs of one ring that were not returned yet. Most requests need none, so the walk over
  /// the ring begins with the first.
  private static final class Handoffs {
    private final Iterable<RingDevice> devices;
    private final PartitionId partition;
    private @Nullable Iterator<RingDevice> walk;
    private int left;

    Handoffs(Ring ring, PartitionId partition, int left) {
      this.devices = ring.handoffs(partition);
      this.partition = partition;
      this.left = left;
    }

    /// @return null when there is none left
    @Nullable RingDevice next() {
      if (walk == null) {
        walk = devices.iterator();
      }
      return left-- > 0 && walk.hasNext() ? walk.next() : null;
    }
  }

  private NodeIterator(ErrorLimiter limiter) {
    this.limiter = limiter;
  }

  /// For [#next(int)]: a primary for each slot, then handoffs.
  static NodeIterator forChange(Placement placement, ErrorLimiter limiter, int nodesPerReplica) {
    NodeIterator nodes = new NodeIterator(limiter);
    for (RingDevice device : placement.primaries()) {
      if (nodes.seen.add(DeviceKey.of(device))) {
        nodes.addSlot(new BackendNode(device, placement.partition(), false));
      }
    }
    if (!placement.previous().isEmpty()) {
      placement.members().stream()
          .filter(node -> nodes.seen.add(DeviceKey.of(node.device())))
          .forEach(nodes.earlier::add);
    }
    nodes.addHandoffs(placement.ring(), placement.partition(), nodesPerReplica);
    return nodes;
  }

  /// For [#next(int)]: one of these devices for each slot, and nobody else.
  static NodeIterator forChange(List<BackendNode> these, ErrorLimiter limiter) {
    NodeIterator nodes = new NodeIterator(limiter);
    these.forEach(nodes::addSlot);
    return nodes;
  }

  /// Primaries in the order given, then old primaries, then handoffs, then old handoffs.
  static NodeIterator forRead(
      Placement placement, ErrorLimiter limiter, int nodesPerReplica, List<RingDevice> primaries) {
    NodeIterator nodes = new NodeIterator(limiter);
    nodes.addAll(primaries, placement.partition(), false);
    for (Ring old : placement.previous()) {
      PartitionId partition = old.partition(placement.hash());
      nodes.addAll(old.primaries(partition), partition, true);
    }
    nodes.addHandoffs(placement.ring(), placement.partition(), nodesPerReplica);
    for (Ring old : placement.previous()) {
      nodes.addHandoffs(old, old.partition(placement.hash()), nodesPerReplica);
    }
    return nodes;
  }

  /// These devices and nobody else.
  static NodeIterator of(List<BackendNode> these, ErrorLimiter limiter) {
    NodeIterator nodes = new NodeIterator(limiter);
    nodes.first.addAll(these);
    return nodes;
  }

  private void addSlot(BackendNode node) {
    ofSlots.put(ofSlots.size(), node);
  }

  private void addAll(List<RingDevice> devices, PartitionId partition, boolean handoff) {
    for (RingDevice device : devices) {
      if (seen.add(DeviceKey.of(device))) {
        BackendNode node = new BackendNode(device, partition, handoff);
        (limiter.isLimited(device) ? limitedPrimaries : first).add(node);
      }
    }
  }

  private void addHandoffs(Ring ring, PartitionId partition, int nodesPerReplica) {
    int replicas = ring.primaries(partition).size();
    handoffs.add(new Handoffs(ring, partition, replicas * (nodesPerReplica - 1)));
  }

  /// For a change: the devices that are primaries only by earlier rings. They stand in for nobody.
  List<BackendNode> earlierPrimaries() {
    return earlier;
  }

  /// The next device for a slot of a change: first its own, then those that can stand in.
  Optional<BackendNode> next(int slot) {
    return Optional.ofNullable(ofSlots.remove(slot)).or(this::next);
  }

  /// The next device; empty when nobody is left, and then always.
  public Optional<BackendNode> next() {
    BackendNode node = first.poll();
    if (node == null) {
      node = nextHandoff();
    }
    if (node == null) {
      node = limitedPrimaries.poll();
    }
    if (node == null) {
      node = limited.poll();
    }
    return Optional.ofNullable(node);
  }

  private @Nullable BackendNode nextHandoff() {
    while (!handoffs.isEmpty()) {
      Handoffs next = handoffs.getFirst();
      RingDevice device = next.next();
      if (device == null) {
        handoffs.removeFirst();
        continue;
      }
      if (seen.add(DeviceKey.of(device))) {
        BackendNode node = new BackendNode(device, next.partition, true);
        if (!limiter.isLimited(device)) {
          return node;
        }
        limited.add(node);
      }
    }
    return null;
  }
}
