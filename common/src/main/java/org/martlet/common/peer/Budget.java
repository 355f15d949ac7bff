package org.martlet.common.peer;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.Sleeper;

/// Limits the background work of one node to a number of bytes and requests per second, and to
/// nothing while it is paused.
///
/// While clients need the processors, only a share of both is available; without a limit, that
/// share of what was last taken in an unhindered second.
///
/// A caller that takes more than is left makes a debt, and the next one waits until that is paid;
/// so the average rate is always kept. A burst is at most what the rate allows in a tenth of a
/// second, plus one item, plus the answers that arrive meanwhile ([#owe]). Callers are served in
/// the order in which they came.
///
/// - Threads: any; [#take] blocks.
public final class Budget {
  /// Bytes per second that even a small machine manages.
  public static final ByteSize USUAL_RATE = ByteSize.ofMiB(32);

  private static final long USUAL_REQUESTS = 500;
  private static final Duration CHECK = Duration.ofMillis(200);

  /// The reason why somebody waits.
  public enum Waiting {
    NOT,
    PAUSED,
    FOR_BYTES,
    FOR_REQUESTS,
    FOR_CLIENTS
  }

  private final Bucket bytes;
  private final Bucket requests;
  private final DoubleSupplier share;
  private volatile double lastShare = 1;
  private final InstantSource clock;
  private final Sleeper sleeper;
  private final boolean waits;
  private volatile boolean paused;
  private volatile boolean stopped;
  private volatile Waiting waiting = Waiting.NOT;

  /// @param bytesPerSecond 0 for any number
  /// @param requestsPerSecond 0 for any number
  /// @param share of both that may be used now: over 0, at most 1
  public Budget(
      long bytesPerSecond,
      long requestsPerSecond,
      DoubleSupplier share,
      InstantSource clock,
      Sleeper sleeper) {
    this.bytes = new Bucket(bytesPerSecond, USUAL_RATE.bytes(), clock.instant());
    this.requests = new Bucket(requestsPerSecond, USUAL_REQUESTS, clock.instant());
    this.share = share;
    this.clock = clock;
    this.sleeper = sleeper;
    this.waits = true;
  }

  private Budget(Budget creditor) {
    this.bytes = creditor.bytes;
    this.requests = creditor.requests;
    this.share = creditor.share;
    this.clock = creditor.clock;
    this.sleeper = creditor.sleeper;
    this.waits = false;
  }

  /// For a last step that has a deadline. It never waits: the next callers of this budget do.
  public Budget onCredit() {
    return new Budget(this);
  }

  /// A budget that never makes anybody wait.
  public static Budget unlimited() {
    return new Budget(0, 0, () -> 1, InstantSource.system(), Thread::sleep);
  }

  /// Waits until one request may be sent.
  ///
  /// @throws ReplicaFault of kind STOPPED
  public void takeRequest() throws ReplicaFault {
    take(requests, 1, Waiting.FOR_REQUESTS);
  }

  /// Waits until bytes may be sent, or until bytes that have arrived are paid for.
  ///
  /// @throws ReplicaFault of kind STOPPED
  public void takeBytes(long count) throws ReplicaFault {
    if (count > 0) {
      take(bytes, count, Waiting.FOR_BYTES);
    }
  }

  /// Waits for requests and bytes, for callers that stop by interruption.
  ///
  /// @throws InterruptedException also after [#stop]
  public void pay(int requestCount, long byteCount) throws InterruptedException {
    try {
      if (requestCount > 0) {
        take(requests, requestCount, Waiting.FOR_REQUESTS);
      }
      takeBytes(byteCount);
    } catch (ReplicaFault e) {
      throw new InterruptedException(e.getMessage());
    }
  }

  /// Counts bytes that have arrived, without waiting. The next caller waits for them.
  public void owe(long count) {
    bytes.owe(count);
  }

  /// Changes the rates, also for callers that already wait.
  ///
  /// @param bytesPerSecond 0 for any number
  /// @param requestsPerSecond 0 for any number
  public void set(long bytesPerSecond, long requestsPerSecond) {
    bytes.set(bytesPerSecond);
    requests.set(requestsPerSecond);
  }

  public long bytesPerSecond() {
    return bytes.rate();
  }

  public long requestsPerSecond() {
    return requests.rate();
  }

  public void pause() {
    paused = true;
  }

  public void resume() {
    paused = false;
  }

