package org.martlet.launcher.store.world;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.martlet.common.runtime.LoopTimer;

/// A loop of background work that no timer wakes: only a step does, or the product itself.
public final class Loop implements LoopTimer {
  private final String name;
  private Thread thread;
  private Thread waker;
  private boolean rests;
  private boolean isWanted;

  Loop(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  @Override
  public synchronized void await(Duration wanted) throws InterruptedException {
    thread = Thread.currentThread();

    rests = true;
    LockSupport.unpark(waker);
    try {
      while (!isWanted) {
        wait();
      }
    } finally {
      isWanted = false;
      rests = false;
    }
  }

  @Override
  public synchronized void wake() {
    isWanted = true;
    waker = Thread.currentThread();
    notifyAll();
  }

  public synchronized boolean isBusy() {
    return thread != null && thread.isAlive() && (isWanted || !rests);
  }

  public synchronized boolean hasBegun() {
    return thread != null;
  }

  public synchronized boolean hasEnded() {
    return thread != null && !thread.isAlive();
  }
}
