package org.martlet.console;

import java.util.List;
import java.util.Map;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The requests under `api/cluster/`, which are other names for operations of the admin API. The
/// proxy decides who may send them, and writes their audit entries.
///
/// - Threads: any; blocks.
record ClusterAliases(HttpHandler api, Users users) {
  static final String PATH = "/api/cluster/";

  private static final int MAX_ERROR = 1 << 20;
  private static final Map<String, String> SHORT_PARAMETERS = Map.of("path", "p", "weights", "w");
  private static final Map<String, Target> TARGETS =
      Map.ofEntries(
          alias("GET status", "cluster/status"),
          alias("GET lately", "cluster/history"),
          alias("GET log", "cluster/log", "text"),
          alias("GET levels", "cluster/log-levels", "server"),
          alias("POST levels", "cluster/log-levels", "server", "logger", "level"),
          alias("GET where", "cluster/where", "path"),
          alias("GET accounts", "usage"),
          alias("GET some-accounts", "usage?sample=true"),
          alias("GET machines", "cluster/machines"),
          alias("GET disks", "cluster/disks", "machine"),
          alias("GET plan", "cluster/plan", "act", "machine", "disk"),
          alias("POST mark", "cluster/mark", "act", "machine", "disk", "revision", "changes"),
          alias("POST apply", "cluster/apply", "act", "machine", "disk", "revision", "changes"),
          alias("GET ring", "cluster/ring", "ring", "weights"),
          alias("POST ring", "cluster/ring", "ring", "weights", "version", "moving"),
          alias("POST push", "cluster/push-rings"),
          alias("POST resume", "cluster/resume-replication"),
          alias("GET jobs", "jobs"),
          alias("POST jobs/pause", "jobs/pause", "name", "rate"),
          alias("POST jobs/resume", "jobs/resume", "name", "rate"),
          alias("POST jobs/rate", "jobs/rate", "name", "rate"));

  /// @param names of the parameters or fields that are passed on, unless they are empty. The
  ///     operation would refuse the others
  private record Target(String path, List<String> names) {
    Request get(QueryString given, Headers headers) {
      QueryString query = QueryString.empty();
      for (String name : names) {
        given.all(SHORT_PARAMETERS.getOrDefault(name, name)).stream()
            .filter(value -> !value.isEmpty())
            .forEach(value -> query.add(name, value));
      }
      return Request.withoutBody("GET", query.isEmpty() ? path : path + "?" + query, headers);
    }

    Request post(JsonNode given, Headers headers) {
      ObjectNode fields = Json.MAPPER.createObjectNode();
      for (String name : names) {
        if (given.hasNonNull(name) && !given.get(name).equals(fields.stringNode(""))) {
          fields.set(name, given.get(name));
        }
      }
      return new Request("POST", path, headers, Body.of(Json.bytes(fields)));
    }
  }

  private record ApiError(String message) {}

  private static Map.Entry<String, Target> alias(String request, String path, String... names) {
    return Map.entry(request, new Target("/api/v1/" + path, List.of(names)));
  }

  Response answer(ServerRequest server, Given given) throws HttpFault {
    Request request = server.request();
    Target target =
        TARGETS.get(request.method() + " " + request.rawPath().substring(PATH.length()));
    if (target == null) {
      return Actions.told(404, "There is no such request.");
    }
    String token = request.headers().getOr("X-Auth-Token", "");
    Headers headers = Headers.of("X-Auth-Token", token);
    request.headers().all("User-Agent").forEach(agent -> headers.add("User-Agent", agent));
    ApiRequest.copyForwarded(request.headers(), headers);
    boolean reads = request.method().equals("GET");
    Request passed =
        reads
            ? target.get(QueryString.parse(request.rawQuery()), headers)
            : target.post(given.json(), headers);
    Response response = BlockingHandlers.await(api.handle(new ApiRequest(server, passed)));
    if (response.status() == 200) {
      return new Response(200, Actions.headers(), response.body());
    }
    byte[] error = BlockingHandlers.await(Bodies.readAll(response.body(), MAX_ERROR));
    if (response.status() == 503) {
      // If it is the user who cannot be looked up, this throws what tells people the way out.
      users.holder(token);
    }
    return switch (response.status()) {
      case 204 -> Actions.json(200, Map.of());
      case 401, 403 ->
          Actions.told(
              403,
              reads
                  ? "Only operators see the cluster."
                  : "Only members of .reseller_admin can change the cluster.");
      default -> Actions.told(response.status(), Json.read(error, ApiError.class).message());
    };
  }
}
