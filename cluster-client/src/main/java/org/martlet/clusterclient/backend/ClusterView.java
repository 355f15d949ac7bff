package org.martlet.clusterclient.backend;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import org.martlet.common.http.HttpClient;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.runtime.Timing;

/// What any client of the storage servers knows about its cluster.
///
/// @param rings the places of all data
/// @param policies of the cluster
/// @param hasher with the cluster's prefix and suffix
/// @param signature for requests to storage servers
/// @param reclaimAge how long servers remember deletions at least
public record ClusterView(
    ClusterRings rings,
    StoragePolicies policies,
    PathHasher hasher,
    BackendSignature signature,
    Duration reclaimAge,
    ErasureTimes erasureTimes,
    Topology topology,
    Timing timing) {
  /// With the default times for erasure coding, in no known place, and in real time.
  public ClusterView(
      ClusterRings rings,
      StoragePolicies policies,
      PathHasher hasher,
      BackendSignature signature,
      Duration reclaimAge) {
    this(
        rings,
        policies,
        hasher,
        signature,
        reclaimAge,
        ErasureTimes.DEFAULT,
        Topology.UNKNOWN,
        Timing.system());
  }

  /// Makes a client that waits in real time.
  ///
  /// @param missed learns about changes of objects that devices missed
  public StorageCluster client(
      HttpClient http,
      BackendConfig config,
      ErrorLimiter limiter,
      MissedCopies missed,
      InstantSource clock) {
    return client(http, config, limiter, missed, clock, new DeviceAnswers(System::nanoTime));
  }

  /// The same for one of several clients that serve the same requests.
  public StorageCluster client(
      HttpClient http,
      BackendConfig config,
      ErrorLimiter limiter,
      MissedCopies missed,
      InstantSource clock,
      DeviceAnswers answers) {
    return new StorageCluster(
        rings,
        hasher,
        new BackendClient(http, signature, limiter, config, WaitClock.system(), topology, answers),
        new WithoutMajority(policies, clock),
        new ReadOrder(Ticker.systemTicker(), ThreadLocalRandom::current),
        missed,
        () -> Timestamp.of(clock.instant().minus(reclaimAge)));
  }
}
