package org.martlet.common.budget;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Response;

/// A hard disk with one head behind a [DiskBudget], in simulated time. It serves accesses in the
/// order of their arrival: 4 to 12 ms to seek, and 200 MB/s.
final class SimulatedDisk implements DiskBudget.Time {
  static final long MS = 1_000_000;
  static final long SECOND = 1000 * MS;
  private static final int MIB = 1 << 20;

  private record Event(long at, long number, Runnable task) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
  private final Random seeks;
  private final Random arrivals;
  private final Map<Priority, Long> busy = new EnumMap<>(Priority.class);
  private final List<Long> latencies = new ArrayList<>();
  private long now;
  private long numbers;
  private long freeAt;

  final DiskBudget budget;
  DiskBudget.Shares shares = DiskBudget.Shares.DEFAULT;

  /// The longest time for which a step or a request has waited for the budget.
  long longestWait;

  SimulatedDisk(long seed) {
    seeks = new Random(seed);
    arrivals = new Random(~seed);
    budget = new DiskBudget(this, () -> shares);
  }

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public void after(long nanos, Runnable task) {
    events.add(new Event(now + nanos, numbers++, task));
  }

  /// Measures this time, and forgets what was before.
  void run(long nanos) {
    busy.clear();
    latencies.clear();
    long end = now + nanos;
    while (!events.isEmpty() && events.peek().at() <= end) {
      Event event = events.remove();
      now = event.at();
      event.task().run();
    }
    now = end;
  }

  /// Passes the budget once, and makes some accesses, one after the other.
  void step(Priority priority, int accesses, int bytes, Runnable then) {
    long asked = now;
    budget
        .gate(priority)
        .pass(
            ended -> {
              longestWait = Math.max(longestWait, now - asked);
              access(
                  priority,
                  accesses,
                  bytes,
                  () -> {
                    ended.run();
                    then.run();
                  });
            });
  }

  private void access(Priority priority, int count, int bytes, Runnable then) {
    long takes = seeks.nextLong(4 * MS, 12 * MS) + bytes * 5L;
    busy.merge(priority, takes, Long::sum);
    freeAt = Math.max(freeAt, now) + takes;
    after(freeAt - now, count == 1 ? then : () -> access(priority, count - 1, 0, then));
  }

  private void read(Runnable then) {
    long began = now;
    step(
        Priority.CLIENT,
        1 + arrivals.nextInt(2),
        64 << 10,
        () -> {
          latencies.add(now - began);
          then.run();
        });
  }

  /// Clients that come at random, whatever the disk does, until a moment. A read takes 12 ms.
  void clients(double perSecond, long until) {
    after(
        (long) (arrivals.nextExponential() * SECOND / perSecond),
        () -> {
          if (now < until) {
            read(() -> {});
            clients(perSecond, until);
          }
        });
  }

  /// A client that sends its next request as soon as it has a response.
  void busyClient() {
    read(() -> after(MS / 10, this::busyClient));
  }

  /// A peer that sends one object after the other: the sync of its file, then that of the log.
  void repair() {
    long asked = now;
    var unused =
        budget
            .admit(
                Priority.REPAIR,
                () -> {
                  CompletableFuture<Response> stored = new CompletableFuture<>();
                  Runnable commit =
                      () -> step(Priority.REPAIR, 1, 0, () -> stored.complete(Response.empty(201)));
                  after(MS, () -> step(Priority.REPAIR, 2, MIB, commit));
                  return stored;
                })
            .thenAccept(
                response -> {
                  if (response.status() == 503) {
                    longestWait = Math.max(longestWait, now - asked);
                  }
                  after(MS, this::repair);
                });
  }

  /// Scrubbing or compaction.
  void maintenance() {
    step(Priority.MAINTENANCE, 1, MIB, this::maintenance);
  }

  /// A worker of lifecycle or expiry.
  void service() {
    step(Priority.SERVICE, 1, 0, () -> after(MS, this::service));
  }

  /// The time that the head has spent on this work in the last run.
  double seconds(Priority priority) {
    return busy.getOrDefault(priority, 0L) / (double) SECOND;
  }

  long p99() {
    return latencies.stream().sorted().toList().get(latencies.size() * 99 / 100);
  }
}
