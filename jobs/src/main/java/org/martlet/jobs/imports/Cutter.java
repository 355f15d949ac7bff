package org.martlet.jobs.imports;

import java.util.Optional;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.Run;
import org.martlet.remote.Source;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;

/// Counts the source, and cuts it into ranges, on which work begins at once. The first ranges are
/// small, so that all proxies get some. Later ones grow, so that there are few records.
///
/// - Invariant: ranges leave no gap. The first record of a range stays, whoever has written it.
final class Cutter implements Run.Work<ImportJob>, SourceWalk.Visitor {
  /// In objects, as [#effort] counts them.
  private static final long LEAST = 990;

  private static final long MOST = 50_000;
  private static final long BUCKET = 20;

  /// A range is this part of all before it.
  private static final long GROWTH = 32;

  private final ImportStore store;
  private final Sides sides;
  private final Run<ImportJob> run;
  private final Runnable hasCut;
  private Amount size = Amount.ZERO;
  private long names;
  private long buckets;

  Cutter(ImportStore store, Sides sides, Run<ImportJob> run, Runnable hasCut) {
    this.store = store;
    this.sides = sides;
    this.run = run;
    this.hasCut = hasCut;
  }

  /// An object takes about as long as 256 KiB.
  static long effort(Amount amount) {
    return amount.objects() + (amount.bytes() >> 18);
  }

  @Override
  public void run() throws InterruptedException {
    ImportJob job = run.job();
    try {
      if (job.pass().purpose() != Purpose.END) {
        new SourceWalk(store, sides, job.pass(), Optional.empty(), Source.MAX_PAGE, this)
            .after(job.count().after().orElseThrow());
      }
      store.removeRangesBefore(job.pass().number());
      cut(Optional.empty());
    } catch (RuntimeException problem) {
      if (!(problem instanceof Failure failure && failure.kind() == Failure.Kind.RIVAL)) {
        String reason = Obstacle.inWords(problem);
        run.save(stored -> stored.waitingFor(reason));
      }
    }
  }

  @Override
  public ImportJob beat(ImportJob stored, String worker) {
    return stored.heldBy(worker);
  }

  @Override
  public void enters(Position bucket) throws InterruptedException {
    cutIfFull(bucket);
    buckets++;
  }

  @Override
  public void visit(SourceName name) throws InterruptedException {
    size = size.plus(name.amount());
    names++;
    cutIfFull(name.position());
  }

  private void cutIfFull(Position at) throws InterruptedException {
    ImportJob job = run.job();
    if (names + buckets >= job.pace().limits().transfers()
        && effort(size) + buckets * BUCKET
            >= Math.clamp(effort(job.count().total()) / GROWTH, LEAST, MOST)) {
      cut(Optional.of(at));
    }
  }

  private void cut(Optional<Position> end) throws InterruptedException {
    ImportJob.Count count = run.job().count();
    StoredDocument<NameRange> record = store.range(run.job().pass().number(), count.ranges());
    NameRange wanted = NameRange.of(count.after().orElseThrow(), end, size);
    NameRange stored =
        new StoredDocument.Snapshot<>(record, Optional.empty()).replace(wanted)
            ? wanted
            : record.read().orElseThrow(() -> new Failure(Failure.Plain.RIVAL));
    run.save(
        job ->
            job.counted(
                new ImportJob.Count(
                    stored.end(), count.ranges() + 1, count.total().plus(stored.size()), "")));
    hasCut.run();
    if (!stored.end().equals(end)) {
      throw new Failure(
          Failure.Kind.RIVAL,
          "an earlier turn has cut elsewhere, and the next one goes on from there");
    }
    size = Amount.ZERO;
    names = 0;
    buckets = 0;
  }
}
