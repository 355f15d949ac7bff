package org.martlet.jobs;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.Timing;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.PolicyChanges;
import org.martlet.storageservice.object.Mover;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The jobs that move bodies between storage policies: one record for each bucket that has work.
/// Any process can ask for them; only proxies [#resume] to do the work.
///
/// - Threads: any; calls block.
public final class BucketMoves implements PolicyChanges, StoredJobs, AutoCloseable {
  public static final String ACCOUNT = ".moves";
  public static final String NAME = "move";

  private static final Logger LOG = LoggerFactory.getLogger(BucketMoves.class);
  private static final long BYTES_PER_SECOND = 32 << 20;
  private static final long OBJECTS_PER_SECOND = 200;
  private static final int READ_AT_ONCE = 8;

  /// How long the record of a complete job stays.
  private static final Duration KEPT = Duration.ofMinutes(10);

  /// A walk for a misplaced body also finds earlier ones, so that one request serves many.
  private static final Duration MARGIN = Duration.ofDays(1);

  private final Supplier<SmallObjects> records;
  private final StoragePolicies policies;
  private final Timing clock;
  private final Duration beat;
  private final Revisits revisits;
  private final BodyNotes notes;
  private final Revisits noting;
  private volatile Optional<Worker> worker = Optional.empty();

  /// @param own is opened only when it is needed, because the services that store objects need this
  ///     one in turn
  public BucketMoves(SmallObjects.Account own, StoragePolicies policies, Timing clock) {
    this(own, policies, clock, Runner.BEAT);
  }

  BucketMoves(SmallObjects.Account own, StoragePolicies policies, Timing clock, Duration beat) {
    this.records = Suppliers.memoize(() -> own.open("jobs", Job.MAX_BYTES));
    this.policies = policies;
    this.clock = clock;
    this.beat = beat;
    Duration lead = beat.multipliedBy(Runner.SILENT_BEATS / 2);
    this.revisits = new Revisits(this::revisit, beat.dividedBy(2), lead, clock);
    this.noting = new Revisits(this::note, beat.dividedBy(2), beat, clock);
    this.notes =
        new BodyNotes(
            Suppliers.memoize(() -> own.open("bodies", BodyNotes.MAX_BYTES)),
            clock,
            lead.multipliedBy(2));
  }

  /// From now on, this proxy takes turns at the jobs. Call it once.
  public void resume(StorageCluster cluster, Mover mover, DoubleSupplier share) {
    resume(new ClusterCatalog(cluster, MoveTask.NAME, bucket -> Optional.empty()), mover, share);
  }

  void resume(Catalog catalog, Mover mover, DoubleSupplier share) {
    Task task = new MoveTask(mover, policies);
    Passes.Tools tools = new Passes.Tools(catalog, task, clock, beat, Optional.of(notes));
    worker = Optional.of(new Worker(this::after, tools));
    worker.ifPresent(made -> made.start(share));
  }

  /// A page of the records. Where no body can move, it takes no request.
  public List<JobStore> after(String name) throws InterruptedException {
    return hasOnePlace()
        ? List.of()
        : records.get().list("", name, MAX_LISTED).stream().map(this::named).toList();
  }

  @Override
  public List<ListedJob> list() throws InterruptedException {
    return FewAtOnce.found(after(""), READ_AT_ONCE, this::listed);
  }

  @Override
  public Optional<ListedJob> find(String name) throws InterruptedException {
    String[] parts = name.split("/", -1);
    return parts.length == 3 && parts[0].equals(NAME) && !parts[1].isEmpty() && !parts[2].isEmpty()
        ? listed(of(ObjectPath.container(parts[1], parts[2])))
        : Optional.empty();
  }

  private Optional<ListedJob> listed(JobStore store) throws InterruptedException {
    return store
        .read()
        .map(job -> new ListedRecord(NAME, job, store, () -> worker.ifPresent(Worker::wake)));
  }

  /// Whether all bodies of the cluster stay with their records.
  private boolean hasOnePlace() {
    return policies.all().size() == 1 && policies.byDefault().erasure().isEmpty();
  }

