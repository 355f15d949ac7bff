package org.martlet.control.layout;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.FailureDomain;

/// A dead disk leaves the rings without an operator. That must change nothing else, and leave the
/// cluster as safe as it was with the disk.
///
/// @param machine its object server
public record DiskDrop(Endpoint machine, String disk) {

  public Layout marked(Layout layout) {
    return layout.changing(machine, one -> one.changing(disk, dead -> dead.with(Presence.LOST)));
  }

  /// The disks of a machine that have been dropped, while their data may still be copied.
  public static List<Disk> underWay(Layout layout, Member member) {
    return member.disks().stream()
        .filter(one -> one.presence() == Presence.LOST && !layout.isInRings(member, one))
        .toList();
  }

  /// Whether steps would carry out more than the end of drops: changes that nobody has confirmed.
  public static boolean hasOtherChanges(Layout layout) {
    List<Member> rest =
        layout.members().stream()
            .map(
                member -> {
                  List<Disk> dropped = underWay(layout, member);
                  return member.withDisks(
                      member.disks().stream().filter(one -> !dropped.contains(one)).toList());
                })
            .toList();
    return !Pending.of(layout.withMembers(rest)).lines().isEmpty();
  }

  /// In words, if the other disks lack the failure domains to take its place.
  ///
  /// @param after the last of the steps
  public static Optional<String> weakening(Layout before, Layout after) {
    for (LayoutRing was : before.rings()) {
      LayoutRing is = after.ring(was.name()).orElseThrow();
      if (is.replicas() < was.replicas()) {
        return Optional.of("too few disks are left for the replicas of the ring " + was.name());
      }
      for (FailureDomain kind : List.of(FailureDomain.values()).reversed()) {
        if (SchemeFit.mostIn(is, kind) > SchemeFit.mostIn(was, kind)) {
          return Optional.of(
              "a " + kind.word() + " would have more of a partition of the ring " + was.name());
        }
      }
    }
    return Optional.empty();
  }
}
