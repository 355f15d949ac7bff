package org.martlet.control.status;

import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Level;

/// Tells of bodies that lack fragments, and of rings that are weaker than their scheme.
record ErasureWarnings(ClusterStatus status, Remedies remedies, Findings found) {
  void find() {
    for (Erasure policy : status.erasure()) {
      bodies(policy);
      rings(policy);
    }
  }

  private void bodies(Erasure policy) {
    long unreadable = policy.bodiesBelow(policy.needed());
    long degraded = policy.bodiesBelow(policy.total());
    if (unreadable > 0) {
      add(
          Problem.BODIES_UNREADABLE,
          Level.CRITICAL,
          policy,
          have(unreadable) + " too few fragments online, and cannot be read",
          Remedy.of(
              "bring back the disks and machines that are away, and erase none of them; martlet fsck names the objects, and martlet where shows the fragments of each"));
      return;
    }
    boolean isExplained =
        found.isHindered() || !status.devices().stream().allMatch(CopiesOnline::serves);
    boolean isMoving = !status.rings().stream().allMatch(ClusterStatus.RingState::settled);
    if (!isExplained && (degraded > 0 || (policy.repair().left() > 0 && !isMoving))) {
      add(
          Problem.FRAGMENTS_MISSING,
          Level.WARNING,
          policy,
          (degraded > 0
                  ? Words.count(degraded, "body lacks", "bodies lack") + " fragments"
                  : "some fragments are not in their places")
              + (policy.repair().left() > 0 ? "; repair has " + policy.repair().text() : ""),
          Remedy.of(
              "stop no machine until repair is done; martlet status --all says what it waits for"));
    }
  }

  private static String have(long bodies) {
    return Words.count(bodies, "body has", "bodies have");
  }

  private void rings(Erasure policy) {
    Erasure.Weaknesses weak = policy.weaknesses();
    int parity = policy.total() - policy.needed();
    if (weak.crowdedMachine() != null) {
      add(
          Problem.FRAGMENTS_CROWDED,
          Level.WARNING,
          policy,
          "%s has more than %d of the %d fragments of some bodies: they would be lost with it"
              .formatted(weak.crowdedMachine(), parity, policy.total()),
          remedies
              .spread()
              .after(
                  "%s needs at least %d machines; "
                      .formatted(policy.scheme(), Math.ceilDiv(policy.total(), parity))));
    }
    if (weak.recordsMachine() != null) {
      add(
          Problem.RECORDS_CROWDED,
          Level.WARNING,
          policy,
          weak.recordsMachine()
              + " has all replicas of some records: their objects would be lost with it, whatever fragments are left",
          remedies.spread());
    }
    if (!weak.weakPolicies().isEmpty()) {
      add(
          Problem.TOO_FEW_REPLICAS,
          Level.NOTE,
          policy,
          "buckets of policy %s cannot use it: with fewer than %d replicas, their records would be lost before the bodies"
              .formatted(Findings.some(weak.weakPolicies()), parity + 1),
          remedies.moreReplicas(String.valueOf(policy.scheme())));
    }
  }

  private void add(Problem kind, Level level, Erasure policy, String problem, Remedy remedy) {
    found.add(kind, level, "policy " + policy.name(), problem, remedy);
  }
}
