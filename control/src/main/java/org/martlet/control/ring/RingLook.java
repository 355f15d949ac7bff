package org.martlet.control.ring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.Md5;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.UserMistake;

/// How far servers are with given rings, at one moment.
///
/// @param processes the servers that answer, each process with one of its addresses
/// @param silent the others, with the reasons
/// @param behind whether a server has an older ring
/// @param foreign in words, the rings of servers that are newer, or others of the same version
/// @param done whether all servers have the rings, and all data is where these place it
public record RingLook(
    List<Endpoint> processes,
    Map<Endpoint, String> silent,
    boolean behind,
    List<String> foreign,
    boolean done,
    Holders holders) {
  /// Asks the servers.
  ///
  /// @param proxies those of them that have no data
  /// @param rings by name
  public static RingLook at(
      NodeClient client,
      List<Endpoint> addresses,
      Collection<Endpoint> proxies,
      Map<String, Ring> rings) {
    RingServers servers = new RingServers(client);
    List<RingServers.Server> answers = servers.ask(addresses);
    Map<String, Long> versions = new TreeMap<>();
    rings.forEach((name, ring) -> versions.put(name, ring.version()));
    RingProgress progress = RingProgress.of(versions, answers, proxies);
    List<Endpoint> processes = new ArrayList<>();
    Map<Endpoint, String> silent = new LinkedHashMap<>();
    for (RingServers.Server server : answers) {
      if (server.fault() == null) {
        processes.add(server.address());
      } else {
        silent.put(server.address(), server.fault());
      }
    }
    List<String> foreign = new ArrayList<>();
    rings.forEach((name, ring) -> foreign.addAll(foreign(servers, answers, name, ring)));
    return new RingLook(
        processes,
        silent,
        progress.rings().stream().anyMatch(ring -> !ring.behind().isEmpty()),
        foreign,
        progress.isDone() && foreign.isEmpty(),
        servers.holders(answers));
  }

  private static List<String> foreign(
      RingServers servers, List<RingServers.Server> answers, String name, Ring ring) {
    try {
      // By MD5. Equal rings can be in different files: there are two formats.
      Map<String, Boolean> equal = new TreeMap<>();
      equal.put(Md5.hex(RingFile.content(Path.of(name + ".ring.gz"), ring)), true);
      List<String> foreign = new ArrayList<>();
      for (RingServers.Server server : answers) {
        long version = server.version(name);
        String md5 = server.md5(name);
        if (version == ring.version() && !equal.containsKey(md5)) {
          equal.put(md5, servers.inForce(server.address(), name).map(ring::saysAs).orElse(true));
        }
        if (version > ring.version() || !equal.getOrDefault(md5, true)) {
          foreign.add(
              "%s has version %d of the ring %s".formatted(server.address(), version, name));
        }
      }
      return foreign;
    } catch (IOException e) {
      throw new UserMistake("cannot compare the ring " + name + ": " + e.getMessage(), e);
    }
  }
}
