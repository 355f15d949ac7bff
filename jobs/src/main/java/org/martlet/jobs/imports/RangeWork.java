package org.martlet.jobs.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.Run;
import org.martlet.remote.Source;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.copy.Depth;

/// One turn at a range. One thread lists its names and starts their transfers. Another takes the
/// results in the same order, checks batches of copies against the listing here, and advances.
///
/// - Bound: [#AHEAD] names, and a batch.
final class RangeWork implements Run.Work<NameRange>, SourceWalk.Visitor {
  private static final int AHEAD = 1000;
  private static final int BATCH = 500;

  /// @param copied the name, if its copy is still to be checked
  private record Step(Position position, Tally tally, Optional<SourceName> copied) {
    static Step last(Tally tally) {
      return new Step(Position.START, tally, Optional.empty());
    }

    boolean isLast() {
      return position.equals(Position.START);
    }
  }

  private final ImportStore store;
  private final ImportJob.Pass pass;
  private final NameWork work;
  private final Runnable hasRoom;
  private final LocalRows before;
  private final Leftovers leftovers;
  private final BlockingQueue<Future<Step>> steps = new ArrayBlockingQueue<>(AHEAD);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private volatile NameRange range;

  /// @param hasRoom hears that this range can no longer keep all transfers busy
  RangeWork(
      ImportStore store, ImportJob.Pass pass, NameRange range, NameWork work, Runnable hasRoom) {
    this.store = store;
    this.pass = pass;
    this.range = range;
    this.work = work;
    this.hasRoom = hasRoom;
    this.leftovers = new Leftovers(work.sides(), work.throttle());
    this.before = new LocalRows(work.sides(), pageFor(range.size().objects()));
  }

  private static int pageFor(long versions) {
    return Math.clamp(versions + 1, 100, Source.MAX_PAGE);
  }

  @Override
  public NameRange beat(NameRange stored, String worker) {
    return range.heldBy(worker, stored.beat());
  }

  @Override
  public void run() {
    Future<?> listing = threads.submit(this::list);
    try {
      collect();
    } catch (ExecutionException failed) {
      waitFor(Objects.requireNonNull(failed.getCause()));
    } catch (InterruptedException | RuntimeException problem) {
      waitFor(problem);
    } finally {
      listing.cancel(true);
      threads.close();
    }
  }

  private void waitFor(Throwable problem) {
    range =
        range.waitingFor(problem instanceof InterruptedException ? "" : Obstacle.inWords(problem));
  }

  private boolean list() throws InterruptedException {
    Future<Step> last = CompletableFuture.completedFuture(Step.last(Tally.ZERO));
    try {
      if (pass.purpose() != Purpose.END) {
        new SourceWalk(
                store, work.sides(), pass, range.end(), pageFor(range.size().objects()), this)
            .after(range.reached());
      }
      if (pass.purpose().verifies()
          && range.end().isEmpty()
          && pass.selection().buckets().isEmpty()) {
        last =
            CompletableFuture.completedFuture(
                Step.last(new OmittedBuckets(store, work.sides()).beside(pass.selection())));
      }
      hasRoom.run();
    } catch (InterruptedException | RuntimeException problem) {
      last = CompletableFuture.failedFuture(problem);
    }
    add(last);
    return true;
  }

  @Override
  public void visit(SourceName name) throws InterruptedException {
    work.throttle().check();
    // Rows show no locks.
    if (!name.of().isOpen()
        || (pass.purpose() == Purpose.COPY && !name.of().lockable() && before.has(name))) {
      add(repaired(name));
    } else {
      Amount moved =
          pass.purpose().verifies() && !pass.readsAllOf(name.bucket())
              ? new Amount(name.amount().objects(), 0)
              : name.amount();
      Tally gap =
          leftoversAfter(
              new Position(name.position().bucket(), name.previous()), Optional.of(name.name()));
      add(work.throttle().start(moved, threads, () -> transfer(name, gap)));
    }
  }

