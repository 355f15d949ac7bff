package org.martlet.replicator.sweep;

import java.util.List;
import java.util.Set;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Departure;

/// Asks servers how far they have handed over the records that a ring places elsewhere.
public interface HandoverReports {
  /// @param version of the server's ring
  /// @param settled its open devices that have nothing to hand over by that ring
  /// @param unsettled its other open devices
  /// @param formerServers those of earlier rings that it knows, which this one lacks
  /// @param isComplete whether its devices have also compared their data with all peers
  /// @param delivered those of `unsettled` that only keep copies for a silent minority of primaries
  /// @param departed the departures from its ring that may still matter
  /// @param holders those of `unsettled` that only keep old records which no primary knows
  record Report(
      long version,
      Set<String> settled,
      Set<String> unsettled,
      Set<Endpoint> formerServers,
      boolean isComplete,
      Set<String> delivered,
      List<Departure> departed,
      Set<String> holders) {
    public Report(
        long version,
        Set<String> settled,
        Set<String> unsettled,
        Set<Endpoint> formerServers,
        boolean isComplete,
        Set<String> delivered,
        List<Departure> departed) {
      this(version, settled, unsettled, formerServers, isComplete, delivered, departed, Set.of());
    }

    public Report(
        long version,
        Set<String> settled,
        Set<String> unsettled,
        Set<Endpoint> formerServers,
        boolean isComplete) {
      this(version, settled, unsettled, formerServers, isComplete, Set.of(), List.of());
    }

    public Report(
        long version, Set<String> settled, Set<String> unsettled, Set<Endpoint> formerServers) {
      this(version, settled, unsettled, formerServers, true);
    }
  }

  /// @param server by its address for replication
  Report of(Endpoint server, int policy) throws ReplicaFault;

  /// What a server has heard from all others. A source of single reports has no such summary.
  default HandoverSummary summary(Endpoint collector, int policy) throws ReplicaFault {
    throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, collector + " has no summaries");
  }
}
