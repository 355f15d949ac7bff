package org.martlet.keymanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.martlet.identity.ProviderHttp;
import org.martlet.identity.ProviderLink;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// HTTP on loopback for the doubles, and the client with which tests administer any manager.
final class JsonServer implements AutoCloseable {
  private final HttpServer server;

  /// @param body bytes, a page of HTML, or what becomes JSON
  record Reply(int status, Object body) {}

  JsonServer(BiFunction<HttpExchange, JsonNode, Reply> handler) throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          JsonNode body = JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
          Reply reply = handler.apply(exchange, body);
          switch (reply.body()) {
            case byte[] bytes -> respond(exchange, reply, "application/octet-stream", bytes);
            case String page -> respond(exchange, reply, "text/html", page.getBytes(UTF_8));
            case Object json ->
                respond(
                    exchange,
                    reply,
                    "application/json",
                    JsonMapper.shared().writeValueAsBytes(json));
          }
        });
    server.start();
  }

  private static void respond(HttpExchange exchange, Reply reply, String type, byte[] bytes)
      throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", type);
      // Otherwise each response waits for a delayed ACK.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(reply.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  static JsonNode send(
      ProviderHttp http, String method, String url, Map<String, ?> json, String... headers)
      throws IOException {
    try {
      HttpResponse<byte[]> response =
          http.send(
              HttpRequest.newBuilder(URI.create(url))
                  .headers(headers)
                  .header("Content-Type", "application/json")
                  .method(
                      method,
                      BodyPublishers.ofString(
                          json.isEmpty() ? "" : JsonMapper.shared().writeValueAsString(json)))
                  .build());
      assertThat(response.statusCode())
          .as("%s: %s", url, new String(response.body(), UTF_8))
          .isLessThan(300);
      return Servers.json(response);
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  static ProviderHttp client(Optional<Path> authorities) {
    return new ProviderHttp(new ProviderLink(authorities, Duration.ofMinutes(2), false));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
