package org.martlet.launcher.store.world;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;

/// The time of one process, with its loops.
final class MachineTiming implements Timing {
  final List<Loop> loops = new CopyOnWriteArrayList<>();
  volatile Duration skew = Duration.ZERO;
  private final Time time;

  MachineTiming(Time time) {
    this.time = time;
  }

  @Override
  public Instant instant() {
    return time.instant().plus(skew);
  }

  @Override
  public Ticker ticker() {
    return new Ticker() {
      @Override
      public long read() {
        return time.nanos();
      }
    };
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    time.sleep(duration);
  }

  @Override
  public LoopTimer timer(String name) {
    Loop loop = new Loop(name);
    loops.add(loop);
    return loop;
  }
}
