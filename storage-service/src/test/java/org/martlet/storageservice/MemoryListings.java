package org.martlet.storageservice;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.martlet.clusterclient.backend.ListingServers;
import org.martlet.common.http.Body;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;

/// Three account and container servers in memory, which merge attributes each by its clock.
public final class MemoryListings implements ListingServers {
  private static final int REPLICAS = 3;

  /// Hears of each request to one server before it is carried out.
  public interface Step {
    void before(String transactionId) throws InterruptedException;
  }

  private record Value(Timestamp at, String text) {}

  /// An account or a container; an attribute without a name tells whether it is there.
  private final List<Map<ObjectPath, Map<String, Value>>> servers = new ArrayList<>();

  /// Gives the JSON for a GET of something that exists.
  Function<Ask, String> page = ask -> "[]";

  private final Step step;

  public MemoryListings(Step step) {
    this.step = step;
    for (int i = 0; i < REPLICAS; i++) {
      servers.add(new ConcurrentHashMap<>());
    }
  }

  private Response head(Map<ObjectPath, Map<String, Value>> server, ObjectPath path) {
    Map<String, Value> stored = server.getOrDefault(path, Map.of());
    if (!stored.getOrDefault("", new Value(Timestamp.ZERO, "no")).text.equals("yes")) {
      return Response.empty(404);
    }
    Headers headers = new Headers();
    stored.forEach(
        (name, value) -> {
          if (!name.isEmpty() && !value.text.isEmpty()) {
            headers.set(name, value.text);
          }
        });
    return Response.empty(204, headers);
  }

  @Override
  public Response read(Ask ask, boolean newest) throws InterruptedException {
    step.before(ask.transactionId());
    Response head = head(servers.getFirst(), ask.path());
    return ask.method().equals("GET") && head.isSuccess()
        ? new Response(
            200, head.headers(), Body.of(page.apply(ask).getBytes(StandardCharsets.UTF_8)))
        : head;
  }

  @Override
  public List<Response> readAll(Ask ask) throws InterruptedException {
    List<Response> heads = new ArrayList<>();
    for (Map<ObjectPath, Map<String, Value>> server : servers) {
      step.before(ask.transactionId());
      heads.add(head(server, ask.path()));
    }
    return heads;
  }

  @Override
  public Response change(Ask ask) throws InterruptedException {
    int there = 0;
    for (Map<ObjectPath, Map<String, Value>> server : servers) {
      step.before(ask.transactionId());
      there += head(server, ask.path()).isSuccess() ? 1 : 0;
      change(server, ask);
    }
    if (ask.method().equals("DELETE") && has(ask.path())) {
      // The container was created with a later timestamp.
      return Response.empty(409);
    }
    return Response.empty(ask.method().equals("PUT") && there < 2 ? 201 : 204);
  }

  private static void change(Map<ObjectPath, Map<String, Value>> server, Ask ask) {
    Timestamp at = Timestamp.parse(ask.headers().getOr(BackendHeaders.TIMESTAMP, ""));
    Map<String, Value> changes = new TreeMap<>();
    ask.headers()
        .forEach((name, value) -> changes.put(FieldName.lower(name), new Value(at, value)));
    if (!ask.method().equals("POST")) {
      changes.put("", new Value(at, ask.method().equals("PUT") ? "yes" : "no"));
    }
    server.compute(
        ask.path(),
        (path, before) -> {
          Map<String, Value> merged = new TreeMap<>(before == null ? Map.of() : before);
          changes.forEach(
              (name, value) ->
                  merged.merge(name, value, (one, two) -> two.at.isAfter(one.at) ? two : one));
          return merged;
        });
  }

  /// Whether it exists when the servers have merged: each change reaches the first one first.
  public boolean has(ObjectPath path) {
    return head(servers.getFirst(), path).isSuccess();
  }
}
