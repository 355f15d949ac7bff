package org.martlet.control.cluster;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
/// - Threads: one; blocks.
public final class LayoutCopies {
  private static final Logger LOG = LoggerFactory.getLogger(LayoutCopies.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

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
    Map<Endpoint, String> missing = put(LayoutPage.COPY, layout, others);
    missing.putAll(put(LayoutPage.COPY, layout, oldest));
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
    return put(LayoutPage.SETTLED, layout, servers(layout));
  }

  /// Gives a record to some servers, as far as they answer.
  void give(Layout layout, List<Endpoint> servers) {
    put(LayoutPage.COPY, layout, servers);
  }

  /// Gives a record to the servers of a machine that it no longer names, as far as they answer.
  public void dismiss(Layout before, Member gone, Layout layout) {
    put(LayoutPage.COPY, layout, before.serversOf(gone).toList());
  }

  /// Tells this process and all servers how far a change is, for their consoles.
  public void announce(Layout layout, Progress progress) {
    cluster.progress().post(progress, Instant.now());
    put(LayoutPage.PROGRESS, new Headers(), Json.bytes(progress), servers(layout));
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
    return newest(ask(servers, after));
  }

  /// The same for a known record, which those get that have an older one: they may not know this
  /// machine, or its address.
  Optional<Layout> compare(Collection<Endpoint> servers, Layout known) {
    Map<Endpoint, NodeClient.Reply> replies = ask(servers, known.revision());
    List<Endpoint> behind =
        servers.stream().filter(one -> isBehind(replies.get(one), known.revision())).toList();
    if (!behind.isEmpty()) {
      give(known, behind);
    }
    return newest(replies);
  }

  private static boolean isBehind(NodeClient.@Nullable Reply reply, long revision) {
    String theirs = reply == null ? "" : reply.headers().getOr(BackendHeaders.LAYOUT_REVISION, "");
    return theirs.matches("[0-9]{1,18}") && Long.parseLong(theirs) < revision;
  }

  private Map<Endpoint, NodeClient.Reply> ask(Collection<Endpoint> servers, long after) {
    String target = LayoutPage.COPY + "?" + LayoutPage.AFTER + after;
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    servers.forEach(one -> calls.computeIfAbsent(one, to -> client.send(to, "GET", target)));
    Map<Endpoint, NodeClient.Reply> replies = new LinkedHashMap<>();
    calls.forEach(
        (one, call) -> replies.put(one, NodeClient.reply(call, deadline, LayoutFormat.MAX_BYTES)));
    return replies;
  }

  private Optional<Layout> newest(Map<Endpoint, NodeClient.Reply> replies) {
    return replies.values().stream()
        .filter(reply -> reply.status() == 200)
        .flatMap(this::opened)
        .max(Comparator.comparingLong(Layout::revision));
  }

  private Stream<Layout> opened(NodeClient.Reply reply) {
    try {
      return Stream.of(new SealedLayout(reply.headers(), reply.body()).open(cluster.ringSeal()));
    } catch (IllegalArgumentException e) {
      LOG.warn("ignored another machine's copy of the cluster's record: {}", e.getMessage());
      return Stream.empty();
    }
  }

  private Map<Endpoint, String> put(String path, Layout layout, List<Endpoint> servers) {
    SealedLayout sealed = SealedLayout.of(layout, cluster.ringSeal());
    return put(path, sealed.headers(), sealed.content(), servers);
  }

  private Map<Endpoint, String> put(
      String path, Headers headers, byte[] content, List<Endpoint> servers) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    for (Endpoint server : servers) {
      calls.put(server, client.send(server, "PUT", path, headers, content));
    }
    Map<Endpoint, String> missing = new LinkedHashMap<>();
    calls.forEach(
        (server, call) ->
            Optional.ofNullable(NodeClient.reply(call, deadline, 1 << 16).fault())
                .ifPresent(fault -> missing.put(server, fault)));
    return missing;
  }
}
