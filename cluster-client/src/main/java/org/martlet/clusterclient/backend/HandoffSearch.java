package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.clusterclient.quorum.DurabilityRule;
import org.martlet.common.protocol.ShownState;

/// Asks the devices that a majority has left out, handoffs too, for their state of an object. With
/// `consistency = "available"`, a write may have been acknowledged by these alone.
///
/// @param found the devices that have answered
/// @param mayMissAWrite whether the others are enough to have acknowledged a write
record HandoffSearch(Map<BackendNode, ShownState> found, boolean mayMissAWrite) {
  /// Blocks until the silent devices are too few to have acknowledged a write, and then for a
  /// short grace.
  ///
  /// @param heard the devices that need not be asked
  /// @param acknowledged which devices have an acknowledged write, at least
  static HandoffSearch of(
      BackendClient client,
      ReadOrder order,
      NodeIterator nodes,
      BackendRequest request,
      Set<String> heard,
      DurabilityRule acknowledged)
      throws InterruptedException {
    List<BackendNode> unheard = new ArrayList<>();
    for (Optional<BackendNode> node = nodes.next(); node.isPresent(); node = nodes.next()) {
      node.filter(one -> !heard.contains(one.key())).ifPresent(unheard::add);
    }
    Map<BackendNode, ShownState> found = new LinkedHashMap<>();
    try (Inquiry inquiry = new Inquiry(client, order)) {
      unheard.stream()
          .filter(client::hasRoom)
          .forEach(one -> inquiry.send(one, request.forState()));
      long began = client.clock().nanos();
      long patienceEnds = inquiry.after(client.config().patience());
      while (holds(acknowledged, unheard) && inquiry.expectsReply(any -> true)) {
        if (!hear(inquiry.await(1, patienceEnds), found, unheard)) {
          break;
        }
      }
      Duration taken = Duration.ofNanos(client.clock().nanos() - began);
      long graceEnds = inquiry.after(client.config().grace(taken));
      while (inquiry.expectsReply(client::isPunctual)) {
        if (!hear(inquiry.await(1, graceEnds), found, unheard)) {
          break;
        }
      }
      inquiry.overdue();
    }
    return new HandoffSearch(found, holds(acknowledged, unheard));
  }

  /// @return whether there was any reply
  private static boolean hear(
      List<Inquiry.Reply> replies, Map<BackendNode, ShownState> found, List<BackendNode> unheard) {
    for (Inquiry.Reply reply : replies) {
      if (reply instanceof Inquiry.Shown shown) {
        found.put(shown.node(), shown.state());
        unheard.remove(shown.node());
      }
    }
    return !replies.isEmpty();
  }

  private static boolean holds(DurabilityRule acknowledged, List<BackendNode> nodes) {
    return acknowledged.holds(nodes.stream().map(BackendNode::voter).toList());
  }
}
