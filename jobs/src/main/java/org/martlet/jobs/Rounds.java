package org.martlet.jobs;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Goes round the stored jobs of one kind, one at a time, and rests in between.
///
/// - Cost: without jobs, one request every few beats.
/// - Threads: any; it has its own.
public final class Rounds<S> implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);

  /// After so long, other jobs get their turn.
  public static final int TURN_BEATS = 15;

  private static final int REST_BEATS = 5;
  private static final int RECORDS_PER_BEAT = 50;

  /// The rest after a round that has found no record. Most clusters have none of most kinds.
  private static final int IDLE_BEATS = 10;

  /// Lists the records of the jobs, page by page. A page is empty only after the last one.
  public interface Records<S> {
    List<S> after(String name) throws InterruptedException;
  }

  private final Duration beat;
  private final Records<S> records;
  private final Function<S, String> names;
  private final FewAtOnce.Task<S> visit;
  private final LoopTimer timer;
  private final Thread thread;
  private volatile boolean isClosed;

  /// @param visit takes a turn at a job, if that is free
  public Rounds(
      String kind,
      Timing timing,
      Duration beat,
      Records<S> records,
      Function<S, String> names,
      FewAtOnce.Task<S> visit) {
    this.timer = timing.timer(kind);
    this.beat = beat;
    this.records = records;
    this.names = names;
    this.visit = visit;
    this.thread = Thread.ofVirtual().name(kind).unstarted(this::serve);
  }

  /// It rests first, so that the storage servers can start.
  public void start() {
    thread.start();
  }

  /// Ends the present or the next rest.
  public void wake() {
    timer.wake();
  }

  public boolean isClosed() {
    return isClosed;
  }

  private void serve() {
    try {
      int rest = REST_BEATS;
      while (!isClosed) {
        timer.await(beat.multipliedBy(rest));
        try {
          List<S> first = records.after("");
          rest = first.isEmpty() ? IDLE_BEATS : REST_BEATS;
          goRound(first);
        } catch (RuntimeException e) {
          log("cannot list the jobs", e);
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void goRound(List<S> first) throws InterruptedException {
    for (List<S> page = first;
        !page.isEmpty() && !isClosed;
        page = records.after(names.apply(page.getLast()))) {
      for (S record : page) {
        try {
          visit.run(record);
        } catch (RuntimeException e) {
          log("cannot take the job " + names.apply(record), e);
        }
        Thread.sleep(beat.dividedBy(RECORDS_PER_BEAT));
      }
    }
  }

  private void log(String what, RuntimeException problem) {
    LOG.atLevel(problem instanceof Failure || isClosed ? Level.DEBUG : Level.ERROR)
        .setCause(problem)
        .log("{}: {}", thread.getName(), what);
  }

  /// Gives up the work. The jobs stay, for another proxy or the next start.
  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }
}
