package org.martlet.common.http.client;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Response;
import org.martlet.common.http.link.Frame;
import org.martlet.common.http.link.LinkEnd;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.http.wire.Deadline;

/// The client's end of a link. What the link cannot carry now goes as HTTP, up to [#MAX_DIVERTED]
/// requests at a time. Further ones wait: a connection and a handshake for each of them would make
/// an overloaded server slower still.
///
/// - Bounds: [#WINDOW] of unanswered requests for each device, also of those that were given up.
///   Beyond [#MAX_WAITING], requests go to the pool of connections, which has its own bounds.
/// - HTTP is preferred to a link that has been silent for [#SILENCE]. After a cut in the network,
///   TCP may wait for minutes before it tries again; a new connection works at once.
/// - Threads: its event loop, except for [#submit] and [#closeSoon].
final class ClientLink extends LinkEnd {
  /// Bytes of bodies, and [#REQUEST_BYTES] for each request.
  private static final int WINDOW = 1 << 20;

  private static final int REQUEST_BYTES = 8 << 10;

  /// As many as the pool keeps open while they are idle.
  private static final int MAX_DIVERTED = HttpClientConfig.DEFAULT.maxIdlePerEndpoint();

  private static final int MAX_WAITING = 2048;
  private static final Duration SILENCE = Duration.ofMillis(500);
  private static final Duration TICK = Duration.ofMillis(100);

  /// The connection leads to the wrong server.
  private static final int MISDIRECTED = 421;

  /// @param at when it was sent, or began to wait: each has the time of a response
  private record Pending(LinkCall call, String lane, long weight, long at) {
    boolean isOverdue(long now) {
      return now - at >= call.patienceNanos();
    }
  }

  private final LinkPlace place;
  private final byte[] proof;
  private final Duration idle;
  private final Map<Integer, Pending> sent = new LinkedHashMap<>();
  private final Map<String, Long> windows = new HashMap<>();

  /// By device, in the order of arrival. The window of such a device is full, so the timer runs.
  private final ListMultimap<String, Pending> waiting =
      MultimapBuilder.hashKeys().linkedListValues().build();

  /// Their windows may stay full for as long as a disk hangs.
  private final Set<String> overdueLanes = new HashSet<>();

  private @Nullable Deadline timer;
  private int lastId;
  private int diverted;
  private boolean isAdmitted;
  private boolean isRetired;
  private boolean isTicking;
  private long heardAt;

  /// Whether a request was sent after the last frame had come, and when the first of them.
  private boolean isAwaiting;

  private long awaitsSince;

  /// @param idle how long it stays open without requests
  ClientLink(LinkPlace place, byte[] proof, Duration idle) {
    this.place = place;
    this.proof = proof.clone();
    this.idle = idle;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    timer = new Deadline(executor(), this::tick);
    timer.in(idle);
    send(new Frame.Proof(Chunk.of(proof)));
    super.channelActive(ctx);
  }

  void submit(LinkCall call) {
    if (executor().inEventLoop()) {
      begin(call);
    } else if (!onLoop(() -> begin(call))) {
      call.useHttp();
    }
  }

  void closeSoon() {
    onLoop(this::close);
  }

  private void begin(LinkCall call) {
    if (isRetired || !channel().isActive()) {
      call.useHttp();
      return;
    }
    Pending one = new Pending(call, call.lane(), REQUEST_BYTES + call.bodyBytes(), now());
    if (dispatch(one, !waiting.containsKey(one.lane()))) {
      return;
    }
    if (waiting.size() < MAX_WAITING) {
      waiting.put(one.lane(), one);
    } else {
      call.useHttp();
    }
  }

  /// @param isNext whether no other request waits before it
  /// @return false if it has to wait
  @SuppressWarnings("FutureReturnValueIgnored") // the caller has the response
  private boolean dispatch(Pending one, boolean isNext) {
    LinkCall call = one.call();
    boolean fits = isNext && windows.getOrDefault(one.lane(), 0L) + one.weight() <= WINDOW;
    boolean isSilent = isAwaiting && now() - awaitsSince > SILENCE.toNanos();
    // A window of requests without bodies keeps a device busy. One of bodies has too few for that.
    boolean prefersHttp =
        isSilent || (!fits && (call.bodyBytes() > 0 || overdueLanes.contains(one.lane())));
    if (call.isOver()) {
      call.discard();
    } else if (prefersHttp && diverted < MAX_DIVERTED) {
      diverted++;
      call.response().whenComplete((response, failure) -> onLoop(this::diversionEnded));
      call.useHttp();
    } else if (fits) {
      ask(new Pending(call, one.lane(), one.weight(), now()));
    } else {
      return false;
    }
    return true;
  }

