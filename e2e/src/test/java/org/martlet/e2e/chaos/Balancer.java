package org.martlet.e2e.chaos;

import java.util.List;
import java.util.Set;

/// Knows which proxies are dead, frozen or cut off, as a load balancer would. Without it, all
/// clients would soon wait for such a proxy, and nobody would try the others.
///
/// Threads: any.
final class Balancer {
  private final List<Gateway> all;
  private volatile List<Gateway> healthy;

  Balancer(List<Gateway> all) {
    this.all = List.copyOf(all);
    this.healthy = this.all;
  }

  List<Gateway> all() {
    return all;
  }

  /// Its clock is always right.
  Gateway first() {
    return all.getFirst();
  }

  /// All of them, if none is healthy.
  List<Gateway> healthy() {
    return healthy;
  }

  void avoid(Set<Integer> numbers) {
    List<Gateway> others = all.stream().filter(one -> !numbers.contains(one.number())).toList();
    healthy = others.isEmpty() ? all : others;
  }
}
