package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.quorum.Effect;
import org.martlet.clusterclient.quorum.Slots;
import org.martlet.clusterclient.quorum.UploadDecision;
import org.martlet.clusterclient.quorum.UploadEffect;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.clusterclient.quorum.WriteRules;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Response;

/// Sends one body to the devices of a partition at once, piece by piece, and does what an
/// [UploadDecision] decides from their answers.
///
/// Call [#open]. If it returns no answer, [#write] each piece, then [#finish]. Always call
/// [#close]: it gives up an unfinished upload, and no device keeps anything.
///
/// If it loses its quorum in the middle of the body, an [UploadCompletion] may still store it.
///
/// - Bounds: [UploadLimits#queue] bytes and a chunk for each device; chunks are shared, not copied.
///   The slowest device sets the pace, until it accepts nothing for [UploadLimits#stall], or for
///   [#STUCK] times that if it is needed, or for a [#MOMENT] if it is not punctual. A device that
///   has not consented yet sets no pace until it is needed: it joins later if its queue still has
///   the whole body, and is left out otherwise.
/// - Threads: one caller (a virtual thread), which is blocked; answers are handled on event loops,
///   one after the other.
public final class UploadFanout implements AutoCloseable {
  /// Even a needed device is given up after this many times [UploadLimits#stall].
  static final int STUCK = 3;

  /// How long the others wait for a device that accepts no data, if it is late and not needed.
  static final Duration MOMENT = Duration.ofMillis(100);

  private final Conversation talk;
  private final UploadDecision decision;
  private final UploadLimits limits;
  private final Predicate<Vote> hasIt;
  private final Optional<UploadCompletion> completion;

  /// Empty when the body may begin; the result if that comes first.
  private final CompletableFuture<Optional<BackendAnswer>> opened;

  private final Semaphore room = new Semaphore(0);
  private final Map<Integer, Replica> replicas = new HashMap<>();
  private volatile Map<Integer, ReplicaBody> live = Map.of();
  private final List<BackendNode> holders = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isInDoubt = new AtomicBoolean();
  private boolean finishing;

  private record Replica(BackendNode node, HttpClient.Upload call, ReplicaBody body) {
    void abort() {
      body.close();
      call.abort();
    }
  }

  /// @param queue the most bytes that wait for one device
  /// @param stall a device that accepts no byte for this long may be given up
  public record UploadLimits(long queue, Duration stall) {
    public UploadLimits {
      if (queue < 1 || !stall.isPositive()) {
        throw new IllegalArgumentException("a limit is not positive");
      }
    }
  }

  UploadFanout(
      Conversation talk,
      WriteRules rules,
      UploadLimits limits,
      Optional<UploadCompletion> completion) {
    this(talk, rules, limits, completion, refusal -> false);
  }

  /// @param hasIt whether a 409 is from a device that has this very change, and counts
  UploadFanout(
      Conversation talk,
      WriteRules rules,
      UploadLimits limits,
      Optional<UploadCompletion> completion,
      Predicate<Vote> hasIt) {
    this.hasIt = hasIt;
    this.talk = talk;
    this.decision =
        completion.isPresent() ? UploadDecision.completable(rules) : new UploadDecision(rules);
    this.completion = completion;
    this.limits = limits;
    this.opened = talk.result().thenApply(Optional::of);
    Listening.to(talk.result(), (answer, problem) -> room.release());
  }

  /// Asks the devices for their consent.
  ///
  /// @return empty if the body may begin; otherwise the answer that was decided without it
  public Optional<BackendAnswer> open() throws InterruptedException {
    talk.event(this::start);
    return talk.await(opened, this::alarmWentOff);
  }

  private void start() {
    talk.alarmIn(limits.stall());
    talk.begin(new Driving());
    apply(decision.start());
  }

  /// Passes a piece to every device, and waits until there is room for the next one. Takes the
  /// ownership of the chunk.
  ///
  /// @return false if the answer is already decided, and the rest of the body is not needed
  public boolean write(Chunk chunk) throws InterruptedException {
    live.values().forEach(body -> body.put(chunk.retain()));
    chunk.release();
    WaitClock clock = talk.client().clock();
    long stalledAt = clock.nanos() + limits.stall().toNanos();
    long lagsAt = clock.nanos() + MOMENT.toNanos();
    int stalls = 0;
    while (!talk.result().isDone() && !haveRoom()) {
      long now = clock.nanos();
      long left = Math.min(stalledAt - now, lagsAt - now);
      if (left > 0) {
        clock.sleep(room, left);
        room.drainPermits();
      } else if (stalledAt - now > 0) {
        talk.event(this::giveUpLagging);
        lagsAt = now + MOMENT.toNanos();
      } else {
        boolean forGood = ++stalls >= STUCK;
        talk.event(() -> giveUpStalled(forGood));
        stalledAt = clock.nanos() + limits.stall().toNanos();
      }
    }
    settleDoubt();
    return !talk.result().isDone();
  }

