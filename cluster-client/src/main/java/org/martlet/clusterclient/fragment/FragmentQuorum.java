package org.martlet.clusterclient.fragment;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.common.erasure.Scheme;

/// When a body is durable: it has its scheme's write quorum of fragments, and the loss of any one
/// machine leaves k. On a lone machine, the loss of any one device must leave k.
///
/// @param hasTwoMachines false if the whole ring is on one machine
record FragmentQuorum(Scheme scheme, boolean hasTwoMachines) {
  /// A fragment on a device. A device may have several.
  ///
  /// @param slot the fragment's index, or the number of a whole copy
  record Holder(int slot, BackendNode node) {
    String machine() {
      return node.device().ip();
    }

    boolean isOn(BackendNode other) {
      return node.device().id().equals(other.device().id());
    }
  }

  boolean holds(List<Holder> holders) {
    return lack(holders) == 0;
  }

  /// How far these are from being durable: the sum of the fragments that each rule misses.
  int lack(List<Holder> holders) {
    int lack = Math.max(0, scheme.writeQuorum() - slots(holders, null));
    if (scheme.parity() > 0) {
      for (Object lost : holders.stream().map(this::domain).distinct().toList()) {
        lack += Math.max(0, scheme.data() - slots(holders, lost));
      }
    }
    return lack;
  }

  /// Equal for holders that fail together.
  private Object domain(Holder holder) {
    return hasTwoMachines ? holder.machine() : holder.node.device().id();
  }

  private int slots(List<Holder> holders, @Nullable Object lostDomain) {
    int slots = 0;
    for (Holder holder : holders) {
      slots |= domain(holder).equals(lostDomain) ? 0 : 1 << holder.slot;
    }
    return Integer.bitCount(slots);
  }
}
