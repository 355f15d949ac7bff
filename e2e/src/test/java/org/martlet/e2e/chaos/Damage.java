package org.martlet.e2e.chaos;

import java.util.function.BiPredicate;

/// What a fault takes away, as each proxy sees it.
///
/// @param machine 0 if it concerns all or none
/// @param hidden tells of a proxy and a disk whether the one cannot count on the other
record Damage(Kind kind, int machine, BiPredicate<Integer, Slot> hidden) {
  enum Kind {
    /// Dead, frozen, cut off from all others, starting, or with a clock that is too far off.
    MACHINE,
    LINK,
    DISK,
    /// A disk has lost data. That lasts until all replicas are equal again.
    COPIES,
    /// All disks are down to their reserve.
    SPACE,
    /// Something is going on that must cost nothing.
    NONE
  }

  static final Damage SPACE = new Damage(Kind.SPACE, 0, (proxy, slot) -> false);
  static final Damage NONE = new Damage(Kind.NONE, 0, (proxy, slot) -> false);

  /// Its own proxy can count on no disk.
  static Damage machine(int machine) {
    return new Damage(
        Kind.MACHINE, machine, (proxy, slot) -> proxy == machine || slot.machine() == machine);
  }

  /// Each of the two lacks the other. For the rest, the first counts as away.
  static Damage link(int machine, int peer) {
    return new Damage(
        Kind.LINK, machine, (proxy, slot) -> slot.machine() == (proxy == machine ? peer : machine));
  }

  static Damage disk(Slot broken) {
    return new Damage(Kind.DISK, broken.machine(), (proxy, slot) -> slot.equals(broken));
  }

  static Damage copies(Slot broken) {
    return new Damage(Kind.COPIES, broken.machine(), (proxy, slot) -> slot.equals(broken));
  }
}
