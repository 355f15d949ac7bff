package org.martlet.control.cluster;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The copies of the record on all machines. A server that takes a copy puts its rings in force.
///
/// - Cost: a record grows with the cluster, so servers are asked by its revision first. It goes
///   only to those that lack it, and comes from one that has it. Many machines get only what has
///   changed since the copy of this one.
/// - Threads: one; blocks.
public final class LayoutCopies {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutCopies.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /// So many bytes of a record are on their way at once, so that each arrives in time.
  private static final int IN_FLIGHT = 256 << 20;

  /// A delta costs both sides some work, and is made only if it can save so many bytes.
  private static final long WORTH_A_DELTA = 512 << 10;

  private static final long NO_LATER_REVISION = 999_999_999_999_999_999L;

  private final Cluster cluster;
  private final NodeClient client;

  public LayoutCopies(Cluster cluster, NodeClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  /// Gives a record to all its servers, and to this machine.
  ///
  /// @return the servers that do not have it, each with the reason
  public Map<Endpoint, String> spread(Layout layout) {
    // The oldest machine comes last. Its proxy is the likeliest to have clients, and a new primary
    // counts as away for it until that has the ring, too.
    List<Endpoint> oldest = layout.living().stream().limit(1).flatMap(layout::serversOf).toList();
    List<Endpoint> others = new ArrayList<>(servers(layout));
    others.removeAll(oldest);
    Map<Endpoint, String> missing = deliver(LayoutPage.COPY, layout, others);
    missing.putAll(deliver(LayoutPage.COPY, layout, oldest));
    try {
      cluster.layoutCopy().take(layout);
    } catch (IOException e) {
      LOG.debug("this machine's files stay as they are", e);
    }
    return missing;
  }

  /// Tells all servers that the data is where the rings of a record place it, so that they no
  /// longer ask the devices of previous rings.
  ///
  /// @return the servers that have not heard it, each with the reason
  public Map<Endpoint, String> settle(Layout layout) {
    return deliver(LayoutPage.SETTLED, layout, servers(layout));
  }

  /// Gives a record to some servers, as far as they answer.
  void give(Layout layout, List<Endpoint> servers) {
    deliver(LayoutPage.COPY, layout, servers);
  }

  /// Gives a record to the servers of a machine that it no longer names, as far as they answer.
  public void dismiss(Layout before, Member gone, Layout layout) {
    deliver(LayoutPage.COPY, layout, before.serversOf(gone).toList());
  }

  /// Tells this process and all servers how far a change is, for their consoles.
  public void announce(Layout layout, Progress progress) {
    cluster.progress().post(progress, Instant.now());
    send("PUT", LayoutPage.PROGRESS, new Headers(), Json.bytes(progress), servers(layout));
  }

  /// The storage servers of the living machines, and proxies that run by themselves.
  public List<Endpoint> servers(Layout layout) {
    List<String> all = layout.members().stream().map(Member::address).toList();
    List<String> living = layout.living().stream().map(Member::address).toList();
    return Stream.concat(
            layout.living().stream().flatMap(layout::serversOf),
            cluster.separateProxies().stream()
                .filter(proxy -> living.contains(proxy.host()) || !all.contains(proxy.host())))
        .distinct()
        .toList();
  }

  /// The newest copy that these servers have, if its revision is above a known one.
  public Optional<Layout> newest(Collection<Endpoint> servers, long after) {
    return newest(revisions(servers), after);
  }

  /// The same for a known record, which those get that have an older one: they may not know this
  /// machine, or its address.
  Optional<Layout> compare(Collection<Endpoint> servers, Layout known) {
    Map<Endpoint, OptionalLong> revisions = revisions(servers);
    give(
        known,
        List.copyOf(
            Maps.filterValues(revisions, theirs -> theirs.orElse(Long.MAX_VALUE) < known.revision())
                .keySet()));
    return newest(revisions, known.revision());
  }

  /// Returns the revision of each server that answers; empty for a server without a copy.
  Map<Endpoint, OptionalLong> revisions(Collection<Endpoint> servers) {
    Map<Endpoint, OptionalLong> revisions = new LinkedHashMap<>();
    ask("GET", copyAfter(NO_LATER_REVISION), servers)
        .forEach(
            (server, reply) -> {
              String theirs = reply.headers().getOr(BackendHeaders.LAYOUT_REVISION, "");
              if (reply.fault() == null) {
                revisions.put(
                    server,
                    theirs.matches("[0-9]{1,18}")
                        ? OptionalLong.of(Long.parseLong(theirs))
                        : OptionalLong.empty());
              }
            });
    return revisions;
  }

  private static String copyAfter(long revision) {
    return LayoutPage.COPY + "?" + LayoutPage.AFTER + revision;
  }

  /// Fetches from one server after the other, the best first, while one may have a newer copy.
  private Optional<Layout> newest(Map<Endpoint, OptionalLong> revisions, long after) {
    Optional<Layout> newest = Optional.empty();
    for (Map.Entry<Endpoint, OptionalLong> server :
        revisions.entrySet().stream()
            .sorted(Comparator.comparingLong(one -> -one.getValue().orElse(0)))
            .toList()) {
      long best = newest.map(Layout::revision).orElse(after);
      if (server.getValue().orElse(0) > best) {
        Optional<Layout> theirs =
            ask("GET", copyAfter(best), List.of(server.getKey())).values().stream()
                .filter(reply -> reply.status() == 200)
                .flatMap(this::opened)
                .filter(one -> one.revision() > best)
                .findFirst();
        newest = theirs.isPresent() ? theirs : newest;
      }
    }
    return newest;
  }

  private Map<Endpoint, NodeClient.Reply> ask(
      String method, String target, Collection<Endpoint> servers) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    servers.forEach(one -> calls.computeIfAbsent(one, to -> client.send(to, method, target)));
    Map<Endpoint, NodeClient.Reply> replies = new LinkedHashMap<>();
    calls.forEach(
        (one, call) -> replies.put(one, NodeClient.reply(call, deadline, LayoutFormat.MAX_BYTES)));
    return replies;
  }

