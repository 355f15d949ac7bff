package org.martlet.clusterclient.quorum;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.clusterclient.quorum.WriteRules.Conflicts;
import org.martlet.common.model.Timestamp;

/// The present round of a change: the state of each slot, the votes so far, and what a conflict
/// means by now. [Effect] explains slots and rounds.
///
/// - Threads: not safe.
///
/// @param <S> the states of a slot
final class Ballot<S> implements Slots {
  private final WriteRules rules;
  private final S asked;
  private final int copies;
  private final List<S> slots;
  private final Set<Integer> optional = new TreeSet<>();
  private final List<Vote> votes = new ArrayList<>();
  private int round = 1;
  private boolean grace;
  private boolean nobodyIsLeft;
  private boolean isAboveMajority;

  /// @param asked the state of a slot whose device has not answered
  Ballot(WriteRules rules, S asked) {
    this.rules = rules;
    this.asked = asked;
    this.copies = rules.durability().replicas();
    this.slots = new ArrayList<>(Collections.nCopies(copies, asked));
    this.isAboveMajority = rules.conflicts() == Conflicts.OVERTAKEN;
  }

  @Override
  public int round() {
    return round;
  }

  /// What a round begins with: a request for every slot.
  List<Effect> start() {
    List<Effect> effects = new ArrayList<>(size());
    for (int slot = 0; slot < copies; slot++) {
      effects.add(new Effect.Ask(slot));
    }
    return effects;
  }

  /// Begins the next round, in which nothing of this one counts.
  ///
  /// @param isOfMajority whether a majority has nothing after that clock
  Effect repeat(Timestamp above, boolean isOfMajority) {
    isAboveMajority = isOfMajority;
    round++;
    slots.subList(copies, size()).clear();
    Collections.fill(slots, asked);
    optional.clear();
    votes.clear();
    grace = false;
    nobodyIsLeft = false;
    return new Effect.Repeat(above);
  }

  @Override
  public int addSlot() {
    slots.add(asked);
    return size() - 1;
  }

  @Override
  public void makeOptional(int slot) {
    optional.add(slot);
  }

  @Override
  public boolean isOptional(int slot) {
    return optional.contains(slot);
  }

  /// Makes the round wait for the optional slots that have not answered; empty if there are none.
  List<Effect> needOptional() {
    List<Integer> open = optional.stream().filter(slot -> asked.equals(state(slot))).toList();
    open.forEach(optional::remove);
    grace &= open.isEmpty();
    return open.stream().<Effect>map(Effect.Need::new).toList();
  }

  /// Whether a slot that is not optional has no answer.
  boolean waits() {
    return hasRegular(asked);
  }

  /// Whether a slot that is not optional has this state.
  boolean hasRegular(S state) {
    return IntStream.range(0, size())
        .anyMatch(slot -> state.equals(state(slot)) && !isOptional(slot));
  }

  /// The number of slots, optional ones included.
  int size() {
    return slots.size();
  }

  S state(int slot) {
    return slots.get(slot);
  }

  void set(int slot, S state) {
    slots.set(slot, state);
  }

  /// Whether any slot has this state.
  boolean has(S state) {
    return slots.contains(state);
  }

  /// Opens a slot for the next device.
  Effect askAgain(int slot) {
    set(slot, asked);
    return new Effect.Ask(slot);
  }

  /// Opens a further slot, and waits for it.
  Effect askAnother() {
    grace = false;
    return new Effect.Ask(addSlot());
  }

  /// Closes a slot for which no device is left.
  void exhausted(int slot, S state) {
    set(slot, state);
    nobodyIsLeft = true;
  }

  boolean isNobodyLeft() {
    return nobodyIsLeft;
  }

  @Override
  public Set<Integer> awaited() {
    Set<Integer> awaited = new TreeSet<>();
    for (int slot = 0; slot < size(); slot++) {
      if (asked.equals(state(slot)) && !isOptional(slot)) {
        awaited.add(slot);
      }
    }
    return awaited;
  }

  void add(Vote vote) {
    votes.add(vote);
  }

  List<Vote> votes() {
    return Collections.unmodifiableList(votes);
  }

  /// Whether a device that has something later counts as one that took the change. Without a
  /// majority, that is assumed in the last round.
  boolean countsConflicts() {
    return isAboveMajority || (round > 1 && round == rules.rounds());
  }

  /// The latest refusal for which a promise is the reason.
  Optional<Vote> promise() {
    return votes.stream()
        .filter(Vote::isPromised)
        .max(Comparator.comparing(Vote::stored, Comparator.nullsFirst(Comparator.naturalOrder())));
  }

  /// The clock that another round must exceed; empty if there is no conflict, or no such round.
  Optional<Timestamp> toOutbid() {
    boolean isTentative = rules.conflicts() == Conflicts.OUTBID && !isAboveMajority;
    if (!(isTentative || promise().isPresent()) || round == rules.rounds()) {
      return Optional.empty();
    }
    return votes.stream()
        .filter(vote -> vote.status() == 409)
        .flatMap(vote -> Stream.ofNullable(vote.stored()))
        .max(Comparator.naturalOrder())
        .filter(newest -> newest.ticks() < Timestamp.MAX_TICKS);
  }

  @Override
  public boolean isInGrace() {
    return grace;
  }

  Effect beginGrace() {
    grace = true;
    return new Effect.Grace();
  }

  void endGrace() {
    grace = false;
  }
}
