package org.martlet.clusterclient.fragment;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.Scheme;

/// When a body is durable: it has its scheme's write quorum of fragments, and the loss of any one
/// machine leaves k.
///
/// @param hasTwoMachines false if the whole ring is on one machine
record FragmentQuorum(Scheme scheme, boolean hasTwoMachines) {
  /// A device with a fragment. No device is named twice.
  ///
  /// @param slot the fragment's index, or the number of a whole copy
  record Holder(int slot, String machine) {}

  boolean holds(List<Holder> holders) {
    if (slots(holders, null) < scheme.writeQuorum()) {
      return false;
    }
    return !hasTwoMachines
        || scheme.parity() == 0
        || holders.stream().allMatch(lost -> slots(holders, lost.machine) >= scheme.data());
  }

  private static int slots(List<Holder> holders, @Nullable String lostMachine) {
    int slots = 0;
    for (Holder holder : holders) {
      slots |= holder.machine.equals(lostMachine) ? 0 : 1 << holder.slot;
    }
    return Integer.bitCount(slots);
  }
}
