package org.martlet.replicator.run;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.peer.Budget;
import org.martlet.common.recon.ReplicationReport.RepairStatus;
import org.martlet.common.ring.Ring;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replicates every local device of one node, in every space.
///
/// Devices come ([#add]) and go ([Work#stop]) while it runs, and [#close] ends it within the time
/// of one request. The [Budget] that its replicas use limits all its work together.
///
/// - Threads: a virtual one for each device and space, for each device's repairs, and for each
///   space's probes. Steps of passes run on others, as many at once as the configuration allows.
///   Methods: any.
public final class Replicator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replicator.class);
  private static final Duration STOP_WITHIN = Duration.ofSeconds(15);

  private final ReplicatorConfig config;
  private final Budget budget;
  private final InstantSource clock;
  private final StatusMeters meters;
  private final Threads threads;
  private final Rounds rounds;
  private final Map<Space, PeerHealth> healths = new ConcurrentHashMap<>();
  private final List<Thread> probers = new CopyOnWriteArrayList<>();
  private final List<Work> works = new CopyOnWriteArrayList<>();

  /// Where the work runs.
  ///
  /// @param workers run steps of passes and repairs
  /// @param fragments do the same for fragments, whose long transfers must not delay records
  /// @param probes runs probes, and the requests of a [Look]
  /// @param loops gives a loop a thread of its own, or steps it in another way
  record Threads(
      NodeWorkers workers,
      NodeWorkers fragments,
      Executor probes,
      Function<Loop, Optional<Thread>> loops) {}

  /// Work that is repeated.
  ///
  /// @param step says when to repeat it
  /// @param hasWork false if a step would do nothing now
  record Loop(String name, Supplier<Duration> step, BooleanSupplier hasWork) {}

  /// Begins without devices.
  ///
  /// @param budget the one that the replicas of the holdings use
  public Replicator(
      ReplicatorConfig config,
      Budget budget,
      RootServers servers,
      Timing clock,
      MeterRegistry metrics) {
    this(
        config,
        budget,
        servers,
        clock,
        metrics,
        new Threads(
            NodeWorkers.of(config.concurrency()),
            NodeWorkers.of(config.concurrency()),
            task -> Thread.ofVirtual().name("replicator-probe").start(task),
            loop ->
                Optional.of(
                    Thread.ofVirtual()
                        .name("replicator-" + loop.name())
                        .start(() -> runUntilStopped(loop, budget, clock)))));
  }

  Replicator(
      ReplicatorConfig config,
      Budget budget,
      RootServers servers,
      InstantSource clock,
      MeterRegistry metrics,
      Threads threads) {
    this.config = config;
    this.budget = budget;
    this.clock = clock;
    this.threads = threads;
    this.rounds =
        new Rounds(config.interval(), config.notePause(), servers, threads.probes(), clock);
    this.meters = new StatusMeters(this, metrics);
    meters.register();
  }

  /// The replication of one device for one service.
  public final class Work {
    private final String device;
    private final List<HoldingWorker> workers = new ArrayList<>();
    private final List<RepairQueue> queues = new ArrayList<>();
    private final List<FragmentWork> fragments = new ArrayList<>();
    private final List<Thread> running = new ArrayList<>();
    private volatile boolean stopped;

    private Work(String device) {
      this.device = device;
    }

    private void start(String name, Supplier<Duration> step, BooleanSupplier hasWork) {
      threads.loops().apply(new Loop(name, step, hasWork)).ifPresent(running::add);
    }

    /// Ends the work, and waits for its requests; can be repeated. Before it has ended, no other
    /// disk may take the device's name: the end of a pass would tell that one that it is filled.
    ///
    /// @return whether it has ended
    public boolean stop() {
      stopped = true;
      running.forEach(Thread::interrupt);
      remove(this);
      return haveEnded(running);
    }
  }

  /// Starts to replicate a device.
  ///
  /// @param holdings its data in the spaces of one service
  /// @param repairs its single repairs, if the spaces are those of objects
  /// @param fragments if it may hold fragments
  public synchronized Work add(
      String device,
      List<Holding> holdings,
      Optional<RepairSource> repairs,
      Optional<FragmentWork.Factory> fragments) {
    Work work = new Work(device);
    NodeWorkers nodeWorkers = threads.workers();
    for (Holding holding : holdings) {
      HoldingWorker worker =
          new HoldingWorker(
              config,
              holding,
              health(holding.space(), holding.ring(), holding::probe),
              nodeWorkers,
              rounds,
              clock,
              () -> work.stopped || budget.isStopped());
      work.workers.add(worker);
      String what = holding.space() + "-" + device;
      work.start("pass-" + what, worker::step, worker::hasWork);
      CatchUp catchUp = new CatchUp(worker, nodeWorkers.catchUps());
      work.start("catch-up-" + what, catchUp::step, catchUp::hasWork);
      meters.register(holding.space(), device);
    }
    if (repairs.isPresent()) {
      RepairQueue queue =
          new RepairQueue(device, repairs.get(), work.workers, nodeWorkers.repairs(), clock);
      work.queues.add(queue);
      work.start("repair-" + device, queue::step, queue::hasWork);
      meters.registerRepairs(device);
    }
    fragments.ifPresent(factory -> repairFragments(work, factory));
    works.add(work);
    return work;
  }

  private void repairFragments(Work work, FragmentWork.Factory factory) {
    FragmentWork repair =
        factory.create(
            new FragmentWork.Node(
                config.interval(),
                clock,
                threads.fragments(),
                this::health,
                rounds,
                () -> work.stopped || budget.isStopped()));
    work.fragments.add(repair);
    repair
        .loops()
        .forEach(
            (name, step) -> work.start(name + "-" + work.device, step, () -> repair.hasWork(name)));
    repair.status().forEach(status -> meters.registerFragments(status.space(), work.device));
  }

  private PeerHealth health(Space space, Supplier<Ring> ring, Prober.Probe probe) {
    return healths.computeIfAbsent(
        space.ring(),
        name -> {
          PeerHealth health = new PeerHealth(clock, config.interval());
          Prober prober = new Prober(ring, probe, health, threads.probes());
          threads
              .loops()
              .apply(new Loop("probe-" + name, prober::step, health::anyIsDown))
              .ifPresent(probers::add);
          return health;
        });
  }

  private synchronized void remove(Work work) {
    works.remove(work);
    if (works.stream().noneMatch(other -> other.device.equals(work.device))) {
      meters.remove(work.device);
    }
  }

  private Stream<HoldingWorker> workers() {
    return works.stream().flatMap(work -> work.workers.stream());
  }

  private Stream<FragmentWork> fragments() {
    return works.stream().flatMap(work -> work.fragments.stream());
  }

  private static void runUntilStopped(Loop loop, Budget budget, Timing timing) {
    LoopTimer timer = timing.timer("replicator-" + loop.name());
    while (!budget.isStopped()) {
      Duration pause;
      try {
        pause = loop.step().get();
      } catch (RuntimeException | Error e) {
        LOG.error("{} failed and will be tried again", loop.name(), e);
        FatalErrors.passOn(e);
        pause = Duration.ofSeconds(10);
      }
      try {
        timer.awaitWork(pause, loop.hasWork());
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  /// The present state of all replication.
  public ReplicationStatus status() {
    return new ReplicationStatus(
        budget.isPaused(),
        Stream.concat(
                workers()
                    .map(
                        worker ->
                            worker.progress().status(budget.waiting(), worker.health().down())),
                fragments().flatMap(repair -> repair.passes(budget.waiting()).stream()))
            .sorted(Comparator.comparing(HoldingStatus::space).thenComparing(HoldingStatus::device))
            .toList(),
        works.stream()
            .flatMap(work -> work.queues.stream())
            .map(RepairQueue::status)
            .sorted(Comparator.comparing(RepairStatus::device))
            .toList(),
        fragments()
            .flatMap(repair -> repair.status().stream())
            .sorted(
                Comparator.comparing(FragmentStatus::space).thenComparing(FragmentStatus::device))
            .toList());
  }

  /// The share of its budget that background work had last: over 0, at most 1.
  double lastShare() {
    return budget.lastShare();
  }

  /// Sends nothing new until [#resume]; running requests end normally.
  public void pause() {
    budget.pause();
  }

  public void resume() {
    budget.resume();
  }

  /// Starts a pass over everything as soon as the current passes have ended.
  public void passNow() {
    workers().forEach(HoldingWorker::passNow);
    fragments().forEach(FragmentWork::passNow);
  }

  /// Stops, and waits for running requests.
  @Override
  public void close() {
    budget.stop();
    List<Thread> all = new ArrayList<>(probers);
    works.forEach(work -> all.addAll(work.running));
    all.forEach(Thread::interrupt);
    haveEnded(all);
  }

  private static boolean haveEnded(List<Thread> threads) {
    boolean ended = true;
    try {
      for (Thread thread : threads) {
        if (!thread.join(STOP_WITHIN)) {
          LOG.warn("{} has not stopped within {}", thread.getName(), STOP_WITHIN);
          ended = false;
        }
      }
      return ended;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
