package org.martlet.control.status;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Counts the copies of objects that are online, and those that are left if one more machine stops.
///
/// A ring distributes names evenly over its partitions. So a share of the partitions is the same
/// share of the objects. A ring says where copies belong, not whether they are there already:
/// `checked` says that.
final class CopiesOnline {
  private static final Set<String> SERVING = Set.of("online", "low_space", "full");

  private static final int AWAY = -1;

  private final Set<String> serving = new HashSet<>();
  private final Set<String> lackingSpace = new HashSet<>();
  private final boolean checked;

  /// @param devices all of the object rings
  /// @param checked whether all devices have sent each other what they lacked
  CopiesOnline(List<ClusterStatus.Device> devices, boolean checked) {
    for (ClusterStatus.Device device : devices) {
      if (serves(device)) {
        serving.add(device.node() + "/" + device.device());
        if (!device.state().equals("online")) {
          lackingSpace.add(device.node() + "/" + device.device());
        }
      }
    }
    this.checked = checked;
  }

  static boolean serves(ClusterStatus.Device device) {
    return SERVING.contains(device.state());
  }

  ClusterStatus.Copies of(Map<StoragePolicy, Ring> rings) {
    List<ClusterStatus.PolicyCopies> policies = new ArrayList<>();
    rings.forEach((policy, ring) -> policies.add(of(policy, ring)));
    CopyWords words = new CopyWords(policies);
    return new ClusterStatus.Copies(
        words.now(),
        (checked ? "" : "Repair has not yet confirmed that all are there. ") + words.later(),
        checked,
        policies);
  }

  private ClusterStatus.PolicyCopies of(StoragePolicy policy, Ring ring) {
    List<String> machines =
        ring.devices().stream().map(RingDevice::ip).distinct().sorted().toList();
    int[] homes = homes(ring, machines);
    long[] online = new long[ring.rows() + 1];
    long[][] without = new long[machines.size()][online.length];
    int[] found = new int[ring.rows()];
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      int copies = 0;
      for (RingDevice device : ring.primaries(new PartitionId(partition))) {
        int home = homes[device.id().value()];
        if (home != AWAY) {
          found[copies++] = home;
        }
      }
      online[copies]++;
      note(found, copies, without);
    }
    long[] left = online;
    @Nullable String worst = null;
    for (int machine = 0; machine < without.length; machine++) {
      long[] changed = without[machine];
      if (Arrays.stream(changed).anyMatch(change -> change != 0)) {
        Arrays.setAll(changed, copies -> online[copies] + changed[copies]);
        // More partitions with fewer copies are worse.
        if (worst == null || Arrays.compare(changed, left) > 0) {
          left = changed;
          worst = machines.get(machine);
        }
      }
    }
    return new ClusterStatus.PolicyCopies(
        policy.index(), policy.name(), list(online), worst, list(left), full(policy, ring));
  }

  /// The partitions in which full disks keep a write from its quorum. Without the need for a
  /// majority, any disks can make that.
  private long full(StoragePolicy policy, Ring ring) {
    if (lackingSpace.isEmpty()) {
      return 0;
    }
    long full = 0;
    boolean handoffsCount = policy.consistency() == Consistency.AVAILABLE;
    long anywhere = withRoom(ring.devices());
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      List<RingDevice> primaries = ring.primaries(new PartitionId(partition));
      boolean fails = (handoffsCount ? anywhere : withRoom(primaries)) <= primaries.size() / 2;
      full +=
          fails && primaries.stream().map(CopiesOnline::key).anyMatch(lackingSpace::contains)
              ? 1
              : 0;
    }
    return full;
  }

  private long withRoom(Collection<RingDevice> devices) {
    return devices.stream()
        .map(CopiesOnline::key)
        .filter(key -> serving.contains(key) && !lackingSpace.contains(key))
        .count();
  }

  private static String key(RingDevice device) {
    return device.address() + "/" + device.device();
  }

  /// The machine of each device by its id, or [#AWAY] if the device is not online.
  private int[] homes(Ring ring, List<String> machines) {
    int ids = ring.devices().stream().mapToInt(device -> device.id().value() + 1).max().orElse(0);
    int[] homes = new int[ids];
    for (RingDevice device : ring.devices()) {
      boolean serves = serving.contains(key(device));
      homes[device.id().value()] = serves ? machines.indexOf(device.ip()) : AWAY;
    }
    return homes;
  }

  /// Notes what the loss of each machine changes for one partition.
  ///
  /// @param found the machines of its copies
  /// @param without by machine, how many partitions more or fewer have 0, 1, 2 … copies
  private static void note(int[] found, int copies, long[][] without) {
    for (int i = 0; i < copies; i++) {
      int before = 0;
      int here = 0;
      for (int j = 0; j < copies; j++) {
        here += found[j] == found[i] ? 1 : 0;
        before += j < i && found[j] == found[i] ? 1 : 0;
      }
      if (before == 0) {
        without[found[i]][copies]--;
        without[found[i]][copies - here]++;
      }
    }
  }

  private static List<Long> list(long[] counts) {
    return Arrays.stream(counts).boxed().toList();
  }
}
