package org.martlet.console;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Field;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.Json;
import tools.jackson.databind.JsonNode;

/// Records the console's log-ins, changes and refusals. The proxy records what is passed on to it.
final class ConsoleAudit {
  private static final int MAX_ERROR = 1 << 20;
  private static final Set<String> LOG_INS = Set.of("/api/session/start", "/api/session/arrive");
  private static final Map<String, String> CHANGES =
      Map.of(
          "/api/cluster/ring",
          "ring:Change",
          "/api/cluster/mark",
          "cluster:Mark",
          "/api/cluster/apply",
          "cluster:Apply",
          "/api/cluster/push",
          "ring:Push",
          "/api/cluster/levels",
          "log:SetLevel",
          "/api/cluster/resume",
          "replication:Resume",
          "/api/cluster/jobs/pause",
          "job:Pause",
          "/api/cluster/jobs/resume",
          "job:Resume",
          "/api/cluster/jobs/rate",
          "job:SetRate");

  private final AuditLog log;

  ConsoleAudit(AuditLog log) {
    this.log = log;
  }

  /// Has a request under `api/` answered; blocks.
  Response answer(ServerRequest server, Actions actions) throws HttpFault {
    String posted = server.request().method().equals("POST") ? server.request().rawPath() : "";
    boolean logsIn = LOG_INS.contains(posted);
    String action = logsIn ? "console:LogIn" : CHANGES.get(posted);
    AuditEntry entry = entry(logsIn ? Kind.LOGIN : Kind.CHANGE, server);
    Response response = actions.answer(server, entry);
    if (action != null) {
      entry.action(action);
    } else if (!AuditEntry.isRefusal(response.status())) {
      return response;
    }
    entry.answered(response.status());
    if (response.isSuccess()) {
      log.record(entry);
      return response;
    }
    byte[] error = BlockingHandlers.await(Bodies.readAll(response.body(), MAX_ERROR));
    log.record(entry.set(Field.REASON, Json.read(error, Actions.Failure.class).error()));
    return new Response(response.status(), response.headers(), Body.of(error));
  }

  /// Adds what a change of the cluster asks for, as it was sent: also if it is malformed.
  static void describe(JsonNode given, AuditEntry entry) {
    entry.set(Field.RESOURCE, given.path("ring").asString(given.path("name").asString("")));
    for (String name :
        List.of(
            "weights", "server", "logger", "level", "act", "machine", "disk", "changes", "rate")) {
      JsonNode value = given.path(name);
      if (!value.isMissingNode()) {
        entry.detail(name, value.isString() ? value.stringValue() : value);
      }
    }
  }

  /// Refuses any other request.
  Response refuse(ServerRequest server, int status, String text) {
    log.record(entry(Kind.REFUSAL, server).answered(status).set(Field.REASON, text.strip()));
    return Response.text(status, text);
  }

  private static AuditEntry entry(Kind kind, ServerRequest server) {
    return new AuditEntry(kind)
        .request(AuditEntry.Api.CONSOLE, server.request(), server.remoteAddress().getAddress());
  }
}