  private Stream<Layout> opened(NodeClient.Reply reply) {
    try {
      return Stream.of(new SealedLayout(reply.headers(), reply.body()).open(cluster.ringSeal()));
    } catch (IllegalArgumentException e) {
      LOG.warn("ignored another machine's copy of the cluster layout: {}", e.getMessage());
      return Stream.empty();
    }
  }

  /// The ports of a machine are usually one process, so one of them gets the record first.
  ///
  /// @return the servers that have not taken it, each with the reason
  private Map<Endpoint, String> deliver(String path, Layout layout, List<Endpoint> servers) {
    Map<Endpoint, String> missing = new LinkedHashMap<>();
    List<Endpoint> lacking = offer(path, layout, servers, missing);
    if (lacking.isEmpty()) {
      return missing;
    }
    SealedLayout sealed = SealedLayout.of(layout, cluster.ringSeal());
    Set<String> hosts = new HashSet<>();
    List<Endpoint> firsts = new ArrayList<>();
    List<Endpoint> others = new ArrayList<>();
    lacking.forEach(server -> (hosts.add(server.host()) ? firsts : others).add(server));
    List<Endpoint> unpatched =
        path.equals(LayoutPage.COPY) ? patch(layout, sealed, firsts) : firsts;
    missing.putAll(send("PUT", path, sealed, unpatched));
    missing.putAll(send("PUT", path, sealed, offer(path, layout, others, missing)));
    return missing;
  }

  /// @return the servers that still need the whole, because they have another revision
  private List<Endpoint> patch(Layout layout, SealedLayout whole, List<Endpoint> servers) {
    Layout base = cluster.layout().filter(own -> own.revision() < layout.revision()).orElse(null);
    if (base == null || (servers.size() - 1L) * whole.content().length < WORTH_A_DELTA) {
      return servers;
    }
    SealedLayout delta = SealedLayout.since(base, layout, cluster.ringSeal());
    String target = LayoutPage.COPY + "?" + LayoutPage.REVISION + base.revision();
    return delta.content().length < whole.content().length
        ? List.copyOf(send("PATCH", target, delta, servers).keySet())
        : servers;
  }

  /// Lets servers act on their own copy of a record.
  ///
  /// @param silent gets the servers that do not answer
  /// @return the servers that need the record itself
  private List<Endpoint> offer(
      String path, Layout layout, List<Endpoint> servers, Map<Endpoint, String> silent) {
    List<Endpoint> lacking = new ArrayList<>();
    ask("POST", path + "?" + LayoutPage.REVISION + layout.revision(), servers)
        .forEach(
            (server, reply) -> {
              if (reply.status() == 0) {
                silent.put(server, String.valueOf(reply.fault()));
              } else if (reply.fault() != null) {
                lacking.add(server);
              }
            });
    return lacking;
  }

  private Map<Endpoint, String> send(
      String method, String path, SealedLayout sealed, List<Endpoint> servers) {
    Map<Endpoint, String> missing = new LinkedHashMap<>();
    for (List<Endpoint> some :
        Lists.partition(servers, Math.max(1, IN_FLIGHT / sealed.content().length))) {
      missing.putAll(send(method, path, sealed.headers(), sealed.content(), some));
    }
    return missing;
  }

  private Map<Endpoint, String> send(
      String method, String path, Headers headers, byte[] content, List<Endpoint> servers) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    for (Endpoint server : servers) {
      calls.put(server, client.send(server, method, path, headers, content));
    }
    Map<Endpoint, String> missing = new LinkedHashMap<>();
    calls.forEach(
        (server, call) ->
            Optional.ofNullable(NodeClient.reply(call, deadline, 1 << 16).fault())
                .ifPresent(fault -> missing.put(server, fault)));
    return missing;
  }
}
