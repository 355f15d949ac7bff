package org.martlet.control.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// The used space of a cluster, and the usable space by the weights of its devices.
///
/// A ring distributes new data by its assignment, so the ring is full when its first device is
/// full, however much space the others have. Each byte from a client brings `parts / partitions`
/// bytes to a device, and the device with the least `free × partitions / parts` sets the limit.
/// Devices on one file system share its free space. The reserve of a device is not free.
/// With erasure coding, the fragment ring counts, and each of its parts gets a k-th of a byte.
final class Capacities {
  /// The states of devices that do not tell how many objects they have.
  private static final Set<String> UNCOUNTED =
      Set.of("unknown", "missing", "opening", "refused", "not_mounted", "no_answer");

  private final Map<String, ClusterStatus.Device> devices = new HashMap<>();
  private final List<Filling> filling;
  private final ToLongFunction<RingDevice> reserves;

  /// @param devices all of the object rings
  /// @param filling those whose objects say nothing about how many there are
  /// @param reserves the bytes that each device keeps free
  Capacities(
      List<ClusterStatus.Device> devices,
      List<Filling> filling,
      ToLongFunction<RingDevice> reserves) {
    this.reserves = reserves;
    this.filling = filling;
    devices.forEach(device -> this.devices.put(device.node() + "/" + device.device(), device));
  }

  /// @param ring that holds the fragments
  /// @param fragmentBytes on devices
  record Bodies(Ring ring, long fragmentBytes) {}

  /// @param byPolicy the objects and bytes on devices by policy, including all copies, but no
  ///     fragments
  /// @param own those of the cluster itself, each counted once
  /// @param bodies of the policies that keep some apart from their records
  ClusterStatus.Capacity of(
      Map<StoragePolicy, Ring> rings,
      Map<Integer, long[]> byPolicy,
      Map<Integer, long[]> own,
      Map<Integer, Bodies> bodies) {
    long raw = 0;
    long used = 0;
    long free = 0;
    boolean complete = true;
    Set<String> seen = new HashSet<>();
    for (ClusterStatus.Device device : devices.values()) {
      ClusterStatus.DiskSize disk = device.disk();
      if (disk == null) {
        complete = false;
      } else if (seen.add(SharedFileSystems.fileSystem(device))) {
        raw += disk.sizeBytes();
        used += disk.usedBytes();
        free += disk.freeBytes();
      }
    }
    List<ClusterStatus.PolicyCapacity> policies = new ArrayList<>();
    rings.forEach(
        (policy, ring) ->
            policies.add(
                of(
                    policy,
                    ring,
                    byPolicy.getOrDefault(policy.index(), new long[2]),
                    own.getOrDefault(policy.index(), new long[2]),
                    bodies.getOrDefault(policy.index(), new Bodies(ring, 0)))));
    ClusterStatus.ObjectCounts objects =
        new ClusterStatus.ObjectCounts(
            null,
            policies.stream().mapToLong(ClusterStatus.PolicyCapacity::objects).sum(),
            own.values().stream().mapToLong(sums -> sums[0]).sum());
    return new ClusterStatus.Capacity(raw, used, free, complete, policies, objects, null);
  }

  /// The known facts about one file system.
  private static final class Share {
    private final String device;
    private long free = Long.MAX_VALUE;
    private long parts;

    Share(String device) {
      this.device = device;
    }
  }

  private ClusterStatus.PolicyCapacity of(
      StoragePolicy policy, Ring ring, long[] stored, long[] own, Bodies bodies) {
    Map<DeviceId, Long> parts = ring.assignedCounts();
    Room records = room(ring, parts);
    Room room =
        policy.erasure().isEmpty() ? records : room(bodies.ring(), bodies.ring().assignedCounts());
    int data = policy.erasure().map(Scheme::data).orElse(1);
    Count count =
        new Count(records.counted(), stored[0], stored[1]).without(filling(policy, parts));
    double copies = Math.max(1, count.parts()) / (double) ring.partitionCount();
    double fragments = Math.max(1, room.counted()) / (double) bodies.ring().partitionCount();
    long coded = Math.round(bodies.fragmentBytes() / fragments * data);
    return new ClusterStatus.PolicyCapacity(
        policy.index(),
        policy.name(),
        ring.replicaCount(),
        Math.max(0, Math.round(count.objects() / copies) - own[0]),
        Math.max(0, Math.round(count.bytes() / copies) - own[1]) + coded,
        room.firstFull() == null ? null : (Long) (long) (room.bytes() * data),
        room.firstFull(),
        policy.erasure().map(Scheme::toString).orElse(null),
        coded);
  }

  /// @param counted the parts of a ring on devices that tell what they hold
  /// @param bytes how many more fit, if each replica of the ring gets them all
  /// @param firstFull null if the room is unknown
  private record Room(long counted, double bytes, @Nullable String firstFull) {}

  private Room room(Ring ring, Map<DeviceId, Long> parts) {
    Map<String, Share> shares = new HashMap<>();
    boolean known = true;
    long counted = 0;
    for (RingDevice device : ring.devices()) {
      long held = parts.getOrDefault(device.id(), 0L);
      ClusterStatus.Device found = devices.get(device.address() + "/" + device.device());
      ClusterStatus.DiskSize disk = found == null ? null : found.disk();
      if (held == 0) {
        continue;
      }
      counted += found == null || UNCOUNTED.contains(found.state()) ? 0 : held;
      if (found == null || disk == null) {
        known = false;
      } else {
        String name = found.node() + "/" + found.device();
        Share share =
            shares.computeIfAbsent(SharedFileSystems.fileSystem(found), _ -> new Share(name));
        share.parts += held;
        share.free = Math.clamp(disk.freeBytes() - reserves.applyAsLong(device), 0, share.free);
      }
    }
    @Nullable Share least = null;
    double leastBytes = Double.POSITIVE_INFINITY;
    for (Share share : shares.values()) {
      double bytes = (double) share.free * ring.partitionCount() / share.parts;
      if (bytes < leastBytes) {
        leastBytes = bytes;
        least = share;
      }
    }
    return new Room(counted, leastBytes, known && least != null ? least.device : null);
  }

  /// What some devices hold, and how many replicas of partitions the ring gives them.
  private record Count(long parts, long objects, long bytes) {
    /// Unless no device would be left, as in a new cluster.
    Count without(Count some) {
      return some.parts >= parts
          ? this
          : new Count(parts - some.parts, objects - some.objects, bytes - some.bytes);
    }
  }

  private Count filling(StoragePolicy policy, Map<DeviceId, Long> parts) {
    List<Filling> some = filling.stream().filter(one -> one.policy() == policy.index()).toList();
    return new Count(
        some.stream().mapToLong(one -> parts.getOrDefault(one.device().id(), 0L)).sum(),
        some.stream().mapToLong(Filling::objects).sum(),
        some.stream().mapToLong(Filling::bytes).sum());
  }
}
