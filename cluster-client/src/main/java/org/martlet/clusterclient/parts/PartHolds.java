package org.martlet.clusterclient.parts;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.fragment.Delays;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.Standing;

/// Keeps the parts of an upload while a request uses them, even if their object is deleted. Holds
/// are those of coded bodies: devices have them in memory, for the time of grace. A short request
/// sends nothing, because a removal waits that long before it asks.
///
/// - Threads: any.
public final class PartHolds {
  /// A body that nobody reads or closes must not be held for ever.
  private static final Duration FORGOTTEN = Duration.ofHours(1);

  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final BodyId ALL_PARTS = new BodyId(Timestamp.ofTicks(1));

  private final StorageCluster cluster;
  private final Duration grace;
  private final Duration renewal;
  private final Delays delays;

  /// @param grace of [org.martlet.common.protocol.ErasureTimes]
  public PartHolds(StorageCluster cluster, Duration grace, Delays delays) {
    this.cluster = cluster;
    this.grace = grace;
    this.renewal = grace.dividedBy(3);
    this.delays = delays;
  }

  /// After this time, a request that is under way now has ended, or has taken a hold.
  public Duration grace() {
    return grace;
  }

  /// What the devices say about an upload.
  public enum State {
    HELD,
    FREE,
    /// No majority answers.
    UNKNOWN
  }

  /// Holds the parts of an upload until the result is closed. Does not block.
  public Hold hold(String upload) {
    Hold hold = new Hold(upload);
    hold.schedule();
    return hold;
  }

  /// Holds them until the body has ended. Does not block.
  public Body during(String upload, Body body) {
    if (body.length() == 0) {
      return body;
    }
    Hold hold = hold(upload);
    return Bodies.pulling(
        body.length(),
        () ->
            body.next()
                .whenComplete(
                    (chunk, problem) -> {
                      hold.idleRenewals.set(0);
                      if (problem != null || chunk.size() == 0) {
                        hold.close();
                      }
                    }),
        body::trailers,
        () -> {
          hold.close();
          body.close();
        });
  }

  /// Asks whether a request holds the parts. Blocks.
  public State state(String upload) {
    Placement placement = cluster.place(LedgerMark.ledgerOf(upload), policy());
    Map<String, Standing> free = new ConcurrentHashMap<>();
    CompletableFuture<State> state = new CompletableFuture<>();
    AtomicInteger awaited = new AtomicInteger(placement.members().size());
    ask(
        upload,
        placement,
        FragmentRequests::isHeld,
        (node, heard) -> {
          switch (heard.getOr(BackendHeaders.HELD, "")) {
            case "true" -> state.complete(State.HELD);
            case "false" -> free.put(node.key(), Standing.VOTER);
            default -> {}
          }
          if (awaited.decrementAndGet() == 0) {
            state.complete(State.UNKNOWN);
          }
        });
    Future<?> timeout = delays.after(PATIENCE.toNanos(), () -> state.complete(State.UNKNOWN));
    State heard = state.join();
    timeout.cancel(false);
    return heard != State.HELD && placement.electorate().isHeard(free) ? State.FREE : heard;
  }

  /// A manifest of an older release names no policy, so all holds go by the same ring.
  private int policy() {
    return Collections.min(cluster.policies());
  }

  private void ask(
      String upload,
      Placement placement,
      BiFunction<FragmentRequests, BodyName, Request> question,
      BiConsumer<BackendNode, Headers> heard) {
    FragmentDevices devices = cluster.records(LedgerMark.ledgerOf(upload), policy(), "txhold");
    BodyName name = new BodyName(placement.hash(), ALL_PARTS);
    for (BackendNode node : placement.members()) {
      devices.ask(node, to -> question.apply(to, name), headers -> heard.accept(node, headers));
    }
  }

  /// The hold of one request.
  public final class Hold implements AutoCloseable {
    private final String upload;
    private final AtomicLong idleRenewals = new AtomicLong();
    private @Nullable Future<?> next;
    private boolean isClosed;

    private Hold(String upload) {
      this.upload = upload;
    }

    private synchronized void schedule() {
      if (!isClosed) {
        next = delays.after(renewal.toNanos(), this::renew);
      }
    }

    private void renew() {
      if (renewal.multipliedBy(idleRenewals.getAndIncrement()).compareTo(FORGOTTEN) < 0) {
        schedule();
        Placement placement = cluster.place(LedgerMark.ledgerOf(upload), policy());
        ask(upload, placement, FragmentRequests::hold, (node, heard) -> {});
      }
    }

    @Override
    public synchronized void close() {
      isClosed = true;
      if (next != null) {
        next.cancel(false);
      }
    }
  }
}
