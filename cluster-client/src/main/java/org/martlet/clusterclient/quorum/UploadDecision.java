package org.martlet.clusterclient.quorum;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.quorum.Effect.Outcome;
import org.martlet.clusterclient.quorum.Vote.Voter;
import org.martlet.clusterclient.quorum.WriteRules.Conflicts;
import org.martlet.common.model.Timestamp;

/// Decides about a PUT whose body waits for the devices' consent: opening, sending, committing.
///
/// - Opening: each device consents (100), answers, or fails and is replaced. After a 409, the
///   decision repeats the request with a clock above all that a majority has; a 412 is final. The
///   body begins when a majority has consented, and the others have answered or their grace is
///   over. If enough consented, but on too few servers, a further device is asked.
/// - Sending: a device that fails or is too slow is given up as long as the others can still make
///   the change durable. A device that consents late joins the others, and is awaited if they have
///   become too few. Otherwise the upload is given up, unless it is [#completable].
/// - Committing: a 409 means that a concurrent write has won, so the device counts: one that had
///   ended before would have made a device of the majority refuse its consent. A device that
///   refuses because of a promise does not count: the exclusive write has not seen this one.
/// - Invariant: a 2xx outcome means that [DurabilityRule#holds] for the devices that answered 2xx
///   or 409 to the complete body. They include a majority, unless the outcome says otherwise.
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: not safe; the driver calls it under a lock.
public final class UploadDecision {
  private enum Phase {
    OPENING,
    SENDING,
    COMMITTING,
    FINISHED
  }

  private enum Slot {
    ASKED,
    CONSENTED,
    /// The device has given its final answer, and stored the body.
    DONE,
    LOST
  }

  private static final Set<Slot> ABLE = Set.of(Slot.CONSENTED, Slot.DONE);
  private static final Set<Slot> STORED = Set.of(Slot.DONE);

  private final WriteRules rules;
  private final Ballot<Slot> ballot;
  private final boolean isCompletable;

  /// The last word of each device that has consented, or counts without the body.
  private final Map<Integer, Vote> agreed = new HashMap<>();

  private Phase phase = Phase.OPENING;

  /// Whether the present round has given up on a majority, and whether any round has.
  private boolean goesOnWithout;

  private boolean wentOnWithout;
  private boolean isIncomplete;

  public UploadDecision(WriteRules rules) {
    this(rules, false);
  }

  private UploadDecision(WriteRules rules, boolean isCompletable) {
    this.rules = rules;
    this.ballot = new Ballot<>(rules, Slot.ASKED);
    this.isCompletable = isCompletable;
  }

  /// For an upload that goes on as long as any device takes its body, from which the others can get
  /// it afterwards: see [#isIncomplete].
  public static UploadDecision completable(WriteRules rules) {
    return new UploadDecision(rules, true);
  }

