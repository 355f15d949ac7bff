package org.martlet.clusterclient.quorum;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Standing;

/// Applies an [Electorate] to the votes on one change.
///
/// @param left devices that are not asked, because they have told before that they have left
/// @param consistency whether the change may go on if no majority answers
public record MajorityRule(Electorate electorate, Set<String> left, Consistency consistency) {
  public MajorityRule {
    left = Set.copyOf(left);
  }

  public MajorityRule(Electorate electorate, Consistency consistency) {
    this(electorate, Set.of(), consistency);
  }

  public boolean isRequired() {
    return consistency == Consistency.STRONG;
  }

  public boolean isMember(Vote vote) {
    return electorate.contains(vote.voter().device());
  }

  /// Whether these votes are those of a majority.
  ///
  /// @param all the votes so far: a device that has left has no say, whatever it answers
  public boolean isAmong(Collection<Vote> these, Collection<Vote> all) {
    Map<String, Standing> standings = new HashMap<>();
    left.forEach(device -> standings.put(device, Standing.LEFT));
    for (Vote vote : all) {
      if (vote.standing() == Standing.LEFT) {
        standings.put(vote.voter().device(), Standing.LEFT);
      }
    }
    these.forEach(vote -> standings.put(vote.voter().device(), vote.standing()));
    return electorate.isHeard(standings);
  }

  /// Whether a majority may have had the change at some moment, so that a client may have read it.
  ///
  /// @param without what a device says that cannot be among that majority
  boolean mayHaveHeld(Collection<Vote> votes, Set<Vote.Past> without) {
    Map<String, Standing> holders = new HashMap<>();
    electorate.rings().forEach(ring -> ring.forEach(one -> holders.put(one, Standing.VOTER)));
    for (Vote vote : votes) {
      if (vote.status() == 409 && without.contains(vote.past())) {
        holders.remove(vote.voter().device());
      }
    }
    return electorate.isHeard(holders);
  }
}
