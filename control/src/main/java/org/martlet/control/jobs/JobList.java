package org.martlet.control.jobs;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.martlet.common.fsck.Fsck;
import org.martlet.common.fsck.FsckOrder;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.http.QueryString;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.JobStatus.State;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.mirror.MirrorOverview;
import org.martlet.control.cluster.AccountNames;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The services of this process, and the cluster's jobs if it has a proxy; also as metrics. Names
/// go in and out with accounts as people know them.
///
/// - Cost: metrics never wait. They show the jobs as last read, and have them read again.
/// - Threads: any; calls about jobs block.
public final class JobList {
  private static final Logger LOG = LoggerFactory.getLogger(JobList.class);
  private static final Duration FRESH = Duration.ofSeconds(10);
  private static final List<State> COUNTED =
      List.of(State.PAUSED, State.FAILED, State.RUNNING, State.WAITING);

  private final MeterRegistry metrics;
  private final InstantSource clock;
  private final Executor threads;
  private final StoredPauses pauses;
  private final List<ListedJob> services = new CopyOnWriteArrayList<>();

  /// By the name of each service, the name under which its pause is stored.
  private final Map<String, String> pauseNames = new ConcurrentSkipListMap<>();

  private final Map<String, StoredJobs> kinds = new ConcurrentSkipListMap<>();
  private final AtomicBoolean isReading = new AtomicBoolean();
  private volatile AccountNames accounts = new AccountNames(List.of());
  private volatile List<JobStatus> lastRead = List.of();
  private volatile MirrorOverview.Reader mirrors =
      names -> MirrorOverview.unknown("the proxy is starting");
  private volatile Instant readAt = Instant.EPOCH;

  /// @param threads read the jobs for the metrics
  public JobList(
      MeterRegistry metrics, InstantSource clock, Executor threads, StoredPauses pauses) {
    this.pauses = pauses;
    this.metrics = metrics;
    this.clock = clock;
    this.threads = threads;
  }

  /// Lists a service, and pauses it if it was paused before this start. Call this before the
  /// service's first pass.
  ///
  /// @param service whose name stays
  public void add(ListedJob service) {
    add(service, service.status().name());
  }

  /// Like [#add(ListedJob)], for a service whose name another process of the machine may have.
  public void add(ListedJob service, String pauseName) {
    JobStatus status = service.status();
    if (status.controls().pause().possible() && pauses.has(pauseName)) {
      LOG.info("{} stays paused until an operator resumes it", status.name());
      try {
        service.pause();
      } catch (InterruptedException e) {
        throw new IllegalStateException("the pause of a service must not block", e);
      }
    }
    pauseNames.put(status.name(), pauseName);
    services.add(service);
    for (State state : List.of(State.PAUSED, State.RUNNING, State.WAITING)) {
      count(service.status().name(), state, () -> service.status().state() == state ? 1 : 0);
    }
  }

  /// @param jobs by [JobStatus#kind]
  public void add(Map<String, StoredJobs> jobs, AccountNames names) {
    accounts = names;
    kinds.putAll(jobs);
    for (String kind : jobs.keySet()) {
      for (State state : COUNTED) {
        count(kind, state, () -> sum(kind, job -> job.state() == state ? 1 : 0));
      }
      gauge("left", "what the present passes of the jobs have left", kind, JobList::left);
      gauge("errors", "objects that have failed in the jobs", kind, job -> job.progress().errors());
    }
  }

  public void showMirrors(MirrorOverview.Reader reader) {
    mirrors = reader;
  }

  MirrorOverview mirrors() throws InterruptedException {
    return mirrors.overview(accounts::shown);
  }

  /// See [JobsPage#FSCK].
  FsckReport fsck(boolean starts, QueryString query) throws InterruptedException {
    if (!(kinds.get(Fsck.KIND) instanceof Fsck checks)) {
      throw Failure.unavailable("this process has no proxy");
    }
    FsckOrder order = FsckOrder.parse(query).renamed(accounts::stored);
    if (starts && "true".equals(query.get("reopen"))) {
      checks.reopen(
          order.scope().orElseThrow(() -> new IllegalArgumentException("name the bucket")));
    }
    String lost = query.get("give-up");
    if (starts && lost != null) {
      checks.giveUp(lost);
      return checks.report(order).renamed(accounts::shown);
    }
    return (starts ? checks.start(order) : checks.report(order)).renamed(accounts::shown);
  }

  private static long left(JobStatus job) {
    return Objects.requireNonNullElse(job.progress().left(), 0L);
  }

  private void count(String kind, State state, Supplier<Number> count) {
    Gauge.builder("martlet.jobs", count)
        .description("jobs of the cluster, as a proxy sees them, and services of this process")
        .tags("kind", kind, "state", state.word())
        .register(metrics);
  }

  private void gauge(String name, String text, String kind, ToLongFunction<JobStatus> figure) {
    Gauge.builder("martlet.jobs." + name, () -> sum(kind, figure))
        .description(text)
        .tag("kind", kind)
        .register(metrics);
  }

  private long sum(String kind, ToLongFunction<JobStatus> figure) {
    boolean isOld = Duration.between(readAt, clock.instant()).abs().compareTo(FRESH) > 0;
    if (isOld && isReading.compareAndSet(false, true)) {
      threads.execute(this::readForMetrics);
    }
    return lastRead.stream().filter(job -> job.kind().equals(kind)).mapToLong(figure).sum();
  }

  private void readForMetrics() {
    try {
      jobs();
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.debug("cannot read the jobs", e);
    } finally {
      readAt = clock.instant();
      isReading.set(false);
    }
  }

  List<JobStatus> services() {
    return services.stream().map(ListedJob::status).toList();
  }

  boolean hasJobs() {
    return !kinds.isEmpty();
  }

  List<JobStatus> jobs() throws InterruptedException {
    List<JobStatus> found = new ArrayList<>();
    for (StoredJobs kind : kinds.values()) {
      kind.list().forEach(job -> found.add(shown(job.status())));
    }
    lastRead = List.copyOf(found);
    return found;
  }

  /// @return the status before; empty if nothing here has that name
  /// @throws IllegalArgumentException if it does not offer that
  /// @throws org.martlet.common.protocol.Refused if a service has obeyed, but that is not stored
  public Optional<JobStatus> steer(Steering steering) throws InterruptedException {
    Optional<ListedJob> job = find(steering.name());
    if (job.isEmpty()) {
      return Optional.empty();
    }
    JobStatus before = shown(job.get().status());
    String pauseName = pauseNames.get(steering.name());
    if (pauseName == null || steering.act() == Steering.Act.RATE) {
      steering.applyTo(job.get());
    } else {
      synchronized (pauses) {
        steering.applyTo(job.get());
        pauses.set(pauseName, steering.act() == Steering.Act.PAUSE);
      }
    }
    return Optional.of(before);
  }

  private Optional<ListedJob> find(String name) throws InterruptedException {
    String[] parts = name.split("/", 3);
    StoredJobs kind = kinds.get(parts[0]);
    if (kind == null) {
      return services.stream().filter(one -> one.status().name().equals(name)).findFirst();
    }
    if (parts.length > 1 && kind.namesAccounts()) {
      parts[1] = accounts.stored(parts[1]);
    }
    return kind.find(String.join("/", parts));
  }

  private JobStatus shown(JobStatus job) {
    String[] parts = job.name().split("/", 3);
    if (parts.length > 1) {
      parts[1] = accounts.shown(parts[1]);
    }
    return new JobStatus(
        String.join("/", parts),
        job.state(),
        job.progress(),
        accounts.shownIn(job.note()),
        job.rate(),
        job.controls());
  }
}
