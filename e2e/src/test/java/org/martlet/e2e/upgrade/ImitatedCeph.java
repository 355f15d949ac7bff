package org.martlet.e2e.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.model.Md5;

/// The Swift API of Ceph 16.2.15, with one container of static large objects. Asked for their
/// manifests, it sends empty objects. After a POST, it also lists them as empty.
final class ImitatedCeph implements AutoCloseable {
  static final String CONTAINER = "large";
  static final List<String> NAMES = List.of("deleted", "posted", "put", "touched");
  static final Content CONTENT = new Content(7, Content.CODED);
  static final String ETAG = "\"a0b5ad4367d84f85974a0bcc2b59aabe\"";
  private static final String OF_NOTHING = Md5.hex(new byte[0]);
  private static final String ACCOUNT = "/swift/v1/AUTH_test";

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

  ImitatedCeph() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String query = String.valueOf(exchange.getRequestURI().getQuery());
      boolean isFirstPage = !query.contains("marker=");
      var headers = exchange.getResponseHeaders();
      headers.set("X-Trans-Id", "tx1");
      byte[] body =
          switch (exchange.getRequestURI().getPath()) {
            case "/auth/v1.0" -> {
              headers.set("X-Auth-Token", "token");
              headers.set("X-Storage-Url", url() + ACCOUNT);
              yield new byte[0];
            }
            case ACCOUNT -> page(Stream.of("{\"name\":\"" + CONTAINER + "\"}"), isFirstPage);
            case ACCOUNT + "/" + CONTAINER ->
                page(NAMES.stream().map(ImitatedCeph::row), isFirstPage);
            default -> object(exchange, query.contains("multipart-manifest=get"));
          };
      headers.set("Content-Length", Integer.toString(body.length));
      boolean hasBody = exchange.getRequestMethod().equals("GET") && body.length > 0;
      exchange.sendResponseHeaders(200, hasBody ? body.length : -1);
      if (hasBody) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private static byte[] page(Stream<String> rows, boolean isFirst) {
    return (isFirst ? rows.collect(Collectors.joining(",", "[", "]")) : "[]").getBytes(UTF_8);
  }

  private static String row(String name) {
    return "{\"name\":\"%s\",\"hash\":\"%s\",\"bytes\":%d,\"last_modified\":\"2020-09-13T12:26:40.731Z\"}"
        .formatted(name, OF_NOTHING, name.equals("posted") ? 0 : 180);
  }

  private static byte[] object(HttpExchange exchange, boolean asStored) {
    var headers = exchange.getResponseHeaders();
    headers.set("X-Timestamp", "1600000000.73190");
    headers.set("Content-Type", "video/x");
    headers.set("ETag", asStored ? OF_NOTHING : ETAG);
    if (!exchange.getRequestURI().getPath().endsWith("posted")) {
      headers.set("X-Object-Meta-Static-Large-Object", "True");
    }
    if (asStored) {
      return new byte[0];
    }
    headers.set("X-Static-Large-Object", "True");
    return CONTENT.bytes();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
