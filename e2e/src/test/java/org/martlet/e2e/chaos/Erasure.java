package org.martlet.e2e.chaos;

import org.martlet.common.erasure.Scheme;

/// The erasure-coded policy of a cluster.
///
/// @param policy its index
/// @param windowSeconds `commit_window`
/// @param graceSeconds `grace`, and `sweep_interval`
record Erasure(int policy, Scheme scheme, int windowSeconds, int graceSeconds) {
  /// The storage classes of this policy, and of the other one.
  static final String CODED_CLASS = "STANDARD_IA";

  static final String REPLICATED_CLASS = "REDUCED_REDUNDANCY";

  String ringName() {
    return policy == 0 ? "fragments" : "fragments-" + policy;
  }

  int replicas(String ring) {
    return ring.equals(ringName()) ? scheme.fragments() : Math.max(3, scheme.parity() + 1);
  }

  /// The keys for the table of a policy.
  String keys(int index) {
    return index == policy
        ? "erasure = \"%s\"\nstorage_class = \"%s\"\n".formatted(scheme, CODED_CLASS)
        : "storage_class = \"%s\"\n".formatted(REPLICATED_CLASS);
  }

  String table() {
    return """
        [erasure]
        commit_window = "%1$d s"
        grace = "%2$d s"
        sweep_interval = "%2$d s"
        keep_unreferenced = "0 s"
        """
        .formatted(windowSeconds, graceSeconds);
  }
}
