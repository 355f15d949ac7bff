package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.quorum.Effect.Outcome;
import org.martlet.clusterclient.quorum.Slots;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.clusterclient.quorum.Vote.Past;
import org.martlet.clusterclient.quorum.WriteRules;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;

/// The requests and answers of one change, whichever way its body travels: the devices and the
/// request of the present round, their answers, which of them stored the change, and the result.
///
/// - Threads: [#event], [#await], [#answer] and [#result] on any; all others within an event.
final class Conversation {
  /// A request is given up after this many times [BackendConfig#patience]. The transport's own
  /// timeouts come first.
  private static final int BACKSTOP = 8;

  private final BackendClient client;
  private final Supplier<NodeIterator> order;
  private final Function<Timestamp, Headers> outbid;
  private final WriteRules rules;
  private final CopyCount copies;
  private final Aftermath aftermath;

  private final SerialEvents events = new SerialEvents();
  private final Alarm alarm;
  private final CompletableFuture<BackendAnswer> result = new CompletableFuture<>();
  private final Map<Vote.Voter, Headers> answers = new HashMap<>();

  /// For each slot of a device that stands in, the number of the copy that it stores.
  private final Map<Integer, Integer> copyOfSlot = new HashMap<>();

  /// The devices of optional slots that were not asked, because they owe too many answers.
  private final Map<Integer, BackendNode> heldBack = new HashMap<>();

  /// The slots whose devices nobody replaces: one stands in already, or they are of earlier rings.
  private final Set<Integer> withoutStandIn = new HashSet<>();

  /// The requests of this round that have not ended, by slot.
  private final Map<Integer, Running> running = new HashMap<>();

  /// The devices that had refused each request with the present clock, at the [#finish].
  private final Set<Vote.Voter> refusers = new HashSet<>();

  /// See [Attempt#keepers].
  private final Set<Vote.Voter> keepers = ConcurrentHashMap.newKeySet();

  /// Whether a primary with a vote has taken the change with the present clock.
  private volatile boolean isOnPrimary;

  private final FullDevices full = new FullDevices();
  private volatile BackendRequest request;
  private volatile Map<Vote.Voter, Headers> decidedBy = Map.of();
  private NodeIterator nodes;
  private RowFeeds feeds = RowFeeds.IN_ORDER;

  @SuppressWarnings("NullAway.Init") // the first event is begin
  private Driver driver;

  /// When the devices began what the decision now waits for.
  private long stepBegan;

  /// The attempt that the present round continues; null if the change is sent for the first time.
  private @Nullable Attempt earlier;

  private record Running(BackendNode node, HttpClient.Call call, long since) {}

  /// What follows the decision.
  ///
  /// @param lackedMajority is told if it was made without a majority; must not block
  record Aftermath(Runnable lackedMajority, Confirmation confirmation) {}

  /// @param order gives a new sequence of devices for each round
  /// @param request of the first round
  /// @param outbid makes the headers of the next round, with a clock above the given one
  /// @param copies counts the devices that stored the change, also after the decision
  Conversation(
      BackendClient client,
      Supplier<NodeIterator> order,
      BackendRequest request,
      Function<Timestamp, Headers> outbid,
      WriteRules rules,
      CopyCount copies,
      Aftermath aftermath) {
    this.client = client;
    this.order = order;
    this.request = request;
    this.outbid = outbid;
    this.rules = rules;
    this.copies = copies;
    this.aftermath = aftermath;
    this.alarm = client.newAlarm();
    this.nodes = order.get();
  }

  /// Tells which replica of the container each device sends its row to. Call it before the first
  /// event.
  void feed(RowFeeds other) {
    feeds = other;
  }

  /// Makes the first round a further request of an attempt. Call it before the first event.
  void resume(Attempt attempt) {
    earlier = attempt;
    keepers.addAll(attempt.keepers());
    isOnPrimary = attempt.isOnPrimary();
  }

  /// What the last round has shown; after [#answer].
  Attempt attempt(BackendAnswer answer) {
    return new Attempt(answer, Set.copyOf(refusers), firstSent(), isOnPrimary, Set.copyOf(keepers));
  }

  private long firstSent() {
    return earlier == null ? stepBegan : earlier.began();
  }

  BackendClient client() {
    return client;
  }

  /// The request of this round.
  BackendRequest request() {
    return request;
  }

  /// What the ways of sending a body differ in.
  interface Driver {
    Slots slots();

    /// Sends the request of this round to one device.
    void send(int slot, BackendNode node);

    /// Tells the decision that no device is left for a slot.
    void exhausted(int slot);
  }

