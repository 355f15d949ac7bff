package org.martlet.containerserver.listing;

import com.google.common.base.Ticker;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.martlet.containerserver.listing.CommitQueue.Offer;
import org.martlet.containerserver.listing.row.ListingId;

/// The way of changes to the [CommitQueue]: their rows are looked up first, on several threads, so
/// that the committer does not wait for the disk while other listings wait for it.
///
/// Each listing has a line of slices. The lines take turns, and none gets more than half of the
/// threads or of the room. A change can overtake another, so whoever needs an order waits for the
/// future of the first.
///
/// - Bound: [ListingStoreConfig#queueRows] wait here. Lookups pause while the committer has two
///   groups of their rows before it.
/// - Threads: any; only [#close] blocks. `this` guards all state; no future completes under it.
final class Lookups {
  static final int THREADS = 8;
  static final int THREADS_OF_ONE = THREADS / 2;

  /// A turn of a line: a few tenths of a second on a hard disk.
  private static final int SLICE_ROWS = 16;

  private final CommitQueue queue;
  private final Rehearsals rehearsals;
  private final ListingStoreConfig config;
  private final Ticker ticker;
  private final ExecutorService threads;

  /// In the order of their turns.
  private final Map<ListingId, Line> lines = new LinkedHashMap<>();

  private int waitingCost;

  /// Of the changes that were looked up, and are not yet committed.
  private int readyCost;

  private boolean closed;
  private volatile int running;
  private volatile long progressNanos;

  private static final class Line {
    private final Deque<Slice> waiting = new ArrayDeque<>();
    private int cost;
    private int running;
  }

  /// A change while it is here.
  private static final class Job {
    private final PendingChange<?> change;
    private int slicesLeft;
    private boolean hasLeft;

    Job(PendingChange<?> change) {
      this.change = change;
    }
  }

  /// @param isFirst whether the job's turn in this line begins with it
  private record Slice(Job job, ListingId listing, ListingChange<?> rows, boolean isFirst) {}

