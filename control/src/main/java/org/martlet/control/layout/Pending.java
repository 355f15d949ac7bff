package org.martlet.control.layout;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.ring.RingDevice;

/// The changes that a record asks for and its rings do not have yet, in the operator's words.
///
/// @param lines one for each machine or disk, and those for replicas and part powers
public record Pending(List<String> lines) {
  public Pending {
    lines = List.copyOf(lines);
  }

  public static Pending of(Layout layout) {
    List<String> lines = new ArrayList<>();
    for (Member member : layout.members()) {
      lines.addAll(of(layout, member));
    }
    for (LayoutRing ring : layout.rings()) {
      double wanted = layout.replicasOf(ring);
      if (wanted != ring.replicas()) {
        String replicas = number(wanted) + (wanted == 1 ? " replica" : " replicas");
        lines.add("keep " + replicas + (layout.schemes().isEmpty() ? "" : content(layout, ring)));
      }
    }
    layout.movableRings().stream()
        .filter(LayoutRing::awaitsSplit)
        .forEach(
            ring ->
                lines.add(
                    "raise the part power of the ring %s to %d"
                        .formatted(ring.name(), ring.wantedPartPower())));
    layout.policies().stream()
        .filter(policy -> !policy.open())
        .forEach(
            policy ->
                lines.add(
                    "add policy " + policy.name() + ", with erasure coding " + policy.scheme()));
    return new Pending(lines.stream().distinct().toList());
  }

  /// The rings of a coded cluster may differ in their replicas.
  private static String content(Layout layout, LayoutRing ring) {
    if (!ring.hasObjects()) {
      return " of listings";
    }
    return layout.policies().stream()
        .filter(policy -> policy.recordRing().equals(ring.name()))
        .map(policy -> " of the records and small objects of " + policy.name())
        .findFirst()
        .orElse(
            ring.name().equals(Layout.OBJECT)
                ? " of users, keys, and all objects in buckets of the first policy"
                : " in the ring " + ring.name());
  }

  private static List<String> of(Layout layout, Member member) {
    if (member.presence() != Presence.STAYING) {
      return List.of(leaving(member.presence(), "machine " + member.name()));
    }
    List<Disk> disks = member.disks();
    if (!layout.isInRings(member) && disks.stream().anyMatch(d -> isNew(layout, member, d))) {
      return List.of("add machine " + member.name());
    }
    List<String> lines = new ArrayList<>();
    for (Disk disk : disks) {
      of(layout, member, disk).ifPresent(lines::add);
    }
    return lines;
  }

  private static Optional<String> of(Layout layout, Member member, Disk disk) {
    String name = "disk " + disk.name() + " of " + member.name();
    if (disk.presence() != Presence.STAYING) {
      return Optional.of(leaving(disk.presence(), name));
    }
    if (isNew(layout, member, disk)) {
      return Optional.of("add " + name);
    }
    for (LayoutRing ring : layout.rings()) {
      RingDevice device = ring.deviceOf(member, disk).orElse(null);
      if (device != null && device.region() != member.zone().region()) {
        return Optional.of(
            "move " + member.name() + " to the region " + member.zone().regionLabel());
      }
      if (device != null && device.zone() != member.zone().number()) {
        return Optional.of("move " + member.name() + " to its new zone");
      }
      if (device != null && device.weight() != ring.weightOf(member, disk)) {
        return Optional.of("change the share of " + name);
      }
    }
    return Optional.empty();
  }

  private static boolean isNew(Layout layout, Member member, Disk disk) {
    return layout.rings().stream()
        .anyMatch(ring -> ring.weightOf(member, disk) > 0 && ring.deviceOf(member, disk).isEmpty());
  }

  private static String leaving(Presence presence, String what) {
    return presence == Presence.LOST ? "drop dead " + what : "drain and remove " + what;
  }

  /// A number of replicas, without a needless fraction.
  public static String number(double replicas) {
    return BigDecimal.valueOf(replicas).stripTrailingZeros().toPlainString();
  }
}
