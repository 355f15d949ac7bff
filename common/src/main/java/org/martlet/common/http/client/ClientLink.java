package org.martlet.common.http.client;

import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Response;
import org.martlet.common.http.link.Frame;
import org.martlet.common.http.link.LinkEnd;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.http.wire.Deadline;

/// The client's end of a link. What the link cannot carry now goes as HTTP, so nothing waits here.
///
/// - Bounds: [#WINDOW] of unanswered requests for each device, also of those that were given up.
/// - A link that has been silent for [#SILENCE] gets no further requests. After a cut in the
///   network, TCP may wait for minutes before it tries again; a new connection works at once.
/// - Threads: its event loop, except for [#submit] and [#closeSoon].
final class ClientLink extends LinkEnd {
  /// Bytes of bodies, and [#REQUEST_BYTES] for each request.
  private static final int WINDOW = 1 << 20;

  private static final int REQUEST_BYTES = 8 << 10;
  private static final Duration SILENCE = Duration.ofMillis(500);
  private static final Duration TICK = Duration.ofMillis(100);

  /// The connection leads to the wrong server.
  private static final int MISDIRECTED = 421;

  private record Sent(LinkCall call, String lane, long weight, long at) {}

  private final LinkPlace place;
  private final byte[] proof;
  private final Duration idle;
  private final Map<Integer, Sent> sent = new LinkedHashMap<>();
  private final Map<String, Long> windows = new HashMap<>();
  private @Nullable Deadline timer;
  private int lastId;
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
    long now = now();
    Sent one = new Sent(call, call.lane(), REQUEST_BYTES + call.bodyBytes(), now);
    boolean isSilent = isAwaiting && now - awaitsSince > SILENCE.toNanos();
    if (isRetired
        || isSilent
        || call.isOver()
        || !channel().isActive()
        || windows.getOrDefault(one.lane(), 0L) + one.weight() > WINDOW) {
      call.useHttp();
      return;
    }
    do {
      lastId++;
    } while (sent.putIfAbsent(lastId, one) != null);
    windows.merge(one.lane(), one.weight(), Long::sum);
    awaitsSince = isAwaiting ? awaitsSince : now;
    isAwaiting = true;
    if (!isTicking && timer != null) {
      isTicking = true;
      timer.in(TICK);
    }
    send(call.ask(lastId));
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
    Sent one = sent.remove(id);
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
    for (Sent one : List.copyOf(sent.values())) {
      if (now - one.at() >= one.call().patienceNanos()) {
        if (heardAt - one.at() <= 0) {
          retire();
        }
        one.call().timeOut();
      }
    }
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
  }

  @Override
  protected void closed(Throwable cause) {
    retire();
    input().release();
    if (timer != null) {
      timer.cancel();
    }
    List<Sent> open = new ArrayList<>(sent.values());
    sent.clear();
    open.forEach(one -> one.call().useHttp());
  }
}
