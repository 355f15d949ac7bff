package org.martlet.e2e.chaos;

import java.util.Set;

/// What the controller can do to a node, to a proxy, or to the rings.
enum FaultKind {
  /// SIGKILL, started again at the end.
  KILL,
  /// SIGTERM, started again at the end.
  RESTART,
  /// SIGSTOP, SIGCONT at the end.
  FREEZE,
  /// Cut off from everybody, both ways.
  ISOLATE(Need.NAMESPACES),
  /// What others send to it is lost.
  DEAF(Need.NAMESPACES),
  /// What it sends to others is lost.
  MUTE(Need.NAMESPACES),
  /// Cut off from the next node only, one way.
  ESTRANGE(Need.NAMESPACES),
  /// Cut off from one proxy only, both ways: the proxies disagree about who is there.
  HIDE(Need.NAMESPACES),
  /// No byte is left on its disk.
  FULL(Need.IMAGE),
  /// Its file system finds an error and goes read-only; checked and mounted anew at the end.
  READ_ONLY(Need.IMAGE),
  /// Killed, and what was not synced is gone from its disk.
  POWER(Need.IMAGE),
  /// Syncs of its newest volume answer EIO until it is started again.
  EIO(Need.STRACE),
  /// Started again with its clock minutes off; put right when it is started the next time.
  SKEW(Need.FAKETIME),
  /// Bytes of its volumes and blobs are turned over, while it runs or while it is down.
  ROT(Need.REPAIR),
  /// Killed, and its disk replaced by an empty one.
  WIPE(Need.REPAIR),
  /// A proxy is killed and started again.
  PROXY(),
  /// A proxy gets SIGSTOP, and SIGCONT at the end: it goes on with what it knew before.
  PROXY_FREEZE(),
  /// The second proxy is killed, and started again with its clock seconds or minutes off. That
  /// lasts until it is started the next time.
  PROXY_SKEW(Need.FAKETIME),
  /// Weights in all rings change, and the files reach the machines one after the other.
  RING(Need.REPAIR);

  /// What a machine or a cluster must have for it.
  enum Need {
    NAMESPACES,
    IMAGE,
    STRACE,
    FAKETIME,
    REPAIR
  }

  private final Set<Need> needs;

  FaultKind(Need... needs) {
    this.needs = Set.of(needs);
  }

  boolean isPossible(Set<Need> present) {
    return present.containsAll(needs);
  }

  /// Whether acknowledged copies may be gone for good, so that another such fault has to wait until
  /// replicas are whole again.
  boolean isLossy() {
    return this == ROT || this == WIPE;
  }

  boolean isOfProxy() {
    return this == PROXY || this == PROXY_FREEZE || this == PROXY_SKEW;
  }

  boolean isOfNode() {
    return this != RING && !isOfProxy();
  }
}
