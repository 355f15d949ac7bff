package org.martlet.control.layout;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.PartitionPower;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

/// The way from the rings of a record to its machines and disks, in steps.
///
/// A step may be taken when all data is where the present rings place it. It gives each partition
/// at most one new primary, apart from those that replace lost ones. So a majority before the step
/// shares a device with every majority after it, and no clock has to wait for `min_part_hours`.
///
/// Partitions are split first, in steps that do nothing else. Every name keeps its primaries and
/// every fragment its row, and new disks then get their exact share at once.
public final class Steps {
  /// A change takes a step for each replica that a partition gains or moves, and a few more.
  private static final int MOST = 100;

  private Steps() {}

  /// The record after each step; empty if nothing is pending.
  ///
  /// @throws IllegalArgumentException if the cluster cannot be like that
  public static List<Layout> all(Layout from, Instant now) {
    List<Layout> steps = new ArrayList<>();
    for (Optional<Layout> step = next(from, now); step.isPresent(); step = next(step.get(), now)) {
      if (steps.size() == MOST) {
        throw new IllegalStateException("the rings do not come to rest");
      }
      steps.add(step.get());
    }
    return steps;
  }

  /// Whether the next step must not wait: no data can settle while a lost disk is in a ring.
  /// Servers keep the rings before it until the data has settled after it.
  public static boolean isUrgent(Layout layout) {
    return layout.movableRings().stream()
        .anyMatch(ring -> !Forecast.lostIn(layout, ring).isEmpty());
  }

  /// The record after one step; empty if nothing is pending. Rivals get the same rings.
  ///
  /// @throws IllegalArgumentException if the cluster cannot be like that
  public static Optional<Layout> next(Layout from, Instant now) {
    List<LayoutRing> coarse = from.movableRings().stream().filter(LayoutRing::awaitsSplit).toList();
    if (!coarse.isEmpty() && !isUrgent(from)) {
      return Optional.of(
          from.withRings(
              from.rings().stream()
                  .map(ring -> coarse.contains(ring) ? split(ring) : ring)
                  .toList()));
    }
    Layout next =
        from.withMembers(remaining(from))
            .withRings(from.rings().stream().map(ring -> next(from, ring, now)).toList());
    boolean same = next.members().equals(from.members()) && next.rings().equals(from.rings());
    return same ? opened(from) : Optional.of(next);
  }

  /// Refuses a removal that no steps could carry out, or after which a scheme would not fit.
  ///
  /// @throws IllegalArgumentException with the reason
  public static void check(Layout marked, Instant now) {
    next(marked, now);
    if (!marked.schemes().isEmpty()) {
      SchemeFit.check(marked, all(marked, now));
    }
  }

  private static LayoutRing split(LayoutRing ring) {
    try {
      RingBuilder builder = PartitionPower.increased(ring.builder());
      PartitionPower.finish(builder);
      return ring.with(builder);
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException("the ring " + ring.name() + ": " + e.getMessage(), e);
    }
  }

  /// New policies open last: then all servers know them, and records have their replicas.
  private static Optional<Layout> opened(Layout layout) {
    return layout.policies().stream().allMatch(AddedPolicy::open)
        ? Optional.empty()
        : Optional.of(
            layout.withPolicies(layout.policies().stream().map(AddedPolicy::opened).toList()));
  }

  /// Without the machines and disks that leave, and are in no ring any more.
  private static List<Member> remaining(Layout layout) {
    return layout.members().stream()
        .filter(member -> member.presence() == Presence.STAYING || layout.isInRings(member))
        .map(
            member ->
                member.withDisks(
                    member.disks().stream()
                        .filter(
                            disk ->
                                disk.presence() == Presence.STAYING
                                    || layout.isInRings(member, disk))
                        .toList()))
        .toList();
  }

  private static LayoutRing next(Layout layout, LayoutRing ring, Instant now) {
    if (!layout.movableRings().contains(ring)) {
      return ring;
    }
    if (layout.replicasOf(ring) == 0) {
      throw new IllegalArgumentException(
          "no disk would be left in the ring "
              + ring.name()
              + ". If the last one works, add another first. If it is dead, put an empty one in its"
              + " place: martlet disk replace");
    }
    RingBuilder builder = ring.builder();
    try {
      boolean settled = !isUrgent(layout);
      for (Member member : layout.members()) {
        for (Disk disk : member.disks()) {
          if (member.presenceOf(disk) != Presence.LOST) {
            edit(builder, ring, member, disk, settled);
          }
        }
      }
      boolean loses = dropLost(builder, ring, layout);
      builder.setReplicas(replicas(layout, ring, loses));
      boolean edited =
          builder.version() != ring.ring().version() || builder.replicas() != ring.replicas();
      builder.pretendMinPartHoursPassed();
      int moves = builder.rebalance(builder.version(), InstantSource.fixed(now)).changed();
      return edited || moves > 0 ? ring.with(builder) : ring;
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException("the ring " + ring.name() + ": " + e.getMessage(), e);
    }
  }

  /// @param settled whether the data is in its place; else a disk without partitions may have some
  private static void edit(
      RingBuilder builder, LayoutRing ring, Member member, Disk disk, boolean settled)
      throws RingBuilderException {
    Presence presence = member.presenceOf(disk);
    double weight = ring.weightOf(member, disk);
    RingDevice wanted = Layout.device(ring.name(), member, disk, weight);
    RingDevice device = ring.deviceOf(member, disk).orElse(null);
    if (device == null) {
      if (weight > 0) {
        builder.add(wanted);
      }
      return;
    }
    boolean holds = ring.shareOf(member, disk) > 0;
    if (presence == Presence.DRAINING && !holds && settled) {
      builder.remove(device.id());
      return;
    }
    builder.update(
        new RingDevice(
            device.id(),
            wanted.region(),
            wanted.zone(),
            device.ip(),
            device.port(),
            device.replicationIp(),
            device.replicationPort(),
            device.device(),
            weight,
            device.meta()));
  }

  /// After new disks are added: a builder never lets go of its last device.
  ///
  /// @return whether replicas are lost with them
  private static boolean dropLost(RingBuilder builder, LayoutRing ring, Layout layout)
      throws RingBuilderException {
    boolean loses = false;
    for (Member member : layout.members()) {
      for (Disk disk : member.disks()) {
        Optional<RingDevice> device = ring.deviceOf(member, disk);
        if (device.isPresent() && member.presenceOf(disk) == Presence.LOST) {
          builder.remove(device.get().id());
          loses |= ring.shareOf(member, disk) > 0;
        }
      }
    }
    return loses;
  }

  /// One more at a time, and none while lost ones are replaced.
  private static double replicas(Layout layout, LayoutRing ring, boolean loses) {
    double wanted = layout.replicasOf(ring);
    double now = ring.replicas();
    return Math.min(wanted, loses ? now : Math.floor(now) + 1);
  }
}
