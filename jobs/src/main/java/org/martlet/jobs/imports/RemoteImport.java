package org.martlet.jobs.imports;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;

/// What operators do with the import from one remote. Every call can be repeated.
///
/// - Errors: a `Failure`, with a text for the operator.
/// - Threads: any; blocks.
public final class RemoteImport {
  /// The most buckets that one call changes.
  public static final int MAX_BUCKETS = ImportStore.PAGE;

  /// Each change of a bucket waits for its leases.
  private static final int AT_ONCE = 50;

  private static final int RANGES_PER_PAGE = 8;

  private final ImportStore store;
  private final Sides sides;
  private final Runnable wake;

  public record OpenBucket(BucketPair names, BucketImport.State state) {}

  /// A page may be empty though more follow.
  public record OpenBuckets(List<OpenBucket> buckets, Optional<String> next) {}

  /// A page may be empty though more follow.
  public record ReportPage(List<Finding> findings, Optional<Long> next) {}

  RemoteImport(ImportStore store, Sides sides, Runnable wake) {
    this.store = store;
    this.sides = sides;
    this.wake = wake;
  }

  /// Opens existing buckets for copies. A verification that may have passed them no longer counts.
  ///
  /// @param state `COPYING` or `ATTACHED`
  public void open(List<BucketPair> pairs, BucketImport.State state) throws InterruptedException {
    StoredDocument.Change<ImportJob> outdate =
        old ->
            old.filter(
                    job ->
                        job.pass().purpose().verifies()
                            && !job.pass().outdated()
                            && pairs.stream()
                                .map(BucketPair::path)
                                .anyMatch(job.pass().selection()::has))
                .map(ImportJob::outdated);
    store.objects().create();
    store.update(outdate);
    try {
      FewAtOnce.each(
          pairs,
          AT_ONCE,
          pair -> {
            if (state == BucketImport.State.COPYING) {
              mustNotBeAttached(pair.path());
            }
            store.add(pair.path());
            boolean hadEnded =
                sides.known(store.remote(), pair.path()).filter(of -> !of.isOpen()).isPresent();
            sides.begin(store.remote(), pair, state);
            if (hadEnded) {
              // A pass that has just ended may have taken it for a repaired one.
              store.add(pair.path());
            }
          });
    } finally {
      store.update(outdate);
    }
  }

  /// Has the next copy repair buckets whose import has ended. They stay closed to new objects.
  public void repair(List<BucketPair> pairs) throws InterruptedException {
    FewAtOnce.each(
        pairs,
        AT_ONCE,
        pair -> {
          if (sides.known(store.remote(), pair.path()).isEmpty()) {
            throw new Failure(
                Failure.Kind.MISSING,
                "The bucket %s was not imported from %s.".formatted(pair.bucket(), store.remote()));
          }
          store.add(pair.path());
        });
  }

  /// Takes those of [#repair] off the list.
  void forgetRepaired(Selection selection) throws InterruptedException {
    for (List<String> page = store.buckets("");
        !page.isEmpty();
        page = store.buckets(page.getLast())) {
      FewAtOnce.each(
          selected(page, selection),
          AT_ONCE,
          bucket -> {
            if (sides.known(store.remote(), bucket).filter(of -> !of.isOpen()).isPresent()) {
              forget(bucket);
            }
          });
    }
  }

  private void forget(ObjectPath bucket) throws InterruptedException {
    store.remove(bucket);
    // Somebody may have opened it again meanwhile.
    if (sides.open(store.remote(), bucket).isPresent()) {
      store.add(bucket);
    }
  }

