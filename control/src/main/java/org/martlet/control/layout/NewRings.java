package org.martlet.control.layout;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

/// Adds rings to a record, over the disks and with the weights that its first policy shall have.
/// Rivals get the same rings.
///
/// - Errors: an [IllegalArgumentException] if the machines and disks do not fit.
final class NewRings {
  private NewRings() {}

  static Layout withFragments(Layout layout, String name, Scheme scheme) {
    refuse(SchemeFit.lack(scheme, SchemeFit.disks(layout, layout.objects())));
    Layout with = with(layout, name, scheme.fragments(), Optional.of(scheme));
    refuse(SchemeFit.crowding(with, with.ring(name).orElseThrow()));
    if (layout.namesRegions()) {
      refuse(SchemeFit.exposure(with.ring(name).orElseThrow()));
    }
    return with;
  }

  static Layout withRecords(Layout layout, String name, int replicas) {
    return with(layout, name, replicas, Optional.empty());
  }

  private static void refuse(Optional<String> fault) {
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
  }

  private static Layout with(Layout layout, String name, int replicas, Optional<Scheme> scheme) {
    LayoutRing model = layout.objects();
    List<LayoutRing> rings = new ArrayList<>(layout.rings());
    try {
      RingBuilder builder =
          RingBuilder.create(
              PartPowers.ofNewRing(layout, replicas), replicas, Layout.MIN_PART_HOURS);
      builder.setOverload(Layout.OVERLOAD);
      for (Member member : layout.members()) {
        for (Disk disk : member.disks()) {
          if (model.weightOf(member, disk) > 0) {
            builder.add(Layout.device(name, member, disk, model.weightOf(member, disk)));
          }
        }
      }
      builder.rebalance(1, InstantSource.system());
      rings.add(new LayoutRing(name, builder, replicas, model.bytesPerWeight(), scheme));
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
    return layout
        .withRings(rings)
        .withMembers(
            layout.members().stream()
                .map(
                    member ->
                        member.withDisks(
                            member.disks().stream()
                                .map(disk -> weighing(disk, name, model))
                                .toList()))
                .toList());
  }

  private static Disk weighing(Disk disk, String ring, LayoutRing model) {
    Double chosen = disk.weights().get(model.name());
    return chosen == null ? disk : disk.withWeight(ring, chosen);
  }
}
