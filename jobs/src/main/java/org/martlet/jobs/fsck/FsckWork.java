package org.martlet.jobs.fsck;

import static java.util.Objects.requireNonNull;

import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.ClusterRings;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.common.budget.Priority;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.Rate;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.jobs.Rounds;
import org.martlet.jobs.Run;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.wiring.StorageService;

/// One turn at a check. Results are stored only with their position, so each page counts once.
final class FsckWork implements Run.Work<FsckJob> {
  private record Reached(Position position, FsckReport.Results results) {}

  private final Turn turn;
  private final long begun;
  private volatile Reached reached;
  private volatile String obstacle = "";
  private volatile boolean isOver;

  FsckWork(StorageService service, FsckJob job, DoubleSupplier share) {
    this.reached = new Reached(job.position(), job.report().results());
    this.begun = job.report().begun();
    Devices devices = new Devices(service.storage(), Priority.SERVICE);
    this.turn =
        new Turn(
            service,
            job.report().order(),
            devices,
            new Budget(0, 0, share, service.cluster().timing(), Thread::sleep),
            new Tally(reached.results, devices.silent()),
            this::passed);
    limit(job.rate());
  }

  private void limit(Rate rate) {
    turn.budget()
        .set(requireNonNull(rate.bytesPerSecond()), requireNonNull(rate.objectsPerSecond()));
  }

  @Override
  public void run() throws InterruptedException {
    try {
      if (reached.position.phase() == Position.Phase.RECORDS) {
        new RecordPhase(turn).after(reached.position);
        passed(Position.before(Position.Phase.BUCKETS), 0);
      }
      if (reached.position.phase() == Position.Phase.BUCKETS) {
        new BucketPhase(turn).after(reached.position);
        passed(Position.before(Position.Phase.ROWS), 0);
      }
      if (reached.position.phase() == Position.Phase.ROWS) {
        new RowPhase(turn).after(reached.position);
        passed(Position.before(Position.Phase.FRAGMENTS), 0);
      }
      if (reached.position.phase() == Position.Phase.FRAGMENTS) {
        new FragmentPhase(turn).after(reached.position);
        releaseQuarantines(turn.tally().passed(Position.Phase.FRAGMENTS, 0));
        passed(Position.before(Position.Phase.END), 0);
      }
    } catch (ReplicaFault e) {
      obstacle = e.kind() == ReplicaFault.Kind.STOPPED ? "" : String.valueOf(e.getMessage());
    } catch (Failure e) {
      obstacle = String.valueOf(e.getMessage());
    } catch (RuntimeException e) {
      obstacle = "an internal error, which the proxy's log has";
      throw e;
    }
  }

  /// Devices keep damaged files until a check has missed nothing. One that does not hear of this
  /// check waits for the next.
  private void releaseQuarantines(FsckReport.Results results) throws InterruptedException {
    if (turn.order().scope().isEmpty()
        && results.silent().isEmpty()
        && results.counts().keySet().stream()
            .noneMatch(kind -> kind.isDamage() || kind == FsckFinding.Kind.UNCHECKED)) {
      long ago = Math.max(0, turn.service().cluster().timing().millis() - begun);
      ClusterRings rings = turn.cluster().rings();
      Devices devices = new Devices(turn.cluster(), Priority.SERVICE);
      devices.ask(
          Stream.concat(rings.objects().values().stream(), rings.fragments().values().stream())
              .flatMap(ring -> Devices.of(ring).stream())
              .toList(),
          (device, calls) ->
              calls.post("/replication/checked?ago=" + ago, new byte[0], 0, answer -> true));
    }
  }

  private void passed(Position position, int items) throws ReplicaFault {
    reached = new Reached(position, turn.tally().passed(position.phase(), items));
    if (isOver) {
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "the turn is over");
    }
  }

  @Override
  public void lasted(int beats) {
    isOver = beats >= Rounds.TURN_BEATS;
  }

  @Override
  public FsckJob beat(FsckJob stored, String worker) {
    limit(stored.rate());
    Reached now = reached;
    String note = obstacle;
    JobStatus.State state = JobStatus.State.WAITING;
    if (now.position.phase() == Position.Phase.END) {
      state = now.results.damaged() > 0 ? JobStatus.State.FAILED : JobStatus.State.DONE;
    } else if (note.isEmpty()) {
      state = JobStatus.State.RUNNING;
      note = "checking the " + now.position.phase().name().toLowerCase(Locale.ROOT);
    }
    return new FsckJob(
        new FsckReport(turn.order(), stored.report().begun(), state, note, now.results),
        now.position,
        stored.rate(),
        worker,
        stored.beat() + 1);
  }
}
