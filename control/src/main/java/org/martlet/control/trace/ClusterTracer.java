package org.martlet.control.trace;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.json.Json;
import org.martlet.common.trace.TraceQuery;
import org.martlet.common.trace.TraceQueues;
import org.martlet.common.trace.TracedRequest;
import org.martlet.common.trace.Tracer;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import tools.jackson.core.JacksonException;

/// Polls all proxies at once. A poll takes requests out of their queue, so a proxy with two
/// addresses shows none twice.
///
/// - Bounds: about [#MAX_BYTES] for a poll, in equal shares; [#AT_ONCE] polls, and further ones
///   wait.
public final class ClusterTracer implements Tracer {
  /// The time for a proxy's response.
  public static final Duration PATIENCE = Duration.ofSeconds(4);

  private static final int MAX_BYTES = 8 << 20;
  private static final int AT_ONCE = 4;
  private static final String OWN = "this proxy";

  private final Cluster cluster;
  private final NodeClient client;
  private final List<Endpoint> others;
  private final Optional<TraceQueues> own;
  private final Semaphore running = new Semaphore(AT_ONCE, true);

  /// @param others proxies beside those that the cluster names
  /// @param own of this process, if it is a proxy
  public ClusterTracer(
      Cluster cluster, NodeClient client, List<Endpoint> others, Optional<TraceQueues> own) {
    this.cluster = cluster;
    this.client = client;
    this.others = List.copyOf(others);
    this.own = own;
  }

  @Override
  public TracePoll poll(TraceQuery query) throws InterruptedException {
    running.acquire();
    try {
      return new Round().run(query);
    } finally {
      running.release();
    }
  }

  private final class Round {
    private final List<TracedRequest> requests = new ArrayList<>();
    private final List<TracedProxy> proxies = new ArrayList<>();

    TracePoll run(TraceQuery query) {
      List<Endpoint> servers =
          Stream.concat(cluster.proxies().stream(), others.stream()).distinct().toList();
      int share = MAX_BYTES / (servers.size() + 1);
      own.ifPresent(
          queues ->
              queues
                  .poll(query, share)
                  .ifPresentOrElse(batch -> add(OWN, batch), () -> miss(OWN, TraceQueues.BUSY)));
      if (cluster.signs()) {
        ask(servers, TracePage.target(query, share));
      } else {
        servers.forEach(
            server -> miss(server.toString(), "it is only asked if backend_auth is hmac"));
      }
      requests.sort(Comparator.comparing(TracedRequest::time));
      return new TracePoll(query.id(), requests, proxies);
    }

    private void ask(List<Endpoint> servers, String target) {
      Map<String, HttpClient.Call> calls = new LinkedHashMap<>();
      servers.forEach(server -> calls.put(server.toString(), client.send(server, "POST", target)));
      // A silent proxy fails at the client's timeout, which leaves time to read the others.
      long end = System.nanoTime() + PATIENCE.multipliedBy(3).toNanos();
      calls.forEach((server, call) -> read(server, NodeClient.reply(call, end, MAX_BYTES)));
    }

    private void read(String server, NodeClient.Reply reply) {
      String fault = reply.fault();
      if (fault != null) {
        miss(server, fault);
        return;
      }
      try {
        add(server, Json.read(reply.body(), TraceQueues.Batch.class));
      } catch (JacksonException e) {
        miss(server, "its answer could not be read; does it run another version?");
      }
    }

    private void add(String server, TraceQueues.Batch batch) {
      requests.addAll(batch.requests());
      proxies.add(new TracedProxy(server, batch.isNew(), batch.dropped(), ""));
    }

    private void miss(String server, String fault) {
      proxies.add(new TracedProxy(server, false, 0, fault));
    }
  }
}
