package org.martlet.clusterclient.fragment;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.ring.FailureDomain;
import org.martlet.common.ring.RingDevice;

/// When a body is durable: it has its scheme's write quorum of fragments, and the loss of any one
/// machine leaves k. On a lone machine, the loss of any one device must leave k.
///
/// @param hasTwoMachines false if the whole ring is on one machine
/// @param larger the loss of any one domain of these kinds must leave k, too
record FragmentQuorum(Scheme scheme, boolean hasTwoMachines, List<FailureDomain> larger) {
  /// One that bears the loss of a zone, and of a region, if the primaries do. Of whole copies, no
  /// domain is needed that has only a minority.
  static FragmentQuorum of(Scheme scheme, boolean hasTwoMachines, List<RingDevice> primaries) {
    int spare = scheme.isCopies() ? scheme.fragments() / 2 : scheme.parity();
    return new FragmentQuorum(scheme, hasTwoMachines, FailureDomain.withAtMost(spare, primaries));
  }

  FragmentQuorum ofMachines() {
    return new FragmentQuorum(scheme, hasTwoMachines, List.of());
  }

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
    int lack = Math.max(0, scheme.writeQuorum() - slots(holders, any -> true));
    if (scheme.parity() > 0) {
      lack += lack(holders, this::domain);
    }
    for (FailureDomain kind : larger) {
      lack += lack(holders, holder -> kind.of(holder.node.device()));
    }
    return lack;
  }

  private int lack(List<Holder> holders, Function<Holder, Object> domain) {
    int lack = 0;
    for (Object lost : holders.stream().map(domain).distinct().toList()) {
      lack += Math.max(0, scheme.data() - slots(holders, one -> !domain.apply(one).equals(lost)));
    }
    return lack;
  }

  /// Equal for holders that fail together.
  private Object domain(Holder holder) {
    return hasTwoMachines ? holder.machine() : holder.node.device().id();
  }

  private static int slots(List<Holder> holders, Predicate<Holder> counts) {
    int slots = 0;
    for (Holder holder : holders) {
      slots |= counts.test(holder) ? 1 << holder.slot : 0;
    }
    return Integer.bitCount(slots);
  }
}
