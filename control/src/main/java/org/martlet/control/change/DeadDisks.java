package org.martlet.control.change;

import com.google.common.base.Ticker;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.config.DurationText;
import org.martlet.common.http.Endpoint;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.recon.DevicesReport;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.DeadDiskConfig;
import org.martlet.control.cluster.LayoutStore;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.Progress;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.DiskDrop;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Steps;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Restores redundancy without an operator: a disk of this machine that stays dead leaves the
/// rings, as by `martlet cluster remove --dead` and `apply`, if [DropCheck] agrees.
///
/// The mark and the step that drops the disk are one conditional write of the record. So it happens
/// once, and a crash leaves either nothing, or a move that the servers finish by themselves.
///
/// - Source: `docs/adr/0056-dead-disks.md`.
/// - Threads: one calls [#look], which blocks; the others are for any.
public final class DeadDisks implements ListedJob {

  private static final Logger LOG = LoggerFactory.getLogger(DeadDisks.class);

  /// A disk that is being opened is not dead, however long that takes.
  private static final Set<String> DEAD =
      Set.of("offline", "refused", "closed", "hung", "no_answer");

  /// An attempt asks all machines, and computes rings.
  private static final int LOOKS_FOR_AN_ATTEMPT = 10;

  private static final JobStatus.Controls CONTROLS =
      new JobStatus.Controls(
          JobStatus.Control.UNTIL_RESUMED,
          JobStatus.Control.impossible("repair moves its data; set the rate of that"));

  private final Cluster cluster;
  private final NodeClient client;
  private final Here here;
  private final DeadDiskConfig config;
  private final Ticker ticker;
  private final AuditLog audit;
  private final Executor movers;

  /// By disk, when it was first seen dead.
  private final Map<String, Long> deadSince = new LinkedHashMap<>();

  private Optional<Rollout> latest = Optional.empty();
  private CompletableFuture<?> moving = CompletableFuture.completedFuture(null);
  private int looksToWait;
  private String obstacle = "";
  private long dropped;
  private volatile boolean isPaused;
  private volatile JobStatus shown = status(JobStatus.State.IDLE, "");

  /// This machine.
  ///
  /// @param server its object server
  /// @param disks the names in its home, which keeps a disk until an operator removes it there
  public record Here(Endpoint server, Supplier<List<String>> disks) {}

  /// @param movers runs a rollout, which lasts as long as its data moves, and is interrupted at the
  ///     end
  public DeadDisks(
      Cluster cluster,
      NodeClient client,
      Here here,
      DeadDiskConfig config,
      Ticker ticker,
      AuditLog audit,
      Executor movers) {
    this.cluster = cluster;
    this.client = client;
    this.here = here;
    this.config = config;
    this.ticker = ticker;
    this.audit = audit;
    this.movers = movers;
  }

  /// Call this every [DeadDiskConfig#interval].
  public void look() {
    Layout layout = cluster.layout().orElse(null);
    Member own = layout == null ? null : layout.member(here.server()).orElse(null);
    if (layout == null || own == null) {
      return;
    }
    noteDead(layout, own);
    Optional<String> due =
        deadSince.keySet().stream().filter(disk -> secondsLeft(disk) == 0).findFirst();
    boolean isUnfinished = !DiskDrop.underWay(layout, own).isEmpty() && !isBeingApplied();
    if (due.isEmpty() && !isUnfinished) {
      looksToWait = 0;
      obstacle = "";
    } else if (!isPaused && --looksToWait <= 0) {
      looksToWait = LOOKS_FOR_AN_ATTEMPT;
      attempt(due);
    }
    Layout now = cluster.layout().orElse(layout);
    shown = status(now, now.member(here.server()).orElse(own));
  }

  /// Without an answer of its own server, it knows of no dead disk.
  private void noteDead(Layout layout, Member own) {
    Optional<DevicesReport> report =
        Reports.of(client, List.of(here.server()), DevicesReport.PATH, DevicesReport.class)
            .getOrDefault(here.server(), Optional.empty());
    List<String> dead =
        own.disks().stream()
            .filter(
                disk ->
                    layout.rings().stream()
                        .anyMatch(
                            ring -> ring.hasObjects() && ring.deviceOf(own, disk).isPresent()))
            .map(Disk::name)
            .filter(disk -> report.filter(told -> isDead(told, disk)).isPresent())
            .toList();
    deadSince.keySet().retainAll(dead);
    dead.forEach(disk -> deadSince.putIfAbsent(disk, ticker.read()));
  }

  private static boolean isDead(DevicesReport report, String disk) {
    return report.device(disk).map(device -> DEAD.contains(device.state())).orElse(true);
  }

  private long secondsLeft(String disk) {
    Duration left =
        config.after().minusNanos(ticker.read() - deadSince.getOrDefault(disk, ticker.read()));
    return Math.max(0, Math.ceilDiv(left.toMillis(), 1000));
  }

