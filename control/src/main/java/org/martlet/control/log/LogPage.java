package org.martlet.control.log;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a running process tells about its log, to requests that are signed with the cluster's
/// secret:
///
/// - `GET /log/levels` shows the levels of its loggers, and `POST /log/levels?logger=…&level=…`
///   sets one. Without `level`, the logger gets the level of the logger above it.
/// - `GET /log/recent` shows the latest warnings and errors.
///
/// - Threads: any.
public final class LogPage {
  /// The path of requests for levels.
  public static final String PATH = "/log/levels";

  /// The path of requests for warnings and errors.
  public static final String RECENT = "/log/recent";

  private static final Logger LOG = LoggerFactory.getLogger(LogPage.class);

  /// The target of a request that sets a level.
  ///
  /// @param level empty for that of the logger above
  /// @throws IllegalArgumentException if one of them is invalid
  public static String setting(String logger, String level) {
    String target = PATH + "?logger=" + PercentCoding.encode(LogLevel.logger(logger));
    return level.isEmpty() ? target : target + "&level=" + LogLevel.parse(level);
  }

  private final ProcessLog log;
  private final UUID instance;
  private final BackendSignature signature;
  private final boolean signs;

  /// @param instance identifies the process
  /// @param signs whether requests are signed; if not, the page does not exist
  public LogPage(ProcessLog log, UUID instance, BackendSignature signature, boolean signs) {
    this.log = log;
    this.instance = instance;
    this.signature = signature;
    this.signs = signs;
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      boolean mine =
          signs
              && (request.rawPath().equals(PATH) || request.rawPath().equals(RECENT))
              && request.headers().contains(BackendHeaders.SIGNATURE);
      if (!mine) {
        return behind.handle(server);
      }
      try {
        return CompletableFuture.completedFuture(answer(server));
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
    };
  }

  private Response answer(ServerRequest server) {
    Request request = server.request();
    signature.check(server);
    if (request.rawPath().equals(RECENT)) {
      if (!request.method().equals("GET")) {
        throw new Refused(405, "The method is not allowed here", Headers.of("Allow", "GET"));
      }
      return Response.json(recent());
    }
    switch (request.method()) {
      case "GET" -> {}
      case "POST" -> set(request.rawQuery());
      default ->
          throw new Refused(
              405, "The method is not allowed here", Headers.of("Allow", "GET, POST"));
    }
    return Response.json(new Levels(log.levels()));
  }

  /// The answer to `GET /log/recent`.
  public Recent recent() {
    return new Recent(instance.toString(), log.recent());
  }

  /// @param instance identifies the process
  public record Recent(String instance, List<LogEvent.Seen> events) {}

  /// The levels of all loggers that have one.
  public record Levels(@JsonValue Map<String, LogLevel> byLogger) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Levels {}
  }

  private void set(String query) {
    QueryString given = QueryString.parse(query);
    try {
      String logger = LogLevel.logger(given.getOr("logger", ""));
      Optional<LogLevel> level = Optional.ofNullable(given.get("level")).map(LogLevel::parse);
      log.set(logger, level);
      LOG.info(
          "the level of logger {} was set to {}",
          logger,
          level.map(LogLevel::toString).orElse("that of the logger above it"));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, String.valueOf(e.getMessage()));
    }
  }
}
