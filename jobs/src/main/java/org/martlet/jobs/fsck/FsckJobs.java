package org.martlet.jobs.fsck;

import com.google.common.collect.Iterables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import org.martlet.clusterclient.backend.AccountDirectory;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.common.budget.Priority;
import org.martlet.common.fsck.Fsck;
import org.martlet.common.fsck.FsckOrder;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.RowVerdict;
import org.martlet.common.runtime.Timing;
import org.martlet.jobs.JobStore;
import org.martlet.jobs.Rounds;
import org.martlet.jobs.Run;
import org.martlet.jobs.Runner;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.wiring.StorageService;

/// Stores the checks, begins one each month, and takes turns at them.
///
/// - Cost: while none is running, a look every few minutes.
/// - Threads: any; calls block.
public final class FsckJobs implements Fsck, AutoCloseable {
  private static final String ACCOUNT = ".fsck";
  private static final String OF_CLUSTER = "cluster";
  private static final String OF_BUCKET = "bucket";
  private static final int MAX_BYTES = 2 << 20;
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Duration LOOK = Duration.ofMinutes(10);

  /// The disks' budgets pace it.
  private static final Rate UNLIMITED = new Rate(0L, 0L, null);

  private final StorageService service;
  private final SmallObjects objects;
  private final Timing clock;
  private final Runner runner;
  private final Rounds<String> rounds;
  private volatile DoubleSupplier share = () -> 1;
  private volatile Instant lastLook;

  /// Reasons to look before that time is over.
  private final AtomicLong sightings = new AtomicLong();

  private volatile Optional<Instant> founded = Optional.empty();

  public FsckJobs(StorageService service) {
    this.service = service;
    this.objects = service.own().in(ACCOUNT, "jobs", MAX_BYTES);
    this.clock = service.cluster().timing();
    this.lastLook = clock.instant();
    this.runner = new Runner(clock, Runner.BEAT);
    this.rounds = new Rounds<>(KIND, clock, Runner.BEAT, this::due, name -> name, this::visit);
  }

  /// @param beside the share of the processors that clients leave now
  public void resume(DoubleSupplier beside) {
    share = beside;
    rounds.start();
  }

  private StoredDocument<FsckJob> store(String name) {
    return new StoredDocument<>(
        objects, name, bytes -> Json.read(bytes, FsckJob.class), Json::bytes);
  }

  private StoredDocument<FsckJob> store(FsckOrder order) {
    return store(order.scope().isEmpty() ? OF_CLUSTER : OF_BUCKET);
  }

  /// Whoever sees a running check looks after it, in case that its worker dies.
  private Optional<FsckJob> read(StoredDocument<FsckJob> store) throws InterruptedException {
    Optional<FsckJob> job = store.read();
    if (job.filter(FsckJob::isRunning).isPresent()) {
      sightings.incrementAndGet();
    }
    return job;
  }

  private void wake() {
    sightings.incrementAndGet();
    rounds.wake();
  }

  private List<String> due(String after) throws InterruptedException {
    Instant now = clock.instant();
    if (!after.isEmpty()
        || (sightings.get() == 0 && Duration.between(lastLook, now).abs().compareTo(LOOK) < 0)) {
      return List.of();
    }
    List<String> running = new ArrayList<>();
    long seen = sightings.get();
    for (String name : List.of(OF_BUCKET, OF_CLUSTER)) {
      Optional<FsckJob> job = read(store(name));
      if (job.filter(FsckJob::isRunning).isPresent()) {
        running.add(name);
      } else if (name.equals(OF_CLUSTER) && isMonthOver(job)) {
        begin(FsckOrder.MONTHLY, job::equals);
      }
    }
    lastLook = now;
    sightings.addAndGet(-seen);
    return running;
  }

  private void visit(String name) throws InterruptedException {
    StoredDocument<FsckJob> store = store(name);
    Optional<FsckJob> job = read(store);
    if (job.isPresent() && job.get().isRunning() && runner.isFree(name, job.get())) {
      Optional<Run<FsckJob>> run = runner.take(store, job, job.get()::heldBy);
      if (run.isPresent()
          && run.get().perform(KIND, new FsckWork(service, run.get().job(), share))
          && run.get().job().report().state() == JobStatus.State.WAITING) {
        return;
      }
      wake();
    }
  }

