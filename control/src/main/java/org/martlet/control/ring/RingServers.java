package org.martlet.control.ring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingFileException;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.RingVersions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// The servers that need rings: those in the rings, and further ones from the command line, e.g.
/// proxies.
public final class RingServers {
  private static final Logger LOG = LoggerFactory.getLogger(RingServers.class);

  private static final int AT_ONCE = 16;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /// The largest answer with a list of rings.
  private static final int MAX_BYTES = 1 << 20;

  private final NodeClient client;

  public RingServers(NodeClient client) {
    this.client = client;
  }

  /// One server process, with the first of its addresses.
  ///
  /// @param rings its answer about its rings; null if there is a fault
  /// @param fault why there is no answer; null if there is one
  public record Server(Endpoint address, @Nullable RingVersions rings, @Nullable String fault) {
    /// Empty if it has no such ring, or does not answer.
    public Optional<RingVersions.State> ring(String name) {
      return Optional.ofNullable(rings).map(all -> all.rings().get(name));
    }

    /// -1 if it has no such ring, or does not answer.
    public long version(String name) {
      return ring(name).map(RingVersions.State::version).orElse(-1L);
    }

    /// Empty if it has no such ring, or does not answer.
    public String md5(String name) {
      return ring(name).map(RingVersions.State::md5).orElse("");
    }
  }

  /// The addresses in rings, then the others, each once.
  public static List<Endpoint> addresses(Collection<Ring> rings, Collection<Endpoint> others) {
    Set<Endpoint> found = new TreeSet<>(Comparator.comparing(Endpoint::toString));
    rings.forEach(
        ring ->
            ring.devices().forEach(device -> found.add(new Endpoint(device.ip(), device.port()))));
    List<Endpoint> all = new ArrayList<>(found);
    others.stream().filter(other -> !found.contains(other)).distinct().forEach(all::add);
    return all;
  }

  /// Asks all servers at once, for a few seconds. A process with several of the addresses is in the
  /// result once.
  public List<Server> ask(List<Endpoint> addresses) {
    return ask(addresses, PATIENCE);
  }

  /// @param patience how long to wait for all answers together
  public List<Server> ask(List<Endpoint> addresses, Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    addresses.forEach(address -> calls.put(address, client.send(address, "GET", "/rings")));
    Set<String> seen = new HashSet<>();
    List<Server> servers = new ArrayList<>();
    calls.forEach(
        (address, call) -> {
          Server server = server(address, NodeClient.await(call, deadline, MAX_BYTES));
          if (server.rings() == null || seen.add(server.rings().instance())) {
            servers.add(server);
          }
        });
    return servers;
  }

  static Server server(Endpoint address, NodeClient.Answer answer) {
    if (answer.fault() != null) {
      return new Server(address, null, answer.fault());
    }
    try {
      return new Server(
          address, Json.read(answer.body().getBytes(UTF_8), RingVersions.class), null);
    } catch (JacksonException e) {
      LOG.debug("{} answers no JSON", address, e);
    }
    return new Server(address, null, "its answer could not be read; does it run another version?");
  }

  /// The present ring of a server; empty if it is not available.
  Optional<Ring> inForce(Endpoint address, String name) throws IOException {
    NodeClient.Content content =
        NodeClient.content(client.send(address, "GET", "/rings/" + name + ".ring.gz"));
    if (content.fault() != null) {
      return Optional.empty();
    }
    Path file = Files.createTempFile("martlet-", ".ring.gz");
    try {
      Files.write(file, content.bytes());
      return Optional.of(RingFile.read(file));
    } catch (RingFileException e) {
      return Optional.empty();
    } finally {
      Files.delete(file);
    }
  }

  /// The servers that are still moving data, if new rings would move it again.
  ///
  /// Servers and proxies remember a few previous rings. While data is still moving, each further
  /// change of placement makes reads ask more devices. After the third, objects could be where
  /// nobody looks for them.
  ///
  /// @param proxies servers without data, which do not count
  /// @param rings the new ones, by name
  /// @return `ADDRESS: ring NAME` for each
  /// @throws IOException if a temporary file cannot be written
  public List<String> moving(
      List<Server> servers, Collection<Endpoint> proxies, Map<String, Ring> rings)
      throws IOException {
    List<Server> nodes =
        servers.stream().filter(server -> !proxies.contains(server.address())).toList();
    List<String> moving = new ArrayList<>();
    Map<String, Boolean> displaced = new HashMap<>();
    for (Map.Entry<String, Ring> ring : rings.entrySet()) {
      for (Server server : nodes) {
        RingVersions.State theirs = server.ring(ring.getKey()).orElse(null);
        if (theirs != null && theirs.version() < ring.getValue().version() && !theirs.settled()) {
          String file = ring.getKey() + " " + theirs.md5();
          Boolean known = displaced.get(file);
          boolean moves = known == null ? displaces(server.address(), ring) : known;
          displaced.put(file, moves);
          if (moves) {
            moving.add(server.address() + ": ring " + ring.getKey());
          }
        }
      }
    }
    return moving;
  }

  /// @param servers their answers
  public Holders holders(List<Server> servers) {
    return new Holders(client, servers);
  }

  private boolean displaces(Endpoint address, Map.Entry<String, Ring> ring) throws IOException {
    return inForce(address, ring.getKey())
        .filter(
            theirs -> ring.getValue().placesAs(theirs) || ring.getValue().hasPrimariesOf(theirs))
        .isEmpty();
  }

  /// Sends a ring to servers, several at once.
  ///
  /// @return their answers in the same order
  public List<NodeClient.Answer> send(List<Endpoint> servers, GivenRing ring, String seal) {
    List<NodeClient.Answer> answers = new ArrayList<>();
    for (int from = 0; from < servers.size(); from += AT_ONCE) {
      servers.subList(from, Math.min(from + AT_ONCE, servers.size())).stream()
          .map(address -> send(address, ring, seal))
          .toList()
          .forEach(call -> answers.add(NodeClient.await(call)));
    }
    return answers;
  }

  /// Sends a ring to servers that answer.
  ///
  /// @return those that do not have it now, each with the reason
  List<String> give(List<Server> alive, GivenRing ring, String seal) {
    List<Endpoint> addresses = alive.stream().map(Server::address).toList();
    List<NodeClient.Answer> answers = send(addresses, ring, seal);
    List<String> missing = new ArrayList<>();
    for (int i = 0; i < addresses.size(); i++) {
      if (answers.get(i).fault() != null) {
        missing.add(addresses.get(i) + ": " + answers.get(i).fault());
      }
    }
    return missing;
  }

  private HttpClient.Call send(Endpoint address, GivenRing ring, String seal) {
    Headers headers = Headers.of(BackendHeaders.RING_SEAL, seal);
    return client.send(
        address, "PUT", "/rings/" + ring.name() + ".ring.gz", headers, ring.content());
  }
}
