package org.martlet.launcher.role;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.JobStatus.Control;
import org.martlet.common.job.JobStatus.State;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.peer.Budget;
import org.martlet.common.recon.ReplicationReport.PeerFault;
import org.martlet.replicator.run.FragmentStatus;
import org.martlet.replicator.run.ReplicationStatus;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;
import org.martlet.replicator.run.ReplicationStatus.PassState;
import org.martlet.replicator.run.Replicator;

/// A node's replication in the operators' list, with the budget of all its background work.
record ReplicationJob(Replicator replicator, Budget budget) implements ListedJob {
  private static final JobStatus.Controls CONTROLS =
      new JobStatus.Controls(
          Control.lasts(
              Control.UNTIL_RESUMED.text() + "; all services but scrubbing wait meanwhile"),
          Control.lasts("on each server, until it restarts or its file changes"));

  private static final JobStatus.Controls OF_RECONSTRUCTION =
      new JobStatus.Controls(
          Control.impossible("it is a part of repair; pause that"),
          Control.impossible("it shares that of repair"));

  @Override
  public JobStatus status() {
    ReplicationStatus now = replicator.status();
    List<PassState> passes = now.holdings().stream().map(HoldingStatus::pass).toList();
    List<PassState> running =
        passes.stream().filter(pass -> pass.phase() != ReplicationStatus.Phase.IDLE).toList();
    State state = running.isEmpty() ? State.IDLE : State.RUNNING;
    return new JobStatus(
        JobStatus.REPLICATION,
        now.paused() ? State.PAUSED : state,
        new JobStatus.Figures(
            "partitions",
            running.stream().mapToLong(PassState::done).sum(),
            running.stream().mapToLong(PassState::left).sum(),
            now.holdings().stream()
                .flatMap(holding -> holding.faults().stream())
                .mapToLong(PeerFault::count)
                .sum(),
            longest(running.stream().map(PassState::eta))),
        now.paused()
            ? ""
            : passes.stream().flatMap(pass -> pass.waiting().stream()).findFirst().orElse(""),
        new Rate(budget.bytesPerSecond(), null, budget.requestsPerSecond()),
        CONTROLS);
  }

  /// The repair of fragments.
  JobStatus reconstruction() {
    ReplicationStatus now = replicator.status();
    long left = now.fragments().stream().mapToLong(FragmentStatus::left).sum();
    State state = left > 0 ? State.RUNNING : State.IDLE;
    return new JobStatus(
        "reconstruction",
        now.paused() ? State.WAITING : state,
        new JobStatus.Figures(
            "fragments",
            now.fragments().stream().mapToLong(device -> device.done().lately()).sum(),
            left,
            0,
            longest(now.fragments().stream().map(FragmentStatus::eta))),
        now.paused() ? "repair is paused" : "",
        Rate.NONE,
        OF_RECONSTRUCTION);
  }

  private static @Nullable Long longest(Stream<Optional<Duration>> times) {
    return times.flatMap(Optional::stream).map(Duration::toSeconds).max(Long::compare).orElse(null);
  }

  @Override
  public void pause() {
    replicator.pause();
  }

  @Override
  public void resume() {
    replicator.resume();
  }

  @Override
  public void limit(Rate rate) {
    budget.set(
        Objects.requireNonNull(rate.bytesPerSecond()),
        Objects.requireNonNull(rate.requestsPerSecond()));
  }
}
