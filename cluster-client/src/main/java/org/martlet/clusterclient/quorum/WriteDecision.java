package org.martlet.clusterclient.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.martlet.clusterclient.quorum.Effect.Outcome;
import org.martlet.clusterclient.quorum.Vote.Past;
import org.martlet.clusterclient.quorum.Vote.Voter;
import org.martlet.clusterclient.quorum.WriteRules.Conflicts;
import org.martlet.clusterclient.quorum.WriteRules.Missing;
import org.martlet.common.model.Timestamp;

/// Decides about a change that is sent whole to n devices at once: small PUT, POST, DELETE, and the
/// verbs that change accounts and containers.
///
/// If a device fails (no answer, or a status of 500 and above), the next one replaces it. Once
/// [AnswerChoice] finds an answer that a majority agrees on, the others get a short grace. If
/// enough devices agree, but on too few servers, further devices are asked one by one. Only when
/// all have answered or failed, and no majority is among them, may any quorum decide. The answer is
/// 501 only if there is no other, and a quorum lacks the ability.
///
/// A change that devices refuse because of its clock is sent again only if no client can have read
/// it. If a silent device leaves that open, the answer is 503. A device that refuses because of a
/// promise never counts. If that leaves it open, the answer is the 409 of that device.
///
/// - Invariant: a 2xx outcome means that [DurabilityRule#holds] for the devices that have the last
///   round's change or a later one. They include a majority, unless the outcome says otherwise.
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: not safe; the driver calls it under a lock.
public final class WriteDecision {
  private enum Slot {
    ASKED,
    /// Has answered, or no device is left to ask.
    CLOSED
  }

  private final WriteRules rules;
  private final Ballot<Slot> ballot;
  private final List<Vote> unable = new ArrayList<>();

  /// The devices that answered in optional slots. Without a majority, they decide only what the
  /// others leave open: else a device and the handoff that stands in for it could outvote them.
  private final List<Voter> optional = new ArrayList<>();

  private boolean finished;
  private boolean askedElsewhere;
  private boolean repeatedWithoutMajority;

  public WriteDecision(WriteRules rules) {
    this.rules = rules;
    this.ballot = new Ballot<>(rules, Slot.ASKED);
  }

  public Slots slots() {
    return ballot;
  }

  /// The present round.
  public int round() {
    return ballot.round();
  }

  /// What to do first: ask a device for every slot.
  public List<Effect> start() {
    return ballot.start();
  }

  /// A device answered.
  public List<Effect> answered(int inRound, int slot, Vote vote) {
    if (ignores(inRound)) {
      return List.of();
    }
    if (vote.status() == 501) {
      unable.add(vote);
    }
    if (vote.status() >= 500) {
      return failed(inRound, slot);
    }
    ballot.set(slot, Slot.CLOSED);
    ballot.add(vote);
    if (ballot.isOptional(slot)) {
      optional.add(vote.voter());
    }
    return proceed();
  }

  /// A device could not be asked or did not answer.
  public List<Effect> failed(int inRound, int slot) {
    if (ignores(inRound)) {
      return List.of();
    }
    if (ballot.isOptional(slot)) {
      ballot.set(slot, Slot.CLOSED);
      return proceed();
    }
    return List.of(ballot.askAgain(slot));
  }

  /// No device is left to ask for a slot.
  public List<Effect> exhausted(int inRound, int slot) {
    if (ignores(inRound)) {
      return List.of();
    }
    ballot.exhausted(slot, Slot.CLOSED);
    return proceed();
  }

  /// The grace that the decision asked for is over.
  public List<Effect> graceOver(int inRound) {
    return ignores(inRound) || !ballot.isInGrace()
        ? List.of()
        : byMajority().map(this::finish).orElseGet(this::afterPromise);
  }

  private boolean ignores(int inRound) {
    return finished || inRound != round();
  }

  private List<Effect> proceed() {
    Optional<Outcome> decided = byMajority();
    if (decided.isPresent()) {
      if (!ballot.waits()) {
        return finish(decided.get());
      }
      return ballot.isInGrace() ? List.of() : List.of(ballot.beginGrace());
    }
    Optional<Timestamp> newest = ballot.toOutbid();
    if (newest.isPresent() && isHeard() && !mayHaveHeld(Set.of(Past.NEVER_HELD))) {
      return repeat(newest.get(), true);
    }
    if (isKeptOut()) {
      if (!ballot.waits()) {
        return afterPromise();
      }
      return ballot.isInGrace() ? List.of() : List.of(ballot.beginGrace());
    }
    ballot.endGrace();
    if (ballot.waits()) {
      return List.of();
    }
    List<Effect> needed = ballot.needOptional();
    return needed.isEmpty() ? lastResort() : needed;
  }

  /// Whether a majority has answered, but a promise keeps it from taking the change.
  private boolean isKeptOut() {
    return ballot.promise().isPresent()
        && isHeard()
        && !rules
            .majority()
            .isAmong(counted().stream().filter(this::took).toList(), ballot.votes());
  }

  /// A replica can carry a change past a promise, so it is sent again only if no primary is
  /// known to have it.
  private List<Effect> afterPromise() {
    if (!isKeptOut()) {
      return List.of();
    }
    boolean isNowhere =
        !mayHaveHeld(Set.of(Past.NEVER_HELD, Past.NOT_YET))
            && ballot.votes().stream()
                .filter(rules.majority()::isMember)
                .noneMatch(vote -> took(vote) || vote.past() == Past.HELD);
    return ballot
        .toOutbid()
        .filter(newest -> isNowhere)
        .map(newest -> repeat(newest, true))
        .orElseGet(() -> finish(new Outcome(409, ballot.promise().orElseThrow(), false)));
  }

