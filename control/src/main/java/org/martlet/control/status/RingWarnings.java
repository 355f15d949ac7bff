package org.martlet.control.status;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.control.status.ClusterStatus.Lag;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.RingState;

/// The problems of rings. One change concerns all rings and all servers, so each kind of problem is
/// one warning.
record RingWarnings(ClusterStatus status, Clues clues, Findings found) {
  private static final String PUSH = "martlet ring push";
  private static final String MOVE = "move that file away from the ring directory, and ";

  void find() {
    lagging(
        Problem.RING_DIFFERS,
        Level.CRITICAL,
        Lag::differs,
        "it has another file than the other servers for the same version of the ",
        Remedy.locally(
            MOVE + "fetch the others' there",
            pull(ring -> ring.lagging().stream().anyMatch(Lag::differs))));
    lagging(
        Problem.RING_OLD,
        Level.WARNING,
        lag -> !lag.differs() && lag.version() >= 0,
        "it has an old version of the ",
        Remedy.anywhere("wait until it fetches the new one by itself, or send it", PUSH));
    // Normal while an operator adds a storage policy to one server after the other.
    lagging(
        Problem.RING_UNKNOWN,
        Level.NOTE,
        lag -> !lag.differs() && lag.version() < 0,
        "it does not have the ",
        Remedy.of(
            "give it the ring and a cluster.toml that has its policy, and restart it, before buckets use the policy"));
    here(
        Problem.RING_DIFFERS_HERE,
        Level.WARNING,
        RingState::differsHere,
        "it has another file than the servers for the same version of the ",
        Remedy.anywhere(
            "compare the two with martlet ring-builder. To take the servers' file, "
                + MOVE
                + "run this",
            pull(RingState::differsHere)));
    here(
        Problem.RING_NEWER_HERE,
        Level.NOTE,
        ring -> ring.here() > ring.version(),
        "it has a newer version than the servers of the ",
        Remedy.anywhere("send it to the servers", PUSH));
    here(
        Problem.RING_OLDER_HERE,
        Level.NOTE,
        RingWarnings::isOlderHere,
        "it has an older version than the servers of the ",
        Remedy.anywhere(
            "fetch theirs, so that commands here ask the right devices",
            pull(RingWarnings::isOlderHere)));
    changes();
  }

  private static boolean isOlderHere(RingState ring) {
    return ring.here() < ring.version();
  }

  private List<RingState> rings(Predicate<RingState> which) {
    return status.rings().stream().filter(which).toList();
  }

  /// Names a server that has the right file of each of these rings: `ring_sources` may be empty, or
  /// have the wrong one.
  private String pull(Predicate<RingState> which) {
    return rings(which).stream()
        .flatMap(ring -> source(ring).stream())
        .distinct()
        .map(" "::concat)
        .collect(Collectors.joining("", "martlet ring pull", ""));
  }

  private Optional<String> source(RingState ring) {
    return status.nodes().stream()
        .filter(node -> node.reachable() && !found.isCutOff(node.address()))
        .map(ClusterStatus.Node::address)
        .filter(node -> ring.lagging().stream().noneMatch(lag -> lag.node().equals(node)))
        .findFirst();
  }

  private static String names(List<RingState> rings) {
    return (rings.size() == 1 ? "ring " : "rings ")
        + Findings.some(rings.stream().map(RingState::ring).toList());
  }

  /// A server that is cut off cannot get rings.
  private void lagging(
      Problem kind, Level level, Predicate<Lag> lags, String problem, Remedy remedy) {
    Predicate<Lag> which = lags.and(lag -> !found.isCutOff(lag.node()));
    List<RingState> rings = rings(ring -> ring.lagging().stream().anyMatch(which));
    List<String> servers =
        rings.stream()
            .flatMap(ring -> ring.lagging().stream())
            .filter(which)
            .map(Lag::node)
            .toList();
    if (!servers.isEmpty()) {
      found.add(kind, level, Findings.some(servers), problem + names(rings), remedy);
    }
  }

  private void here(
      Problem kind, Level level, Predicate<RingState> which, String problem, Remedy remedy) {
    List<RingState> rings = rings(which);
    if (!rings.isEmpty()) {
      found.add(kind, level, Warnings.HERE, problem + names(rings), remedy);
    }
  }

  private void changes() {
    List<RingState> moving = rings(ring -> !ring.settled());
    if (moving.isEmpty() && !clues.pending().isEmpty()) {
      found.add(
          Problem.CHANGES_PENDING,
          Level.NOTE,
          "cluster",
          "changes are pending: " + Findings.some(clues.pending()),
          Remedy.anywhere("this shows the plan, and asks before it moves data", Remedies.APPLY));
    } else if (!clues.pending().isEmpty()) {
      found.add(
          Problem.DATA_MOVING,
          Level.NOTE,
          "cluster",
          "data is moving; not done yet: " + Findings.some(clues.pending()),
          clues.remedies().awaitMove());
    } else if (!moving.isEmpty()) {
      found.add(
          Problem.DATA_MOVING,
          Level.NOTE,
          names(moving),
          "not all data is in its place yet. " + status.remaining().text(),
          clues.remedies().awaitMove());
    }
  }
}
