package org.martlet.clusterclient.quorum;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.martlet.clusterclient.quorum.Vote.Voter;

/// When a change is durable: enough distinct devices have it, on enough distinct servers.
///
/// @param replicas how many copies the ring wants, 1 or more
/// @param quorum how many devices must acknowledge the change, 1 to replicas
/// @param servers the least number of machines, 1 to quorum
public record DurabilityRule(int replicas, int quorum, int servers) {
  public DurabilityRule {
    if (quorum < 1 || quorum > replicas || servers < 1 || servers > quorum) {
      throw new IllegalArgumentException(
          "not 1 <= servers <= quorum <= replicas: " + servers + ", " + quorum + ", " + replicas);
    }
  }

  /// The rule for a ring. If the ring has two servers and two copies are needed, they must be on
  /// two servers. Swift's count does not look at servers.
  ///
  /// @param serversInRing how many machines have partitions
  public static DurabilityRule of(WriteQuorum count, int replicas, int serversInRing) {
    int quorum = count.of(replicas);
    int servers = count == WriteQuorum.SWIFT ? 1 : Math.min(2, Math.min(quorum, serversInRing));
    return new DurabilityRule(replicas, quorum, Math.max(1, servers));
  }

  /// Whether these devices are enough. A device that is named twice counts once.
  public boolean holds(Collection<Voter> acknowledged) {
    return acknowledged.size() >= quorum && hasDevices(acknowledged) && hasServers(acknowledged);
  }

  /// Whether there are enough devices, but on too few servers.
  public boolean lacksOnlyServers(Collection<Voter> acknowledged) {
    return hasDevices(acknowledged) && !hasServers(acknowledged);
  }

  private boolean hasDevices(Collection<Voter> acknowledged) {
    return distinct(acknowledged, Voter::device) >= quorum;
  }

  private boolean hasServers(Collection<Voter> acknowledged) {
    return distinct(acknowledged, Voter::server) >= servers;
  }

  private static int distinct(Collection<Voter> voters, Function<Voter, String> name) {
    Set<String> names = new HashSet<>();
    voters.forEach(voter -> names.add(name.apply(voter)));
    return names.size();
  }
}
