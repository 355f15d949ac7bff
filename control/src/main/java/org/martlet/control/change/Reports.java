package org.martlet.control.change;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.control.cluster.NodeClient;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// Fetches one report of `/recon` from many servers at once.
public final class Reports {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MAX_BYTES = 8 << 20;

  private Reports() {}

  /// @param report its path below `/recon/`
  /// @return a missing node for a server that does not give it
  public static Map<Endpoint, JsonNode> of(
      NodeClient client, Collection<Endpoint> servers, String report) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    for (Endpoint server : servers) {
      calls.computeIfAbsent(server, key -> client.send(server, "GET", "/recon/" + report));
    }
    Map<Endpoint, JsonNode> reports = new LinkedHashMap<>();
    calls.forEach(
        (server, call) ->
            reports.put(server, parsed(NodeClient.await(call, deadline, MAX_BYTES).body())));
    return reports;
  }

  private static JsonNode parsed(String body) {
    try {
      return JsonMapper.shared().readTree(body);
    } catch (JacksonException e) {
      return MissingNode.getInstance();
    }
  }
}
