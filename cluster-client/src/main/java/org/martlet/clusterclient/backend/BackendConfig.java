package org.martlet.clusterclient.backend;

import java.time.Duration;
import org.martlet.clusterclient.quorum.WriteQuorum;
import org.martlet.common.http.Timeouts;
import org.martlet.common.runtime.RequestDeadline;

/// How a client treats the storage servers.
///
/// @param connectTimeout for making a connection
/// @param nodeTimeout for the head of an answer, and between two pieces of a body
/// @param postQuorumTimeout the longest wait for the other devices once a quorum agrees
/// @param errorLimit a device with more errors than this within the interval is asked last
/// @param errorInterval errors are forgotten after this time without a new one
/// @param writeQuorum how many copies a change needs
/// @param nodesPerReplica the most devices to ask, for each replica
/// @param leastGrace see [#grace]
public record BackendConfig(
    Duration connectTimeout,
    Duration nodeTimeout,
    Duration postQuorumTimeout,
    int errorLimit,
    Duration errorInterval,
    WriteQuorum writeQuorum,
    int nodesPerReplica,
    Duration leastGrace,
    ReadAffinity readAffinity) {

  public BackendConfig(
      Duration connectTimeout,
      Duration nodeTimeout,
      Duration postQuorumTimeout,
      int errorLimit,
      Duration errorInterval,
      WriteQuorum writeQuorum,
      int nodesPerReplica) {
    this(
        connectTimeout,
        nodeTimeout,
        postQuorumTimeout,
        errorLimit,
        errorInterval,
        writeQuorum,
        nodesPerReplica,
        postQuorumTimeout.dividedBy(16),
        ReadAffinity.NONE);
  }

  public BackendConfig {
    if (!connectTimeout.isPositive()
        || !nodeTimeout.isPositive()
        || !postQuorumTimeout.isPositive()
        || !errorInterval.isPositive()) {
      throw new IllegalArgumentException("a timeout is not positive");
    }
    if (errorLimit < 1 || nodesPerReplica < 1) {
      throw new IllegalArgumentException("a limit is below 1");
    }
  }

  /// How long a needed device may be silent before the client also asks another one, or decides
  /// without it.
  public Duration patience() {
    // dividedBy computes with BigDecimal, and this runs for every request.
    return Duration.ofNanos(nodeTimeout.toNanos() / 4);
  }

  /// How long a change waits for the devices that it does not need: as long as the others took,
  /// within bounds. So a device that is only a little slower keeps pace, and one that hangs costs
  /// little.
  public Duration grace(Duration taken) {
    long most = postQuorumTimeout.toNanos();
    return Duration.ofNanos(Math.max(leastGrace.toNanos(), Math.min(taken.toNanos(), most)));
  }

  /// The same with the timeouts of another kind of work.
  public BackendConfig with(Timeouts timeouts) {
    return new BackendConfig(
        timeouts.connect(),
        timeouts.response(),
        postQuorumTimeout,
        errorLimit,
        errorInterval,
        writeQuorum,
        nodesPerReplica,
        leastGrace,
        readAffinity);
  }

  public BackendConfig withGrace(Duration least) {
    return new BackendConfig(
        connectTimeout,
        nodeTimeout,
        postQuorumTimeout,
        errorLimit,
        errorInterval,
        writeQuorum,
        nodesPerReplica,
        least,
        readAffinity);
  }

  public BackendConfig with(ReadAffinity affinity) {
    return new BackendConfig(
        connectTimeout,
        nodeTimeout,
        postQuorumTimeout,
        errorLimit,
        errorInterval,
        writeQuorum,
        nodesPerReplica,
        leastGrace,
        affinity);
  }

  public static BackendConfig defaults() {
    return new BackendConfig(
        Duration.ofSeconds(1),
        RequestDeadline.USUAL.ofDevice(),
        Duration.ofMillis(500),
        10,
        Duration.ofSeconds(60),
        WriteQuorum.MAJORITY,
        2);
  }
}
