package org.martlet.launcher.store.steps;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.martlet.launcher.store.model.Attempt;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Clocks;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.model.Safeguard;
import org.martlet.launcher.store.model.Violation;
import org.martlet.launcher.store.world.Answer;
import org.martlet.launcher.store.world.Call;
import org.martlet.launcher.store.world.Exchange;
import org.martlet.launcher.store.world.Machine;
import org.martlet.launcher.store.world.Site;
import org.martlet.launcher.store.world.Trap;
import org.martlet.launcher.store.world.World;

/// Sends the requests of clients, and tells the model how they have ended.
final class Requests {
  /// A request that changes something.
  final class Change {
    final Attempt attempt = new Attempt(stage.clocks.now());
    private final Step step;
    private final Site site;
    private final Machine proxy;
    private final Map<Integer, Attempt.Outcome> expected = new HashMap<>();
    private final List<Consumer<Answer>> listeners = new ArrayList<>();
    private final List<Name> names;
    private boolean isExclusive;
    private Call call;
    private CompletableFuture<Answer> answer;

    private Change(Step step, Site site, List<Name> names) {
      this.step = step;
      this.site = site;
      this.proxy = proxy(site, step);
      this.names = names;
    }

    /// These statuses say that nothing has changed.
    Change refusedBy(int... statuses) {
      IntStream.of(statuses).forEach(status -> expected.put(status, Attempt.Outcome.REFUSED));
      return this;
    }

    /// These leave that open, as server errors do.
    Change leftOpenBy(int... statuses) {
      IntStream.of(statuses).forEach(status -> expected.put(status, Attempt.Outcome.UNKNOWN));
      return this;
    }

    /// Its effect depends on the state of its names, so their next change waits for its end.
    Change exclusive() {
      isExclusive = true;
      return this;
    }

    Change then(Consumer<Answer> listener) {
      listeners.add(listener);
      return this;
    }

    /// Counts a response with this status as a refusal by a rule.
    Change counting(int status, Safeguard rule) {
      return then(answer -> stage.refusals.add(rule, answer.status() == status ? 1 : 0));
    }

    /// A prompt response of some kind is right only in some states.
    Change onlyIf(boolean isRight, Predicate<Answer> kind, String promise) {
      String before = isRight ? "" : names.toString();
      return exclusive()
          .then(
              got ->
                  Violation.unless(
                      isRight || !kind.test(got) || !isPrompt(), promise, call, got, before));
    }

    private boolean isRead() {
      return call.method().equals("GET");
    }

    boolean isPrompt() {
      return this != parked && attempt.isYounger(Clocks.PROMPT, stage.clocks);
    }

    /// Sends it, and waits for its end, or until the step's trap holds it.
    void send(Call request) {
      call = request;
      boolean isTrapped =
          site == stage.site
              && stage.services.trap(
                  step, isRead() ? 8 : 2, Trap.Sender.CLIENT, proxy.host, Feature.ALWAYS);
      Optional<String> missed =
          step.maybe(
              Feature.CUTS,
              isTrapped || site.machines.size() < 3 || !site.isConnected()
                  ? 0
                  : stage.services.isHeld() ? 7 : 3,
              "without",
              "1",
              "2",
              "3");
      if (missed.isEmpty()) {
        await(isTrapped);
      } else {
        stage.world.network.without(
            step.oneOf("without", site.machines).host, () -> await(isTrapped));
        stage.comparison.lookAway();
      }
    }

    private void await(boolean isTrapped) {
      answer = World.begin(() -> site.client().open(proxy, call).finish());
      if (isTrapped) {
        stage.world.awaitOrTrap(call, answer::isDone);
      } else {
        stage.world.await(call, answer::isDone);
      }
      if (answer.isDone()) {
        end(answer.join());
      } else {
        parked = this;
      }
    }

    /// Sends the head and half of the body.
    Exchange begin(Call request) {
      call = request;
      return stage.world.call(
          call, () -> site.client().open(proxy, call.with("Expect", "100-continue")).half());
    }

