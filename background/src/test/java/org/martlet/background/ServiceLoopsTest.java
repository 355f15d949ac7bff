package org.martlet.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;

class ServiceLoopsTest {
  private static final Duration LONG = Duration.ofDays(1);

  /// Needs some passes.
  private static final class Work implements Service {
    private final CountDownLatch passes = new CountDownLatch(3);
    private final Gate gate = new Gate();

    @Override
    public Gate gate() {
      return gate;
    }

    @Override
    public void pass() {
      passes.countDown();
    }

    @Override
    public Duration interval() {
      return LONG;
    }

    @Override
    public Duration untilNext() {
      return passes.getCount() > 0 ? Duration.ZERO : LONG;
    }

    @Override
    public ServiceStatus status() {
      return new ServiceProgress("work").status();
    }
  }

  @Test
  void aPassThatLeavesMoreIsFollowedSoon() throws Exception {
    Work work = new Work();
    try (ServiceLoops loops =
        ServiceLoops.start(List.of(work), new SimpleMeterRegistry(), Timing.system())) {
      loops.passNow();
      assertThat(work.passes.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  /// Does a piece of work for each of its devices.
  private static final class Pieces extends DeviceService<String> {
    private final Semaphore allowed = new Semaphore(0);
    private volatile Thread thread = Thread.currentThread();

    Pieces() {
      super("pieces", LONG, List.of(device("a"), device("b"), device("c")), InstantSource.system());
    }

    private static LocalDevice<String> device(String name) {
      return new LocalDevice<>(name, any -> true, name);
    }

    @Override
    protected void pass(LocalDevice<String> device) {
      thread = Thread.currentThread();
      allowed.acquireUninterruptibly();
      progress().done();
    }

    boolean isAtTheGate() {
      return Arrays.stream(thread.getStackTrace())
          .anyMatch(frame -> frame.getClassName().equals(Gate.class.getName()));
    }
  }

  private static ListedJob pausedInItsFirstPiece(ServiceLoops loops, Pieces pieces)
      throws InterruptedException {
    ListedJob listed = ServiceLoops.listed(List.of(pieces), () -> false).getFirst();
    loops.passNow();
    Waiting.await("the first piece", pieces.allowed::hasQueuedThreads);
    assertThat(listed.status().state()).isEqualTo(JobStatus.State.RUNNING);
    listed.pause();
    pieces.allowed.release(3);
    Waiting.await("the pause", pieces::isAtTheGate);
    return listed;
  }

  @Test
  void aPauseHoldsAPassAfterItsPresentPieceOfWork() throws Exception {
    Pieces pieces = new Pieces();
    try (ServiceLoops loops =
        ServiceLoops.start(List.of(pieces), new SimpleMeterRegistry(), Timing.system())) {
      ListedJob listed = pausedInItsFirstPiece(loops, pieces);
      assertThat(listed.status().state()).isEqualTo(JobStatus.State.PAUSED);
      assertThat(listed.status().progress().done()).isEqualTo(1);

      listed.resume();
      Waiting.await("the end", () -> listed.status().state() == JobStatus.State.IDLE);
      assertThat(listed.status().progress().done()).isEqualTo(3);
    }
  }

  @Test
  void aPausedServiceStops() throws Exception {
    Pieces pieces = new Pieces();
    try (ServiceLoops loops =
        ServiceLoops.start(List.of(pieces), new SimpleMeterRegistry(), Timing.system())) {
      pausedInItsFirstPiece(loops, pieces);
    }
    assertThat(pieces.thread.isAlive()).isFalse();
  }

  @Test
  void servicesWaitWhileReplicationIsPaused() {
    JobStatus status = ServiceLoops.listed(List.of(new Work()), () -> true).getFirst().status();
    assertThat(status.state()).isEqualTo(JobStatus.State.WAITING);
    assertThat(status.note()).isEqualTo("repair is paused");
  }
}
