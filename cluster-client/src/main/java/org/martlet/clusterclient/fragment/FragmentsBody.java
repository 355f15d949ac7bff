package org.martlet.clusterclient.fragment;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.SerialEvents;
import org.martlet.clusterclient.fragment.FragmentCounts.Event;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.protocol.BlockSums;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A range of a body that lies in fragments. It asks no device before [#begin] or [#next].
///
/// - A whole body's CRC-32C is checked before its last piece is passed on.
/// - Bound: a stripe, and two chunks for each fragment. While its consumer pauses, it holds neither
///   memory nor connections.
/// - Threads: one consumer; [#close] on any. All state belongs to its events.
public final class FragmentsBody implements Body {
  /// A consumer that takes nothing for so long pauses.
  private static final long PAUSE = Duration.ofSeconds(2).toNanos();

  /// The most stripes of one request: devices send so many without a copy.
  private static final long LONGEST_REACH = BlockSums.MAX_BODY / Scheme.UNIT;

  private static final Logger LOG = LoggerFactory.getLogger(FragmentsBody.class);

  private final BodyRead read;
  private final ByteRange range;
  private final StripeGatherer gatherer;
  private final Hold hold;
  private final ReadMemory memory;
  private final boolean isWhole;

  /// For the farthest of its primaries.
  private final long allowanceNanos;

  private final SerialEvents events = new SerialEvents();
  private final Queue<ReadChunk> ready = new ArrayDeque<>();

  /// Completes the consumer's future. It runs after the events, so that the consumer's next call
  /// finds none running, and gets its chunk at once.
  private final AtomicReference<@Nullable Runnable> delivery = new AtomicReference<>();

  /// The next byte for the consumer.
  private long position;

  /// Of the bytes before it, if the whole body is read.
  private long crc;

  private long reach = LONGEST_REACH;
  private @Nullable ReadPlan plan;
  private @Nullable Demand demand;
  private @Nullable HttpFault fault;
  private ReadMemory.@Nullable Grant grant;
  private boolean hasBegun;
  private boolean hasEnded;
  private boolean isStarved;

  /// When the consumer last asked or got something, or more devices were last asked for it.
  private long since;

  private @Nullable Future<?> alarm;
  private long alarmAt;

  /// @param takes false if the consumer only waits until there is a chunk
  private record Demand(CompletableFuture<Chunk> result, boolean takes, long at) {}

  FragmentsBody(BodyRead read, ByteRange range, ReadMemory memory) {
    this.memory = memory;
    this.read = read;
    this.range = range;
    this.position = range.start();
    this.isWhole = range.length() == read.body().size();
    this.allowanceNanos =
        read.devices().primaries().stream()
            .mapToLong(read.devices().distances()::allowance)
            .max()
            .orElse(0);
    this.hold = new Hold(read);
    this.gatherer = new StripeGatherer(read, this::event);
  }

  /// Blocks until enough devices have answered, and the first bytes are there.
  ///
  /// @return false if there are too few fragments; the body is closed then
  public boolean begin() throws InterruptedException {
    CompletableFuture<Chunk> first = demand(false);
    try {
      while (!first.isDone()) {
        read.devices().clock().await(first, read.devices().config().nodeTimeout());
      }
    } catch (InterruptedException e) {
      close();
      throw e;
    }
    return !first.isCompletedExceptionally();
  }

  @Override
  public long length() {
    return range.length();
  }

  @Override
  public CompletableFuture<Chunk> next() {
    hold.touch();
    return demand(true);
  }

  private CompletableFuture<Chunk> demand(boolean takes) {
    Demand asked = new Demand(new CompletableFuture<>(), takes, read.now());
    event(
        () -> {
          demand = asked;
          since = asked.at;
        });
    return asked.result;
  }

  private void event(Runnable change) {
    events.run(
        () -> {
          try {
            change.run();
            advance();
          } catch (RuntimeException e) {
            LOG.error("the read of {} has failed", read.owner(), e);
            fail(HttpFault.of(e));
          }
          answer();
        });
    Runnable due = delivery.getAndSet(null);
    if (due != null) {
      due.run();
    }
  }

  private void advance() {
    if (demand == null || hasEnded || !ready.isEmpty()) {
      return;
    }
    if (plan == null || plan.isDone()) {
      plan = nextPlan();
    }
    switch (gatherer.gather(plan, ready::add)) {
      case GOT -> {
        plan = plan.next();
        since = read.now();
        if (!hasBegun) {
          hasBegun = true;
          read.hedging().observe(since - demand.at);
        }
        wakeBy(since + PAUSE);
      }
      case WAITING -> {
        long delay = read.hedging().delay().toNanos();
        long now = read.now();
        wakeBy(now + delay - (now - since) % delay);
      }
      case TOO_FEW -> starve(read.now() - demand.at);
    }
  }

  /// Once it has begun, a failure is a broken transfer. So devices that are only busy, or restart,
  /// get some time.
  private void starve(long waited) {
    if (hasBegun && waited < read.devices().config().nodeTimeout().toNanos()) {
      isStarved = true;
      wakeBy(read.now() + PAUSE / 4);
      return;
    }

    LOG.warn(
        "too few fragments of {} answer: body {}, scheme {}",
        read.owner(),
        read.body().id(),
        read.body().scheme());
    fail(new HttpFault(HttpFault.Kind.CLOSED, "too few fragments of the body answer"));
  }

  /// After a pause, requests begin short and grow, so that a slow client wastes few reads.
  private ReadPlan nextPlan() {
    endRequests();
    Stripes stripes = read.body().stripes();
    long end = Math.min(range.end(), stripes.bodyOffset(stripes.stripeAt(position) + reach));
    grant = memory.take(read, position, end);
    reach = Math.min(LONGEST_REACH, 2 * reach);
    return ReadPlan.of(stripes, position, grant.end());
  }

  private void answer() {
    Demand asked = demand;
    if (asked == null || (ready.isEmpty() && !hasEnded)) {
      return;
    }
    demand = null;
    Chunk chunk = asked.takes && !hasEnded ? take() : Chunk.END;
    HttpFault failure = fault;
    delivery.set(
        () -> {
          if (failure != null) {
            asked.result.completeExceptionally(failure);
          }
          if (!asked.result.complete(chunk)) {
            chunk.release();
          }
        });
  }

  private Chunk take() {
    ReadChunk next = ready.remove();
    Chunk chunk = next.chunk();
    position += chunk.size();
    if (isWhole) {
      crc = next.crcAfter(crc);
    }
    if (position == range.end()) {
      if (isWhole && (int) crc != read.body().crc32c()) {
        LOG.error("{} has a wrong CRC-32C: body {}", read.owner(), read.body().id());
        fail(new HttpFault(HttpFault.Kind.PROTOCOL, "the body has a wrong checksum"));
      } else {
        read.tools().counts().add(gatherer.hasDecoded() ? Event.READ_DECODED : Event.READ_DIRECT);
        end(null);
      }
    }
    return chunk;
  }

  /// An alarm that is set for an earlier time stays: most stripes come long before it.
  private void wakeBy(long time) {
    if (alarm == null || time - alarmAt < 0) {
      cancelAlarm();
      alarmAt = time;
      alarm = read.delays().after(time - read.now(), () -> event(this::alarmWentOff));
    }
  }

  private void cancelAlarm() {
    if (alarm != null) {
      alarm.cancel(false);
      alarm = null;
    }
  }

  private void alarmWentOff() {
    cancelAlarm();
    if (plan == null) {
      return;
    }
    if (isStarved) {
      isStarved = false;
      gatherer.searchAgain();
    }
    long waited = read.now() - since;
    if (demand != null) {
      if (isTooLong(waited, gatherer.awaited(plan))) {
        gatherer.losePatience(plan);
        since += waited;
      }
    } else if (waited < PAUSE) {
      wakeBy(since + PAUSE);
    } else {
      reach = 1;
      release();
    }
  }

  /// The budget keeps a cluster that is slow as a whole from getting more work. A long wait needs
  /// none, but must be much longer if more devices are late than parity can replace.
  private boolean isTooLong(long waited, long devices) {
    BackendConfig config = read.devices().config();
    Duration longWait =
        devices > read.body().scheme().parity() ? config.patience() : config.postQuorumTimeout();
    return waited >= read.hedging().delay().toNanos() + allowanceNanos
        && (read.hedging().takeBudget() || waited >= longWait.toNanos());
  }

  private void release() {
    plan = null;
    cancelAlarm();
    ready.forEach(ReadChunk::release);
    ready.clear();
    endRequests();
  }

  private void endRequests() {
    gatherer.release();
    if (grant != null) {
      grant.release().run();
      grant = null;
    }
  }

  private void fail(HttpFault why) {
    read.tools().counts().add(Event.READ_FAILED);
    end(why);
  }

  private void end(@Nullable HttpFault why) {
    if (!hasEnded) {
      hasEnded = true;
      fault = why;
      hold.end();
      release();
    }
  }

  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public void close() {
    event(() -> end(new HttpFault(HttpFault.Kind.ABORTED, "the body was closed")));
  }
}
