package org.martlet.clusterclient.fragment;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.FragmentDevices.Health;
import org.martlet.clusterclient.backend.Listening;
import org.martlet.clusterclient.backend.ReplicaBody;
import org.martlet.clusterclient.backend.UploadFanout.UploadLimits;
import org.martlet.clusterclient.backend.WaitClock;
import org.martlet.clusterclient.fragment.FragmentCounts.Event;
import org.martlet.clusterclient.fragment.UploadPlan.State;
import org.martlet.clusterclient.fragment.UploadPlan.Verdict;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.CodedBody;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.FragmentRequests;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;

/// Encodes one body while it arrives, and sends each fragment to its device.
///
/// Call [#open], [#write] each piece, [#finish], store the record, and call [#committed]. Always
/// [#close] it: no device keeps anything of an upload that was not finished.
///
/// - Bound: [#memory].
/// - Threads: one, which is blocked.
public final class FragmentUpload implements AutoCloseable {
  /// The patience with a device that is known to be late, and the step of all waits.
  private static final long MOMENT = Duration.ofMillis(100).toNanos();

  /// Even a needed device is given up after this many times [UploadLimits#stall].
  private static final int STUCK = 3;

  private final FragmentWriter writer;
  private final FragmentWriter.NewBody body;
  private final Scheme scheme;
  private final FragmentDevices devices;
  private final List<BackendNode> primaries;
  private final WaitClock clock;
  private final BodyId id;
  private final FragmentQuorum quorum;
  private final StripeEncoder encoder;
  private final List<FragmentSink> sinks = new ArrayList<>();
  private final Semaphore wake = new Semaphore(0);
  private final AtomicBoolean hasNews = new AtomicBoolean();
  private long stall;
  private long openedAt;

  /// Until when to wait for the devices that were not needed.
  private long graceEnd;
  private boolean isDurable;

  FragmentUpload(
      FragmentWriter writer,
      FragmentWriter.NewBody body,
      Scheme scheme,
      FragmentDevices devices,
      List<BackendNode> primaries) {
    this.writer = writer;
    this.body = body;
    this.scheme = scheme;
    this.devices = devices;
    this.primaries = primaries;
    this.clock = devices.clock();
    this.id = BodyId.create(writer.clock().instant(), writer.random());
    this.quorum = new FragmentQuorum(scheme, devices.hasTwoMachines());
    this.encoder = new StripeEncoder(scheme, writer.tools());
  }

  /// The most bytes that it holds with this [UploadLimits#queue].
  public long memory(long queue) {
    long ofFragment = body.length() < 0 ? queue : Math.min(queue, fragmentLength());
    return Math.ceilDiv(ofFragment, Scheme.UNIT) * StripeEncoder.bufferSize(scheme);
  }

  private long fragmentLength() {
    return body.length() < 0 ? -1 : new Stripes(scheme, body.length()).fragmentLength();
  }

  /// Asks the primaries for their consent, and handoffs in place of those that do not give it.
  ///
  /// @return false if too few devices consent
  public boolean open(UploadLimits limits) throws InterruptedException {
    stall = limits.stall().toNanos();
    openedAt = clock.nanos();
    for (int slot = 0; slot < scheme.fragments(); slot++) {
      ask(slot, primaries.get(slot), limits);
    }
    while (true) {
      long now = clock.nanos();
      for (FragmentSink sink : sinks) {
        if (sink.becomesOverdue(now)) {
          devices.overdue(sink.node(), sink.ended());
        }
      }
      UploadPlan plan = plan(sink -> true);
      if (askHandoff(plan, limits)) {
        continue;
      }
      boolean hasTime =
          now - openedAt < MOMENT
              || (now - openedAt < stall && plan(sink -> !isAway(sink.node())).isPossible());
      Verdict verdict = plan.begins(hasTime);
      if (verdict != Verdict.WAIT) {
        return verdict == Verdict.YES;
      }
      sleep(MOMENT);
    }
  }

  /// Prefers the machine with the fewest fragments.
  ///
  /// @return whether one was needed and left
  private boolean askHandoff(UploadPlan plan, UploadLimits limits) {
    List<Integer> vacant = plan.vacant();
    if (vacant.isEmpty()) {
      return false;
    }
    Optional<BackendNode> best =
        devices.handoffs().stream()
            .filter(this::mayAsk)
            .min(
                Comparator.comparing(this::isAway)
                    .thenComparingLong(node -> plan.load(node.device().ip())));
    best.ifPresent(node -> ask(vacant.getFirst(), node, limits));
    return best.isPresent();
  }

  private boolean mayAsk(BackendNode node) {
    return devices.hasRoom(node)
        && sinks.stream().noneMatch(sink -> sink.node().device().id().equals(node.device().id()));
  }