  private boolean mayHaveHeld(Set<Past> without) {
    return rules.majority().mayHaveHeld(ballot.votes(), without);
  }

  private boolean isHeard() {
    return rules.majority().isAmong(ballot.votes(), ballot.votes());
  }

  private Optional<Outcome> byMajority() {
    if (ballot.votes().size() < rules.durability().quorum()) {
      return Optional.empty();
    }
    List<Vote> counted = counted();
    return choose(AnswerChoice.ofMajority(rules, ballot.votes()), counted)
        .map(vote -> outcome(vote, counted, false));
  }

  /// The votes with each conflict as what it means. One that calls for another round is left out.
  private List<Vote> counted() {
    List<Vote> votes = ballot.votes();
    if (rules.conflicts() == Conflicts.ANSWER || votes.stream().noneMatch(WriteDecision::refuses)) {
      return votes;
    }
    // A write that ended before this one began would have made one of any majority refuse it.
    boolean areConcurrent =
        ballot.countsConflicts()
            || rules.majority().isAmong(votes.stream().filter(this::took).toList(), votes);
    return votes.stream()
        .filter(vote -> !vote.isPromised())
        .map(
            vote ->
                refuses(vote) && (areConcurrent || took(vote))
                    ? vote.countingAs(rules.done())
                    : vote)
        .filter(vote -> !refuses(vote) || isFinal(vote))
        .toList();
  }

  private static boolean refuses(Vote vote) {
    return vote.status() == 409;
  }

  /// Whether no clock can outbid a refusal.
  private static boolean isFinal(Vote refusal) {
    Timestamp stored = refusal.stored();
    return stored == null || stored.ticks() == Timestamp.MAX_TICKS;
  }

  private boolean took(Vote vote) {
    if (refuses(vote)) {
      return vote.past() == Past.HELD && !vote.isPromised();
    }
    return rules.missing() == Missing.COUNTS_AS_DONE
        ? AnswerChoice.countsForDelete(vote)
        : vote.statusClass() == 2;
  }

  private Optional<Vote> choose(AnswerChoice choice, List<Vote> votes) {
    return rules.missing() == Missing.COUNTS_AS_DONE
        ? choice.chooseForDelete(votes)
        : choice.choose(votes);
  }

  /// A POST that one device took may spread, so it has not certainly failed.
  private Outcome outcome(Vote chosen, List<Vote> counted, boolean lacksMajority) {
    boolean isOpen =
        rules.missing() == Missing.ASK_ANOTHER
            && chosen.statusClass() != 2
            && counted.stream().anyMatch(this::took);
    return isOpen
        ? new Outcome(503, null, lacksMajority)
        : new Outcome(chosen.status(), chosen, lacksMajority);
  }

  /// All devices have answered or failed, and no majority agrees.
  private List<Effect> lastResort() {
    List<Vote> counted = counted();
    List<Vote> takers = counted.stream().filter(this::took).toList();
    boolean mayGoOn = !isHeard() && !rules.majority().isRequired();
    if (!ballot.isNobodyLeft()
        && (mayGoOn || rules.majority().isAmong(takers, ballot.votes()))
        && rules.durability().lacksOnlyServers(takers.stream().map(Vote::voter).toList())) {
      return List.of(ballot.askAnother());
    }
    return mayGoOn ? withoutMajority(counted) : finish(withoutQuorum());
  }

  private List<Effect> withoutMajority(List<Vote> counted) {
    Optional<Timestamp> newest = ballot.toOutbid();
    if (newest.isPresent()) {
      return repeat(newest.get(), false);
    }
    AnswerChoice choice = AnswerChoice.ofAny(rules.durability());
    List<Vote> regular = counted.stream().filter(vote -> !optional.contains(vote.voter())).toList();
    Optional<Vote> chosen = choose(choice, regular).or(() -> choose(choice, counted));
    if (rules.missing() == Missing.ASK_ANOTHER && chosen.filter(this::took).isEmpty()) {
      List<Effect> more = askElsewhere();
      if (!more.isEmpty()) {
        return more;
      }
    }
    return finish(chosen.map(vote -> outcome(vote, counted, true)).orElseGet(this::withoutQuorum));
  }

  private Outcome withoutQuorum() {
    return unable.size() >= rules.durability().quorum()
        ? new Outcome(501, unable.getFirst(), false)
        : new Outcome(503, null, !isHeard());
  }

  private List<Effect> repeat(Timestamp above, boolean isOfMajority) {
    repeatedWithoutMajority |= !isOfMajority;
    askedElsewhere = false;
    unable.clear();
    optional.clear();
    return List.of(ballot.repeat(above, isOfMajority));
  }

  /// Once in each round, asks one further device for each device that has nothing and knows of
  /// nothing.
  private List<Effect> askElsewhere() {
    if (askedElsewhere) {
      return List.of();
    }
    askedElsewhere = true;
    return ballot.votes().stream()
        .filter(vote -> vote.status() == 404 && vote.stored() == null)
        .map(vote -> ballot.askAnother())
        .toList();
  }

  private List<Effect> finish(Outcome outcome) {
    finished = true;
    Outcome told =
        repeatedWithoutMajority ? new Outcome(outcome.status(), outcome.vote(), true) : outcome;
    return List.of(new Effect.Finish(told, false));
  }
}
