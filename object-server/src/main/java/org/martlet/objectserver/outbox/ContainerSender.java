package org.martlet.objectserver.outbox;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.Failures;
import org.martlet.common.runtime.Invariant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends rows to one container device.
///
/// Only one request runs at a time. Rows that arrive meanwhile go with the next one. So the size of
/// a batch follows the load, and no row waits for others. If the device does not accept a batch,
/// the sender tries smaller ones, so that one bad row does not hold up the others.
///
/// After a failure, the rows that wait are refused, and their marks stay. Delayed updates are held
/// back, but new rows are still sent, and [#probe] asks without a row. So the sender learns at once
/// that the device is back. If the failure took time, the device is bypassed: no client waits for
/// its rows.
///
/// - Threads: [#offer] from any; batches are made and results handled on the executor. The lock
///   guards the queue and the times.
final class ContainerSender {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerSender.class);
  private static final int BATCH_ROWS = 1000;
  private static final int BATCH_BYTES = UpdateBatch.MAX_BYTES / 2;

  /// A device that fails faster than this is not bypassed: to wait for it costs nothing.
  private static final long PROMPT_MILLIS = 100;

  /// Sends one request. The future has one status for each update, or fails.
  @FunctionalInterface
  interface Transport {
    /// @param origins the known transaction ids of the requests that made the changes
    CompletableFuture<List<Integer>> send(
        ContainerNode node, List<UpdateBatch.RowUpdate> updates, List<String> origins);
  }

  private final ContainerNode node;
  private final OutboxConfig config;
  private final Transport transport;
  private final Executor executor;
  private final InstantSource clock;
  private final Consumer<List<Delivery>> delivered;
  private final Runnable back;

  private final ArrayDeque<Delivery> queue = new ArrayDeque<>();
  private final Patience patience;
  private boolean sending;
  private int batchRows = BATCH_ROWS;
  private int failures;
  private long bypassUntil = Long.MIN_VALUE;
  private long retryAt = Long.MIN_VALUE;
  private long sentAt;
  private long offeredAt;

  /// Whether the last request failed as a whole.
  private boolean unreachable;

  /// Whether the device had no room for some of the last rows.
  private volatile boolean full;

  /// Whether the log says that the device fails.
  private boolean warned;

  /// No warning comes before this: a device may fail every other batch.
  private long quietUntil = Long.MIN_VALUE;

  /// @param delivered called with rows whose marks can be cleared, before their futures complete
  /// @param back called when the device answers again
  ContainerSender(
      ContainerNode node,
      OutboxConfig config,
      Transport transport,
      Executor executor,
      InstantSource clock,
      Consumer<List<Delivery>> delivered,
      Runnable back) {
    this.node = node;
    this.config = config;
    this.transport = transport;
    this.executor = executor;
    this.clock = clock;
    this.delivered = delivered;
    this.back = back;
    this.patience = new Patience(config.answerWait());
  }

  /// Queues the row of a new change, unless the queue is full.
  boolean offer(Delivery delivery) {
    return enqueue(delivery, false);
  }

  /// Queues the row of a delayed update, unless it is too early to try again or the queue is full.
  boolean retry(Delivery delivery) {
    return enqueue(delivery, true);
  }

  /// Whether [#retry] would be refused because the last attempts failed.
  synchronized boolean isBackingOff() {
    return isAhead(retryAt, config.retryMax());
  }

  boolean isFull() {
    return full;
  }

  /// Whether clients should not wait for the device.
  synchronized boolean isBypassed() {
    return isAhead(bypassUntil, config.bypass());
  }

  /// A moment that is further ahead comes from a clock that has been set back since.
  private boolean isAhead(long millis, Duration most) {
    long now = clock.millis();
    return now < millis && millis - now <= most.toMillis();
  }

  /// How many milliseconds a client may wait for a row.
  ///
  /// @param isNeeded whether there is no majority without this device
  synchronized long patience(boolean isNeeded) {
    if (isBypassed()) {
      return 0;
    }
    return isNeeded ? config.answerWait().most().toMillis() : patience.left(clock.millis());
  }

  /// Sends an empty batch if the device did not answer, and rows have lately been meant for it.
  void probe() {
    synchronized (this) {
      if (!unreachable || sending || clock.millis() - offeredAt > config.retryMax().toMillis()) {
        return;
      }
      sending = true;
    }
    send(Map.of());
  }

  private boolean enqueue(Delivery delivery, boolean leftOver) {
    synchronized (this) {
      offeredAt = clock.millis();
      if ((leftOver && isBackingOff()) || queue.size() >= config.queue()) {
        return false;
      }
      queue.add(delivery);
      if (sending) {
        return true;
      }
      sending = true;
    }
    startSending();
    return true;
  }

  private void startSending() {
    try {
      executor.execute(this::send);
    } catch (RejectedExecutionException e) {
      abandon();
    }
  }

  /// The number of waiting rows.
  synchronized int depth() {
    return queue.size();
  }

  private void send() {
    Map<ObjectPath, List<Delivery>> batch = takeBatch();
    if (!batch.isEmpty()) {
      send(batch);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // takeInLater() gets the failure
  private void send(Map<ObjectPath, List<Delivery>> batch) {
    synchronized (this) {
      sentAt = clock.millis();
      patience.began(sentAt);
    }
    List<List<Delivery>> groups = List.copyOf(batch.values());
    request(batch).whenComplete((statuses, failure) -> takeInLater(groups, statuses, failure));
  }

  private CompletableFuture<List<Integer>> request(Map<ObjectPath, List<Delivery>> batch) {
    try {
      List<UpdateBatch.RowUpdate> updates = new ArrayList<>(batch.size());
      batch.forEach(
          (container, rows) ->
              updates.add(
                  new UpdateBatch.RowUpdate(container, rows.stream().map(Delivery::row).toList())));
      List<String> origins =
          batch.values().stream().flatMap(List::stream).map(Delivery::origin).toList();
      return transport.send(node, updates, origins);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private synchronized Map<ObjectPath, List<Delivery>> takeBatch() {
    Invariant.check(sending, "a batch is taken by who was not told to send");
    Map<ObjectPath, List<Delivery>> batch = new LinkedHashMap<>();
    long bytes = 0;
    for (int rows = 0; rows < batchRows && !queue.isEmpty(); rows++) {
      bytes += queue.getFirst().weight();
      if (rows > 0 && bytes > BATCH_BYTES) {
        break;
      }
      Delivery next = queue.removeFirst();
      batch.computeIfAbsent(next.container(), container -> new ArrayList<>()).add(next);
    }
    sending = !batch.isEmpty();
    return batch;
  }

  private void takeInLater(
      List<List<Delivery>> groups, @Nullable List<Integer> statuses, @Nullable Throwable failure) {
    try {
      executor.execute(() -> takeIn(groups, statuses, failure));
    } catch (RejectedExecutionException e) {
      complete(groups.stream().flatMap(List::stream).toList(), Delivery.Outcome.FAILED);
      abandon();
    }
  }

  private void takeIn(
      List<List<Delivery>> groups, @Nullable List<Integer> statuses, @Nullable Throwable failure) {
    List<Delivery> all = groups.stream().flatMap(List::stream).toList();
    synchronized (this) {
      patience.ended(clock.millis());
    }
    try {
      decide(groups, all, statuses, failure);
    } catch (RuntimeException e) {
      LOG.error("cannot process the answer of {} at {}", node.device(), node.endpoint(), e);
      failed(String.valueOf(e));
      complete(all, Delivery.Outcome.FAILED);
    }
    send();
  }

  private void decide(
      List<List<Delivery>> groups,
      List<Delivery> all,
      @Nullable List<Integer> statuses,
      @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Failures.cause(failure);
    if (statuses != null && statuses.size() == groups.size()) {
      takeInStatuses(groups, statuses);
      reached();
    } else if (cause instanceof BatchRejected rejection) {
      rejected(all, String.valueOf(rejection.getMessage()));
    } else {
      synchronized (this) {
        unreachable = true;
      }
      failed(String.valueOf(cause));
      complete(all, Delivery.Outcome.FAILED);
    }
  }

  /// Lets delayed updates go at once if the device was unreachable.
  private void reached() {
    synchronized (this) {
      if (!unreachable) {
        return;
      }
      unreachable = false;
      retryAt = Long.MIN_VALUE;
    }
    back.run();
  }

  private void rejected(List<Delivery> all, String why) {
    if (all.size() == 1) {
      LOG.warn(
          "container device {} at {} does not accept the row of {}/{}: {}",
          node.device(),
          node.endpoint(),
          all.getFirst().container(),
          all.getFirst().row().name(),
          why);
      complete(all, Delivery.Outcome.REJECTED);
      return;
    }
    synchronized (this) {
      batchRows = Math.max(1, all.size() / 2);
      all.reversed().forEach(queue::addFirst);
    }
  }

  private void takeInStatuses(List<List<Delivery>> groups, List<Integer> statuses) {
    boolean faulty = false;
    full = statuses.isEmpty() ? full : statuses.contains(507);
    List<Delivery> arrived = new ArrayList<>();
    List<Delivery> atNewcomer = new ArrayList<>();
    List<Delivery> refused = new ArrayList<>();
    for (int i = 0; i < groups.size(); i++) {
      int status = statuses.get(i);
      if (status / 100 == 2) {
        arrived.addAll(groups.get(i));
        if (status == UpdateBatch.STORED_BY_NEWCOMER) {
          atNewcomer.addAll(groups.get(i));
        }
      } else if (status == 404) {
        complete(groups.get(i), Delivery.Outcome.UNKNOWN_CONTAINER);
      } else if (BatchRejected.isMeantBy(status)) {
        refused.addAll(groups.get(i));
      } else {
        faulty = true;
        complete(groups.get(i), Delivery.Outcome.FAILED);
      }
    }
    if (!arrived.isEmpty()) {
      delivered.accept(arrived);
      complete(atNewcomer, Delivery.Outcome.DELIVERED_TO_NEWCOMER);
      complete(arrived, Delivery.Outcome.DELIVERED);
    }
    if (faulty) {
      failed(full ? "its disk is full, or has failed" : "it cannot store rows now");
    } else if (!groups.isEmpty()) {
      succeeded();
    }
    if (!refused.isEmpty()) {
      rejected(refused, "it does not take the update");
    }
  }

  private static void complete(List<Delivery> deliveries, Delivery.Outcome outcome) {
    deliveries.forEach(delivery -> delivery.done().complete(outcome));
  }

  private synchronized void succeeded() {
    if (warned) {
      LOG.info("container device {} at {} answers again", node.device(), node.endpoint());
    }
    warned = false;
    failures = 0;
    batchRows = Math.min(BATCH_ROWS, 2 * batchRows);
    bypassUntil = Long.MIN_VALUE;
    retryAt = Long.MIN_VALUE;
  }

  /// Refuses the rows that wait for the device, because their marks are safe.
  private void failed(String why) {
    List<Delivery> refused;
    synchronized (this) {
      long now = clock.millis();
      if (!warned && now >= quietUntil) {
        LOG.warn("container device {} at {}: {}", node.device(), node.endpoint(), why);
        warned = true;
        quietUntil = now + config.bypass().toMillis();
      }
      Duration pause = new ExponentialBackoff(config.bypass(), config.retryMax()).pause(failures);
      bypassUntil =
          now - sentAt < PROMPT_MILLIS ? Long.MIN_VALUE : now + config.bypass().toMillis();
      retryAt = now + pause.toMillis();
      failures++;
      refused = List.copyOf(queue);
      queue.clear();
    }
    complete(refused, Delivery.Outcome.FAILED);
  }

  /// Gives up the waiting rows, because the server stops.
  private void abandon() {
    List<Delivery> refused;
    synchronized (this) {
      sending = false;
      refused = List.copyOf(queue);
      queue.clear();
    }
    complete(refused, Delivery.Outcome.FAILED);
  }
}