  /// For a name that is not copied. Rows do not show whether its parts are here.
  private Future<Step> repaired(SourceName name) throws InterruptedException {
    Function<Tally, Step> step =
        tally -> new Step(name.position(), Tally.of(name.amount()).plus(tally), Optional.empty());
    boolean isThorough = pass.purpose() != Purpose.COPY;
    return work.mayHaveParts(name)
        ? work.throttle()
            .start(name.amount(), threads, () -> step.apply(work.repair(name, isThorough)))
        : CompletableFuture.completedFuture(step.apply(Tally.ZERO));
  }

  @Override
  public void leaves(Position last) throws InterruptedException {
    add(
        CompletableFuture.completedFuture(
            new Step(last, leftoversAfter(last, Optional.empty()), Optional.empty())));
  }

  private Tally leftoversAfter(Position previous, Optional<String> next)
      throws InterruptedException {
    return pass.purpose().verifies() ? leftovers.between(previous, next) : Tally.ZERO;
  }

  @Override
  public void refused(Position at, SourceFault fault) throws InterruptedException {
    Finding finding =
        new Finding(Finding.Kind.FAILED, at.bucket(), "", "", Obstacle.inWords(fault));
    add(CompletableFuture.completedFuture(new Step(at, Tally.of(finding), Optional.empty())));
  }

  /// The queue stays full behind a long transfer.
  private void add(Future<Step> step) throws InterruptedException {
    while (!steps.offer(step, work.pause().toNanos(), TimeUnit.NANOSECONDS)) {
      if (threads.isShutdown()) {
        throw new InterruptedException();
      }
      hasRoom.run();
    }
  }

  /// @param gap what was found before this name
  private Step transfer(SourceName name, Tally gap) throws InterruptedException {
    boolean copies = pass.purpose().copies();
    Tally tally =
        copies
            ? work.copy(name, pass.purpose() == Purpose.REPAIR)
            : work.compare(
                name, pass.readsAllOf(name.bucket()) ? Depth.Fixed.ALL_BYTES : work.sample());
    return new Step(
        name.position(),
        Tally.of(name.amount()).plus(gap).plus(tally),
        Optional.of(name).filter(any -> copies && tally.problems() == 0));
  }

  private void collect() throws InterruptedException, ExecutionException {
    List<Step> batch = new ArrayList<>();
    long due = System.nanoTime() + work.pause().toNanos();
    while (true) {
      Future<Step> next = steps.take();
      if (batch.size() == BATCH || !succeedsBy(due, next)) {
        advance(batch);
        batch.clear();
        due = System.nanoTime() + work.pause().toNanos();
      }
      if (next.get().isLast()) {
        advance(batch);
        range = range.at(range.reached(), next.get().tally).ended();
        return;
      }
      batch.add(next.get());
    }
  }

  private static boolean succeedsBy(long due, Future<Step> step) throws InterruptedException {
    try {
      step.get(due - System.nanoTime(), TimeUnit.NANOSECONDS);
      return due - System.nanoTime() > 0;
    } catch (ExecutionException | TimeoutException no) {
      return false;
    }
  }

  /// A copy whose rows are not the source's is compared in full.
  private void advance(List<Step> batch) throws InterruptedException, ExecutionException {
    Tally tally = batch.stream().map(Step::tally).reduce(Tally.ZERO, Tally::plus);
    LocalRows after = new LocalRows(work.sides(), pageFor(tally.seen().objects()));
    List<Future<Tally>> doubts = new ArrayList<>();
    for (SourceName name : batch.stream().flatMap(step -> step.copied.stream()).toList()) {
      if (!after.has(name)) {
        doubts.add(
            work.throttle()
                .start(Amount.ZERO, threads, () -> work.compare(name, Depth.Fixed.RECORD)));
      }
    }
    for (Future<Tally> doubt : doubts) {
      tally = tally.plus(doubt.get());
    }
    range = batch.isEmpty() ? range : range.at(batch.getLast().position, tally);
  }
}
