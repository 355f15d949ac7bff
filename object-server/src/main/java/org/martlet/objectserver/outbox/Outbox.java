package org.martlet.objectserver.outbox;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Lists;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.HttpClient;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.ownrows.LoggedRow;
import org.martlet.common.ownrows.OwnListings;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.ExponentialBackoff.Pause;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.runtime.Timers;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.store.DueMark;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the listing updates of one object server: those of new changes, and delayed ones
/// ([Backlog]).
///
/// The target in a mark is the number of the object's replica. The update goes to the container's
/// replica with that number modulo the number of replicas, by the ring at the time of sending. If
/// that replica is on the same device, it takes the row directly ([OwnListings]).
///
/// - Threads: any may call [#send]. Its own make batches and handle answers: one for every four
///   processors, and one at a time for a container device.
public final class Outbox implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);
  private static final int UNKNOWN_CONTAINERS = 10_000;

  /// Changes of clients get their turn after so many marks.
  private static final int CLEARED_AT_ONCE = 256;

  /// With fewer replicas, a majority needs all of them.
  private static final int FEWEST_WITH_A_SPARE = 3;

  private static final CompletableFuture<List<String>> NOBODY =
      CompletableFuture.completedFuture(List.of());

  private record InFlight(OutboxDevice device, DueMark mark) {
    static InFlight of(Delivery delivery) {
      return new InFlight(delivery.device(), delivery.mark());
    }
  }

  private record Place(ContainerNode node, ObjectPath container) {}

  /// A device has one sender for [SlowContainers], and one for all others.
  private record Line(ContainerNode node, boolean isSlow) {}

  /// They log exceptions of their tasks, and stop the process if necessary.
  private static final class OutboxThreads extends ScheduledThreadPoolExecutor {
    OutboxThreads(int processors) {
      super(
          Math.clamp(processors / 4, 1, 16),
          Thread.ofPlatform().daemon().name("object-outbox").factory());
    }

    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
      if (task instanceof Future<?> done && done.state() == Future.State.FAILED) {
        LOG.error("a task of the outbox failed", done.exceptionNow());
        FatalErrors.passOn(done.exceptionNow());
      }
    }
  }

  private final OutboxConfig config;
  private final ContainerRing ring;
  private final OwnListings own;
  private final HeldMarks held = new HeldMarks(this::synced);
  private final SlowContainers slow;
  private final ContainerSender.Transport transport;
  private final InstantSource clock;
  private final ScheduledExecutorService threads;
  private final ScheduledExecutorService timeouts = Timers.forTimeouts("outbox-timeouts");
  private final Map<Line, ContainerSender> senders = new ConcurrentHashMap<>();
  private final Map<InFlight, Delivery> inFlight = new ConcurrentHashMap<>();
  private final Cache<Place, Pause> unknown;

  /// Since when no imported row has got through. Their clocks do not tell how long they have
  // waited.
  private final Cache<Feed, Timestamp> stalled =
      CacheBuilder.newBuilder()
          .maximumSize(UNKNOWN_CONTAINERS)
          .expireAfterAccess(Duration.ofHours(1))
          .build();

  private final Map<String, Backlog> backlogs = new ConcurrentSkipListMap<>();
  private final MeterRegistry metrics;
  private final Counter sentRows;
  private final Counter givenUp;
  private final ThrottledLog faults;

  /// @param processors of the machine
  public Outbox(
      OutboxConfig config,
      int processors,
      ContainerRing ring,
      OwnListings own,
      HttpClient client,
      BackendSignature signature,
      InstantSource clock,
      MeterRegistry metrics) {
    this.config = config;
    this.ring = ring;
    this.own = own;
    this.slow = new SlowContainers(clock);
    this.transport = slow.watching(new UpdateTransport(client, signature, config.timeouts()));
    this.clock = clock;
    this.metrics = metrics;
    ScheduledThreadPoolExecutor executor = new OutboxThreads(processors);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    this.threads = executor;
    this.unknown =
        CacheBuilder.newBuilder()
            .maximumSize(UNKNOWN_CONTAINERS)
            .expireAfterWrite(Duration.ofHours(1))
            .build();
    this.sentRows =
        Counter.builder("martlet.object.outbox.sent")
            .description("listing updates that container servers have accepted")
            .register(metrics);
    this.givenUp =
        Counter.builder("martlet.object.outbox.given.up")
            .description(
                "listing updates given up because no container server accepted them within the"
                    + " reclaim age")
            .register(metrics);
    this.faults =
        new ThrottledLog(LOG, "a listing update was not delivered and will be sent again", clock);
    Gauge.builder("martlet.object.outbox.queued", this, Outbox::depth)
        .description("listing updates that wait in memory for their container devices")
        .register(metrics);
    startProbes();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the thread logs a failure
  private void startProbes() {
    long pause = Math.max(1, config.probeInterval().toMillis());
    threads.scheduleWithFixedDelay(
        () -> senders.values().forEach(ContainerSender::probe),
        pause,
        pause,
        TimeUnit.MILLISECONDS);
  }

  /// Starts to send the delayed updates of a device.
  public void attach(OutboxDevice device) {
    Backlog backlog = new Backlog(device, this, config.interval(), threads, clock);
    backlog.register(metrics);
    backlogs.put(device.name(), backlog);
    backlog.start();
  }

  /// Stops sending the delayed updates of a device; they stay marked on it.
  public void detach(String device) {
    Backlog backlog = backlogs.remove(device);
    if (backlog != null) {
      backlog.stop();
    }
  }

  /// Sends the rows of a change that was just committed.
  ///
  /// Completes, always normally, when all targets have answered or are overdue ([Patience]).
  /// Updates that were not delivered, for whatever reason, are sent later. The change is durable,
  /// and nothing that happens here may fail its answer.
  ///
  /// @param record as it is after the change
  /// @param sequence of the change
  /// @param origin the transaction id of the request that made it; empty if it is not known
  /// @return the devices that have the row by then, except newcomers; each as `host:port/device`
  public CompletableFuture<List<String>> send(
      OutboxDevice device, ObjectRecord record, long sequence, DueTargets due, String origin) {
    CompletableFuture<List<String>> all = NOBODY;
    for (long rest = due.mask(); rest != 0; rest &= rest - 1) {
      DueMark mark = new DueMark(record.key(), Long.numberOfTrailingZeros(rest), sequence);
      try {
        all = all.thenCombine(send(delivery(device, mark, record, origin)), Outbox::both);
      } catch (RuntimeException e) {
        faults.add(e);
      }
    }
    return all;
  }

  private static List<String> both(List<String> some, List<String> others) {
    return some.isEmpty() ? others : Stream.concat(some.stream(), others.stream()).toList();
  }

  private CompletableFuture<List<String>> send(Delivery delivery) {
    List<ContainerNode> replicas = ring.replicas(delivery.container());
    ContainerNode node = node(delivery, replicas);
    if (!node.device().equals(delivery.device().name())) {
      return sendAsUpdate(delivery, node, replicas.size());
    }
    LoggedRow row = new LoggedRow(delivery.container(), delivery.row(), delivery.mark().sequence());
    CompletableFuture<Optional<OwnListings.Taken>> stored =
        own.store(node.endpoint(), node.device(), row);
    CompletableFuture<List<String>> taken =
        stored.thenCompose(
            here ->
                here.map(one -> held(delivery, node, one))
                    .orElseGet(() -> sendAsUpdate(delivery, node, replicas.size())));
    if (!stored.isDone()) {
      limitWait(taken, config.answerWait().most().toMillis());
    }
    return taken.exceptionally(
        failure -> {
          faults.add(failure);
          return List.of();
        });
  }

  /// The backlog leaves the row alone, and its mark stays until the listing is synced.
  private CompletableFuture<List<String>> held(
      Delivery delivery, ContainerNode node, OwnListings.Taken taken) {
    delivery.done().complete(Delivery.Outcome.DELIVERED);
    if (inFlight.putIfAbsent(InFlight.of(delivery), delivery) == null) {
      held.hold(delivery.device(), delivery.mark(), taken.synced());
    }
    return CompletableFuture.completedFuture(List.of(node.key()));
  }

  private CompletableFuture<List<String>> sendAsUpdate(
      Delivery delivery, ContainerNode node, int replicas) {
    // The backlog may have been faster.
    @Nullable Delivery running =
        dispatch(delivery, node, false) ? delivery : inFlight.get(InFlight.of(delivery));
    long patience = sender(node, delivery).patience(replicas < FEWEST_WITH_A_SPARE);
    if (running == null || patience == 0) {
      return NOBODY;
    }
    CompletableFuture<List<String>> taken =
        running
            .done()
            .thenApply(
                outcome -> outcome == Delivery.Outcome.DELIVERED ? List.of(node.key()) : List.of());
    limitWait(taken, patience);
    return taken;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // cancelling does not fail
  private void limitWait(CompletableFuture<List<String>> wait, long millis) {
    Future<?> timeout =
        timeouts.schedule(() -> wait.complete(List.of()), millis, TimeUnit.MILLISECONDS);
    wait.whenComplete((done, failure) -> timeout.cancel(false));
  }

  /// Whether the row is in its listing, so that the mark only waits to be cleared.
  boolean isListed(OutboxDevice device, DueMark mark) {
    Delivery running = inFlight.get(new InFlight(device, mark));
    return running != null && running.done().getNow(Delivery.Outcome.FAILED).isDelivered();
  }

  /// Tries again to deliver a delayed update; called on one of the device's threads.
  ///
  /// @return the running delivery; empty if there is nothing to do now
  Optional<Delivery> retry(OutboxDevice device, DueMark mark) throws StoreFault {
    if (inFlight.containsKey(new InFlight(device, mark))) {
      return Optional.empty();
    }
    Optional<StoredObject> found = device.store().read(mark.key());
    if (found.isEmpty()) {
      clear(device, List.of(mark));
      return Optional.empty();
    }
    StoredObject object = found.get();
    DueMark current = new DueMark(mark.key(), mark.target(), object.sequence());
    Delivery delivery = delivery(device, current, object.record(), "");
    ContainerNode node = withRoom(delivery, ring.replicas(delivery.container()));
    return dispatch(delivery, node, true) ? Optional.of(delivery) : Optional.empty();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // deliveries never fail
  private boolean dispatch(Delivery delivery, ContainerNode node, boolean leftOver) {
    if (leftOver && isPaused(new Place(node, delivery.container()))) {
      return false;
    }
    if (inFlight.putIfAbsent(InFlight.of(delivery), delivery) != null) {
      return false;
    }
    boolean taken = false;
    try {
      delivery.done().whenComplete((outcome, failure) -> ended(delivery, node, outcome));
      ContainerSender sender = sender(node, delivery);
      taken = leftOver ? sender.retry(delivery) : sender.offer(delivery);
      return taken;
    } finally {
      if (!taken) {
        delivery.done().complete(Delivery.Outcome.FAILED);
      }
    }
  }

  private static ContainerNode node(Delivery delivery, List<ContainerNode> replicas) {
    return replicas.get(delivery.mark().target() % replicas.size());
  }

  /// A full replica may stay so for long, and a record cannot move while its row is due. Another
  /// replica takes the row then, and replication brings it when there is room.
  private ContainerNode withRoom(Delivery delivery, List<ContainerNode> replicas) {
    return IntStream.range(0, replicas.size())
        .mapToObj(next -> replicas.get((delivery.mark().target() + next) % replicas.size()))
        .filter(node -> !sender(node, delivery).isFull())
        .findFirst()
        .orElseGet(() -> node(delivery, replicas));
  }

  private ContainerSender sender(ContainerNode node, Delivery delivery) {
    return senders.computeIfAbsent(
        new Line(node, slow.contains(delivery.container())),
        key ->
            new ContainerSender(
                node, config, transport, threads, clock, this::delivered, this::hurry));
  }

  private void hurry() {
    backlogs.values().forEach(Backlog::hurry);
  }

  private void delivered(List<Delivery> deliveries) {
    sentRows.increment(deliveries.size());
    Map<OutboxDevice, List<DueMark>> marks = new HashMap<>();
    for (Delivery delivery : deliveries) {
      marks.computeIfAbsent(delivery.device(), device -> new ArrayList<>()).add(delivery.mark());
    }
    marks.forEach(this::clear);
  }

  private void synced(OutboxDevice device, List<DueMark> marks, boolean isSynced) {
    if (isSynced) {
      sentRows.increment(marks.size());
      Lists.partition(marks, CLEARED_AT_ONCE).forEach(some -> clear(device, some));
    } else {
      landed(device, marks);
    }
  }

  private void clear(OutboxDevice device, List<DueMark> marks) {
    device.threads().execute(() -> clearNow(device, marks));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a mark that stays is tried again
  private void clearNow(OutboxDevice device, List<DueMark> marks) {
    try {
      device.store().clear(marks).whenComplete((cleared, failure) -> landed(device, marks));
    } catch (RuntimeException e) {
      landed(device, marks);
      faults.add(e);
    }
  }

  private record Feed(OutboxDevice device, ObjectPath container, int target) {}

  private Delivery delivery(OutboxDevice device, DueMark mark, ObjectRecord record, String origin) {
    Timestamp age = record.state().clocks().newest();
    if (ForeignClock.is(age)) {
      Feed feed = new Feed(device, ListingRows.container(record), mark.target());
      age = stalled.asMap().computeIfAbsent(feed, first -> Timestamp.of(clock.instant()));
    }
    return Delivery.of(device, mark, record, age, origin);
  }

  private void landed(OutboxDevice device, List<DueMark> marks) {
    marks.forEach(mark -> inFlight.remove(new InFlight(device, mark)));
  }

  private void ended(Delivery delivery, ContainerNode node, Delivery.Outcome outcome) {
    if (outcome.isDelivered() && ForeignClock.is(delivery.row().data())) {
      stalled.invalidate(
          new Feed(delivery.device(), delivery.container(), delivery.mark().target()));
    }
    Place place = new Place(node, delivery.container());
    switch (outcome) {
      case DELIVERED, DELIVERED_TO_NEWCOMER -> unknown.invalidate(place);
      case FAILED -> inFlight.remove(InFlight.of(delivery));
      case REJECTED, UNKNOWN_CONTAINER -> giveUpOrPause(delivery, place);
    }
  }

  /// The row counts as under way until its mark is gone, or until the pause has begun: else a pass
  /// of the backlog would send it once more.
  private void giveUpOrPause(Delivery delivery, Place place) {
    Duration age = Duration.between(delivery.age().toInstant(), WitnessedClock.proven(clock));
    if (age.compareTo(config.reclaimAge()) > 0) {
      LOG.info(
          "giving up the listing update for {}/{}", delivery.container(), delivery.row().name());
      givenUp.increment();
      clear(delivery.device(), List.of(delivery.mark()));
      return;
    }
    Instant now = clock.instant();
    unknown
        .asMap()
        .compute(
            place, (key, before) -> backoff().failed(before == null ? Pause.NONE : before, now));
    inFlight.remove(InFlight.of(delivery));
  }

  private boolean isPaused(Place place) {
    Pause pause = unknown.getIfPresent(place);
    return pause != null && backoff().lasts(pause, clock.instant());
  }

  private ExponentialBackoff backoff() {
    return new ExponentialBackoff(config.interval(), config.retryMax());
  }

  /// The number of rows in memory that wait for their container devices.
  public int depth() {
    return senders.values().stream().mapToInt(ContainerSender::depth).sum();
  }

  /// The delayed updates of each device.
  public List<LeftOver> leftOver() {
    return backlogs.values().stream().map(Backlog::leftOver).toList();
  }

  /// Stops sending; delayed updates are there when the server starts again.
  @Override
  public void close() {
    backlogs.values().forEach(Backlog::stop);
    threads.shutdown();
  }
}
