package org.martlet.jobs.restore;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.jobs.Rounds;
import org.martlet.jobs.Run;
import org.martlet.jobs.Runner;
import org.martlet.storageservice.EarlierChoices;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.wiring.StorageService;

/// The restores of all buckets. Only proxies [#resume] to do the work, and each takes one at a
/// time, in turns.
///
/// - Threads: any; calls block.
public final class RestoreJobs implements StoredJobs, AutoCloseable {

  public static final String KIND = "restore";

  /// An opening is written before its restore. After so long without one, its start has failed.
  private static final Duration ABANDONED = Duration.ofHours(1);

  /// Of the restores that have ended, only the latest are listed.
  private static final int MAX_ENDED = 20;

  private final SmallObjects objects;
  private final Function<ObjectPath, VersionedBucket> buckets;
  private final Timing clock;
  private final int rows;
  private final Runner runner;
  private final Rounds<String> rounds;
  private volatile DoubleSupplier share = () -> 1;

  /// @param rows of one request for a listing
  RestoreJobs(
      SmallObjects objects,
      Function<ObjectPath, VersionedBucket> buckets,
      Timing clock,
      Duration beat,
      int rows) {
    this.objects = objects;
    this.buckets = buckets;
    this.clock = clock;
    this.rows = rows;
    this.runner = new Runner(clock, beat);
    this.rounds = new Rounds<>(KIND, clock, beat, this::openings, name -> name, this::visit);
  }

  public static RestoreJobs over(StorageService service) {
    return new RestoreJobs(
        service
            .own()
            .in(EarlierChoices.ACCOUNT, EarlierChoices.CONTAINER, EarlierChoices.MAX_BYTES),
        path -> new ClusterBucket(service, path),
        service.cluster().timing(),
        Runner.BEAT,
        History.ROWS);
  }

  public BucketRestores of(Caller caller, ObjectPath bucket) {
    return new BucketRestores(caller, history(bucket), rounds::wake);
  }

  private History history(ObjectPath bucket) {
    return new History(buckets.apply(bucket), RestoreStore.of(objects, bucket, clock), rows);
  }

  /// @param beside the share of a job's rate that clients leave now: over 0, at most 1
  public void resume(DoubleSupplier beside) {
    share = beside;
    rounds.start();
  }

  List<String> openings(String after) throws InterruptedException {
    return objects.list(RestoreStore.OPEN, after, MAX_LISTED);
  }

  private RestoreStore storeOf(String opening) {
    return new RestoreStore(objects, opening.split("/")[1], clock);
  }

  /// Takes a turn at a restore if it is free, and removes its opening if it has ended.
  void visit(String opening) throws InterruptedException {
    RestoreStore store = storeOf(opening);
    Optional<RestoreJob> job = store.job().read();
    Optional<Restore> meant =
        job.stream()
            .flatMap(all -> all.restores().stream())
            .filter(one -> store.opening(one).equals(opening))
            .findFirst();
    Instant begun = Instant.ofEpochMilli(Long.parseLong(opening.split("/")[2]));
    if (meant
        .map(Restore::hasEnded)
        .orElse(begun.plus(ABANDONED).isBefore(WitnessedClock.proven(clock)))) {
      Optional<Instant> end = meant.flatMap(Restore::ended);
      if (end.isPresent()) {
        store.noteEnd(end.get());
      }
      objects.delete(opening);
    } else if (meant.isPresent()) {
      take(store, job.orElseThrow());
    }
  }

  private void take(RestoreStore store, RestoreJob job) throws InterruptedException {
    if (!job.isRunning() || !runner.isFree(store.job().name(), job)) {
      return;
    }
    Optional<Run<RestoreJob>> run = runner.take(store.job(), Optional.of(job), job::heldBy);
    if (run.isPresent()) {
      run.get().perform(KIND, new RestoreWork(history(job.path()), run.get(), share));
      if (run.get().job().last().note().isEmpty()) {
        rounds.wake();
      }
    }
  }

  @Override
  public List<ListedJob> list() throws InterruptedException {
    // In this order, a restore that ends meanwhile is not missed.
    List<String> open = openings("");
    List<String> ended = objects.list(RestoreStore.ENDED, "", MAX_ENDED);
    List<RestoreStore> stores =
        Stream.concat(
                open.stream().map(this::storeOf),
                ended.stream().map(name -> new RestoreStore(objects, name.split("/")[2], clock)))
            .distinct()
            .limit(MAX_LISTED)
            .toList();
    return FewAtOnce.found(stores, History.AT_ONCE, this::listed);
  }

  @Override
  public Optional<ListedJob> find(String name) throws InterruptedException {
    String[] parts = name.split("/");
    return name.matches(KIND + "(/[^/\\x00]+){2}")
        ? listed(RestoreStore.of(objects, ObjectPath.container(parts[1], parts[2]), clock))
        : Optional.empty();
  }

  private Optional<ListedJob> listed(RestoreStore store) throws InterruptedException {
    Instant oldest = clock.instant().minus(RestoreStore.LISTED);
    return store
        .job()
        .read()
        .filter(job -> job.last().ended().map(oldest::isBefore).orElse(true))
        .map(job -> new ListedRestore(store, job, rounds::wake));
  }

  @Override
  public void close() {
    rounds.close();
  }
}
