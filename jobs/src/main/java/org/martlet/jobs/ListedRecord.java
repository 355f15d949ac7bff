package org.martlet.jobs;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.JobStatus.Control;
import org.martlet.common.job.JobStatus.State;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;

/// A job in the operators' list, as it was read. To pause it is to stop it.
///
/// @param wake tells this proxy's worker that there is work
record ListedRecord(String kind, Job job, JobStore store, Runnable wake) implements ListedJob {
  private static final JobStatus.Controls UNFINISHED =
      new JobStatus.Controls(
          Control.UNTIL_RESUMED, Control.lasts("until the job ends, also across restarts"));
  private static final JobStatus.Controls ENDED =
      new JobStatus.Controls(
          Control.impossible("it has ended"), Control.impossible("it has ended"));

  @Override
  public JobStatus status() {
    Job.Order order = job.order();
    Progress made = job.progress();
    boolean hasEnded = job.state() == Job.State.DONE;
    OptionalLong seconds = state() == State.RUNNING ? made.secondsLeft() : OptionalLong.empty();
    return new JobStatus(
        Stream.of(kind, order.account(), order.bucket())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("/")),
        state(),
        new JobStatus.Figures(
            "objects",
            made.tally().seen().objects(),
            hasEnded || made.pass() == 0 ? null : (Long) made.left().objects(),
            made.tally().failed(),
            seconds.isPresent() ? (Long) seconds.getAsLong() : null),
        note(),
        new Rate(order.bytesPerSecond(), order.objectsPerSecond(), null),
        hasEnded ? ENDED : UNFINISHED);
  }

  private State state() {
    return switch (job.state()) {
      case RUNNING -> job.progress().waiting().isEmpty() ? State.RUNNING : State.WAITING;
      case STOPPED -> State.PAUSED;
      case DONE -> job.isComplete() ? State.DONE : State.FAILED;
    };
  }

  private String note() {
    Progress made = job.progress();
    if (!made.waiting().isEmpty()) {
      return made.waiting();
    }
    if (!made.tally().failures().isEmpty()) {
      return made.tally().failures().getFirst();
    }
    if (!job.isRunning() || made.pass() == 1) {
      return "";
    }
    return made.pass() == 0 ? "counting" : "checking, pass " + made.pass();
  }

  @Override
  public void pause() throws InterruptedException {
    store.stop();
  }

  /// One that has failed starts again.
  @Override
  public void resume() throws InterruptedException {
    change(old -> !old.isRunning() && !old.isComplete(), old -> old.continued(old.order()));
  }

  /// A stopped job stays so.
  @Override
  public void limit(Rate rate) throws InterruptedException {
    change(
        old -> old.state() != Job.State.DONE,
        old -> {
          Job limited =
              old.continued(
                  new Job.Order(
                      old.order().account(),
                      old.order().bucket(),
                      Objects.requireNonNull(rate.bytesPerSecond()),
                      Objects.requireNonNull(rate.objectsPerSecond())));
          return limited.with(old.state(), "", limited.progress());
        });
  }

  private void change(Predicate<Job> applies, UnaryOperator<Job> change)
      throws InterruptedException {
    store.update(old -> old.filter(applies).map(change));
    wake.run();
  }
}