  private JobStore named(String name) {
    return new JobStore(records.get(), name, () -> Optional.of(clock.instant().plus(KEPT)));
  }

  public JobStore of(ObjectPath bucket) {
    return named(BodyNotes.digest(bucket));
  }

  @Override
  public void reserve(ObjectPath bucket) throws InterruptedException {
    change(bucket, job -> job.startedOver(UUID.randomUUID().toString()));
  }

  /// A tenant's change keeps what the operator has set: the budget, and a stop.
  @Override
  public void begin(ObjectPath bucket) throws InterruptedException {
    change(bucket, job -> job.startedOver(""));
  }

  /// Starts or continues a job, with another budget.
  public Optional<Job> proceed(ObjectPath bucket, Job.Order budget) throws InterruptedException {
    return change(bucket, job -> job.continued(budget));
  }

  /// Notes that a body is not stored where it belongs. Call it just before the commit, which the
  /// proxy may not survive, and after it, since it may have been slow. It never fails.
  ///
  /// @param object an object or a part
  /// @param written its date, which after a rewrite may be years ago
  public void misplaced(ObjectPath object, Timestamp written) {
    if (hasOnePlace()) {
      return;
    }
    long second = Math.max(1, written.secondsRoundedUp());
    noting.ask(object, second, Math.max(1, second - MARGIN.toSeconds()));
  }

  /// Without a note, only a walk finds the body.
  private void note(ObjectPath object, long since) throws InterruptedException {
    ObjectPath bucket = UploadNames.bucketOf(object);
    try {
      notes.add(object, since);
      revisits.ask(bucket, Job.Order.ONLY_NOTED, Job.Order.ONLY_NOTED);
    } catch (RuntimeException e) {
      LOG.debug("cannot note that the body of {} is misplaced", object, e);
      revisits.ask(bucket, since, since);
    }
  }

  /// It wakes no worker: the devices have only just been away, and more uploads will follow.
  private void revisit(ObjectPath bucket, long since) throws InterruptedException {
    of(bucket)
        .update(
            old ->
                old.isEmpty()
                    ? Optional.of(fresh(bucket, since).revisiting(since))
                    : old.map(job -> job.revisiting(since)).filter(job -> !job.equals(old.get())));
  }

  private Optional<Job> change(ObjectPath bucket, UnaryOperator<Job> change)
      throws InterruptedException {
    if (hasOnePlace()) {
      return Optional.empty();
    }
    Optional<Job> job =
        of(bucket).update(old -> Optional.of(change.apply(old.orElseGet(() -> fresh(bucket, 0)))));
    worker.ifPresent(Worker::wake);
    return job;
  }

  private static Job fresh(ObjectPath bucket, long since) {
    return Job.of(usualOrder(bucket).from(since), Progress.START);
  }

  public static Job.Order usualOrder(ObjectPath bucket) {
    return new Job.Order(
        bucket.account(), String.valueOf(bucket.container()), BYTES_PER_SECOND, OBJECTS_PER_SECOND);
  }

  /// Empty for a bucket that is gone.
  public String policyName(ContainerInfo bucket) {
    return policies
        .find(bucket.bodyPolicy())
        .filter(policy -> bucket.exists())
        .map(StoragePolicy::name)
        .orElse("");
  }

  @Override
  public Optional<Status> progress(ObjectPath bucket) throws InterruptedException {
    return of(bucket).read().filter(job -> !job.isComplete()).map(BucketMoves::status);
  }

  /// The passes that check do not count from zero again.
  private static Status status(Job job) {
    Progress made = job.progress();
    String waiting =
        switch (job.state()) {
          case RUNNING -> made.waiting();
          case STOPPED -> "The cluster's operator has stopped it.";
          case DONE -> "Objects have failed, and are tried again later.";
        };
    long left = made.pass() == 1 ? made.left().objects() : 0;
    long failed = made.tally().failed();
    return new Status(Math.max(0, made.total().objects() - left - failed), left, failed, waiting);
  }

  @Override
  public void close() {
    noting.close();
    revisits.close();
    worker.ifPresent(Worker::close);
  }
}
