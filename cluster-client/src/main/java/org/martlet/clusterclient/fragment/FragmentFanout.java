package org.martlet.clusterclient.fragment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.FragmentDevices.Health;
import org.martlet.clusterclient.backend.ReplicaBody;
import org.martlet.clusterclient.backend.UploadFanout.UploadLimits;
import org.martlet.clusterclient.backend.WaitClock;
import org.martlet.clusterclient.fragment.FragmentQuorum.Holder;
import org.martlet.clusterclient.fragment.UploadPlan.State;
import org.martlet.clusterclient.fragment.UploadPlan.Verdict;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;

/// Sends the fragments of one body to their devices at once, and keeps them in step. It can do that
/// in several *passes* over the body: what earlier ones have stored counts in the later ones.
///
/// - Threads: one, which is blocked.
final class FragmentFanout {
  /// The patience with a device that is known to be late, and the step of all waits.
  private static final long MOMENT = Duration.ofMillis(100).toNanos();

  /// Even a needed device is given up after this many times [UploadLimits#stall].
  private static final int STUCK = 3;

  /// Makes the request for one fragment.
  interface Put {
    Request of(FragmentRequests device, int slot, Body bytes);
  }

  private final FragmentDevices devices;
  private final FragmentQuorum quorum;
  private final UploadLimits limits;
  private final Put put;
  private final WaitClock clock;
  private final long stall;
  private final List<FragmentSink> sinks = new ArrayList<>();
  private boolean hadFullDevice;
  private final Semaphore wake = new Semaphore(0);
  private final AtomicBoolean hasNews = new AtomicBoolean();
  private long openedAt;

  FragmentFanout(FragmentDevices devices, FragmentQuorum quorum, UploadLimits limits, Put put) {
    this.devices = devices;
    this.quorum = quorum;
    this.limits = limits;
    this.put = put;
    this.clock = devices.clock();
    this.stall = limits.stall().toNanos();
  }

  /// Begins the first pass. It gives up soon, because the body can still be stored otherwise.
  ///
  /// @param next the device to ask next, if any is needed and left
  /// @return false if too few devices consent
  boolean open(List<Holder> first, Function<UploadPlan, Optional<Holder>> next)
      throws InterruptedException {
    return open(
        first,
        next,
        (plan, waited) ->
            plan.begins(waited < MOMENT || (waited < stall && planWithoutAbsent().isPossible())));
  }

  /// Begins a further pass, in which devices that have failed get another chance. Nothing else can
  /// store the body now, so it waits for every device that may still consent.
  boolean reopen(List<Holder> first, Function<UploadPlan, Optional<Holder>> next)
      throws InterruptedException {
    giveUp(state -> true);
    hadFullDevice = metFullDevice();
    sinks.removeIf(sink -> sink.state() != State.STORED);
    return open(first, next, (plan, waited) -> plan.resumes(waited < STUCK * stall));
  }

  /// @param judge gets the nanoseconds since the pass began
  private boolean open(
      List<Holder> first,
      Function<UploadPlan, Optional<Holder>> next,
      BiFunction<UploadPlan, Long, Verdict> judge)
      throws InterruptedException {
    openedAt = clock.nanos();
    first.stream().filter(holder -> devices.hasRoom(holder.node())).forEach(this::ask);
    while (true) {
      long now = clock.nanos();
      for (FragmentSink sink : sinks) {
        if (sink.becomesOverdue(now)) {
          devices.overdue(sink.node(), sink.ended());
        }
      }
      UploadPlan plan = plan();
      Optional<Holder> further = next.apply(plan);
      if (further.isPresent()) {
        ask(further.get());
        continue;
      }
      Verdict verdict = judge.apply(plan, now - openedAt);
      if (verdict != Verdict.WAIT) {
        return verdict == Verdict.YES;
      }
      sleep(MOMENT);
    }
  }

  private UploadPlan planWithoutAbsent() {
    return plan(sink -> !isAway(sink.node()));
  }

  private void ask(Holder holder) {
    BackendNode node = holder.node();
    long patience =
        switch (devices.health(node)) {
          case FINE -> devices.config().postQuorumTimeout().toNanos();
          case LATE -> MOMENT;
          case AWAY -> 0;
        };
    long allowance = isAway(node) ? 0 : devices.distances().allowance(node);
    ReplicaBody queue = new ReplicaBody(limits.queue(), wake::release);
    HttpClient.Upload call = devices.open(node, to -> put.of(to, holder.slot(), queue));
    FragmentSink sink = new FragmentSink(holder, queue, call, clock.nanos() + patience + allowance);
    sinks.add(sink);
    sink.listen(
        () -> {
          hasNews.set(true);
          wake.release();
        });
  }