  private void diversionEnded() {
    diverted--;
    dispatchWaiting();
  }

  private void dispatchWaiting() {
    if (!waiting.isEmpty()) {
      List.copyOf(waiting.keySet()).forEach(this::dispatchWaiting);
    }
  }

  private void dispatchWaiting(String lane) {
    while (waiting.containsKey(lane)) {
      // Out of the queue first: sending can close the link, which empties the queue.
      Pending first = waiting.get(lane).removeFirst();
      if (!dispatch(first, true)) {
        waiting.get(lane).addFirst(first);
        return;
      }
    }
  }

  private void ask(Pending one) {
    do {
      lastId++;
    } while (sent.putIfAbsent(lastId, one) != null);
    windows.merge(one.lane(), one.weight(), Long::sum);
    awaitsSince = isAwaiting ? awaitsSince : now();
    isAwaiting = true;
    if (!isTicking && timer != null) {
      isTicking = true;
      timer.in(TICK);
    }
    send(one.call().ask(lastId));
  }

  @Override
  protected boolean isAdmitted() {
    return isAdmitted;
  }

  @Override
  protected boolean wantsRead() {
    return true;
  }

  @Override
  protected void received(Frame frame, int bytes) throws BadMessage {
    heardAt = now();
    isAwaiting = false;
    if (frame instanceof Frame.Answer answer) {
      answered(take(answer.id()), answer);
    } else if (frame instanceof Frame.UseHttp refusal) {
      take(refusal.id()).useHttp();
    } else if (frame instanceof Frame.Leaving) {
      retire();
    } else if (frame instanceof Frame.Admitted && !isAdmitted) {
      isAdmitted = true;
      place.ready(this);
    } else {
      throw new BadMessage("a frame that is out of place");
    }
    dispatchWaiting();
    if (isRetired && sent.isEmpty()) {
      close();
    }
  }

  private void answered(LinkCall call, Frame.Answer answer) {
    if (answer.status() == MISDIRECTED) {
      retire();
      call.useHttp();
    } else {
      call.answered(new Response(answer.status(), answer.headers(), Body.of(answer.body())));
    }
  }

  private LinkCall take(int id) throws BadMessage {
    Pending one = sent.remove(id);
    if (one == null) {
      throw new BadMessage("an answer to no request");
    }
    windows.computeIfPresent(
        one.lane(), (lane, used) -> used == one.weight() ? null : used - one.weight());
    return one.call();
  }

  /// Ends the requests that are overdue; after the idle time, the link.
  private void tick() {
    long now = now();
    overdueLanes.clear();
    for (Pending one : List.copyOf(sent.values())) {
      if (one.isOverdue(now)) {
        overdueLanes.add(one.lane());
        if (heardAt - one.at() <= 0) {
          retire();
        }
        one.call().timeOut();
      }
    }
    for (Pending one : List.copyOf(waiting.values())) {
      if ((one.isOverdue(now) || one.call().isOver()) && waiting.remove(one.lane(), one)) {
        one.call().discard();
      }
    }
    dispatchWaiting();
    boolean isInUse = sent.values().stream().anyMatch(one -> !one.call().isOver());
    if (!isInUse && (isRetired || !isTicking || now - heardAt > idle.toNanos())) {
      close();
    } else if (timer != null && channel().isActive()) {
      isTicking = !sent.isEmpty();
      timer.in(isTicking ? TICK : idle);
    }
  }

  /// Takes no further requests, and makes room for another link.
  private void retire() {
    isRetired = true;
    place.lost(this);
    List<Pending> left = List.copyOf(waiting.values());
    waiting.clear();
    left.forEach(one -> one.call().useHttp());
  }

  @Override
  protected void closed(Throwable cause) {
    retire();
    input().release();
    if (timer != null) {
      timer.cancel();
    }
    List<Pending> open = new ArrayList<>(sent.values());
    sent.clear();
    open.forEach(one -> one.call().useHttp());
  }
}