    void end(Answer whole) {
      Answer got = inner(whole);
      Attempt.Outcome outcome =
          got.isSuccess()
              ? Attempt.Outcome.ACKNOWLEDGED
              : got.isFailure() ? Attempt.Outcome.UNKNOWN : expected.get(got.status());
      Violation.unless(
          outcome != null && got.status() != 500,
          "a right request is not refused",
          call,
          got,
          names);
      attempt.end(outcome, stage.clocks);
      outcomes.add(outcome, isRead() ? 0 : 1);
      stage.comparison.touch(names);
      listeners.forEach(listener -> listener.accept(got));
    }
  }

  private static final Pattern INNER_ERROR =
      Pattern.compile(
          "<Error>.*?<Code>(\\w+)|Response Status: ([45]\\d\\d)|Number Not Found: [1-9]");

  final Multiset<Attempt.Outcome> outcomes = EnumMultiset.create(Attempt.Outcome.class);
  private final Stage stage;
  private Change parked;
  private boolean isCalm;

  Requests(Stage stage) {
    this.stage = stage;
  }

  /// A bulk request, or one that takes long, has its errors in a response with status 200.
  static Answer inner(Answer answer) {
    Matcher error =
        INNER_ERROR.matcher(answer.header("last-modified").isPresent() ? "" : answer.text());
    if (!answer.isSuccess() || !error.find()) {
      return answer;
    }
    return answer.withStatus(
        switch (error.group(1)) {
          case null -> error.group(2) == null ? 404 : Integer.parseInt(error.group(2));
          case "ServiceUnavailable", "SlowDown" -> 503;
          case "InternalError" -> 500;
          case "AccessDenied" -> 403;
          case "PreconditionFailed" -> 412;
          case "NoSuchKey", "NoSuchUpload" -> 404;
          case "OperationAborted", "ConditionalRequestConflict" -> 409;
          default -> 400;
        });
  }

  /// No fault follows, so no server error ends a step any more.
  void calm() {
    isCalm = true;
  }

  /// A change of some names of one site.
  Change of(Step step, Name... names) {
    if (parked != null
        && parked.isExclusive
        && !Collections.disjoint(parked.names, List.of(names))) {
      finishParked();
    }
    return new Change(step, stage.buckets.site(names[0].bucket), List.of(names));
  }

  /// A change of settings, which a parked request may or may not have read.
  Change of(Step step, Bucket bucket) {
    finishParked();
    return new Change(step, stage.buckets.site(bucket), List.of());
  }

  void finishParked() {
    if (parked != null) {
      stage.services.release();
    }
  }

  boolean isBusy() {
    return parked != null && !parked.answer.isDone();
  }

  /// Enters the result of the parked request, if it has one.
  void collect() {
    if (parked != null && parked.answer.isDone()) {
      parked.end(parked.answer.join());
      parked = null;
    }
  }

  /// Mostly one that reaches the others.
  Machine proxy(Site site, Step step) {
    List<Machine> running = site.machines.stream().filter(Machine::runs).toList();
    Skipped.unless(!running.isEmpty());
    Machine chosen = step.oneOf("via", running);
    return chosen.isAway() && !step.flag(Feature.CUTS, 3, "cut-off")
        ? running.stream().filter(one -> !one.isAway()).findFirst().orElse(chosen)
        : chosen;
  }

  /// Sends a request of which the model need not know.
  Answer ask(Site site, Call call) {
    return inner(site.client().send(proxy(site, Step.parse("ask")), call));
  }

  /// The same for one without which the step cannot go on.
  Answer need(Site site, Call call) {
    Answer answer = isCalm ? insist(site, call) : ask(site, call);
    Skipped.unless(!answer.isFailure());
    Violation.unless(answer.isSuccess(), "a right request is not refused", call, answer);
    return answer;
  }

  /// The same while nothing is broken. It is repeated after a 503, as clients do.
  Answer insist(Site site, Call call) {
    Answer answer = ask(site, call);
    for (long begun = System.nanoTime(); answer.isFailure() && !World.isOverdue(begun); ) {
      stage.world.leap(Duration.ofSeconds(10));
      stage.world.awaitIdle();
      answer = ask(site, call);
    }
    Violation.unless(
        answer.isSuccess() || answer.status() == 404, "a healthy cluster serves", call, answer);
    return answer;
  }
}
