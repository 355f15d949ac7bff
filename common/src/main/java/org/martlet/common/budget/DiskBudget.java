package org.martlet.common.budget;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.runtime.DeviceLane;

/// Decides when background work may use one disk. It counts time, not bytes, so it needs to know
/// nothing about the disk.
///
/// Background work comes in *steps*, such as the read of a chunk or a commit. Each needs a *turn*.
///
/// - Without clients, many steps run at once.
/// - Beside clients, one runs at a time, and the disk then rests in proportion to its length
///   ([ClientLatency]). The next begins when no client's operation is under way; if that never
///   happens, often enough for the least share.
/// - While repair runs, all other background work together gets a tenth of the turns' time.
/// - A step that has waited for too long runs without a turn, so that nothing times out here. What
///   keeps the queue short is [#admit], which defers whole requests.
///
/// - Bound: a step waits for each running request.
/// - Threads: any. Only [#awaitTurn] blocks. This object's monitor guards all state; steps begin
///   outside it.
public final class DiskBudget {
  /// After this time without clients, background work has the whole disk.
  static final long QUIET = Duration.ofSeconds(5).toNanos();

  /// The longest rest, and the longest time for which a step keeps others from their turns.
  private static final long LONGEST = Duration.ofSeconds(1).toNanos();

  private static final long STEP_WAIT = Duration.ofSeconds(2).toNanos();

  /// A service may hold a claim or a lease while it waits.
  private static final long SERVICE_WAIT = Duration.ofMillis(500).toNanos();

  private static final long ENTRY_WAIT = Duration.ofMillis(500).toNanos();

  /// The time for an admitted request to ask for its first turn.
  private static final long ENTRY_GAP = Duration.ofMillis(5).toNanos();

  /// The longest gap between two steps of repair that is no end of it.
  private static final long REPAIR_GAP = Duration.ofMillis(200).toNanos();

  private static final int TURNS_ALONE = 16;
  private static final int ENTRIES_MAX = 1024;
  private static final int BACKLOG_MAX = 2;
  private static final int SHARERS_MAX = 3;
  private static final double BESIDE_REPAIR = 0.1;

  /// A clock that never goes back, with an alarm.
  public interface Time {
    Time SYSTEM =
        new Time() {
          @Override
          public long nanos() {
            return System.nanoTime();
          }

          @Override
          public void after(long nanos, Runnable task) {
            CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(task);
          }
        };

    long nanos();

    /// @param task does not block
    void after(long nanos, Runnable task);
  }

  /// What a machine says about the share of background work beside clients.
  ///
  /// @param least it always remains: over 0, at most 1, with which clients count for nothing
  /// @param processors the most that the processors can spare now
  public record Shares(double least, DoubleSupplier processors) {
    public static final Shares DEFAULT = new Shares(0.1, () -> 1);
  }

  /// The right to use the disk for one step. Closing it again does nothing.
  public interface Turn extends AutoCloseable {
    @Override
    void close();
  }

  private record Entry(long since, CompletableFuture<Boolean> isAdmitted) {}

  private final Time time;
  private final long origin;
  private final Supplier<Shares> shares;
  private final ClientLatency latency = new ClientLatency();
  private final ArrayDeque<Step> repairs = new ArrayDeque<>();
  private final ArrayDeque<Step> services = new ArrayDeque<>();
  private final ArrayDeque<Step> maintenance = new ArrayDeque<>();
  private final List<ArrayDeque<Step>> queues = List.of(repairs, services, maintenance);
  private final ArrayDeque<Entry> entrance = new ArrayDeque<>();

  /// The steps that have a turn, oldest first.
  private final ArrayDeque<Step> turns = new ArrayDeque<>();

  /// Running steps, with a turn or without.
  private int running;

  /// Requests that were just admitted, and have not asked for a turn yet.
  private int expected;

  private int clients;

  /// Whether a step has run since the clients' queue was last empty.
  private boolean areClientsDisturbed;

  // Moments, as by now().
  private long lastClient = -QUIET;
  private long restEnds;
  private long longestRestEnds;
  private long othersRestEnds;
  private long repairEnds;
  private long expectedUntil;
  private long alarm = Long.MAX_VALUE;

  private long deferred;

  public DiskBudget(Time time, Supplier<Shares> shares) {
    this.time = time;
    this.origin = time.nanos();
    this.shares = shares;
  }

  /// For a disk that nobody else in this process uses.
  public static DiskBudget unshared() {
    return new DiskBudget(Time.SYSTEM, () -> Shares.DEFAULT);
  }

