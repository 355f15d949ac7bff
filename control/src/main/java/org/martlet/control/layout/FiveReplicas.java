package org.martlet.control.layout;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.martlet.common.erasure.Scheme;

/// From five machines on, a coded cluster keeps five replicas of records and listings, so that a
/// majority is left with a dead disk and a restarting machine together.
///
/// The replicas are raised by the one change that makes the cluster such a one. So an operator can
/// lower them again, and a cluster that is such a one already stays as it is.
public final class FiveReplicas {
  /// Also the number of machines.
  public static final int FIVE = 5;

  private FiveReplicas() {}

  /// Whether five replicas are of use. With one parity fragment, bodies bear only one fault anyway.
  public static boolean suit(Scheme scheme, long machines) {
    return scheme.parity() > 1 && machines >= FIVE;
  }

  /// The replicas of a scheme's records on so many machines, each in a zone of its own.
  public static int ofRecords(Scheme scheme, long machines) {
    return Math.max(SchemeFit.usualReplicas(scheme, machines), suit(scheme, machines) ? FIVE : 0);
  }

  /// Whether a record is that of such a cluster, once nothing is pending.
  public static boolean suit(Layout layout) {
    return suit(layout, member -> member.presence() == Presence.STAYING);
  }

  private static boolean suit(Layout layout, Predicate<Member> counts) {
    long machines =
        layout.members().stream()
            .filter(member -> counts.test(member) && !member.disks().isEmpty())
            .map(Member::address)
            .distinct()
            .count();
    return layout.schemes().stream().anyMatch(scheme -> suit(scheme, machines));
  }

  /// @param stored the record as it is
  /// @param wished the same with the operator's wishes
  /// @param firstPolicyIsUnused whether the first policy has, and will get, no buckets. Only then
  ///     do the users and keys in its ring get more replicas, because its buckets would, too
  public static Layout raised(Layout stored, Layout wished, BooleanSupplier firstPolicyIsUnused) {
    if (!suit(wished) || suit(stored, stored::isInRings)) {
      return wished;
    }
    List<LayoutRing> rings =
        wished.rings().stream()
            .map(
                ring ->
                    ring.wantedReplicas() < FIVE && isNeeded(wished, ring, firstPolicyIsUnused)
                        ? ring.wanting(FIVE)
                        : ring)
            .toList();
    return wished.withRings(rings);
  }

  private static boolean isNeeded(Layout layout, LayoutRing ring, BooleanSupplier isUnused) {
    if (!ring.hasObjects()) {
      return true;
    }
    return layout
        .ring(ring.name().replace(Layout.OBJECT, "fragments"))
        .flatMap(LayoutRing::scheme)
        .map(scheme -> scheme.parity() > 1)
        .orElseGet(() -> ring.name().equals(Layout.OBJECT) && isUnused.getAsBoolean());
  }
}
