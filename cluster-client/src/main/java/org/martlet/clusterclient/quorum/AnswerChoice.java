package org.martlet.clusterclient.quorum;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Swift's rule for one answer out of several: the first class among 2xx, 3xx and 4xx that has a
/// quorum, and in it the numerically highest status.
///
/// Stricter than Swift in one point: 2xx has a quorum only when [DurabilityRule#holds] for those
/// who said it.
public final class AnswerChoice {
  private final DurabilityRule rule;
  private final Predicate<List<Vote>> isMajority;
  private final Predicate<Vote> mayBeChosen;

  private AnswerChoice(
      DurabilityRule rule, Predicate<List<Vote>> isMajority, Predicate<Vote> mayBeChosen) {
    this.rule = rule;
    this.isMajority = isMajority;
    this.mayBeChosen = mayBeChosen;
  }

  /// Any devices can be a quorum.
  public static AnswerChoice ofAny(DurabilityRule rule) {
    return new AnswerChoice(rule, votes -> true, vote -> true);
  }

  /// A quorum must include a majority, and the answer is that of a primary.
  ///
  /// @param all the votes so far
  static AnswerChoice ofMajority(WriteRules rules, List<Vote> all) {
    MajorityRule majority = rules.majority();
    return new AnswerChoice(
        rules.durability(), votes -> majority.isAmong(votes, all), majority::isMember);
  }

  /// The answer to give; empty if no class has a quorum, which means 503.
  public Optional<Vote> choose(List<Vote> votes) {
    for (int statusClass = 2; statusClass <= 4; statusClass++) {
      List<Vote> members = members(votes, statusClass);
      if (hasQuorum(members, statusClass)) {
        return highest(members);
      }
    }
    return Optional.empty();
  }

  /// Like [#choose], but if no class has a quorum, 404 counts as success: a device that had nothing
  /// to delete has still written its tombstone. Such a 404 is never the answer itself.
  public Optional<Vote> chooseForDelete(List<Vote> votes) {
    Optional<Vote> plain = choose(votes);
    if (plain.isPresent()) {
      return plain;
    }
    List<Vote> gone = votes.stream().filter(AnswerChoice::countsForDelete).toList();
    return hasQuorum(gone, 2) ? highest(members(gone, 2)) : Optional.empty();
  }

  static boolean countsForDelete(Vote vote) {
    return vote.statusClass() == 2 || (vote.status() == 404 && !vote.saysNothing());
  }

  private Optional<Vote> highest(List<Vote> votes) {
    return votes.stream().filter(mayBeChosen).max(Comparator.comparingInt(Vote::status));
  }

  private static List<Vote> members(List<Vote> votes, int statusClass) {
    return votes.stream()
        .filter(vote -> vote.statusClass() == statusClass && !vote.saysNothing())
        .toList();
  }

  private boolean hasQuorum(List<Vote> members, int statusClass) {
    return members.size() >= rule.quorum()
        && (statusClass != 2 || rule.holds(members.stream().map(Vote::voter).toList()))
        && isMajority.test(members);
  }
}