  private long now() {
    return time.nanos() - origin;
  }

  /// The lane, for work of this priority: that of clients is watched, and background work waits for
  /// its turns without a thread.
  public DeviceLane paced(DeviceLane lane, Priority priority) {
    return lane.through(gate(priority));
  }

  DeviceLane.Gate gate(Priority priority) {
    return switch (priority) {
      case CLIENT -> this::watch;
      case UNPACED -> DeviceLane.Gate.OPEN;
      case REPAIR -> work -> enqueue(repairs, new Step(true, STEP_WAIT, work));
      case SERVICE -> work -> enqueue(services, new Step(false, SERVICE_WAIT, work));
      case MAINTENANCE -> work -> enqueue(maintenance, new Step(false, STEP_WAIT, work));
    };
  }

  /// Blocks until scrubbing or compaction may make a step, for two seconds at most.
  public Turn awaitTurn() {
    CompletableFuture<Runnable> turn = new CompletableFuture<>();
    gate(Priority.MAINTENANCE).pass(turn::complete);
    return turn.join()::run;
  }

  /// Answers a request. One of repair begins only when few steps of repair wait; if that takes too
  /// long, it is deferred with its body unread, and its sender repeats it.
  ///
  /// @param answer does not block
  public CompletableFuture<Response> admit(
      Priority priority, Supplier<CompletableFuture<Response>> answer) {
    if (priority != Priority.REPAIR) {
      return answer.get();
    }
    CompletableFuture<Boolean> isAdmitted = new CompletableFuture<>();
    synchronized (this) {
      if (entrance.size() == ENTRIES_MAX) {
        deferred++;
        return deferral();
      }
      entrance.add(new Entry(now(), isAdmitted));
    }
    dispatch();
    return isAdmitted.thenCompose(is -> is ? answer.get() : deferral());
  }

  private static CompletableFuture<Response> deferral() {
    return CompletableFuture.completedFuture(
        Response.empty(503, Headers.of(BackendHeaders.DEFERRED, "true")));
  }

  private void watch(Consumer<Runnable> work) {
    long began;
    synchronized (this) {
      began = now();
      clients++;
      areClientsDisturbed |= running > 0;
    }
    work.accept(() -> clientEnded(began));
  }

  private void clientEnded(long began) {
    synchronized (this) {
      lastClient = now();
      if (areClientsDisturbed) {
        latency.disturbed(lastClient - began);
      } else {
        latency.alone(lastClient - began);
      }
      if (--clients > 0) {
        return;
      }
      areClientsDisturbed = false;
      if (waiting() == 0) {
        return;
      }
    }
    dispatch();
  }

  private void enqueue(ArrayDeque<Step> queue, Step step) {
    synchronized (this) {
      queue.add(step);
      if (step.isRepair && expected > 0) {
        expected--;
      }
    }
    dispatch();
  }

  /// Begins everything that may begin now, and sets the alarm for the rest.
  private void dispatch() {
    List<Runnable> begun = new ArrayList<>();
    synchronized (this) {
      long now = now();
      while (!turns.isEmpty() && now >= turns.getFirst().began + LONGEST) {
        turns.removeFirst();
      }
      for (ArrayDeque<Step> next = next(now); next != null; next = next(now)) {
        turns.add(next.getFirst());
        begun.add(next.removeFirst().begin(now));
      }
      for (ArrayDeque<Step> queue : queues) {
        while (!queue.isEmpty() && now >= queue.getFirst().deadline) {
          begun.add(queue.removeFirst().begin(now));
        }
      }
      letIn(now, begun);
      setAlarm(now);
    }
    begun.forEach(Runnable::run);
  }

  /// The queue whose first step gets a turn now.
  private @Nullable ArrayDeque<Step> next(long now) {
    if (!hasTurn(now)) {
      return null;
    }
    ArrayDeque<Step> others = older(services, maintenance);
    boolean isRepairing =
        !repairs.isEmpty() || now < repairEnds || turns.stream().anyMatch(step -> step.isRepair);
    boolean mayOthers =
        !isRepairing || (now >= othersRestEnds && turns.stream().allMatch(step -> step.isRepair));
    if (mayOthers && !others.isEmpty()) {
      return others;
    }
    return repairs.isEmpty() ? null : repairs;
  }

  private static ArrayDeque<Step> older(ArrayDeque<Step> one, ArrayDeque<Step> other) {
    return one.isEmpty() || (!other.isEmpty() && other.getFirst().since < one.getFirst().since)
        ? other
        : one;
  }

