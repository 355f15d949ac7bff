package org.martlet.control.ring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.RingVersions;
import org.martlet.control.operator.Sheet;

/// How many servers have the newest rings, and have moved their data. A pure function of their
/// answers at one moment.
///
/// @param rings each by its name
/// @param silent the servers that do not answer, with the reasons
public record RingProgress(List<One> rings, List<String> silent) {
  /// One ring.
  ///
  /// @param version the newest known one
  /// @param servers how many have it
  /// @param behind the servers with an older one, or none
  /// @param moving the servers that have the newest one, but still have data that belongs elsewhere
  /// @param copying the other servers that have not yet checked that no copy of their data is
  ///     missing
  record One(
      String name,
      long version,
      int servers,
      List<String> behind,
      List<String> moving,
      List<String> copying) {
    boolean isDone() {
      return servers > 0 && behind.isEmpty() && moving.isEmpty() && copying.isEmpty();
    }

    private String words() {
      if (isDone()) {
        return name + ": all moved";
      }
      StringJoiner words = new StringJoiner("; ", name + " version " + version + ": ", "");
      if (!behind.isEmpty()) {
        words.add("not yet at " + String.join(", ", behind));
      }
      if (!moving.isEmpty()) {
        words.add(these(moving, "are moving data"));
      }
      if (!copying.isEmpty()) {
        words.add(these(copying, "are looking for missing replicas"));
      }
      return words.toString();
    }

    private String these(List<String> some, String what) {
      return some.size() + " of " + servers + " servers " + what + ": " + String.join(", ", some);
    }
  }

  /// @param here the versions of the rings on this machine, by name
  /// @param proxies servers without data, which only need the rings. They can look for data on
  ///     lost machines for another hour, and nobody has to wait for that
  public static RingProgress of(
      Map<String, Long> here, List<RingServers.Server> servers, Collection<Endpoint> proxies) {
    List<RingServers.Server> speaking = servers.stream().filter(s -> s.rings() != null).toList();
    List<One> rings = new ArrayList<>();
    here.forEach((name, version) -> rings.add(of(name, version, speaking, proxies)));
    return new RingProgress(
        rings,
        servers.stream()
            .filter(server -> server.rings() == null)
            .map(
                server ->
                    server.address() + " (" + Sheet.shown(String.valueOf(server.fault())) + ")")
            .toList());
  }

  private static One of(
      String name, long here, List<RingServers.Server> servers, Collection<Endpoint> proxies) {
    long newest = servers.stream().mapToLong(s -> s.version(name)).max().orElse(here);
    newest = Math.max(here, newest);
    int having = 0;
    List<String> behind = new ArrayList<>();
    List<String> moving = new ArrayList<>();
    List<String> copying = new ArrayList<>();
    for (RingServers.Server server : servers) {
      RingVersions.State ring = server.ring(name).orElse(null);
      String address = server.address().toString();
      if (ring == null || ring.version() < newest) {
        behind.add(address);
        continue;
      }
      having++;
      if (proxies.contains(server.address())) {
        continue;
      }
      if (!ring.settled()) {
        moving.add(address);
      } else if (!ring.complete()) {
        copying.add(address);
      }
    }
    return new One(name, newest, having, behind, moving, copying);
  }

  /// Whether all data is where the newest rings place it.
  public boolean isDone() {
    return silent.isEmpty() && rings.stream().allMatch(One::isDone);
  }

  /// The progress as one line.
  public String words() {
    StringJoiner words = new StringJoiner(" | ");
    rings.forEach(ring -> words.add(ring.words()));
    if (!silent.isEmpty()) {
      words.add("no answer from " + String.join(", ", silent));
    }
    return words.toString();
  }
}