  Lookups(
      String device,
      CommitQueue queue,
      Rehearsals rehearsals,
      ListingStoreConfig config,
      Ticker ticker) {
    this.queue = queue;
    this.rehearsals = rehearsals;
    this.config = config;
    this.ticker = ticker;
    this.threads =
        Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("listing-lookup-" + device + "-", 0).factory());
  }

  /// Takes a change, or fails it.
  void offer(PendingChange<?> change) {
    Job job = new Job(change);
    List<Slice> slices = new ArrayList<>();
    for (ChangedRows<?> rows : change.changedRows()) {
      if (rehearsals.isNeededBy(rows)) {
        int first = slices.size();
        for (ListingChange<?> some : rows.slices(SLICE_ROWS)) {
          slices.add(new Slice(job, rows.listing(), some, slices.size() == first));
        }
      }
    }
    failUnlessTaken(change, slices.isEmpty() ? queue.offer(change) : add(job, slices));
  }

  private static void failUnlessTaken(PendingChange<?> change, Offer offer) {
    switch (offer) {
      case TAKEN -> {}
      case FULL -> change.fail(new ListingFault(ListingFault.Kind.BUSY, "too many changes wait"));
      case CLOSED -> change.fail(ListingFault.closed());
    }
  }

  private synchronized Offer add(Job job, List<Slice> slices) {
    if (closed) {
      return Offer.CLOSED;
    }
    if ((waitingCost > 0 && waitingCost + job.change.cost() > config.queueRows())
        || slices.stream().anyMatch(slice -> slice.isFirst && isFull(slice.listing))) {
      return Offer.FULL;
    }
    job.slicesLeft = slices.size();
    waitingCost += job.change.cost();
    for (Slice slice : slices) {
      Line line = lines.computeIfAbsent(slice.listing, listing -> new Line());
      line.waiting.add(slice);
      line.cost += slice.rows.cost();
    }
    startThreads();
    return Offer.TAKEN;
  }

  private boolean isFull(ListingId listing) {
    Line line = lines.get(listing);
    return line != null && line.cost > config.queueRows() / 2;
  }

  private void startThreads() {
    for (Slice slice = take(); slice != null; slice = take()) {
      Slice first = slice;
      threads.execute(() -> work(first));
    }
  }

  /// The slice whose turn it is; null if none may begin now.
  private synchronized @Nullable Slice take() {
    if (closed || running == THREADS || readyCost >= 2L * config.groupRows()) {
      return null;
    }
    Line line =
        lines.values().stream()
            .filter(one -> one.running < THREADS_OF_ONE && !one.waiting.isEmpty())
            .findFirst()
            .orElse(null);
    if (line == null) {
      return null;
    }
    Slice slice = line.waiting.remove();
    line.cost -= slice.rows.cost();
    line.running++;
    lines.remove(slice.listing);
    lines.put(slice.listing, line);
    if (running == 0) {
      progressNanos = ticker.read();
    }
    running++;
    return slice;
  }

  private void work(Slice first) {
    Slice slice = first;
    while (slice != null) {
      PendingChange<?> change = slice.job.change;
      rehearsals.run(slice.listing, slice.rows, change.future());
      if (isLast(slice)) {
        passOn(change);
      }
      slice = after(slice);
    }
  }

  /// Whether its job has left with this slice.
  private synchronized boolean isLast(Slice slice) {
    slice.job.slicesLeft--;
    return slice.job.slicesLeft == 0 && leaves(slice.job);
  }

  /// @return false if it has left before
  private boolean leaves(Job job) {
    if (job.hasLeft) {
      return false;
    }
    job.hasLeft = true;
    waitingCost -= job.change.cost();
    return true;
  }

  private synchronized @Nullable Slice after(Slice done) {
    lines.computeIfPresent(
        done.listing,
        (listing, line) -> {
          line.running--;
          return isIdle(line) ? null : line;
        });
    progressNanos = ticker.read();
    running--;
    return take();
  }

  private static boolean isIdle(Line line) {
    return line.running == 0 && line.waiting.isEmpty();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // counting cannot fail
  private void passOn(PendingChange<?> change) {
    int cost = change.cost();
    addReady(cost);
    change.future().whenComplete((result, failure) -> addReady(-cost));
    change.queuedAgain(ticker.read());
    failUnlessTaken(change, queue.offer(change));
  }

  private synchronized void addReady(int cost) {
    readyCost += cost;
    startThreads();
  }

  /// Removes changes that have waited too long for their turn in a line.
  synchronized List<PendingChange<?>> removeOverdue() {
    long oldest = ticker.read() - config.busyAfter().toNanos();
    Set<Job> overdue = new LinkedHashSet<>();
    for (Line line : lines.values()) {
      for (Slice slice : line.waiting) {
        if (slice.isFirst && slice.job.change.queuedNanos() - oldest < 0) {
          overdue.add(slice.job);
        }
      }
    }
    return remove(overdue);
  }

  private List<PendingChange<?>> remove(Set<Job> jobs) {
    for (Line line : lines.values()) {
      line.waiting.removeIf(slice -> jobs.contains(slice.job));
      line.cost = line.waiting.stream().mapToInt(slice -> slice.rows.cost()).sum();
    }
    lines.values().removeIf(Lookups::isIdle);
    return jobs.stream().filter(this::leaves).<PendingChange<?>>map(job -> job.change).toList();
  }

  /// Whether lookups run, and none has ended for too long.
  boolean isHung() {
    return running > 0 && ticker.read() - progressNanos > config.hungAfter().toNanos();
  }

  synchronized int waitingCost() {
    return waitingCost;
  }

  /// Takes no more changes, and leaves the lookups of the waiting ones to the committer.
  ///
  /// @return false if a lookup hangs
  boolean close() {
    stop().forEach(this::passOn);
    return Uninterruptibles.awaitTerminationUninterruptibly(threads, config.hungAfter());
  }

  private synchronized List<PendingChange<?>> stop() {
    closed = true;
    threads.shutdown();
    Set<Job> waiting = new LinkedHashSet<>();
    lines.values().forEach(line -> line.waiting.forEach(slice -> waiting.add(slice.job)));
    return remove(waiting);
  }
}