  private boolean hasTurn(long now) {
    if (!hasClients(now)) {
      return turns.size() < TURNS_ALONE;
    }
    return turns.isEmpty() && now >= endOfRest();
  }

  private long endOfRest() {
    return clients > 0 ? longestRestEnds : Math.min(restEnds, lastClient + LONGEST);
  }

  private boolean hasClients(long now) {
    return (clients > 0 || now < lastClient + QUIET) && shares.get().least() < 1;
  }

  private void letIn(long now, List<Runnable> begun) {
    int room = BACKLOG_MAX + (hasClients(now) ? 0 : TURNS_ALONE - turns.size());
    expected = now < expectedUntil ? expected : 0;
    while (!entrance.isEmpty()) {
      boolean isAdmitted = repairs.size() + expected < room;
      if (isAdmitted) {
        expected++;
        expectedUntil = now + ENTRY_GAP;
      } else if (now >= entrance.getFirst().since() + ENTRY_WAIT) {
        deferred++;
      } else {
        return;
      }
      Entry entry = entrance.removeFirst();
      begun.add(() -> entry.isAdmitted().complete(isAdmitted));
    }
  }

  /// Sets the alarm for the next moment at which time alone may let something begin.
  private void setAlarm(long now) {
    long next = Long.MAX_VALUE;
    if (!entrance.isEmpty()) {
      next = sooner(now, entrance.getFirst().since() + ENTRY_WAIT, expectedUntil);
    }
    for (ArrayDeque<Step> queue : queues) {
      next = queue.isEmpty() ? next : sooner(now, next, queue.getFirst().deadline);
    }
    if (waiting() > 0) {
      long lapse = turns.isEmpty() ? now : turns.getFirst().began + LONGEST;
      next = sooner(now, next, lapse, endOfRest(), othersRestEnds, repairEnds);
    }
    if (next < alarm) {
      long at = next;
      alarm = at;
      time.after(at - now, () -> ring(at));
    }
  }

  /// The first of the moments that lie ahead.
  private static long sooner(long now, long... moments) {
    long first = Long.MAX_VALUE;
    for (long moment : moments) {
      first = moment > now ? Math.min(first, moment) : first;
    }
    return first;
  }

  private void ring(long at) {
    synchronized (this) {
      alarm = alarm == at ? Long.MAX_VALUE : alarm;
    }
    dispatch();
  }

  /// The rest after which a step has had this share of the time.
  private static long rest(long nanos, double share) {
    return (long) (nanos * (1 - share) / share);
  }

  /// How many steps wait for a turn.
  public synchronized int waiting() {
    return repairs.size() + services.size() + maintenance.size();
  }

  /// How many requests were deferred.
  public synchronized long deferred() {
    return deferred;
  }

  /// The share of the disk's time that clients leave to background work now: over 0, at most 1.
  public synchronized double share() {
    return hasClients(now()) ? Math.max(shares.get().least(), latency.share()) : 1;
  }

  private final class Step {
    private final boolean isRepair;
    private final long since;
    private final long deadline;
    private final Consumer<Runnable> work;
    private long began;

    /// This step, and the operations of clients with which it shares the disk's time.
    private int sharers;

    private boolean hasEnded;

    Step(boolean isRepair, long patience, Consumer<Runnable> work) {
      this.isRepair = isRepair;
      this.since = now();
      this.deadline = since + patience;
      this.work = work;
    }

    /// @return what to run outside the monitor
    Runnable begin(long now) {
      began = now;
      sharers = Math.min(SHARERS_MAX, 1 + clients);
      running++;
      areClientsDisturbed |= clients > 0;
      return () -> work.accept(this::end);
    }

    private void end() {
      Shares machine = shares.get();
      double spare = machine.processors().getAsDouble();
      synchronized (DiskBudget.this) {
        if (hasEnded) {
          return;
        }
        hasEnded = true;
        running--;
        if (turns.remove(this)) {
          charge(now(), machine.least(), spare);
        }
      }
      dispatch();
    }

    private void charge(long now, double least, double spare) {
      long took = (now - began) / sharers;
      double share = Math.max(least, Math.min(spare, latency.share()));
      restEnds = now + Math.min(LONGEST, rest(took, share));
      longestRestEnds = now + Math.min(LONGEST, rest(took, least));
      if (isRepair) {
        repairEnds = Math.max(repairEnds, now + Math.min(REPAIR_GAP, rest(took, BESIDE_REPAIR)));
      } else {
        long used = hasClients(now) ? Math.max(now, endOfRest()) - began : took;
        othersRestEnds = now + rest(used, BESIDE_REPAIR);
      }
    }
  }
}