  private boolean isMonthOver(Optional<FsckJob> last) throws InterruptedException {
    Optional<Instant> since =
        last.isEmpty()
            ? founded()
            : last.map(FsckJob::report)
                .filter(FsckReport::hasEnded)
                .map(report -> Instant.ofEpochMilli(report.begun()));
    return since
        .filter(moment -> Duration.between(moment, clock.instant()).abs().compareTo(MONTH) >= 0)
        .isPresent();
  }

  /// The creation of some account. So a new cluster need not store when its first check is due.
  private Optional<Instant> founded() throws InterruptedException {
    if (founded.isEmpty()) {
      for (String account :
          Iterables.limit(new AccountDirectory(service.storage()).after("").orElse(List.of()), 1)) {
        BackendAnswer head =
            service
                .storage()
                .read(
                    BackendRequest.of(
                        "HEAD", ObjectPath.account(account), new Headers(), Turn.TRANSACTION),
                    false);
        head.discard();
        founded =
            Optional.ofNullable(ObjectHead.parseClock(head.headers().get("X-Timestamp")))
                .map(Timestamp::toInstant);
      }
    }
    return founded;
  }

  @Override
  public FsckReport start(FsckOrder order) throws InterruptedException {
    if (order.scope().isPresent()) {
      RowVerdict verdict = verdict(order.scope().get());
      if (verdict == RowVerdict.NO_CONTAINER || verdict == RowVerdict.DELETED_CONTAINER) {
        throw new IllegalArgumentException(
            "the account has no bucket "
                + order.bucket()
                + "; name it as ACCOUNT/BUCKET, or check the whole cluster");
      }
    }
    return begin(
        order,
        old -> old.filter(job -> job.isRunning() && job.report().order().equals(order)).isEmpty());
  }

  @CanIgnoreReturnValue
  private FsckReport begin(FsckOrder order, Predicate<Optional<FsckJob>> replaces)
      throws InterruptedException {
    FsckJob fresh =
        new FsckJob(
            new FsckReport(
                order, clock.millis(), JobStatus.State.RUNNING, "", FsckReport.Results.NONE),
            Position.before(Position.Phase.RECORDS),
            UNLIMITED,
            "",
            0);
    FsckJob stored =
        JobStore.update(
                store(order), old -> replaces.test(old) ? Optional.of(fresh) : Optional.empty())
            .orElseThrow();
    wake();
    return stored.report();
  }

  @Override
  public FsckReport report(FsckOrder order) throws InterruptedException {
    return read(store(order))
        .map(FsckJob::report)
        .filter(report -> report.order().scope().equals(order.scope()))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no such check is stored: only the last one of the cluster and the last one of a bucket are"));
  }

  private RowVerdict verdict(ObjectPath bucket) throws InterruptedException {
    try {
      return new Verdicts(new Devices(service.storage(), Priority.UNPACED)).about(bucket);
    } catch (ReplicaFault e) {
      throw Failure.unavailable("too few replicas of the bucket answer", e);
    }
  }

  @Override
  public void reopen(ObjectPath bucket) throws InterruptedException {
    try {
      new Verdicts(new Devices(service.storage(), Priority.UNPACED))
          .change(
              bucket,
              "-reopen?account=%s&container=%s"
                  .formatted(
                      PercentCoding.encode(bucket.account()),
                      PercentCoding.encode(String.valueOf(bucket.container()))),
              new byte[0]);
    } catch (ReplicaFault e) {
      throw Failure.unavailable("too few replicas of the bucket answer", e);
    }
  }

  @Override
  public void giveUp(String path) throws InterruptedException {
    try {
      new GivingUp(service, report(FsckOrder.MONTHLY)).of(path);
    } catch (ReplicaFault e) {
      throw Failure.unavailable("a device that may have the object does not answer", e);
    }
  }

  /// A later check of the cluster outdates the result for a bucket.
  @Override
  public List<ListedJob> list() throws InterruptedException {
    List<ListedJob> found = new ArrayList<>();
    long outdatedBefore = 0;
    for (String name : List.of(OF_CLUSTER, OF_BUCKET)) {
      FsckJob job = read(store(name)).orElse(null);
      if (job != null && (!job.report().hasEnded() || job.report().begun() > outdatedBefore)) {
        found.add(new ListedFsck(this, store(name), job, this::wake));
        outdatedBefore = job.report().hasEnded() ? job.report().begun() : 0;
      }
    }
    return found;
  }

  @Override
  public Optional<ListedJob> find(String name) throws InterruptedException {
    return list().stream().filter(job -> job.status().name().equals(name)).findAny();
  }

  @Override
  public void close() {
    rounds.close();
  }
}