  public boolean isPaused() {
    return paused;
  }

  /// Ends all waiting, now and later, with a fault.
  public void stop() {
    stopped = true;
  }

  public boolean isStopped() {
    return stopped;
  }

  /// The share that was available to the last caller: over 0, at most 1. Reading it changes
  /// nothing.
  public double lastShare() {
    return lastShare;
  }

  /// The reason why somebody waits now.
  public Waiting waiting() {
    return paused ? Waiting.PAUSED : waiting;
  }

  private void take(Bucket bucket, long amount, Waiting reason) throws ReplicaFault {
    if (!waits) {
      bucket.owe(amount);
      return;
    }
    try {
      bucket.turn.lockInterruptibly();
    } catch (InterruptedException e) {
      throw ReplicaFault.stopped(e);
    }
    try {
      takeInTurn(bucket, amount, reason);
    } finally {
      bucket.turn.unlock();
    }
  }

  private void takeInTurn(Bucket bucket, long amount, Waiting reason) throws ReplicaFault {
    while (true) {
      if (stopped) {
        throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "the replicator is stopping");
      }
      double now = share.getAsDouble();
      lastShare = now;
      Duration wait = paused ? CHECK : bucket.take(amount, now, clock.instant());
      if (wait.isZero()) {
        return;
      }
      waiting = now < 1 ? Waiting.FOR_CLIENTS : reason;
      sleep(wait.compareTo(CHECK) < 0 ? wait : CHECK);
      waiting = Waiting.NOT;
    }
  }

  private void sleep(Duration duration) throws ReplicaFault {
    try {
      sleeper.sleep(duration);
    } catch (InterruptedException e) {
      throw ReplicaFault.stopped(e);
    }
  }

  /// Tokens that arrive at a rate.
  private static final class Bucket {
    private static final double NANOS = 1e9;
    private static final double BURST_SECONDS = 0.1;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final double usual;
    private double perSecond;
    private double tokens;
    private Instant filled;

    /// Without a limit: the rate that was last reached with the whole share, or the usual one.
    private double unhindered;

    private double counted;
    private Instant countedSince;

    Bucket(long perSecond, long usual, Instant now) {
      this.usual = usual;
      this.unhindered = usual;
      this.countedSince = now;
      this.perSecond = checked(perSecond);
      this.tokens = most(this.perSecond);
      this.filled = now;
    }

    private static long checked(long perSecond) {
      if (perSecond < 0) {
        throw new IllegalArgumentException("a rate is negative: " + perSecond);
      }
      return perSecond;
    }

    synchronized long rate() {
      return (long) perSecond;
    }

    /// Debts remain.
    synchronized void set(long rate) {
      perSecond = checked(rate);
      tokens = perSecond == 0 ? most(0) : Math.min(tokens, most(perSecond));
    }

    private static double most(double rate) {
      return Math.max(1, rate * BURST_SECONDS);
    }

    /// Takes tokens if there is no debt; otherwise returns how long to wait before the next try.
    synchronized Duration take(long amount, double share, Instant now) {
      if (perSecond == 0 && share == 1) {
        count(amount, now);
        return Duration.ZERO;
      }
      counted = 0;
      countedSince = now;
      double rate = (perSecond == 0 ? unhindered : perSecond) * share;
      fill(rate, now);
      if (tokens > 0) {
        tokens -= amount;
        return Duration.ZERO;
      }
      return Duration.ofNanos(1 + (long) ((1 - tokens) / rate * NANOS));
    }

    /// Measures the unhindered rate, and forgives all debts.
    private void count(long amount, Instant now) {
      tokens = most(0);
      counted += amount;
      double seconds = Duration.between(countedSince, now).toNanos() / NANOS;
      if (seconds >= 1 || seconds < 0) {
        unhindered = Math.max(usual, counted / seconds);
        counted = 0;
        countedSince = now;
      }
    }

    synchronized void owe(long amount) {
      counted += amount;
      tokens = Math.max(tokens - amount, perSecond == 0 ? -unhindered : -Double.MAX_VALUE);
    }

    /// Adds the tokens of the time that has passed. A clock that goes back adds nothing; one that
    /// leaps forward adds one second's worth.
    private void fill(double rate, Instant now) {
      double seconds = Duration.between(filled, now).toNanos() / NANOS;
      filled = now;
      tokens = Math.min(most(rate), tokens + rate * Math.clamp(seconds, 0, 1));
    }
  }
}