  /// Begins a round, and asks the primaries of earlier rings in slots of their own.
  void begin(Driver by) {
    driver = by;
    beginStep();
    for (BackendNode node : nodes.earlierPrimaries()) {
      int slot = driver.slots().addSlot();
      withoutStandIn.add(slot);
      offer(slot, node);
    }
  }

  /// Notes that the devices begin something for which the last of them may get a grace.
  void beginStep() {
    stepBegan = client.clock().nanos();
  }

  /// Asks the next device that was not asked in this round. If it will probably not take the
  /// change, the one after it stands in.
  void ask(int slot) {
    Optional<BackendNode> next = nodes.next(slot);
    if (next.isEmpty()) {
      driver.exhausted(slot);
      return;
    }
    boolean needsStandIn = client.needsStandIn(next.get());
    offer(slot, next.get());
    if (needsStandIn || heldBack.containsKey(slot)) {
      standIn(slot);
    }
  }

  /// A device that is not punctual makes its slot optional.
  private void offer(int slot, BackendNode node) {
    if (!client.isPunctual(node)) {
      driver.slots().makeOptional(slot);
    }
    if (client.hasRoom(node) || !driver.slots().isOptional(slot)) {
      driver.send(slot, node);
    } else {
      heldBack.put(slot, node);
    }
  }

  /// Makes a slot optional, and asks the next device for the same copy; once for each slot.
  private void standIn(int slot) {
    if (withoutStandIn.add(slot)) {
      driver.slots().makeOptional(slot);
      int further = driver.slots().addSlot();
      copyOfSlot.put(further, copyOf(slot));
      ask(further);
    }
  }

  /// Asks other devices besides those that are needed and silent, and gives up requests that have
  /// been silent for too long. If the change may go on without a majority, that is sooner for
  /// devices that were known to be away.
  void losePatience() {
    long now = client.clock().nanos();
    long patience = client.config().patience().toNanos();
    for (int slot : driver.slots().awaited()) {
      Running one = running.get(slot);
      if (one != null) {
        boolean isHopeless = !rules.majority().isRequired() && client.needsStandIn(one.node);
        late(slot);
        standIn(slot);
        if (now - one.since >= (isHopeless ? 1 : BACKSTOP) * patience) {
          one.call.abort();
        }
      }
    }
  }

  /// Sets the alarm to the end of the grace.
  void beginGrace() {
    alarm.in(client.config().grace(stepAge()));
  }

  /// The same before a body. A far device that missed its beginning would get it only by repair.
  void beginGraceForConsent() {
    long farthest =
        running.values().stream()
            .mapToLong(one -> client.distances().allowance(one.node))
            .max()
            .orElse(0);
    alarm.in(client.config().grace(stepAge()).plusNanos(farthest));
  }

  /// Notes that the device of a slot has let the grace pass, so that no other change waits for it.
  void late(int slot) {
    Running one = running.get(slot);
    if (one != null && stepAge().toNanos() >= client.distances().allowance(one.node)) {
      client.overdue(one.node, one.call.response());
    }
  }

  private Duration stepAge() {
    return Duration.ofNanos(client.clock().nanos() - stepBegan);
  }

  /// Asks the device of an optional slot, unless it was asked already.
  void need(int slot) {
    BackendNode node = heldBack.remove(slot);
    if (node != null) {
      driver.send(slot, node);
    }
  }

  /// The replica of the container that a slot's device sends its row to.
  int feedOf(int slot) {
    return feeds.of(copyOf(slot));
  }

  /// The number of the copy that a slot's device stores.
  private int copyOf(int slot) {
    return copyOfSlot.getOrDefault(slot, slot % rules.durability().replicas());
  }

  /// Notes that a device works, but does not get the change.
  void leftOut() {
    copies.leftOut();
  }

  /// Begins a round with all devices, and a clock above this one.
  void repeat(Timestamp above) {
    request = request.withHeaders(outbid.apply(above));
    nodes = order.get();
    earlier = null;
    refusers.clear();
    keepers.clear();
    isOnPrimary = false;
    answers.clear();
    copyOfSlot.clear();
    heldBack.clear();
    withoutStandIn.clear();
    running.clear();
    copies.again();
  }

  /// Follows a request to its end.
  ///
  /// @param counts whether a copy that the device has stored still counts by then
  /// @param heard an event; gets the head of the answer, or null if there is none
  void listen(
      int slot,
      BackendNode node,
      HttpClient.Call call,
      BooleanSupplier counts,
      Consumer<@Nullable Response> heard) {
    copies.asked();
    keepers.add(node.voter());
    Running asked = new Running(node, call, client.clock().nanos());
    running.put(slot, asked);
    Listening.to(
        call.response(),
        (response, problem) ->
            event(
                () -> {
                  if (running.remove(slot, asked) && withoutStandIn.contains(slot)) {
                    driver.slots().makeOptional(slot);
                  }
                  if (problem != null) {
                    client.note(node, problem);
                  }
                  if (response != null) {
                    UnwantedBody.discard(response.body());
                    full.heard(node, response.headers());
                  }
                  copies.ended(node, counts.getAsBoolean() && tookIt(response));
                  heard.accept(response);
                }));
  }

