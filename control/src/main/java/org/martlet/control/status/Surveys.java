package org.martlet.control.status;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.Rate;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.runtime.Chore;
import org.martlet.common.runtime.Chores;
import org.martlet.control.capacity.CapacityHistory;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.jobs.Steering;
import org.martlet.control.log.LogPage;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the state of the cluster for everybody who watches it on a page: at most every five
/// seconds while somebody asks, and every minute otherwise, for the history. The history begins
/// when somebody first looks, or with [#watch].
///
/// In a large cluster, the [Surveyor] does that for all consoles, and less often while somebody
/// asks. The others pass on its answers as they are.
///
/// - Threads: any; callers at the same time share one result.
public final class Surveys implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Surveys.class);
  private static final Duration FRESH = Duration.ofSeconds(5);
  private static final Duration FRESH_FOR_EACH_PROXY = Duration.ofMillis(100);

  /// Other consoles ask every minute. After this time without them, the history ends here.
  private static final Duration WANTED = Duration.ofMinutes(3);

  /// Also before the first sample: devices that have just started may not have reported yet.
  private static final Duration CAPACITY_INTERVAL = Duration.ofMinutes(15);

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final Cluster cluster;
  private final InstantSource clock;
  private final LogPage log;
  private final Traffic traffic;
  private final Surveyor surveyor;
  private final Function<Duration, NodeClient> clients;
  private final CapacityHistory capacity;
  private final CopyMeters copies;
  private final List<Chore> chores = new CopyOnWriteArrayList<>();
  private @Nullable StorageNodes nodes;
  private @Nullable ClusterStatus last;
  private List<ClusterStatus.Proxy> proxies = List.of();
  private Instant taken = Instant.EPOCH;
  private @Nullable LogSurvey lastLog;
  private String lastText = "";
  private Instant logTaken = Instant.EPOCH;
  private History history = new History();
  private Instant wanted = Instant.EPOCH;
  private boolean watching;

  /// @param registry with the proxy's requests; gets the number of copies that are online
  /// @param instance identifies this process
  /// @param log that of this process
  /// @param clients makes one that waits so long for an answer; it is closed with this
  public Surveys(
      Cluster cluster,
      MeterRegistry registry,
      UUID instance,
      LogPage log,
      InstantSource clock,
      CapacityHistory capacity,
      Function<Duration, NodeClient> clients) {
    this.capacity = capacity;
    this.cluster = cluster;
    this.log = log;
    this.clock = clock;
    this.traffic = new Traffic(registry, instance.toString());
    this.clients = clients;
    this.surveyor = new Surveyor(cluster, clients);
    this.copies = new CopyMeters(cluster.policies(), registry);
  }

  /// Starts to look at the cluster every minute.
  public synchronized void watch() {
    if (!watching) {
      watching = true;
      copies.registerNew();
      history.begin(clock.instant());
      traffic.since(List.of());
      Chores timer = cluster.timing().chores();
      chores.add(timer.repeat("surveys", MINUTE, this::restOfMinute));
      chores.add(timer.every("capacity", CAPACITY_INTERVAL, this::keepCapacity));
    }
  }

  private Duration restOfMinute() {
    Stopwatch taking = Stopwatch.createStarted();
    minute();
    return Comparators.max(Duration.ZERO, MINUTE.minus(taking.elapsed()));
  }

  /// The output of `martlet status --json`.
  ///
  /// @throws IOException if no server answers
  public byte[] status() throws IOException {
    return fromAnybody(SurveyPage.Part.STATUS);
  }

  /// Holds no lock while it asks: the surveyor may be this process.
  private byte[] fromAnybody(SurveyPage.Part part) throws IOException {
    watch();
    Optional<byte[]> told = surveyor.ask(part);
    return told.isPresent() ? told.get() : forOthers(part);
  }

  /// From the surveys of this process.
  byte[] forOthers(SurveyPage.Part part) throws IOException {
    if (part != SurveyPage.Part.PRESENCE) {
      want();
    }
    return switch (part) {
      case PRESENCE -> new byte[0];
      case STATUS -> Json.bytes(own(fresh()));
      case LATELY -> Json.bytes(ownLately());
      case COPIES -> Json.bytes(own(WANTED).copies());
    };
  }

  private synchronized void want() {
    if (!isWanted()) {
      history = new History();
      history.begin(clock.instant());
      traffic.forget();
    }
    wanted = clock.instant();
  }

  private synchronized boolean isWanted() {
    return !surveyor.isNeeded() || wanted.plus(WANTED).isAfter(clock.instant());
  }

  private Duration fresh() {
    return Comparators.max(FRESH, FRESH_FOR_EACH_PROXY.multipliedBy(cluster.proxies().size()));
  }

  private synchronized ClusterStatus own(Duration fresh) throws IOException {
    if (last == null || taken.plus(fresh).isBefore(clock.instant())) {
      try {
        Survey survey = new Survey(nodes(), clock);
        ClusterStatus status = (surveyor.isNeeded() ? survey.ofNotablePasses() : survey).take();

        history.looked(status);
        proxies = status.proxies();
        copies.set(status.copies());
        last = status;
      } catch (UserMistake e) {
        history.silent(clock.instant());
        copies.set(null);
        proxies = List.of(); // Then the history has the requests to this proxy, at least.
        throw new IOException(e.getMessage(), e);
      }
      taken = clock.instant();
    }
    return last;
  }

  private StorageNodes nodes() {
    StorageNodes found =
        nodes == null
            ? new StorageNodes(cluster, StorageNodes.PATIENCE, clients.apply(StorageNodes.PATIENCE))
            : nodes;
    nodes = found;
    return found;
  }

  /// The output of `martlet log --json`.
  ///
  /// @param text that the events contain; may be empty
  public synchronized LogSurvey.Report log(String text) {
    LogSurvey survey = lastLog;
    if (survey == null
        || !text.equals(lastText)
        || logTaken.plus(FRESH).isBefore(clock.instant())) {
      // Cut like the answers of others, so that equal events count as one.
      LogPage.Recent own = Lenient.read(Json.bytes(log.recent()), LogPage.Recent.class);
      survey = LogSurvey.take(nodes(), List.of(), own, text);
      lastText = text;
      lastLog = survey;
      logTaken = clock.instant();
    }
    return survey.report();
  }

  /// The events and figures of the last 24 hours, and the history of the capacity:
  /// [History.Lately].
  public byte[] lately() throws IOException {
    return fromAnybody(SurveyPage.Part.LATELY);
  }

  private History.Lately ownLately() {
    List<CapacityHistory.Trend> trends = space().stream().map(capacity::trend).toList();
    synchronized (this) {
      return history.lately(trends);
    }
  }

  private synchronized List<CapacityHistory.Reading> space() {
    return isWanted() ? history.space(clock.instant()) : List.of();
  }

  private void keepCapacity() {
    try {
      for (CapacityHistory.Reading now : space()) {
        capacity.add(now);
      }
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.warn("cannot add to the history of the capacity", e);
    }
  }

  /// Does what `martlet repair resume` does.
  ///
  /// @param user who wants it, for the log
  /// @throws IOException if a server does not do so
  public void resumeReplication(String user) throws IOException {
    LOG.info("{} resumes repair by the admin API", user);
    steer(new Steering(Steering.Act.RESUME, JobStatus.REPLICATION, Rate.NONE));
  }

  /// The output of `martlet jobs --json`.
  public synchronized JobSurvey.Listing jobs() throws IOException {
    return jobSurvey().list();
  }

  /// See [JobSurvey#steer].
  public synchronized String steer(Steering steering) throws IOException {
    taken = Instant.EPOCH;
    return jobSurvey().steer(steering);
  }

  private JobSurvey jobSurvey() throws IOException {
    try {
      return JobSurvey.take(nodes());
    } catch (UserMistake e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  void minute() {
    try {
      surveyor
          .ask(SurveyPage.Part.COPIES)
          .ifPresentOrElse(
              told -> copies.set(Lenient.read(told, ClusterStatus.Copies.class)), this::want);
    } catch (RuntimeException e) {
      LOG.warn("cannot read another console's survey of the cluster", e);
    }
    ownMinute();
  }

  private synchronized void ownMinute() {
    if (!isWanted()) {
      last = null;
      return;
    }
    try {
      own(fresh());
    } catch (IOException e) {
      LOG.debug("no survey of the cluster", e);
    } catch (RuntimeException e) {
      LOG.warn("cannot read the state of the cluster for the web console", e);
    }
    history.minute(clock.instant(), traffic.since(proxies));
  }

  @Override
  public void close() {
    chores.forEach(Chore::abort);
    surveyor.close();
    synchronized (this) {
      watching = true; // So nothing begins any more.
      chores.forEach(Chore::abort);
      if (nodes != null) {
        nodes.close();
      }
    }
  }
}
