package org.martlet.objectserver.store;

import com.google.common.base.Ticker;
import java.time.InstantSource;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.martlet.common.device.RejoinRule;
import org.martlet.common.disk.Disk;
import org.martlet.common.kv.KeyValueOpener;
import org.martlet.common.runtime.LoopTimer;

/// Everything that a device store needs from outside.
///
/// @param databases opens the index
/// @param clock the present time, for names and timestamps; it may jump
/// @param ticker measures durations; it never goes back
/// @param timers of scrubbing and compaction, by the names of their threads
/// @param threads makes the threads of the store, which names them
/// @param random unpredictable: the salts of volumes and the device's identity come from it
/// @param clusterId the device refuses to be opened by another cluster
/// @param clusterSecret the key of the digests; the same on all devices of a cluster
public record StoreEnvironment(
    Disk disk,
    KeyValueOpener databases,
    InstantSource clock,
    Ticker ticker,
    Function<String, LoopTimer> timers,
    ThreadFactory threads,
    RandomGenerator random,
    String clusterId,
    String clusterSecret,
    RejoinRule rejoin) {

  /// The same with another disk.
  public StoreEnvironment on(Disk other) {
    return new StoreEnvironment(
        other, databases, clock, ticker, timers, threads, random, clusterId, clusterSecret, rejoin);
  }

  /// With the system's ticker, and platform threads.
  public StoreEnvironment(
      Disk disk,
      KeyValueOpener databases,
      InstantSource clock,
      RandomGenerator random,
      String clusterId,
      String clusterSecret) {
    this(
        disk,
        databases,
        clock,
        Ticker.systemTicker(),
        loop -> LoopTimer.system(),
        Thread.ofPlatform().daemon().factory(),
        random,
        clusterId,
        clusterSecret,
        RejoinRule.DEFAULT);
  }
}