  /// A device may refuse a tentative body because of later metadata, and then needs a repair. So
  /// does one that refuses because of a promise.
  private boolean tookIt(@Nullable Response response) {
    return response != null
        && CopyCount.tookIt(request.method(), response.status())
        && !response.headers().contains(BackendHeaders.PROMISED)
        && !(response.status() == 409 && request.headers().contains(BackendHeaders.TENTATIVE));
  }

  /// What an answer counts as. Also notes devices that fail.
  Vote vote(BackendNode node, Response response) {
    Vote vote = client.vote(node, request, response);
    if (vote.status() != 409) {
      return vote;
    }
    Past past =
        Votes.past(response.headers(), Duration.ofNanos(client.clock().nanos() - firstSent()));
    return vote.with(past == Past.HELD || hasAlwaysRefused(vote) ? past : Past.UNKNOWN);
  }

  private boolean hasAlwaysRefused(Vote refusal) {
    return earlier == null || earlier.refusers().contains(refusal.voter());
  }

  /// Keeps an answer of this round, because the client may get it.
  void keep(Vote vote, Response response) {
    answers.put(vote.voter(), response.headers());
    if (!result.isDone() && vote.status() == 409 && hasAlwaysRefused(vote)) {
      refusers.add(vote.voter());
    }
    // While data moves, a device may have handed over what it took from an earlier request.
    if (vote.status() == 409
        && vote.past() != Past.HELD
        && (hasAlwaysRefused(vote) || rules.majority().electorate().rings().size() == 1)) {
      keepers.remove(vote.voter());
    }
    if (vote.status() != 409
        && tookIt(response)
        && vote.standing() == Standing.VOTER
        && rules.majority().isMember(vote)) {
      isOnPrimary = true;
    }
  }

  /// Gives the change its result; requests that are still running may add copies.
  void finish(Outcome outcome) {
    Vote vote = outcome.vote();
    Headers chosen = vote == null ? null : answers.get(vote.voter());
    decidedBy = Map.copyOf(answers);
    if (outcome.lacksMajority()) {
      aftermath.lackedMajority.run();
    }
    boolean isFull = outcome.status() == 503 && full.ruleOut(rules.majority().electorate());
    result.complete(BackendAnswer.withoutBody(isFull ? 507 : outcome.status(), chosen));
    // A repair would carry the change past the promise that has kept it from a majority.
    if (outcome.isSuccess()
        || answers.values().stream().noneMatch(head -> head.contains(BackendHeaders.PROMISED))) {
      copies.decided();
    }
  }

  /// The answers that the change had at its [#finish]; on any thread.
  Map<Vote.Voter, Headers> decidedBy() {
    return decidedBy;
  }

  /// Completes with [#finish], or fails if an event throws.
  CompletableFuture<BackendAnswer> result() {
    return result;
  }

  /// Runs an event after all earlier ones.
  void event(Runnable event) {
    events.run(
        () -> {
          try {
            event.run();
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        });
  }

  /// Sets the alarm, and replaces an earlier one.
  void alarmIn(Duration delay) {
    alarm.in(delay);
  }

  /// Blocks until the change is decided, and confirmed if devices have stored it.
  ///
  /// @param onAlarm as for [#await]
  BackendAnswer answer(Runnable onAlarm) throws InterruptedException {
    BackendAnswer answer = await(result, onAlarm);
    boolean isStored =
        request.path().object() != null
            && answer.status() != 409
            && CopyCount.tookIt(request.method(), answer.status());
    if (!isStored) {
      return answer;
    }
    return switch (aftermath.confirmation.confirm(request, decidedBy.values())) {
      case CONFIRMED -> answer;
      case UNCONFIRMED -> BackendAnswer.withoutBody(503, null);
      case FULL -> BackendAnswer.withoutBody(507, null);
    };
  }

  /// Blocks until a future is complete.
  ///
  /// @param onAlarm an event for each time that the alarm goes off meanwhile
  <T> T await(CompletableFuture<T> future, Runnable onAlarm) throws InterruptedException {
    try {
      return alarm.await(future, () -> event(onAlarm));
    } catch (ExecutionException e) {
      throw new IllegalStateException("a change could not be decided", e.getCause());
    }
  }
}
