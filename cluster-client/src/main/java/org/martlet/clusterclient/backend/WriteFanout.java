package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.quorum.Effect;
import org.martlet.clusterclient.quorum.Slots;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.clusterclient.quorum.WriteDecision;
import org.martlet.common.http.Response;

/// Sends one change to the devices of a partition at once, and does what a [WriteDecision] decides
/// from the answers.
///
/// Requests that are still running after the decision may finish: they can only add copies.
///
/// - Threads: [#run] blocks the caller (a virtual thread); answers are handled on event loops, one
///   after the other.
final class WriteFanout implements Conversation.Driver {
  private final Conversation talk;
  private final WriteDecision decision;
  private final Slots slots;

  /// After this time, another device is asked besides a silent one that is needed.
  private final Duration patience;

  WriteFanout(Conversation talk, WriteDecision decision) {
    this.talk = talk;
    this.decision = decision;
    this.slots = decision.slots();
    this.patience = talk.client().config().patience();
  }

  BackendAnswer run() throws InterruptedException {
    talk.event(this::start);
    return talk.answer(this::alarmWentOff);
  }

  private void start() {
    talk.alarmIn(patience);
    talk.begin(this);
    apply(decision.start());
  }

  private void alarmWentOff() {
    if (talk.result().isDone()) {
      return;
    }
    if (slots.isInGrace()) {
      slots.awaited().forEach(talk::late);
      apply(decision.graceOver(decision.round()));
      return;
    }
    talk.alarmIn(patience);
    talk.losePatience();
  }

  private void apply(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Ask ask -> talk.ask(ask.slot());
        case Effect.Need need -> talk.need(need.slot());
        case Effect.Repeat repeat -> {
          talk.repeat(repeat.above());
          start();
        }
        case Effect.Grace asked -> talk.beginGrace();
        case Effect.Finish finish -> talk.finish(finish.outcome());
      }
    }
  }

  @Override
  public Slots slots() {
    return slots;
  }

  @Override
  public void exhausted(int slot) {
    apply(decision.exhausted(decision.round(), slot));
  }

  @Override
  public void send(int slot, BackendNode node) {
    int round = decision.round();
    talk.listen(
        slot,
        node,
        talk.client().send(node, talk.feedOf(slot), talk.request()),
        () -> round == decision.round(),
        response -> apply(heard(round, slot, node, response)));
  }

  private List<Effect> heard(int round, int slot, BackendNode node, @Nullable Response response) {
    if (response == null) {
      return decision.failed(round, slot);
    }
    Vote vote = talk.vote(node, response);
    if (round == decision.round()) {
      talk.keep(vote, response);
    }
    return decision.answered(round, slot, vote);
  }
}
