package org.martlet.e2e.chaos;

/// One fault of a schedule.
///
/// @param node from 1; of meaning only for a fault of a node
/// @param seed for what else the fault has to choose
record Fault(FaultKind kind, int node, long seed) {
  /// Which proxy it concerns, if any. The clock of the first one is always right: [ObjectTruth]
  /// relies on that.
  int proxy() {
    return kind == FaultKind.PROXY_SKEW ? 2 : 1 + Math.floorMod(seed, 2);
  }

  @Override
  public String toString() {
    return kind
        + (kind.isOfNode() ? " node" + node : "")
        + (kind.isOfProxy() || kind == FaultKind.HIDE ? " proxy" + proxy() : "");
  }
}
