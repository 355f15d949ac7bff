package org.martlet.control.change;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.common.json.Lenient;
import org.martlet.control.cluster.NodeClient;
import tools.jackson.core.JacksonException;

/// Fetches one report of `/recon` from many servers at once.
public final class Reports {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int MAX_BYTES = 8 << 20;

  private Reports() {}

  /// @param reader throws [JacksonException] if the answer is no such report
  /// @return empty for a server that does not give it
  public static <T> Map<Endpoint, Optional<T>> of(
      NodeClient client, Collection<Endpoint> servers, String path, Function<byte[], T> reader) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    for (Endpoint server : servers) {
      calls.computeIfAbsent(server, key -> client.send(server, "GET", path));
    }
    Map<Endpoint, Optional<T>> reports = new LinkedHashMap<>();
    calls.forEach(
        (server, call) ->
            reports.put(server, read(NodeClient.reply(call, deadline, MAX_BYTES), reader)));
    return reports;
  }

  /// The same with whatever can be read of each.
  public static <T extends Record> Map<Endpoint, Optional<T>> of(
      NodeClient client, Collection<Endpoint> servers, String path, Class<T> type) {
    return of(client, servers, path, json -> Lenient.read(json, type));
  }

  private static <T> Optional<T> read(NodeClient.Reply reply, Function<byte[], T> reader) {
    try {
      return reply.fault() == null ? Optional.of(reader.apply(reply.body())) : Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
