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
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.Run;
import org.martlet.remote.Source;
import org.martlet.storageservice.container.BucketImport;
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
  private final long number;
  private final NameWork work;
  private final Runnable hasRoom;
  private final LocalRows before;
  private final Leftovers leftovers;
  private final BlockingQueue<Future<Step>> steps = new ArrayBlockingQueue<>(AHEAD);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private volatile NameRange range;

  /// @param hasRoom hears that this range can no longer keep all transfers busy
  RangeWork(
      ImportStore store,
      ImportJob.Pass pass,
      long number,
      NameRange range,
      NameWork work,
      Runnable hasRoom) {
    this.store = store;
    this.pass = pass;
    this.number = number;
    this.range = range;
    this.work = work;
    this.hasRoom = hasRoom;
    this.leftovers = new Leftovers(work.sides());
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
    if (!name.of().isOpen()) {
      add(repaired(name));
      return;
    }
    gap(
        new Position(name.position().bucket(), name.previous()),
        name.of(),
        Optional.of(name.name()));
    boolean hasLeftovers = leftovers.areIn(name);
    // Rows show no locks.
    if (pass.purpose() == Purpose.COPY
        && !hasLeftovers
        && !name.of().lockable()
        && before.has(name)) {
      add(repaired(name));
    } else {
      Amount moved =
          pass.purpose().verifies() && !pass.readsAllOf(name.bucket())
              ? new Amount(name.amount().objects(), 0)
              : name.amount();
      add(work.throttle().start(moved, threads, () -> transfer(name, hasLeftovers)));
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
    ObjectPath bucket = ImportStore.path(last.bucket());
    Optional<BucketImport> of = work.sides().open(store.remote(), bucket);
    if (of.isEmpty()) {
      return;
    }
    // They have no position, so a turn that ends among them leaves them all to the next.
    work.sides()
        .eachUnlisted(
            bucket, of.get(), name -> unlisted(last, SourceName.unlisted(bucket, of.get(), name)));
    gap(last, of.get(), Optional.empty());
  }

  private void unlisted(Position last, SourceName name) throws InterruptedException {
    boolean copies = pass.purpose().copies();
    Depth depth = copies ? Depth.Fixed.RECORD : Depth.Fixed.ALL_BYTES;
    add(
        work.throttle()
            .start(
                Amount.ZERO,
                threads,
                () -> new Step(last, work.unlisted(name, copies, depth), Optional.empty())));
  }

  /// Goes through the names that only this side lists.
  private void gap(Position previous, BucketImport of, Optional<String> next)
      throws InterruptedException {
    for (Optional<String> found = leftovers.between(previous, next);
        found.isPresent();
        found = leftovers.between(previous, next)) {
      work.throttle().check();
      SourceName name = SourceName.unlisted(ImportStore.path(previous.bucket()), of, found.get());
      add(
          work.throttle()
              .start(
                  Amount.ZERO,
                  threads,
                  () ->
                      new Step(
                          name.position(), work.leftovers(name, prunes(name)), Optional.empty())));
    }
  }

  private boolean prunes(SourceName name) {
    return pass.pruned().filter(buckets -> buckets.has(name.bucket())).isPresent();
  }

  @Override
  public void refused(Position at, String reason) throws InterruptedException {
    Finding finding = new Finding(Finding.Kind.FAILED, at.bucket(), "", "", reason);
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

  /// A removed copy tells an attached bucket that the whole name is here, so it comes last.
  private Step transfer(SourceName name, boolean hasLeftovers) throws InterruptedException {
    boolean copies = pass.purpose().copies();
    Tally tally =
        copies
            ? work.copy(name, pass.purpose() == Purpose.REPAIR)
            : work.compare(
                name, pass.readsAllOf(name.bucket()) ? Depth.Fixed.ALL_BYTES : work.sample());
    Tally left =
        hasLeftovers ? work.leftovers(name, prunes(name) && tally.problems() == 0) : Tally.ZERO;
    return new Step(
        name.position(),
        Tally.of(name.amount()).plus(tally).plus(left),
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
        reach(range.reached(), List.of(next.get().tally));
        range = range.ended();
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

  /// A copy is compared in full if it has a note, or its rows are not the source's.
  private void advance(List<Step> batch) throws InterruptedException, ExecutionException {
    List<Tally> results = new ArrayList<>(batch.stream().map(Step::tally).toList());
    LocalRows after =
        new LocalRows(
            work.sides(), pageFor(results.stream().mapToLong(one -> one.seen().objects()).sum()));
    List<Future<Tally>> doubts = new ArrayList<>();
    for (Step step : batch) {
      if (step.copied.isPresent()
          && !(step.tally.notes().isEmpty() && after.has(step.copied.get()))) {
        doubts.add(
            work.throttle()
                .start(
                    Amount.ZERO,
                    threads,
                    () -> work.compare(step.copied.get(), Depth.Fixed.RECORD)));
      }
    }
    for (Future<Tally> doubt : doubts) {
      results.add(doubt.get());
    }
    if (!batch.isEmpty()) {
      reach(batch.getLast().position, results);
    }
  }

  /// Problems keep an import open, so some of them are enough. What lets it end is all named.
  private void reach(Position position, List<Tally> results) throws InterruptedException {
    long problems = range.tally().problems();
    List<Finding> named = new ArrayList<>();
    for (Finding one : results.stream().flatMap(result -> result.findings().stream()).toList()) {
      if (!one.kind().isProblem() || problems++ < Tally.MAX_FINDINGS) {
        named.add(one);
      }
    }
    long pages = range.pages();
    for (int from = 0; from < named.size(); pages++) {
      NameRange page = NameRange.page(named.subList(from, named.size()));
      store.report(pass.number(), number, pages, page);
      from += page.tally().findings().size();
    }
    range = range.at(position, results.stream().reduce(Tally.ZERO, Tally::plus), pages);
  }
}
