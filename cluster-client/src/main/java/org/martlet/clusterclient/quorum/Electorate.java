package org.martlet.clusterclient.quorum;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.Standing;

/// The devices that decide about a name, and the rule for when enough of them have answered.
///
/// - Invariant: two sets of answers that are enough share a device which has forgotten nothing in
///   between, or one of them has all primaries.
/// - Source: `docs/adr/0025-majorities.md`.
///
/// @param rings the primaries by the ring in force, then by each earlier ring whose data is still
///     moving; each named as in [Vote.Voter#device]
public record Electorate(List<Set<String>> rings) {
  public Electorate {
    if (rings.isEmpty()) {
      throw new IllegalArgumentException("a name has primaries by at least one ring");
    }
    rings = List.copyOf(rings);
  }

  /// Whether the device is a primary by one of the rings.
  public boolean contains(String device) {
    for (Set<String> primaries : rings) {
      if (primaries.contains(device)) {
        return true;
      }
    }
    return false;
  }

  /// Whether the device is a primary by the ring in force.
  public boolean isPresent(String device) {
    return rings.getFirst().contains(device);
  }

  /// Whether these answers are enough: by each ring, those of a majority that votes, or of all
  /// primaries. Answers of other devices count for nothing.
  public boolean isHeard(Map<String, Standing> answers) {
    for (int ring = 0; ring < rings.size(); ring++) {
      if (!isHeard(rings.get(ring), ring > 0, answers)) {
        return false;
      }
    }
    return true;
  }

  /// The primaries of the ring in force have all that a device had when it left. If it has left by
  /// the newest ring known here, there is a newer one, and nobody stands for it.
  private boolean isHeard(Set<String> primaries, boolean isEarlier, Map<String, Standing> answers) {
    int votes = 0;
    int present = 0;
    for (String device : primaries) {
      @Nullable Standing standing = answers.get(device);
      if (standing != null && (isEarlier || standing != Standing.LEFT)) {
        present++;
        votes += votes(standing) ? 1 : 0;
      }
    }
    return votes > primaries.size() / 2 || present == primaries.size();
  }

  private boolean votes(Standing standing) {
    return switch (standing) {
      case VOTER, LEFT -> true;
      case FILLING -> false;
      case NEWCOMER -> rings.size() > 1;
    };
  }
}
