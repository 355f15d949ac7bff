package org.martlet.control.layout;

import com.google.common.math.LongMath;
import java.math.RoundingMode;
import java.util.function.ToIntFunction;

/// How many partitions the rings of a cluster shall have. With too few, some disks fill much sooner
/// than others; with more than needed, rings grow, and each disk has more peers.
///
/// This only notes the wish. [Steps] doubles the partitions once in a step, which moves no data.
public final class PartPowers {

  /// A hundred partitions for each of 7,800 disks.
  public static final int MOST = 18;

  /// So that a partition more or less is a percent of a disk.
  private static final int FOR_EACH_DISK = 100;

  /// Listings are few and unequal, so finer shares would even out nothing.
  private static final int OF_LISTINGS = 25;

  /// Upper bounds of what the stored record takes for a replica of a partition, or for the time of
  /// its last move; for a disk; and for a disk in a ring.
  private static final int ENTRY_BYTES = 3;

  private static final int DISK_BYTES = 200;
  private static final int DEVICE_BYTES = 100;

  /// The rest is for later policies and replicas.
  private static final long BUDGET = LayoutFormat.MAX_BYTES / 2;

  private PartPowers() {}

  /// The record with the part powers that its disks need, as far as its size allows. A cluster for
  /// which the usual part power is enough keeps its rings, also coarser ones that were adopted.
  public static Layout raised(Layout layout) {
    for (int most = MOST; most > Layout.PART_POWER; most--) {
      int limit = most;
      ToIntFunction<LayoutRing> powers =
          ring -> Math.max(ring.wantedPartPower(), needed(layout, ring, limit));
      if (layout.rings().stream()
          .allMatch(ring -> powers.applyAsInt(ring) == ring.wantedPartPower())) {
        break;
      }
      if (bytes(layout, powers) <= BUDGET) {
        return wanting(layout, powers);
      }
    }
    return layout;
  }

  /// The record with the part power that an operator has chosen. Rings that have more keep theirs.
  ///
  /// @throws IllegalArgumentException if it is out of range, or the record would be too large
  public static Layout chosen(Layout layout, int power) {
    if (power < 1 || power > MOST) {
      throw new IllegalArgumentException("the part power " + power + " is not in 1.." + MOST);
    }
    if (bytes(layout, ring -> Math.max(power, ring.ring().partPower())) > LayoutFormat.MAX_BYTES) {
      throw new IllegalArgumentException(
          "with the part power %d, the %d rings would not fit into the cluster layout: choose a smaller one"
              .formatted(power, layout.rings().size()));
    }
    return wanting(layout, ring -> power);
  }

  /// That of a new ring of objects or fragments: no more than it needs, or than the first has.
  static int ofNewRing(Layout layout, int replicas) {
    int suiting = suiting(disks(layout, layout.objects()) * FOR_EACH_DISK, replicas);
    return Math.min(
        Math.clamp(suiting, Layout.PART_POWER, MOST), layout.objects().ring().partPower());
  }

  /// 0 if the usual part power is enough.
  private static int needed(Layout layout, LayoutRing ring, int most) {
    int suiting =
        suiting(
            disks(layout, ring) * (ring.hasObjects() ? FOR_EACH_DISK : OF_LISTINGS),
            ring.wantedReplicas());
    return suiting > Layout.PART_POWER ? Math.min(suiting, most) : 0;
  }

  private static int suiting(long entries, double replicas) {
    return LongMath.log2(Math.max(1, (long) (entries / replicas)), RoundingMode.CEILING);
  }

  private static long disks(Layout layout, LayoutRing ring) {
    return SchemeFit.disks(layout, ring).stream().mapToLong(count -> count).sum();
  }

  private static long bytes(Layout layout, ToIntFunction<LayoutRing> powers) {
    long disks = layout.members().stream().mapToLong(member -> member.disks().size()).sum();
    long bytes = disks * DISK_BYTES;
    for (LayoutRing ring : layout.rings()) {
      long rows = (long) Math.ceil(Math.max(ring.replicas(), ring.wantedReplicas())) + 1;
      bytes += (rows << powers.applyAsInt(ring)) * ENTRY_BYTES + disks * DEVICE_BYTES;
    }
    return bytes;
  }

  private static Layout wanting(Layout layout, ToIntFunction<LayoutRing> powers) {
    return layout.withRings(
        layout.rings().stream()
            .map(ring -> ring.wantingPartPower(powers.applyAsInt(ring)))
            .toList());
  }
}
