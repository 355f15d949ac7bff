package org.martlet.e2e.chaos;

/// One fault of a schedule.
///
/// @param machine from 1; without meaning for a fault of the whole cluster
/// @param seed for what else the fault has to choose
record Fault(FaultKind kind, int machine, long seed) {
  /// The disk that it concerns, if any.
  Slot slot() {
    return new Slot(
        machine, ChaosMachine.DISKS.get(Math.floorMod(seed, ChaosMachine.DISKS.size())));
  }

  @Override
  public String toString() {
    return switch (kind.scope()) {
      case DISK -> kind + " " + slot();
      case MACHINE -> kind + " machine" + machine;
      case CLUSTER -> kind.toString();
    };
  }
}