  /// Whether the outcome is 503 only because too few devices have stored the whole body.
  public boolean isIncomplete() {
    return isIncomplete;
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

  /// A device consents, and waits for the body.
  public List<UploadEffect> consented(int inRound, int slot, Vote consent) {
    if (phase == Phase.FINISHED || inRound != round() || ballot.state(slot) != Slot.ASKED) {
      return List.of();
    }
    ballot.set(slot, Slot.CONSENTED);
    agreed.put(slot, consent);
    if (phase == Phase.OPENING) {
      return openOrWait();
    }
    return phase == Phase.COMMITTING
            || canGoOn(Set.of())
            || !awaitLate().isEmpty()
            || mayBeCompleted()
        ? List.of(new UploadEffect.Join(slot))
        : finish(failure(), true);
  }

  /// A device gave its final answer.
  public List<UploadEffect> answered(int inRound, int slot, Vote vote) {
    if (phase == Phase.FINISHED || inRound != round() || ballot.state(slot) == Slot.LOST) {
      return List.of();
    }
    return phase == Phase.OPENING ? answeredEarly(slot, vote) : answeredLate(slot, vote);
  }

  /// A device could not be asked, did not answer, or broke the connection.
  public List<UploadEffect> failed(int inRound, int slot) {
    if (phase == Phase.FINISHED || inRound != round() || ballot.state(slot) == Slot.LOST) {
      return List.of();
    }
    return phase == Phase.OPENING ? replace(slot) : lose(slot);
  }

  private List<UploadEffect> replace(int slot) {
    agreed.remove(slot);
    if (ballot.isOptional(slot)) {
      ballot.set(slot, Slot.LOST);
      return openOrWait();
    }
    return List.of(ballot.askAgain(slot));
  }

  /// No device is left to ask for a slot.
  public List<UploadEffect> exhausted(int inRound, int slot) {
    if (phase != Phase.OPENING || inRound != round()) {
      return List.of();
    }
    ballot.exhausted(slot, Slot.LOST);
    return openOrWait();
  }

  /// The grace that the decision asked for is over.
  public List<UploadEffect> graceOver(int inRound) {
    if (inRound != round() || !ballot.isInGrace()) {
      return List.of();
    }
    return switch (phase) {
      case OPENING -> {
        ballot.endGrace();
        yield canSucceed(Set.of()) ? begin() : List.of();
      }
      case COMMITTING -> settle();
      case SENDING, FINISHED -> List.of();
    };
  }

  /// The devices of these slots have accepted no data for too long. They are given up if the others
  /// wait for them and are enough. If some of them are needed, none is given up: whichever
  /// continues first may complete the quorum.
  public List<UploadEffect> stalled(int inRound, Set<Integer> standing) {
    if (phase != Phase.SENDING || inRound != round() || !canSucceed(standing)) {
      return List.of();
    }
    return drop(standing);
  }

  private List<UploadEffect> drop(Set<Integer> standing) {
    List<UploadEffect> drops = new ArrayList<>(standing.size());
    for (int slot : standing) {
      if (ballot.state(slot) == Slot.CONSENTED || ballot.state(slot) == Slot.ASKED) {
        ballot.set(slot, Slot.LOST);
        drops.add(new UploadEffect.Drop(slot));
      }
    }
    return drops;
  }

  /// The devices of these slots have accepted no data for a moment. That is too long if the others
  /// wait only for optional ones.
  public List<UploadEffect> lagging(int inRound, Set<Integer> standing) {
    return standing.stream().allMatch(ballot::isOptional) ? stalled(inRound, standing) : List.of();
  }

  /// Gives up devices that have stalled for too long, even if the rest are no quorum.
  public List<UploadEffect> stuck(int inRound, Set<Integer> standing) {
    if (phase != Phase.SENDING || inRound != round() || standing.isEmpty()) {
      return List.of();
    }
    return canGoOn(standing) ? stalled(inRound, standing) : withoutQuorum(standing);
  }

  /// The devices that are left in the middle of the body are too few.
  private List<UploadEffect> withoutQuorum(Set<Integer> standing) {
    if (votesIn(ABLE, standing).isEmpty() || !mayBeCompleted()) {
      return finish(failure(), true);
    }
    return Stream.concat(drop(standing).stream(), Stream.of(new UploadEffect.Doubt())).toList();
  }

  /// Whether nothing but a lack of devices speaks against the change.
  private boolean mayBeCompleted() {
    return isCompletable
        && ballot.promise().isEmpty()
        && ballot.votes().stream().noneMatch(this::deniesCondition)
        && failure().status() == 503;
  }

  /// For a claimed change, 409 says so.
  private boolean deniesCondition(Vote vote) {
    return vote.status() == 412 || (vote.status() == 409 && rules.conflicts() == Conflicts.ANSWER);
  }

  /// No other devices would take the body: see [UploadEffect.Doubt].
  public List<UploadEffect> abandoned() {
    return phase == Phase.SENDING ? finish(Outcome.UNAVAILABLE, true) : List.of();
  }

  /// The whole body was passed to every remaining slot.
  public List<UploadEffect> bodyEnded() {
    if (phase != Phase.SENDING) {
      return List.of();
    }
    phase = Phase.COMMITTING;
    return commitOrWait();
  }

  private List<UploadEffect> answeredEarly(int slot, Vote vote) {
    if (vote.status() >= 500) {
      return replace(slot);
    }
    if (vote.status() == 412) {
      return finish(new Outcome(412, vote, false), true);
    }
    if (hasItAlready(vote)
        || (vote.status() == 409 && !vote.isPromised() && ballot.countsConflicts())) {
      ballot.set(slot, Slot.DONE);
      agreed.put(slot, vote);
    } else {
      ballot.set(slot, Slot.LOST);
      agreed.remove(slot);
      ballot.add(vote);
    }
    return openOrWait();
  }

  /// Where other conflicts do not count, as for a claimed change, that with the change itself does.
  private boolean hasItAlready(Vote vote) {
    return rules.conflicts() == Conflicts.ANSWER
        && vote.status() == 409
        && vote.past() == Vote.Past.HELD;
  }

  private List<UploadEffect> openOrWait() {
    Optional<Timestamp> newest = ballot.toOutbid();
    if (newest.isPresent() && (goesOnWithout || isHeard())) {
      return repeat(newest.get());
    }
    if (canSucceed(Set.of())) {
      if (!ballot.waits()) {
        return begin();
      }
      return ballot.isInGrace() ? List.of() : List.of(ballot.beginGrace());
    }
    ballot.endGrace();
    if (ballot.waits()) {
      return List.of();
    }
    List<Effect> needed = ballot.needOptional();
    return needed.isEmpty() ? lastResort() : List.copyOf(needed);
  }

  /// All devices have answered or failed, and too few have consented.
  private List<UploadEffect> lastResort() {
    if (!goesOnWithout && !isHeard() && goOnWithoutMajority()) {
      return openOrWait();
    }
    List<Vote> able = votesIn(ABLE, Set.of());
    if (!ballot.isNobodyLeft()
        && includesMajority(able)
        && rules.durability().lacksOnlyServers(voters(able))) {
      return List.of(ballot.askAnother());
    }
    return finish(failure(), true);
  }

  /// @return false if the policy forbids it
  private boolean goOnWithoutMajority() {
    goesOnWithout = !rules.majority().isRequired();
    wentOnWithout |= goesOnWithout;
    return goesOnWithout;
  }

  private List<UploadEffect> begin() {
    Set<Integer> begin = new LinkedHashSet<>();
    for (int slot = 0; slot < ballot.size(); slot++) {
      if (ballot.state(slot) == Slot.CONSENTED) {
        begin.add(slot);
      }
    }
    phase = Phase.SENDING;
    ballot.endGrace();
    return List.of(new UploadEffect.Begin(begin));
  }

  private List<UploadEffect> repeat(Timestamp above) {
    Effect repeat = ballot.repeat(above, !goesOnWithout);
    agreed.clear();
    goesOnWithout = false;
    return List.of(repeat);
  }

  private List<UploadEffect> answeredLate(int slot, Vote vote) {
    boolean superseded =
        vote.status() == 409 && !vote.isPromised() && rules.conflicts() != Conflicts.ANSWER;
    boolean early = phase == Phase.SENDING && vote.statusClass() == 2;
    if (early
        || !agreed.containsKey(slot)
        || !(vote.statusClass() == 2 || superseded || hasItAlready(vote))) {
      ballot.add(vote);
      return lose(slot);
    }
    ballot.set(slot, Slot.DONE);
    agreed.put(slot, vote);
    return phase == Phase.COMMITTING ? commitOrWait() : List.of();
  }

  private List<UploadEffect> lose(int slot) {
    ballot.set(slot, Slot.LOST);
    if (phase == Phase.COMMITTING) {
      return commitOrWait();
    }
    if (canGoOn(Set.of())) {
      return List.of();
    }
    List<UploadEffect> late = awaitLate();
    return late.isEmpty() ? withoutQuorum(Set.of()) : late;
  }

  /// Empty if the devices that have not answered cannot complete a quorum, or a promise is in the
  /// way.
  private List<UploadEffect> awaitLate() {
    List<UploadEffect> late =
        IntStream.range(0, ballot.size())
            .filter(slot -> ballot.state(slot) == Slot.ASKED)
            .<UploadEffect>mapToObj(UploadEffect.Await::new)
            .toList();
    int atBest = votesIn(ABLE, Set.of()).size() + late.size();
    return atBest >= rules.durability().quorum() && ballot.promise().isEmpty() ? late : List.of();
  }

  private List<UploadEffect> commitOrWait() {
    boolean durable = areEnough(votesIn(STORED, Set.of()));
    if (!(durable ? ballot.hasRegular(Slot.CONSENTED) : ballot.has(Slot.CONSENTED))) {
      return settle();
    }
    if (!ballot.isInGrace() && durable) {
      return List.of(ballot.beginGrace());
    }
    return List.of();
  }

  private List<UploadEffect> settle() {
    if (areEnoughAtLast(votesIn(STORED, Set.of()))) {
      return finish(new Outcome(rules.done(), null, wentOnWithout), false);
    }
    List<UploadEffect> late = awaitLate();
    if (!late.isEmpty()) {
      return late;
    }
    isIncomplete = ballot.has(Slot.DONE) && mayBeCompleted();
    return finish(isIncomplete ? Outcome.UNAVAILABLE : failure(), false);
  }

  /// A refusal that enough devices agree on, or 503.
  private Outcome failure() {
    List<Vote> refusals =
        ballot.votes().stream()
            .filter(vote -> vote.statusClass() == 4 && !vote.isPromised())
            .toList();
    AnswerChoice choice =
        goesOnWithout
            ? AnswerChoice.ofAny(rules.durability())
            : AnswerChoice.ofMajority(rules, allVotes());
    boolean lacksMajority = phase == Phase.OPENING ? !isHeard() : ballot.promise().isEmpty();
    return choice
        .choose(refusals)
        .map(vote -> new Outcome(vote.status(), vote, wentOnWithout))
        .orElseGet(() -> new Outcome(503, null, lacksMajority));
  }

  /// Whether the change would succeed if every device that can still store it does.
  private boolean canSucceed(Set<Integer> without) {
    return areEnough(votesIn(ABLE, without));
  }

  /// The same, if there is no use in waiting for other devices.
  private boolean canGoOn(Set<Integer> without) {
    return areEnoughAtLast(votesIn(ABLE, without));
  }

  private boolean areEnough(List<Vote> votes) {
    return rules.durability().holds(voters(votes)) && includesMajority(votes);
  }

  private boolean areEnoughAtLast(List<Vote> votes) {
    return rules.durability().holds(voters(votes))
        && (includesMajority(votes) || (ballot.promise().isEmpty() && goOnWithoutMajority()));
  }

  private boolean includesMajority(List<Vote> votes) {
    return goesOnWithout || rules.majority().isAmong(votes, allVotes());
  }

  private boolean isHeard() {
    List<Vote> all = allVotes();
    return rules.majority().isAmong(all, all);
  }

  private List<Vote> allVotes() {
    return Stream.concat(agreed.values().stream(), ballot.votes().stream()).toList();
  }

  private static List<Voter> voters(List<Vote> votes) {
    return votes.stream().map(Vote::voter).toList();
  }

  private List<Vote> votesIn(Set<Slot> states, Set<Integer> without) {
    List<Vote> found = new ArrayList<>(ballot.size());
    agreed.forEach(
        (slot, vote) -> {
          if (states.contains(ballot.state(slot)) && !without.contains(slot)) {
            found.add(vote);
          }
        });
    return found;
  }

  private List<UploadEffect> finish(Outcome outcome, boolean abort) {
    phase = Phase.FINISHED;
    return List.of(new Effect.Finish(outcome, abort));
  }
}
