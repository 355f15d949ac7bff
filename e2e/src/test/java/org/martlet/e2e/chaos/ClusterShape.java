package org.martlet.e2e.chaos;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.martlet.common.protocol.Consistency;

/// What a cluster is made of.
///
/// Its members have numbers: 0 is the first proxy, then come the nodes, then further proxies.
///
/// @param nodes storage nodes
/// @param proxies one at least
/// @param policies storage policies, of which the first is the default
/// @param separate whether objects and listings are processes of their own, so that one can be
///     down without the other
/// @param seed of the first assignment of the rings
/// @param patience seconds that servers wait for each other's answers: few where some are frozen or
///     cut off, [#PATIENT] where they are only killed, which is noticed at once
record ClusterShape(
    int nodes,
    int proxies,
    List<Consistency> policies,
    boolean separate,
    long seed,
    int patience,
    Optional<Erasure> erasure) {
  /// Enough for a machine that is busy with other things.
  static final int PATIENT = 40;

  ClusterShape {
    policies = List.copyOf(policies);
  }

  ClusterShape(
      int nodes,
      int proxies,
      List<Consistency> policies,
      boolean separate,
      long seed,
      int patience) {
    this(nodes, proxies, policies, separate, seed, patience, Optional.empty());
  }

  ClusterShape with(Erasure coded) {
    return new ClusterShape(nodes, proxies, policies, separate, seed, patience, Optional.of(coded));
  }

  int members() {
    return nodes + proxies;
  }

  /// The members that are proxies.
  List<Integer> proxyMembers() {
    return IntStream.range(0, members()).filter(m -> m == 0 || m > nodes).boxed().toList();
  }
}
