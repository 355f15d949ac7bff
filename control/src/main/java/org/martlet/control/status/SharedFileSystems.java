package org.martlet.control.status;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.status.ClusterStatus.Device;

/// Finds directories that count as disks of their own, but would fail together.
final class SharedFileSystems {
  private SharedFileSystems() {}

  /// The devices of each file system that has several replicas or fragments of one partition.
  static List<List<Device>> of(List<Device> devices, List<Ring> rings) {
    Map<String, List<Device>> all =
        Findings.grouped(devices.stream(), SharedFileSystems::fileSystem);
    Map<String, String> byDevice = new HashMap<>();
    all.forEach(
        (fileSystem, sharing) -> {
          if (sharing.size() > 1) {
            sharing.forEach(one -> byDevice.put(one.node() + "/" + one.device(), fileSystem));
          }
        });
    Map<String, List<Device>> found = new TreeMap<>(all);
    Set<String> crowded = new HashSet<>();
    if (!byDevice.isEmpty()) {
      rings.forEach(ring -> crowded.addAll(crowded(ring, byDevice)));
    }
    found.keySet().retainAll(crowded);
    return List.copyOf(found.values());
  }

  /// The same for devices that share one; of its own for a device that does not tell.
  static String fileSystem(Device device) {
    ClusterStatus.DiskSize disk = device.disk();
    return disk == null || disk.fileSystem().isEmpty()
        ? device.node() + "/" + device.device()
        : Findings.host(device.node()) + " " + disk.fileSystem();
  }

  private static Collection<String> crowded(Ring ring, Map<String, String> byDevice) {
    Map<Integer, String> byId = new HashMap<>();
    for (RingDevice device : ring.devices()) {
      String fileSystem = byDevice.get(device.address() + "/" + device.device());
      if (fileSystem != null) {
        byId.put(device.id().value(), fileSystem);
      }
    }
    Set<String> crowded = new HashSet<>();
    Map<String, Integer> lastSeen = new HashMap<>();
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      for (RingDevice device : ring.primaries(new PartitionId(partition))) {
        String fileSystem = byId.get(device.id().value());
        if (fileSystem != null
            && Integer.valueOf(partition).equals(lastSeen.put(fileSystem, partition))) {
          crowded.add(fileSystem);
        }
      }
    }
    return crowded;
  }
}
