package org.martlet.common.kv;

import java.util.concurrent.ThreadFactory;

/// Virtual threads that stand in for platform threads, and so may call a database in memory.
///
/// For tests that open a store 100,000 times: starting its threads would take half of their time.
public final class StandInThreads {
  private static final ScopedValue<Boolean> STANDS_IN = ScopedValue.newInstance();

  private StandInThreads() {}

  public static Thread make(Runnable task) {
    return Thread.ofVirtual().unstarted(() -> ScopedValue.where(STANDS_IN, true).run(task));
  }

  /// Makes stand-ins if the caller is one, else platform threads.
  public static ThreadFactory likeTheCaller() {
    return isCurrent() ? StandInThreads::make : Thread.ofPlatform().daemon().factory();
  }

  static boolean isCurrent() {
    return STANDS_IN.isBound();
  }
}
