package org.martlet.console;

import java.util.Optional;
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

/// Records the console's log-ins and refusals. The proxy records what is passed on to it.
final class ConsoleAudit {
  private static final int MAX_ERROR = 1 << 20;
  private static final Set<String> LOG_INS = Set.of("/api/session/start", "/api/session/arrive");

  private final AuditLog log;

  ConsoleAudit(AuditLog log) {
    this.log = log;
  }

  /// Has a request under `api/` answered; blocks.
  Response answer(ServerRequest server, Actions actions, Optional<Sessions.SignIn> session)
      throws HttpFault {
    String posted = server.request().method().equals("POST") ? server.request().rawPath() : "";
    boolean logsIn = LOG_INS.contains(posted);

    AuditEntry entry = entry(logsIn ? Kind.LOGIN : Kind.REFUSAL, server);
    Response response = actions.answer(server, entry, session);
    if (logsIn) {
      entry.action("console:LogIn");
    } else if (!AuditEntry.isRefusal(response.status())
        || Actions.isForTheProxy(server.request())) {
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
