package org.martlet.control.audit;

import com.google.common.util.concurrent.Uninterruptibles;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings lines to one sink, the kinds in turn, and tries again while it fails.
///
/// - Threads: any add, and never wait; a platform thread of its own writes.
final class AuditDelivery {
  private static final Logger LOG = LoggerFactory.getLogger(AuditDelivery.class);

  /// Between rounds, so that many lines share a sync or a request. It doubles after each failure.
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private final String name;
  private final AuditSink sink;
  private final Map<Kind, AuditQueue> queues = new EnumMap<>(Kind.class);
  private final CountDownLatch ending = new CountDownLatch(1);
  private final Thread thread;
  private volatile boolean isFailing;
  private volatile boolean isIdle;

  /// @param name of the sink, in metrics and messages
  AuditDelivery(String name, AuditSink sink, Function<Kind, AuditQueue> queue) {
    this.name = name;
    this.sink = sink;
    for (Kind kind : Kind.values()) {
      queues.put(kind, queue.apply(kind));
    }
    this.thread = Thread.ofPlatform().daemon().name("audit-" + name).unstarted(this::run);
  }

  void start(MeterRegistry meters) {
    queues.forEach(
        (kind, queue) ->
            FunctionCounter.builder("martlet.audit.log.lost", queue, AuditQueue::lost)
                .description(
                    "entries of the audit log that did not fit into a queue, or that the receiver rejected")
                .tags("sink", name, "kind", kind.text())
                .register(meters));
    Gauge.builder("martlet.audit.log.waiting", this, AuditDelivery::waiting)
        .description("entries of the audit log that wait for the files or the receiver")
        .tag("sink", name)
        .register(meters);
    Gauge.builder("martlet.audit.log.failing", this, delivery -> delivery.isFailing ? 1 : 0)
        .description("1 if the last attempt to write or send entries of the audit log failed")
        .tag("sink", name)
        .register(meters);
    thread.start();
  }

  void add(Kind kind, byte[] line) {
    Objects.requireNonNull(queues.get(kind)).add(line);
    if (isIdle) {
      LockSupport.unpark(thread);
    }
  }

  private int waiting() {
    return queues.values().stream().mapToInt(AuditQueue::waiting).sum();
  }

  private void run() {
    Duration pause = BACKOFF.first();
    do {
      awaitLines();
      round();
      pause = isFailing ? BACKOFF.longer(pause) : BACKOFF.first();
    } while (!Uninterruptibles.awaitUninterruptibly(ending, isBehind() ? Duration.ZERO : pause));
    do {
      round();
    } while (!isFailing && waiting() > 0);
  }

  private boolean isBehind() {
    return !isFailing && queues.values().stream().anyMatch(AuditQueue::hasFullBatch);
  }

  private void awaitLines() {
    isIdle = true;
    while (waiting() == 0 && ending.getCount() > 0) {
      LockSupport.park();
    }
    isIdle = false;
  }

  private void round() {
    List<Exception> faults = new ArrayList<>();
    queues.forEach((kind, queue) -> deliver(kind, queue).ifPresent(faults::add));
    if (!faults.isEmpty() && !isFailing) {
      LOG.error(
          "the audit log does not reach its {}, and keeps trying: {}",
          name,
          Failures.inWords(faults.getFirst()));
    } else if (faults.isEmpty() && isFailing) {
      LOG.info("the audit log reaches its {} again", name);
    }
    isFailing = !faults.isEmpty();
  }

  private Optional<Exception> deliver(Kind kind, AuditQueue queue) {
    byte[] lines = queue.offer();
    try {
      if (lines.length > 0) {
        sink.write(kind, lines);
        queue.remove(true);
      }
      return Optional.empty();
    } catch (AuditSink.Rejected e) {
      queue.remove(false);
      return Optional.of(e);
    } catch (IOException | RuntimeException e) {
      return Optional.of(e);
    }
  }

  /// Begins a last attempt with all that waits.
  void end() {
    ending.countDown();
    LockSupport.unpark(thread);
  }

  void awaitEnd(Duration patience) {
    Uninterruptibles.joinUninterruptibly(thread, patience);
    if (waiting() > 0) {
      LOG.error(
          "the process stops, and {} entries of the audit log have not reached its {}",
          waiting(),
          name);
    }
  }
}
