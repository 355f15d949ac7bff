package org.martlet.background.event;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.background.DeviceService;
import org.martlet.background.LocalDevice;
import org.martlet.background.backend.DeviceQueue;
import org.martlet.background.backend.Workers;
import org.martlet.common.event.EventReceiver;
import org.martlet.common.event.Webhook;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.runtime.WitnessedClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the events on this node's devices to one receiver.
///
/// Each pass reads the new events. From time to time, a pass begins at the oldest one, to send
/// those that were left. An event is forgotten only when the receiver has confirmed it, so it may
/// come again after a crash. An event that waits too long, or behind too many others, is dropped
/// and counted.
///
/// - Threads: passes one at a time; they block.
public final class EventSender extends DeviceService<EventSource> {
  private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration LEFTOVERS = Duration.ofSeconds(10);

  private static final int PAGE = 500;

  private final EventReceiver receiver;
  private final Webhook webhook;
  private final Turns turns;
  private final SealedEtags etags;
  private final Workers workers;
  private final ReceiverHealth health;
  private final Map<String, Backlog> backlogs = new ConcurrentHashMap<>();
  private final AtomicLong failures = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();

  EventSender(
      EventReceiver receiver,
      Webhook webhook,
      Turns turns,
      SealedEtags etags,
      Iterable<LocalDevice<EventSource>> devices,
      InstantSource clock) {
    super(EventReceiver.service(receiver.name()), INTERVAL, devices, clock);
    this.receiver = receiver;
    this.webhook = webhook;
    this.turns = turns;
    this.etags = etags;
    this.workers = new Workers(receiver.concurrency());
    this.health = new ReceiverHealth(receiver.name());
  }

  /// The waiting events of one device.
  private static final class Backlog {
    private long tail;
    private Instant next = Instant.EPOCH;
    private boolean full;
    private volatile int waiting;
    private volatile Instant oldest = Instant.MAX;
  }

  @Override
  public Optional<String> whyNoPause() {
    return Optional.of("events that wait too long are dropped");
  }

  @Override
  protected void forget(String device) {
    backlogs.remove(device);
  }

  @Override
  protected void pass(LocalDevice<EventSource> device) throws ReplicaFault {
    Backlog backlog = backlogs.computeIfAbsent(device.name(), name -> new Backlog());
    Instant began = clock().instant();
    boolean whole = !health.isPaused(began) && !WitnessedClock.isToCome(backlog.next, began);
    Left left = whole ? new Left() : new Left(backlog.waiting, backlog.oldest);
    long after = whole ? 0 : backlog.tail;
    tellProblem();
    progress().left(backlog.waiting);
    long seen = 0;
    DeviceQueue.Page<QueuedEvent> page;
    do {
      page = device.source().waiting(after, PAGE);
      seen += page.entries().size();
      work(device, backlog, page.entries(), left);
      after = page.last();
    } while (!page.isLast());
    progress().left(left.count - backlog.waiting);
    backlog.tail = after;
    backlog.waiting = left.count;
    backlog.oldest = left.oldest;
    backlog.full &= left.count >= receiver.queue();
    if (whole) {
      backlog.next = clock().instant().plus(pause(seen));
    }
  }

  /// How long to wait before the old events are read again. The longer the queue of all receivers
  /// is, the more rarely it is read completely: 1,000 events a second on average.
  private static Duration pause(long seen) {
    return Duration.ofMillis(Math.max(LEFTOVERS.toMillis(), seen));
  }

  /// Counts the events that stay on a device.
  private static final class Left {
    private int count;
    private Instant oldest;

    Left() {
      this(0, Instant.MAX);
    }

    Left(int count, Instant oldest) {
      this.count = count;
      this.oldest = oldest;
    }

    void add(QueuedEvent event) {
      Instant at = event.time();
      oldest = at.isBefore(oldest) ? at : oldest;
      count++;
    }
  }

  private void work(
      LocalDevice<EventSource> device, Backlog backlog, List<QueuedEvent> events, Left left)
      throws ReplicaFault {
    List<QueuedEvent> own =
        events.stream().filter(event -> event.receiver().equals(receiver.name())).toList();
    if (own.isEmpty()) {
      return;
    }
    Collection<String> done = new ConcurrentLinkedQueue<>();
    List<QueuedEvent> kept = new ArrayList<>();
    if (health.isPaused(clock().instant())) {
      kept.addAll(own);
    } else {
      List<Turns.Turn> decided = turns.of(device, own);
      List<QueuedEvent> ready = new ArrayList<>();
      for (int i = 0; i < own.size(); i++) {
        switch (decided.get(i)) {
          case SEND -> ready.add(own.get(i));
          case LEAVE -> kept.add(own.get(i));
          case FORGET -> done.add(own.get(i).id());
        }
      }
      Collection<QueuedEvent> unsent = new ConcurrentLinkedQueue<>();
      workers.each(
          ready,
          event -> {
            if (send(event)) {
              done.add(event.id());
            } else {
              unsent.add(event);
            }
          });
      kept.addAll(unsent);
    }
    kept.stream().filter(event -> isGivenUp(event, backlog, left)).forEach(e -> done.add(e.id()));
    if (!done.isEmpty()) {
      device.source().take(List.copyOf(done));
    }
  }

  /// Decides whether to drop an event, because it is too old or too many wait.
  private boolean isGivenUp(QueuedEvent event, Backlog backlog, Left left) {
    boolean tooOld = event.time().isBefore(WitnessedClock.proven(clock()).minus(receiver.keep()));
    boolean tooMany = left.count >= receiver.queue();
    if (!tooOld && !tooMany) {
      left.add(event);
      return false;
    }
    if (!backlog.full) {
      LOG.error(
          "dropping events for the receiver {}: {}",
          receiver.name(),
          tooMany ? "too many are waiting" : "they have waited too long");
      backlog.full = true;
    }
    dropped.incrementAndGet();
    return true;
  }

  private boolean send(QueuedEvent event) {
    if (health.isPaused(clock().instant())) {
      return false;
    }
    try {
      webhook.send(EventMessage.of(event, receiver.format(), etags));
      health.worked();
      progress().done();
      return true;
    } catch (Webhook.Refusal e) {
      failures.incrementAndGet();
      String text = String.valueOf(e.getMessage());
      if (e.isOfMessage()) {
        LOG.debug("{} does not accept the event of {}: {}", receiver.name(), event.path(), text);
      } else {
        health.failed(clock().instant(), text);
      }
      return false;
    }
  }

  /// If a receiver is down, every pass counts as an error, even if it does not contact the
  /// receiver.
  private void tellProblem() {
    health
        .problem()
        .ifPresent(
            text ->
                progress()
                    .failed(
                        receiver.name(), new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, text)));
  }

  String receiver() {
    return receiver.name();
  }

  /// The number of waiting events on this node's devices.
  long waiting() {
    return backlogs.values().stream().mapToLong(backlog -> backlog.waiting).sum();
  }

  /// How long the oldest one has waited.
  Duration age() {
    Instant now = clock().instant();
    Instant oldest =
        backlogs.values().stream()
            .map(backlog -> backlog.oldest)
            .min(Instant::compareTo)
            .orElse(now);
    return oldest.isBefore(now) ? Duration.between(oldest, now) : Duration.ZERO;
  }

  /// The number of failed attempts.
  long failures() {
    return failures.get();
  }

  /// The number of dropped events.
  long dropped() {
    return dropped.get();
  }
}