  /// Queues a stripe.
  ///
  /// @param units gives the unit of a slot, with its ownership
  void put(IntFunction<Chunk> units) {
    sinks.forEach(sink -> sink.queue().put(units.apply(sink.holder().slot())));
  }

  /// Waits until there is room for the next stripe.
  ///
  /// @return false if it is of no use to go on
  boolean awaitRoom() throws InterruptedException {
    long since = clock.nanos();
    long judged = since;
    while (!hasNews.getAndSet(false) || plan().isWorthwhile()) {
      if (sinks.stream().allMatch(sink -> sink.queue().hasRoom())) {
        return true;
      }
      sleep(MOMENT);
      long now = clock.nanos();
      if (now - judged >= MOMENT) {
        dropSlow(now - since, now - judged);
        judged = now;
      }
    }
    return false;
  }

  /// The slowest device sets the pace. If the others are enough, it is given up when it stands
  /// still, or when its long pauses make up most of the upload's time.
  private void dropSlow(long waited, long sinceLastLook) {
    List<FragmentSink> standing = sinks.stream().filter(sink -> !sink.queue().hasRoom()).toList();
    boolean areSpare = plan(sink -> !standing.contains(sink)).begins(false) == Verdict.YES;
    long tooMuch = Math.max(stall, (clock.nanos() - openedAt) / 2);
    for (FragmentSink sink : standing) {
      boolean goes =
          areSpare
              ? sink.addLag(sinceLastLook) >= tooMuch || waited >= stall || isAway(sink.node())
              : waited >= STUCK * stall;
      if (goes) {
        devices.failed(sink.node(), new HttpFault(HttpFault.Kind.TIMEOUT, "it accepts no data"));
        sink.giveUp();
        hasNews.set(true);
      }
    }
  }

  /// Lets the devices commit, and waits until the body is durable or none of them is left. The
  /// transport's timeouts end that wait.
  ///
  /// @param counts the devices whose fragments count towards k
  /// @return whether it is durable
  boolean end(Headers trailers, Predicate<BackendNode> counts) throws InterruptedException {
    sinks.forEach(sink -> sink.queue().end(trailers.copy()));
    while (true) {
      UploadPlan plan = plan();
      if (plan.isDurable() && plan.only(counts).isReadable()) {
        return true;
      }
      if (!plan.mayGrow()) {
        return false;
      }
      sleep(stall);
    }
  }

  /// Waits for the devices that are still at work, unless they are known to be late.
  ///
  /// @param until by the clock of the devices
  /// @return completes when the last of all has ended
  CompletableFuture<?> awaitRest(long until) throws InterruptedException {
    for (FragmentSink sink : sinks) {
      if (sink.state() == State.RECEIVING
          && devices.health(sink.node()) == Health.FINE
          && !clock.await(sink.ended(), Duration.ofNanos(until - clock.nanos()))) {
        devices.overdue(sink.node(), sink.ended());
      }
    }
    return CompletableFuture.allOf(
        sinks.stream().map(FragmentSink::ended).toArray(CompletableFuture<?>[]::new));
  }

  /// Ends the requests that are in these states.
  void giveUp(Predicate<State> which) {
    sinks.stream().filter(sink -> which.test(sink.state())).forEach(FragmentSink::giveUp);
  }

  boolean isAway(BackendNode node) {
    return devices.health(node) == Health.AWAY;
  }

  UploadPlan plan() {
    return plan(sink -> true);
  }

  private UploadPlan plan(Predicate<FragmentSink> counts) {
    return new UploadPlan(quorum, sinks.stream().filter(counts).map(FragmentSink::device).toList());
  }

  private void sleep(long nanos) throws InterruptedException {
    if (wake.drainPermits() == 0) {
      clock.sleep(wake, nanos);
    }
  }

  /// Whether a device has refused a fragment for lack of space.
  boolean metFullDevice() {
    return hadFullDevice || sinks.stream().anyMatch(FragmentSink::isFull);
  }
}