  private void mustNotBeAttached(ObjectPath bucket) {
    if (sides
        .open(store.remote(), bucket)
        .filter(of -> of.state() == BucketImport.State.ATTACHED)
        .isPresent()) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "The bucket %s is attached. Close the source to writers, and run 'martlet import start %s'."
              .formatted(bucket.container(), store.remote()));
    }
  }

  public OpenBuckets buckets(Selection selection, String after) throws InterruptedException {
    return among(store.buckets(after), selection);
  }

  private OpenBuckets among(List<String> page, Selection selection) throws InterruptedException {
    return new OpenBuckets(
        FewAtOnce.found(
            selected(page, selection),
            AT_ONCE,
            bucket ->
                sides
                    .open(store.remote(), bucket)
                    .map(
                        of ->
                            new OpenBucket(
                                new BucketPair(
                                    of.account(),
                                    of.bucket(),
                                    bucket.account(),
                                    String.valueOf(bucket.container())),
                                of.state()))),
        page.size() < ImportStore.PAGE ? Optional.empty() : Optional.of(page.getLast()));
  }

  private static List<ObjectPath> selected(List<String> page, Selection selection) {
    return page.stream().map(ImportStore::path).filter(selection::has).toList();
  }

  /// One of the open buckets, as `ACCOUNT/BUCKET`.
  Optional<String> anyOpen(Selection selection) throws InterruptedException {
    return any(selection, BucketImport::isOpen);
  }

  private Optional<String> any(Selection selection, Predicate<BucketImport> wanted)
      throws InterruptedException {
    for (List<String> page = store.buckets("");
        !page.isEmpty();
        page = store.buckets(page.getLast())) {
      for (ObjectPath bucket : selected(page, selection)) {
        if (sides.known(store.remote(), bucket).filter(wanted).isPresent()) {
          return Optional.of(ImportStore.key(bucket));
        }
      }
    }
    return Optional.empty();
  }

  /// Lets clients write to a page of attached buckets.
  ///
  /// @return the page as it was before
  public OpenBuckets allowWrites(Selection selection, String after) throws InterruptedException {
    OpenBuckets page = buckets(selection, after);
    FewAtOnce.each(
        page.buckets.stream().filter(bucket -> bucket.state.readsThrough()).toList(),
        AT_ONCE,
        bucket -> sides.change(bucket.names.path(), BucketImport.State.STARTED));
    return page;
  }

  /// Begins a pass in place of the present one, so it sees all that the source has now. A copy also
  /// takes over the buckets of an unfinished copy.
  @CanIgnoreReturnValue
  public ImportStatus start(Purpose purpose, Selection selection, Limits.LimitChange limits)
      throws InterruptedException {
    return start(purpose, selection, limits, false);
  }

  /// @param removes whether a copy removes the leftovers of this selection
  @CanIgnoreReturnValue
  public ImportStatus start(
      Purpose purpose, Selection selection, Limits.LimitChange limits, boolean removes)
      throws InterruptedException {
    if (any(selection, of -> of.isOpen() || purpose.copies()).isEmpty()) {
      throw new Failure(
          Failure.Kind.MISSING,
          "No such bucket is being imported from %s. Begin with 'martlet import run'."
              .formatted(store.remote()));
    }
    Purpose whileOpen = purpose == Purpose.REPAIR_ENDED ? Purpose.REPAIR : purpose;
    Purpose fitting =
        purpose.copies() && anyOpen(Selection.ALL).isEmpty() ? Purpose.REPAIR_ENDED : whileOpen;
    ImportJob job =
        store
            .update(old -> Optional.of(next(old, fitting, selection, limits, removes)))
            .orElseThrow();
    wake.run();
    return ImportStatus.of(store, job);
  }

  private ImportJob next(
      Optional<ImportJob> old,
      Purpose purpose,
      Selection selection,
      Limits.LimitChange limits,
      boolean removes)
      throws InterruptedException {
    Optional<ImportJob> copying = old.filter(job -> job.pass().purpose().copies() && !job.isDone());
    if (purpose.verifies() && copying.isPresent()) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "The copy has not ended. Follow it with 'martlet import status %s --wait'."
              .formatted(store.remote()));
    }
    boolean repairs =
        purpose == Purpose.COPY
            && old.filter(
                    job ->
                        job.pass().purpose().verifies()
                            ? job.ranges().tally().problems() > 0
                            : job.pass().purpose() == Purpose.REPAIR && !job.isDone())
                .isPresent();
    Optional<Selection> doubted =
        old.isEmpty() || purpose == Purpose.END
            ? Optional.empty()
            : old.get().doubtedAfter(ImportStatus.of(store, old.get()).tally());
    Instant now = store.clock().instant();
    return ImportJob.of(
        new ImportJob.Pass(
            Math.max(now.toEpochMilli(), old.map(job -> job.pass().number() + 1).orElse(0L)),
            repairs ? Purpose.REPAIR : purpose,
            copying.map(job -> job.pass().selection().and(selection)).orElse(selection),
            false,
            true,
            doubted,
            Optional.of(selection).filter(any -> removes)),
        old.filter(job -> purpose != Purpose.END)
            .map(job -> job.pace().limits())
            .orElse(Limits.USUAL)
            .with(limits),
        now);
  }

  /// Empty before the first pass, and some minutes after the import's end.
  public Optional<ImportStatus> status() throws InterruptedException {
    Optional<ImportJob> job = store.job().read();
    return job.isEmpty() ? Optional.empty() : Optional.of(ImportStatus.of(store, job.get()));
  }

  void steer(ImportStatus seen, boolean paused, Limits.LimitChange limits)
      throws InterruptedException {
    store.update(
        seen.pass(),
        job ->
            Optional.of(
                job.at(
                    new ImportJob.Pace(
                        job.pace().limits().with(limits),
                        paused,
                        store.clock().millis(),
                        seen.tally().seen()))));
    wake.run();
  }

  /// What a pass has found so far.
  ///
  /// @param from 0, or the `next` of the page before
  public ReportPage report(long pass, long from) throws InterruptedException {
    List<Long> numbers = store.ranges(pass, from, RANGES_PER_PAGE);
    List<NameRange> ranges =
        FewAtOnce.found(numbers, RANGES_PER_PAGE, number -> store.range(pass, number).read());
    if (store.job().read().filter(now -> now.pass().number() == pass).isEmpty()) {
      throw new Failure(
          Failure.Kind.CONFLICT, "Another pass has begun, and only the last one has a report.");
    }
    return new ReportPage(
        ranges.stream()
            .filter(range -> range.pages() == 0)
            .flatMap(range -> range.tally().findings().stream())
            .toList(),
        numbers.size() < RANGES_PER_PAGE ? Optional.empty() : Optional.of(numbers.getLast() + 1));
  }

  /// As [#cancel], but only if the last pass has verified these buckets, and found nothing.
  public OpenBuckets finish(Selection selection, String after) throws InterruptedException {
    List<String> page = store.buckets(after);
    if (!page.isEmpty()) {
      long problems =
          store
              .job()
              .read()
              .filter(
                  job ->
                      job.isDone()
                          && job.pass().purpose().verifies()
                          && !job.pass().outdated()
                          && job.pass().checksContent()
                          && job.pass().selection().covers(selection))
              .orElseThrow(
                  () ->
                      new Failure(
                          Failure.Kind.CONFLICT,
                          "The last pass is no complete verification of these buckets. Verify them first."))
              .ranges()
              .tally()
              .problems();
      if (problems > 0) {
        throw new Failure(
            Failure.Kind.CONFLICT,
            "The import stays open, because objects are missing or differ. 'martlet import run' copies again; 'martlet import cancel' ends it without them.");
      }
    }
    return end(page, selection);
  }

  /// Ends the imports of a page of buckets. What has arrived stays.
  ///
  /// @return the page as it was before
  public OpenBuckets cancel(Selection selection, String after) throws InterruptedException {
    return end(store.buckets(after), selection);
  }

  private OpenBuckets end(List<String> page, Selection selection) throws InterruptedException {
    OpenBuckets open = among(page, selection);
    FewAtOnce.each(
        open.buckets,
        AT_ONCE,
        bucket -> sides.change(bucket.names.path(), BucketImport.State.ENDED));
    FewAtOnce.each(selected(page, selection), AT_ONCE, this::forget);
    if (open.next.isEmpty()) {
      store.update(
          old ->
              old.isPresent() && anyOpen(Selection.ALL).isEmpty()
                  ? Optional.of(
                      next(old, Purpose.END, Selection.ALL, Limits.LimitChange.NONE, false))
                  : Optional.empty());
      wake.run();
    }
    return open;
  }
}