  /// Spares the client the rest of a body that would be stored in vain.
  private void settleDoubt() throws InterruptedException {
    if (isInDoubt.getAndSet(false) && !completion.orElseThrow().isPossible(talk.request())) {
      talk.event(() -> apply(decision.abandoned()));
    }
  }

  /// Whether any device may still take the body.
  boolean wantsBody() {
    return !live.isEmpty();
  }

  /// The devices that have stored the body.
  List<BackendNode> holders() {
    return List.copyOf(holders);
  }

  private boolean haveRoom() {
    return live.values().stream().allMatch(ReplicaBody::hasRoom);
  }

  /// Other requests may have found meanwhile that a device is away.
  private void giveUpLagging() {
    Set<Integer> standing = withoutRoom();
    for (int slot : standing) {
      Replica replica = replicas.get(slot);
      if (replica != null && !talk.client().isPunctual(replica.node())) {
        slots().makeOptional(slot);
      }
    }
    apply(decision.lagging(decision.round(), standing));
  }

  private void giveUpStalled(boolean forGood) {
    Set<Integer> standing = withoutRoom();
    if (forGood) {
      standing.forEach(slot -> blame(replicas.get(slot), "it accepts no data"));
      apply(decision.stuck(decision.round(), standing));
    } else {
      apply(decision.stalled(decision.round(), standing));
    }
  }

  private void blame(@Nullable Replica replica, String why) {
    if (replica != null) {
      talk.client().limiter().failed(replica.node().device(), why);
      talk.client().answers().failed(talk.request().transactionId(), replica.node(), "body", why);
    }
  }

  private Set<Integer> withoutRoom() {
    Set<Integer> standing = new TreeSet<>();
    live.forEach(
        (slot, body) -> {
          if (!body.hasRoom()) {
            standing.add(slot);
          }
        });
    return standing;
  }

  /// Ends the body and waits for the decision.
  public BackendAnswer finish(Headers trailers) throws InterruptedException {
    settleDoubt();
    finishing = true;
    Map<Integer, ReplicaBody> last = live;
    talk.event(this::bodyEnded);
    last.values().forEach(body -> body.end(trailers.copy()));
    BackendAnswer answer = talk.answer(this::alarmWentOff);
    return decision.isIncomplete()
        ? completion.orElseThrow().run(talk.request(), holders(), trailers)
        : answer;
  }

  /// Gives up the devices that need the body, and waits for the decision by the others.
  BackendAnswer finishWithoutBody() throws InterruptedException {
    talk.event(
        () -> {
          Set<Integer> needy = live.keySet();
          giveUpAll();
          needy.forEach(slot -> apply(decision.failed(decision.round(), slot)));
          bodyEnded();
        });
    return talk.answer(this::alarmWentOff);
  }

  private void bodyEnded() {
    talk.beginStep();
    apply(decision.bodyEnded());
  }

  /// Gives up an unfinished upload.
  @Override
  public void close() {
    if (!finishing) {
      talk.event(this::giveUpAll);
    }
  }

  private void giveUpAll() {
    replicas.values().forEach(Replica::abort);
    replicas.clear();
    live = Map.of();
  }

  private void alarmWentOff() {
    if (talk.result().isDone()) {
      return;
    }
    if (slots().isInGrace()) {
      (opened.isDone() ? live.keySet() : slots().awaited())
          .stream().filter(slot -> !slots().isOptional(slot)).forEach(talk::late);
      apply(decision.graceOver(decision.round()));
    } else if (!opened.isDone()) {
      talk.alarmIn(limits.stall());
      talk.losePatience();
    }
  }

