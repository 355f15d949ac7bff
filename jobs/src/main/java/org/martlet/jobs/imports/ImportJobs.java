package org.martlet.jobs.imports;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.jobs.Runner;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.copy.Pins;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The jobs of imports, one for each remote. Only proxies [#resume] to do the work.
///
/// - Cost: without imports, one request every few beats.
/// - Threads: any; calls block.
public final class ImportJobs implements StoredJobs, AutoCloseable {
  public static final String KIND = "import";
  private static final Logger LOG = LoggerFactory.getLogger(ImportJobs.class);
  private static final int REST_BEATS = 5;
  private static final int READ_AT_ONCE = 8;

  private final SmallObjects objects;
  private final Sides sides;
  private final Timing clock;
  private final Duration beat;
  private final Map<String, Shift> shifts = new ConcurrentHashMap<>();
  private final LoopTimer timer;

  /// Advances whenever a shift ends.
  private final Phaser ends = new Phaser(1);

  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(KIND).factory());

  ImportJobs(SmallObjects objects, Sides sides, Timing clock, Duration beat) {
    this.objects = objects;
    this.sides = sides;
    this.clock = clock;
    this.timer = clock.timer(KIND);
    this.beat = beat;
  }

  public static ImportJobs over(StorageService service) {
    return new ImportJobs(
        service.own().in(Pins.ACCOUNT, ImportStore.CONTAINER, ImportStore.MAX_BYTES),
        new ClusterSides(service),
        service.cluster().timing(),
        Runner.BEAT);
  }

  /// @param remote a name that a remote can have
  public RemoteImport from(String remote) {
    return new RemoteImport(new ImportStore(objects, remote, clock), sides, this::wake);
  }

  /// Returns when this proxy sees a pass end, or else after a beat.
  public void awaitEnd(String remote) throws InterruptedException {
    int seen = ends.getPhase();
    if (new ImportStore(objects, remote, clock)
        .job()
        .read()
        .filter(job -> !job.isDone())
        .isPresent()) {
      try {
        ends.awaitAdvanceInterruptibly(seen, beat.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException goesOn) {
        // The caller shows the progress, and asks again.
      }
    }
  }

  /// What needs a remote, in words.
  public Optional<String> useOf(String remote) throws InterruptedException {
    return from(remote).anyOpen(Selection.ALL).map("the import of "::concat);
  }

  @Override
  public boolean namesAccounts() {
    return false;
  }

  @Override
  public List<ListedJob> list() throws InterruptedException {
    return FewAtOnce.found(remotes(""), READ_AT_ONCE, this::listed);
  }

  @Override
  public Optional<ListedJob> find(String name) throws InterruptedException {
    return name.matches(KIND + "/[\\w-]{1,63}")
        ? listed(name.substring(KIND.length() + 1))
        : Optional.empty();
  }

  private Optional<ListedJob> listed(String remote) throws InterruptedException {
    RemoteImport one = from(remote);
    return one.status().map(status -> new ListedImport(one, status));
  }

  private List<String> remotes(String after) throws InterruptedException {
    return objects.list(ImportStore.JOBS, ImportStore.JOBS + after, MAX_LISTED).stream()
        .map(name -> name.substring(ImportStore.JOBS.length()))
        .toList();
  }

  /// From now on, this proxy takes part in all imports. Call it once.
  ///
  /// @param share of the transfers that clients leave now: over 0, at most 1
  public void resume(DoubleSupplier share) {
    LoopTimer days = clock.timer("pin-remover");
    threads.execute(() -> removePinsDaily(days));
    threads.execute(
        () -> {
          try {
            while (!threads.isShutdown()) {
              timer.await(beat.multipliedBy(REST_BEATS));
              goRound(share);
            }
          } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private void removePinsDaily(LoopTimer days) {
    for (Duration pause = Duration.ofHours(1); !threads.isShutdown(); pause = Duration.ofDays(1)) {
      try {
        days.await(pause);
        sides.removeAbandonedPins(WitnessedClock.proven(clock));
      } catch (InterruptedException closed) {
        return;
      } catch (RuntimeException e) {
        LOG.info("the pins of deleted buckets stay for another day: {}", e.toString());
      }
    }
  }

  private void wake() {
    shifts.values().forEach(Shift::wake);
    timer.wake();
  }

  private void goRound(DoubleSupplier share) throws InterruptedException {
    try {
      for (List<String> page = remotes("");
          !page.isEmpty();
          page = page.size() < MAX_LISTED ? List.of() : remotes(page.getLast())) {
        for (String remote : page) {
          join(new ImportStore(objects, remote, clock), share);
        }
      }
    } catch (RuntimeException e) {
      LOG.atLevel(e instanceof Failure || threads.isShutdown() ? Level.DEBUG : Level.ERROR)
          .setCause(e)
          .log("cannot list the imports");
    }
  }

  private void join(ImportStore store, DoubleSupplier share) throws InterruptedException {
    Optional<ImportJob> job;
    try {
      job =
          shifts.containsKey(store.remote())
              ? Optional.empty()
              : store.job().read().filter(ImportJob::hasWork);
    } catch (Failure failure) {
      LOG.debug("cannot read the import from {}", store.remote(), failure);
      return;
    }
    if (job.isPresent()) {
      Shift shift = new Shift(store, sides, job.get().pass(), beat, share);
      shifts.put(store.remote(), shift);
      threads.execute(
          () -> {
            shift.run();
            shifts.remove(store.remote());
            synchronized (ends) {
              ends.arrive();
            }
            wake();
          });
    }
  }

  /// Gives up the work. The jobs stay, for other proxies or the next start.
  @Override
  public void close() {
    shifts.values().forEach(Shift::stop);
    threads.shutdownNow();
  }
}
