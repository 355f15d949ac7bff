package org.martlet.clusterclient.backend;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.Standing;

/// The devices that have refused one change for lack of space.
///
/// - Threads: not safe.
final class FullDevices {
  private final Set<String> devices = new HashSet<>(0);

  static FullDevices among(List<BackendAnswer> answers) {
    FullDevices full = new FullDevices();
    for (BackendAnswer answer : answers) {
      answer.node().ifPresent(node -> full.heard(node, answer.headers()));
    }
    return full;
  }

  void heard(BackendNode node, Headers response) {
    if (Reserves.isFull(response)) {
      add(node);
    }
  }

  void add(BackendNode node) {
    devices.add(node.key());
  }

  /// Whether the change finds no majority even if all other devices take it. Only then is space
  /// the client's error: otherwise it helps to try again.
  boolean ruleOut(Electorate electorate) {
    if (devices.isEmpty()) {
      return false;
    }
    Map<String, Standing> others = new HashMap<>();
    electorate.rings().forEach(ring -> ring.forEach(one -> others.put(one, Standing.VOTER)));
    others.keySet().removeAll(devices);
    return !electorate.isHeard(others);
  }
}
