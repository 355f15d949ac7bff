package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.martlet.clusterclient.backend.RowCalls.Result;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.protocol.Standing;

/// Sends the rows of one change to the primaries of its container that may lack them, until a
/// majority has them.
///
/// A device that is being filled counts: it keeps what it takes from now on. A device that lacks
/// the container first gets it from one that has the rows.
///
/// - Threads: one, which is blocked.
final class RowRound {
  /// How long the others get before a device is asked that has left many requests unanswered.
  private static final Duration HOLD_BACK = Duration.ofMillis(20);

  /// The same for a former primary. It can hand its listing over only while that does not change.
  private static final Duration SPARE_FORMER = Duration.ofMillis(250);

  private record Reply(BackendNode node, Result result) {}

  private record Running(BackendNode node, CompletableFuture<Result> result) {}

  private final RowCalls calls;
  private final Electorate electorate;
  private final List<BackendNode> members;
  private final Map<String, Standing> counted;
  private final UnansweredRequests abandoned;
  private final WaitClock clock;
  private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
  private final Semaphore arrived = new Semaphore(0);
  private final List<Running> running = new ArrayList<>();
  private final List<BackendNode> lacking = new ArrayList<>();
  private final FullDevices full = new FullDevices();

  /// @param counted the devices that have the rows; this adds to it
  /// @param abandoned the requests that rounds have ended without. They would pile up at a paused
  ///     device
  RowRound(
      RowCalls calls,
      Placement placement,
      Map<String, Standing> counted,
      UnansweredRequests abandoned,
      WaitClock clock) {
    this.calls = calls;
    this.electorate = placement.electorate();
    this.members = placement.members();
    this.counted = counted;
    this.abandoned = abandoned;
    this.clock = clock;
  }

  /// Whether a majority has the rows within this time.
  boolean run(Duration atMost) throws InterruptedException {
    long start = clock.nanos();
    List<BackendNode> heldBack = new ArrayList<>();
    for (BackendNode node : uncounted(true)) {
      if (abandoned.hasRoom(node.device())) {
        follow(node, calls.send(node));
      } else {
        heldBack.add(node);
      }
    }
    try {
      return await(start + HOLD_BACK.toNanos())
          || askToo(heldBack, start + Math.min(SPARE_FORMER.toNanos(), atMost.toNanos() / 2))
          || askToo(uncounted(false), start + atMost.toNanos());
    } finally {
      running.forEach(request -> abandoned.add(request.node.device(), 0, request.result));
    }
  }

  /// Whether full devices alone have kept the rows from a majority.
  boolean lacksSpace() {
    return full.ruleOut(electorate);
  }

  /// @param present whether those of the ring in force, or the former primaries
  private List<BackendNode> uncounted(boolean present) {
    return members.stream()
        .filter(node -> !counted.containsKey(node.key()))
        .filter(node -> electorate.rings().getFirst().contains(node.key()) == present)
        .toList();
  }

  private boolean askToo(List<BackendNode> nodes, long end) throws InterruptedException {
    nodes.forEach(node -> follow(node, calls.send(node)));
    return await(end);
  }

  private void follow(BackendNode node, CompletableFuture<Result> result) {
    running.add(new Running(node, result));
    Listening.to(
        result,
        (value, problem) -> {
          replies.add(new Reply(node, value == null ? Result.FAILED : value));
          arrived.release();
        });
  }

  /// False at the end, or as soon as no request is running.
  private boolean await(long end) throws InterruptedException {
    while (!electorate.isHeard(counted)) {
      Reply reply = replies.poll();
      if (reply != null) {
        takeIn(reply);
        continue;
      }
      introduce();
      long left = end - clock.nanos();
      if (running.isEmpty() || left <= 0) {
        return false;
      }
      clock.sleep(arrived, left);
    }
    return true;
  }

  private void takeIn(Reply reply) {
    running.removeIf(request -> request.node.equals(reply.node));
    String device = reply.node.key();
    switch (reply.result) {
      case STORED -> counted.put(device, Standing.VOTER);
      case STORED_BY_NEWCOMER -> counted.put(device, Standing.NEWCOMER);
      case LEFT -> counted.put(device, Standing.LEFT);
      case NO_CONTAINER -> lacking.add(reply.node);
      case FULL -> full.add(reply.node);
      case FAILED -> {}
    }
  }

  private void introduce() {
    Optional<BackendNode> source =
        members.stream()
            .filter(node -> counted.getOrDefault(node.key(), Standing.LEFT) != Standing.LEFT)
            .findFirst();
    if (source.isPresent()) {
      lacking.forEach(node -> follow(node, calls.sendWithContainer(node, source.get())));
      lacking.clear();
    }
  }
}