  private void ask(int slot, BackendNode node, UploadLimits limits) {
    if (!mayAsk(node)) {
      return;
    }
    long patience =
        switch (devices.health(node)) {
          case FINE -> devices.config().postQuorumTimeout().toNanos();
          case LATE -> MOMENT;
          case AWAY -> 0;
        };
    ReplicaBody queue = new ReplicaBody(limits.queue(), wake::release);
    HttpClient.Upload call =
        devices.open(
            node, to -> to.putStreamed(body.owner(), id, index(slot), fragmentLength(), queue));
    FragmentSink sink = new FragmentSink(slot, node, queue, call, clock.nanos() + patience);
    sinks.add(sink);
    sink.listen(
        () -> {
          hasNews.set(true);
          wake.release();
        });
  }

  /// Takes the ownership of a piece, and waits until there is room for the next one.
  ///
  /// @return false if too few devices are left
  public boolean write(Chunk chunk) throws InterruptedException {
    try {
      for (ByteBuffer bytes = chunk.bytes(); bytes.hasRemaining(); ) {
        if (encoder.fill(bytes)) {
          flush();
          if (!awaitRoom()) {
            writer.tools().counts().add(Event.WRITE_FAILED);
            return false;
          }
        }
      }
      return true;
    } finally {
      chunk.release();
    }
  }

  private void flush() {
    encoder.flush(units -> sinks.forEach(sink -> sink.queue().put(units.apply(sink.slot()))));
  }

  private boolean awaitRoom() throws InterruptedException {
    long since = clock.nanos();
    long judged = since;
    while (!hasNews.getAndSet(false) || plan(sink -> true).isPossible()) {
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

  /// Ends the body, and waits until it is durable. The transport's timeouts end that wait.
  ///
  /// @return what the record must say; empty if too few devices have stored their fragments
  public Optional<CodedBody> finish() throws InterruptedException {
    flush();
    Instant commitBy = writer.clock().instant().plus(writer.tools().times().commitWindow());
    CodedBody coded = encoder.describe(id, body, commitBy);
    Headers trailers = FragmentRequests.trailers(coded);
    long endedAt = clock.nanos();
    sinks.forEach(sink -> sink.queue().end(trailers.copy()));
    Verdict verdict;
    while ((verdict = durability()) == Verdict.WAIT) {
      sleep(stall);
    }
    if (verdict == Verdict.NO) {
      writer.tools().counts().add(Event.WRITE_FAILED);
      return Optional.empty();
    }
    isDurable = true;
    long now = clock.nanos();
    graceEnd = now + devices.config().grace(Duration.ofNanos(now - endedAt)).toNanos();
    return Optional.of(coded);
  }

  /// An upload can outlast changes of the ring. Its devices then hand their fragments over, but
  /// until that, k of them must be where reads look.
  private Verdict durability() {
    Verdict verdict = plan(sink -> true).isDurable();
    if (verdict != Verdict.YES || devices.primaries().equals(primaries)) {
      return verdict;
    }
    List<String> searched = devices.all().stream().map(BackendNode::key).toList();
    return plan(sink -> searched.contains(sink.node().key())).isReadable();
  }

  /// Call this when the record is stored. Gives the remaining devices a short time, so that they
  /// keep pace. When they have ended, the repair hears what is missing.
  public void committed() throws InterruptedException {
    for (FragmentSink sink : sinks) {
      if (sink.state() == State.RECEIVING
          && devices.health(sink.node()) == Health.FINE
          && !clock.await(sink.ended(), Duration.ofNanos(graceEnd - clock.nanos()))) {
        devices.overdue(sink.node(), sink.ended());
      }
    }
    Listening.to(
        CompletableFuture.allOf(
            sinks.stream().map(FragmentSink::ended).toArray(CompletableFuture<?>[]::new)),
        (all, problem) -> hint());
  }

  private void hint() {
    List<FragmentSink> stored =
        sinks.stream().filter(sink -> sink.state() == State.STORED).toList();
    List<FragmentName> missed =
        IntStream.range(0, scheme.fragments())
            .filter(
                slot ->
                    stored.stream()
                        .noneMatch(sink -> sink.slot() == slot && !sink.node().handoff()))
            .mapToObj(slot -> new BodyName(devices.hash(), id).fragment(index(slot)))
            .distinct()
            .toList();
    writer.tools().counts().add(missed.isEmpty() ? Event.WRITE_COMPLETE : Event.WRITE_DEGRADED);
    if (!missed.isEmpty()) {
      devices.ask(stored.getFirst().node(), to -> to.missed(missed), heard -> {});
    }
  }

  private int index(int slot) {
    return scheme.isCopies() ? 0 : slot;
  }

  private boolean isAway(BackendNode node) {
    return devices.health(node) == Health.AWAY;
  }

  private UploadPlan plan(Predicate<FragmentSink> counts) {
    return new UploadPlan(quorum, sinks.stream().filter(counts).map(FragmentSink::device).toList());
  }

  private void sleep(long nanos) throws InterruptedException {
    if (wake.drainPermits() == 0) {
      clock.sleep(wake, nanos);
    }
  }

  @Override
  public void close() {
    encoder.close();
    for (FragmentSink sink : sinks) {
      if (!isDurable || sink.state() != State.RECEIVING) {
        sink.giveUp();
      }
    }
  }
}