  private boolean isBeingApplied() {
    return !moving.isDone()
        || cluster
            .progress()
            .latest(Instant.now())
            .filter(progress -> progress.state() == Progress.State.RUNNING)
            .isPresent();
  }

  /// @param due empty to finish a drop that a restart has interrupted
  private void attempt(Optional<String> due) {
    LayoutStore store = new LayoutStore(cluster, client);
    Rollout rollout =
        new Rollout(cluster, client, store, new PrintWriter(Writer.nullWriter()), Optional.empty());
    try {
      Layout layout = store.read();
      if (due.isPresent()) {
        drop(store, rollout, layout, new DiskDrop(here.server(), due.get()));
      } else if (!DiskDrop.hasOtherChanges(layout)) {
        carryOut(
            rollout,
            layout,
            Plan.of(layout, DiskSurvey.of(cluster, client, layout).data(), Instant.now()));
      }
      obstacle = "";
    } catch (UserMistake e) {
      String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      if (!why.equals(obstacle)) {
        LOG.warn("the data of a dead disk is not spread over the others: {}", why);
      }
      obstacle = why;
    }
  }

  private void drop(LayoutStore store, Rollout rollout, Layout seen, DiskDrop drop) {
    Plan plan = new DropCheck(cluster, client, rollout).plan(seen, drop);
    Layout next = Steps.next(drop.marked(seen), Instant.now()).orElseThrow();
    if (isPaused) {
      return;
    }
    AuditEntry entry =
        AuditEntry.change("cluster:DropDisk", drop.machine() + "/" + drop.disk())
            .set(AuditEntry.Field.USER, "." + JobStatus.DEAD_DISKS);
    try {
      Layout stored = store.change(now -> now.revision() == seen.revision() ? next : now);
      if (!stored.members().equals(next.members())) {
        throw new UserMistake("somebody else has just changed the cluster");
      }
      LOG.warn(
          "{} has been dead for {}: it has left the rings, and other disks get its data",
          drop.disk(),
          DurationText.format(config.after()));
      entry.detail("version", stored.revision()).detail("bytes", plan.forecast().bytes());
      deadSince.remove(drop.disk());
      dropped++;
      looksToWait = 0;
      carryOut(rollout, stored, plan);
    } catch (UserMistake e) {
      entry
          .outcome(AuditEntry.Outcome.FAILED)
          .set(AuditEntry.Field.REASON, String.valueOf(e.getMessage()));
      throw e;
    } finally {
      audit.record(entry);
    }
  }

  private void carryOut(Rollout rollout, Layout from, Plan plan) {
    MoveReport report =
        rollout.announced(from, plan, JobStatus.DEAD_DISKS + " on " + here.server().host());
    latest.ifPresent(Rollout::supersede);
    latest = Optional.of(rollout);
    moving = CompletableFuture.runAsync(() -> rollout.runAndLog(from, plan, report), movers);
  }

  private JobStatus status(Layout layout, Member own) {
    Function<String, String> named = disk -> "the disk " + disk + " of " + own.name();
    Optional<String> dead = deadSince.keySet().stream().findFirst();
    if (dead.isPresent()) {
      long left = secondsLeft(dead.get());
      return status(
          JobStatus.State.WAITING,
          named.apply(dead.get())
              + (left > 0 || obstacle.isEmpty()
                  ? " is dead. Unless it is back in "
                      + Words.duration(left)
                      + ", other disks get its data"
                  : " is dead, but other disks do not get its data: " + obstacle));
    }
    List<Disk> underWay = DiskDrop.underWay(layout, own);
    if (!underWay.isEmpty()) {
      return status(
          JobStatus.State.RUNNING,
          named.apply(underWay.getFirst().name())
              + " was dead, and other disks are getting its data");
    }
    return status(
        JobStatus.State.IDLE,
        here.disks().get().stream()
            .filter(disk -> own.disk(disk).isEmpty())
            .findFirst()
            .map(
                disk ->
                    "%s has left the cluster. There, run martlet disk replace %2$s, add %2$s or remove %2$s"
                        .formatted(named.apply(disk), disk))
            .orElse(""));
  }

  private JobStatus status(JobStatus.State state, String note) {
    JobStatus.Figures figures =
        new JobStatus.Figures("disks", dropped, (long) deadSince.size(), 0, null);
    return new JobStatus(JobStatus.DEAD_DISKS, state, figures, note, Rate.NONE, CONTROLS);
  }

  @Override
  public JobStatus status() {
    JobStatus last = shown;
    return isPaused
        ? new JobStatus(
            last.name(), JobStatus.State.PAUSED, last.progress(), last.note(), Rate.NONE, CONTROLS)
        : last;
  }

  /// No further disk leaves the rings; data that moves goes on.
  @Override
  public void pause() {
    isPaused = true;
  }

  @Override
  public void resume() {
    isPaused = false;
  }
}