  private void apply(List<? extends UploadEffect> effects) {
    for (UploadEffect effect : effects) {
      switch (effect) {
        case Effect.Ask ask -> talk.ask(ask.slot());
        case Effect.Need need -> talk.need(need.slot());
        case Effect.Repeat repeat -> {
          giveUpAll();
          talk.repeat(repeat.above());
          start();
        }
        case Effect.Grace asked -> {
          if (opened.isDone()) {
            talk.beginGrace();
          } else {
            talk.beginGraceForConsent();
          }
        }
        case UploadEffect.Begin begin -> begin(begin.slots());
        case UploadEffect.Join join -> proceed(join.slot());
        case UploadEffect.Await late -> await(late.slot());
        case UploadEffect.Drop drop -> drop(drop.slot());
        case UploadEffect.Doubt doubt -> isInDoubt.set(true);
        case Effect.Finish finish -> {
          if (finish.abort()) {
            giveUpAll();
          }
          live.values().forEach(ReplicaBody::closeUnlessWanted);
          talk.finish(finish.outcome());
        }
      }
    }
  }

  private Slots slots() {
    return decision.slots();
  }

  private final class Driving implements Conversation.Driver {
    @Override
    public Slots slots() {
      return decision.slots();
    }

    @Override
    public void send(int slot, BackendNode node) {
      UploadFanout.this.send(slot, node);
    }

    @Override
    public void exhausted(int slot) {
      giveUp(slot);
      apply(decision.exhausted(decision.round(), slot));
    }
  }

  private void giveUp(int slot) {
    Replica before = replicas.remove(slot);
    if (before != null) {
      before.abort();
    }
  }

  private void send(int slot, BackendNode node) {
    giveUp(slot);
    int round = decision.round();
    ReplicaBody body = new ReplicaBody(limits.queue(), room::release);
    HttpClient.Upload call =
        talk.client().open(node, talk.feedOf(slot), talk.request().withBody(() -> body));
    Replica replica = new Replica(node, call, body);
    replicas.put(slot, replica);
    Listening.to(
        call.consent(),
        (consent, problem) -> {
          if (consent != null && consent) {
            talk.event(() -> consented(round, slot, replica));
          }
        });
    talk.listen(
        slot,
        node,
        call,
        () -> isCurrent(slot, replica),
        response -> heard(round, slot, replica, response));
  }

  private boolean isCurrent(int slot, Replica replica) {
    return replica.equals(replicas.get(slot));
  }

  private void consented(int round, int slot, Replica replica) {
    if (!isCurrent(slot, replica)) {
      return;
    }
    Vote consent = talk.client().consent(replica.node(), replica.call());
    if (!talk.result().isDone() && replica.body().want()) {
      apply(decision.consented(round, slot, consent));
    } else {
      // Else a device that is always a little late would never get the chance to end its limit.
      talk.client().limiter().accepted(replica.node().device());
      talk.leftOut();
      replica.abort();
    }
  }

  private void heard(int round, int slot, Replica replica, @Nullable Response response) {
    if (!isCurrent(slot, replica)) {
      return;
    }
    replica.body().close();
    replicas.remove(slot);
    leave(slot);
    if (response == null) {
      apply(decision.failed(round, slot));
    } else {
      Vote vote = talk.vote(replica.node(), response);
      talk.keep(vote, response);
      if (vote.status() == 201) {
        holders.add(replica.node());
      }
      apply(
          decision.answered(
              round,
              slot,
              vote.status() == 409 && hasIt.test(vote) ? vote.with(Vote.Past.HELD) : vote));
    }
  }

  /// Removes a slot from those that get the body.
  private void leave(int slot) {
    if (live.containsKey(slot)) {
      Map<Integer, ReplicaBody> rest = new LinkedHashMap<>(live);
      rest.remove(slot);
      live = rest;
      room.release();
    }
  }

  /// The body is also queued for devices that may still consent.
  private void begin(Set<Integer> consented) {
    Map<Integer, ReplicaBody> bodies = new LinkedHashMap<>();
    replicas.forEach((slot, replica) -> bodies.put(slot, replica.body()));
    live = bodies;
    consented.forEach(this::proceed);
    opened.complete(Optional.empty());
  }

  private void proceed(int slot) {
    Replica replica = replicas.get(slot);
    if (replica != null) {
      replica.call().proceed();
    }
  }

  private void await(int slot) {
    Replica replica = replicas.get(slot);
    if (replica == null || !replica.body().want()) {
      apply(decision.failed(decision.round(), slot));
    }
  }

  /// An optional device is not blamed: if it is only slow, its limit would never end.
  private void drop(int slot) {
    leave(slot);
    talk.late(slot);
    if (!slots().isOptional(slot)) {
      blame(replicas.get(slot), "it accepts no data");
    }
    giveUp(slot);
  }
}
