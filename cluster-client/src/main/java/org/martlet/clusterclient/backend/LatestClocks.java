package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;
import org.martlet.common.ring.RingDevice;

/// Asks a majority for the latest clock of a name. A change above it comes after all writes that
/// have ended, so it is never sent twice.
///
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: any; [#ask] blocks.
public final class LatestClocks {
  private final BackendClient client;

  LatestClocks(BackendClient client) {
    this.client = client;
  }

  /// Whether the round trip is worth it: without it, one device might take the change, another
  /// refuse it, and the third not tell.
  public boolean areNeeded(Placement placement, ObjectPath object) {
    if (!placement.previous().isEmpty()) {
      return true;
    }
    return placement.replicas() > 1 && (client.isContested(object) || isOneAway(placement));
  }

  private boolean isOneAway(Placement placement) {
    for (RingDevice device : placement.primaries()) {
      if (!client.isPresent(new BackendNode(device, placement.partition(), false))) {
        return true;
      }
    }
    return false;
  }

  /// @param head a HEAD of the object with [BackendHeaders#LATEST_CLOCK]
  /// @param isRequired whether to wait long for devices that are known to be away
  /// @return empty if no majority answers
  public Optional<Timestamp> ask(Placement placement, BackendRequest head, boolean isRequired)
      throws InterruptedException {
    Optional<Timestamp> first = askOnce(placement, head, isRequired);
    if (first.isEmpty() || !placement.isMoving()) {
      return first;
    }
    // A former primary may have handed the object over after the new ones had answered.
    return askOnce(placement, head, isRequired).map(second -> Timestamp.max(first.get(), second));
  }

  private Optional<Timestamp> askOnce(Placement placement, BackendRequest head, boolean isRequired)
      throws InterruptedException {
    Electorate electorate = placement.electorate();
    List<BackendNode> members = placement.members();
    Duration atMost = client.config().nodeTimeout();
    if (!isRequired && !electorate.isHeard(hopeful(members))) {
      atMost = client.config().postQuorumTimeout();
    }
    AllAnswers.Patience patience =
        new AllAnswers.Patience(
            atMost, answers -> electorate.isHeard(standings(answers)), Duration.ZERO);
    List<BackendAnswer> answers = AllAnswers.of(client, members, head, patience);
    if (!patience.enough().test(answers)) {
      return Optional.empty();
    }
    return answers.stream()
        .filter(LatestClocks::tells)
        .map(answer -> answer.head().stored())
        .reduce(Timestamp::max);
  }

  private Map<String, Standing> hopeful(List<BackendNode> members) {
    Map<String, Standing> standings = new HashMap<>();
    members.stream()
        .filter(node -> !client.needsStandIn(node))
        .forEach(node -> standings.put(node.key(), Standing.VOTER));
    return standings;
  }

  private static boolean tells(BackendAnswer answer) {
    return answer.isSuccess() && answer.headers().contains(BackendHeaders.STORED_TIMESTAMP);
  }

  private static Map<String, Standing> standings(List<BackendAnswer> answers) {
    Map<String, Standing> standings = new HashMap<>();
    for (BackendAnswer answer : answers) {
      if (tells(answer)) {
        answer.node().ifPresent(node -> standings.put(node.key(), Standing.of(answer.headers())));
      }
    }
    return standings;
  }
}
