package org.martlet.clusterclient.backend;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;

/// Where one account, container or object belongs, by the ring of one moment.
///
/// @param ring the current ring
/// @param partition in the current ring
/// @param primaries the devices that should hold it
/// @param previous the rings before it, the newest first, while partitions are still on their way
/// @param hash what is placed
public record Placement(
    Ring ring,
    PartitionId partition,
    List<RingDevice> primaries,
    List<Ring> previous,
    ObjectHash hash) {
  public static Placement of(RingHolder holder, ObjectHash hash) {
    Ring ring = holder.current();
    PartitionId partition = ring.partition(hash);
    return new Placement(ring, partition, ring.primaries(partition), holder.previous(), hash);
  }

  /// Who decides about the name.
  public Electorate electorate() {
    List<Set<String>> rings = new ArrayList<>(1 + previous.size());
    rings.add(keys(primaries));
    for (Ring before : previous) {
      rings.add(keys(before.primaries(before.partition(hash))));
    }
    return new Electorate(rings);
  }

  /// The devices of the [#electorate], each once; those of the ring in force come first.
  public List<BackendNode> members() {
    Map<String, BackendNode> members = new LinkedHashMap<>();
    add(primaries, partition, members);
    for (Ring before : previous) {
      PartitionId earlier = before.partition(hash);
      add(before.primaries(earlier), earlier, members);
    }
    return List.copyOf(members.values());
  }

  /// Whether there is no other device to ask, not even a handoff.
  boolean hasOneDevice() {
    return previous.isEmpty() && ring.devices().size() == 1;
  }

  /// Whether a primary by an earlier ring has to hand the name over.
  public boolean isMoving() {
    return !previous.isEmpty() && members().size() > replicas();
  }

  private static void add(
      List<RingDevice> devices, PartitionId partition, Map<String, BackendNode> members) {
    for (RingDevice device : devices) {
      members.putIfAbsent(BackendNode.key(device), new BackendNode(device, partition, false));
    }
  }

  private static Set<String> keys(List<RingDevice> devices) {
    Set<String> keys = new HashSet<>();
    devices.forEach(device -> keys.add(BackendNode.key(device)));
    return keys;
  }

  /// How many copies there should be.
  public int replicas() {
    return primaries.size();
  }
}
