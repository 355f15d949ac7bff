package org.martlet.e2e.chaos;

import java.util.Set;

/// What the controller can do to a machine, to a disk, or to the whole cluster.
enum FaultKind {
  /// SIGKILL, started again at the end.
  KILL(Scope.MACHINE),
  /// SIGTERM, started again at the end.
  RESTART(Scope.MACHINE),
  /// SIGSTOP, SIGCONT at the end: it goes on with what it knew before.
  FREEZE(Scope.MACHINE),
  /// Cut off from all other machines, both ways.
  ISOLATE(Scope.MACHINE, Need.NAMESPACES),
  /// What others send to it is lost.
  DEAF(Scope.MACHINE, Need.NAMESPACES),
  /// What it sends to others is lost.
  MUTE(Scope.MACHINE, Need.NAMESPACES),
  /// Cut off from one other machine, one way.
  ESTRANGE(Scope.MACHINE, Need.NAMESPACES),
  /// Cut off from one other machine, both ways: the proxies disagree about who is there.
  HIDE(Scope.MACHINE, Need.NAMESPACES),
  /// Killed, and what was not synced is gone from its disks.
  POWER(Scope.MACHINE, Need.IMAGE),
  /// Started again with its clock minutes off, and put right at the end.
  SKEW(Scope.MACHINE, Need.FAKETIME),
  /// Killed, and started again with its clock seconds or minutes off. That lasts until it is
  /// started the next time.
  LASTING_SKEW(Scope.MACHINE, Need.FAKETIME),
  /// No byte is left on the disk.
  FULL(Scope.DISK, Need.IMAGE),
  /// Its file system finds an error and goes read-only; checked and mounted anew at the end.
  READ_ONLY(Scope.DISK, Need.IMAGE),
  /// Syncs of its volumes answer EIO until the machine is started again.
  EIO(Scope.DISK, Need.STRACE),
  /// Bytes of its volumes and blobs are turned over, while the machine runs or while it is down.
  ROT(Scope.DISK),
  /// The disk dies, and `martlet disk replace` puts an empty one in its place.
  WIPE(Scope.DISK),
  /// The disk is replaced. Later, the machine starts with the old one.
  OLD_DISK(Scope.DISK, Need.IMAGE, Need.NAMESPACES),
  /// The machine starts with an earlier image of the disk.
  OLD_IMAGE(Scope.DISK, Need.IMAGE, Need.NAMESPACES),
  /// The machine loses its home, and joins again.
  HOME_LOST(Scope.MACHINE),
  /// The machine is stopped, and gets another address.
  ADDRESS(Scope.MACHINE),
  /// All machines lose their homes, and are restored from a backup of the cluster's first minute.
  ALL_HOMES_LOST(Scope.CLUSTER),
  /// All machines are stopped, and get other addresses.
  ALL_ADDRESSES(Scope.CLUSTER),
  /// All disks are down to their reserve.
  ALL_FULL(Scope.CLUSTER, Need.IMAGE),
  /// Weights in all rings change by hand, and the cluster's record adopts them.
  RING(Scope.CLUSTER);

  enum Scope {
    DISK,
    MACHINE,
    CLUSTER
  }

  /// What the host must have for it.
  enum Need {
    NAMESPACES,
    IMAGE,
    STRACE,
    FAKETIME
  }

  private final Scope scope;
  private final Set<Need> needs;

  FaultKind(Scope scope, Need... needs) {
    this.scope = scope;
    this.needs = Set.of(needs);
  }

  Scope scope() {
    return scope;
  }

  boolean isPossible(Set<Need> present) {
    return present.containsAll(needs);
  }

  /// Whether acknowledged copies may be gone for good, so that another such fault has to wait until
  /// replicas are whole again.
  boolean isLossy() {
    return Set.of(ROT, WIPE, OLD_DISK, OLD_IMAGE).contains(this);
  }

  /// Whether the seed may choose it. The others come only with `--events`.
  boolean comesByLot() {
    return this != OLD_IMAGE;
  }

  /// Whether it takes a step for itself, since it needs the other machines.
  boolean comesAlone() {
    return scope == Scope.CLUSTER || Set.of(OLD_DISK, OLD_IMAGE, HOME_LOST, ADDRESS).contains(this);
  }

  /// The clock of the first machine is always right: [ObjectTruth] relies on that.
  boolean canStrike(int machine) {
    return machine > 1 || (this != SKEW && this != LASTING_SKEW);
  }
}
