package org.martlet.proxyserver;

import com.google.common.primitives.Bytes;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.martlet.clusterclient.backend.ReadProofs;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Refused;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.common.recon.AccountsPage;

/// One storage server in memory: accounts, containers and objects as a proxy expects them, no
/// clocks, no ranges.
final class FakeStorage implements HttpHandler {
  private static final int MAX_BODY = 16 << 20;

  /// Stored header fields that reads have.
  private static final Pattern TOLD =
      Pattern.compile(
          "content-(type|encoding)|x-backend-register-.*|x-.*-meta-.*|x-(account|container)-.*"
              + "|x-object-(manifest|(transient-)?sysmeta-.*)|x-static-large-object",
          Pattern.CASE_INSENSITIVE);

  /// Of every object or container in a listing.
  private static final String FACTS =
      ",\"hash\":\"0\",\"bytes\":0,\"content_type\":\"a/b\""
          + ",\"last_modified\":\"2026-12-23T12:00:00.000000\""
          + ",\"created\":\"2026-12-23T12:00:00.000000\"";

  /// By decoded `/a[/c[/o]]`.
  final NavigableMap<String, Stored> stored = new ConcurrentSkipListMap<>();

  /// When each container was last deleted.
  private final Map<String, String> deletions = new ConcurrentHashMap<>();

  final List<String> transactions = new CopyOnWriteArrayList<>();

  /// Holds back the PUT of an object, by its path, until the result completes.
  volatile Function<String, CompletableFuture<?>> delay =
      path -> CompletableFuture.completedFuture(null);

  volatile boolean refusesDeletions;

  record Stored(Headers headers, byte[] body) {}

  @Override
  public CompletableFuture<Response> handle(ServerRequest exchange) {
    return answer(exchange.request())
        .thenApply(
            response -> {
              if (exchange.request().headers().contains(BackendHeaders.LEASE_HOLDER)) {
                response.headers().set(BackendHeaders.LEASE_WAIT, 0);
              }
              return ReadProofs.added(exchange.request(), response);
            });
  }

  private CompletableFuture<Response> answer(Request request) {
    if (request.rawPath().endsWith(AccountsPage.PATH)) {
      return CompletableFuture.completedFuture(Response.json(accounts(request)));
    }
    transactions.add(request.headers().getOr("X-Trans-Id", "-"));
    String path =
        URLDecoder.decode(
            request.rawPath().replaceFirst("^/[^/]+/[^/]+", "").replace("+", "%2B"),
            StandardCharsets.UTF_8);
    if (request.headers().contains("X-Delete-Timestamp")) {
      // A container's row: accounts list what is stored.
      return CompletableFuture.completedFuture(Response.empty(201));
    }
    if (request.method().equals("POST") && request.headers().contains(BackendHeaders.CLAIM)) {
      // It promises everything: no test has rivals.
      return CompletableFuture.completedFuture(
          Response.empty(
              202,
              read(path, request)
                  .headers()
                  .remove("Content-Length")
                  .set(BackendHeaders.CLAIM, "true")));
    }
    return switch (request.method()) {
      case "PUT" -> put(path, request);
      case "POST" ->
          CompletableFuture.completedFuture(
              request.headers().getOr("X-Backend-Object-Version", "null").equals("null")
                  ? post(path, request)
                  // It keeps no versions, and has a place for them.
                  : Response.empty(404, Headers.of("X-Backend-Timestamp", "0000000001.00000")));
      case "DELETE" ->
          CompletableFuture.completedFuture(
              refusesDeletions
                  ? new Refused(503, "Drive is\nbusy").response()
                  : delete(path, request));
      default -> CompletableFuture.completedFuture(read(path, request));
    };
  }

  /// All on the first page.
  private AccountsPage accounts(Request request) {
    boolean isFirst = QueryString.parse(request.rawQuery()).getOr("from", "").matches("0+");
    return new AccountsPage(
        stored.keySet().stream()
            .filter(path -> isFirst && path.lastIndexOf('/') == 0)
            .map(path -> new AccountsPage.Account(path.substring(1), 0, 0, 0, Map.of()))
            .toList(),
        null);
  }

  private Response delete(String path, Request request) {
    boolean existed = stored.remove(path) != null;
    if (existed && !isObject(path)) {
      deletions.put(path, request.headers().getOr("X-Timestamp", "0"));
    }
    return Response.empty(existed ? 204 : 404);
  }

  private static boolean isObject(String path) {
    return path.split("/", 4).length == 4;
  }

  private CompletableFuture<Response> put(String path, Request request) {
    return Bodies.readAll(request.body(), MAX_BODY)
        .thenCompose(body -> delay.apply(path).thenApply(over -> body))
        .thenApply(
            body -> {
              Headers headers = request.headers().copy();
              request.body().trailers().forEach(headers::set);
              if (!isObject(path) && stored.containsKey(path)) {
                post(path, request);
                return Response.empty(202);
              }
              stored.put(path, new Stored(headers, body));
              String etag = headers.getOr("X-Backend-Etag", "");
              return Response.empty(201, Headers.of("ETag", etag));
            });
  }

  private Response post(String path, Request request) {
    Stored before = stored.get(path);
    if (before == null) {
      return Response.empty(404);
    }
    Headers merged = before.headers.copy();
    request.headers().forEach(merged::set);
    stored.put(path, new Stored(merged, before.body));
    return Response.empty(isObject(path) ? 202 : 204);
  }

  private Response read(String path, Request request) {
    boolean withBody = request.method().equals("GET");
    Stored found = stored.get(path);
    Headers headers = new Headers();
    if (found == null) {
      if (deletions.containsKey(path)) {
        headers.set(BackendHeaders.DELETE_TIMESTAMP, deletions.get(path));
      }
      return Response.empty(404, headers);
    }
    found.headers.forEach(
        (name, value) -> {
          if (TOLD.matcher(name).matches()) {
            headers.add(name, value);
          }
        });
    String clock = found.headers.getOr("X-Timestamp", "1.0");
    headers.set("X-Timestamp", clock);
    headers.set("X-PUT-Timestamp", clock);
    headers.set("X-Backend-Timestamp", clock);
    headers.set("X-Backend-Data-Timestamp", clock);
    headers.set("X-Backend-Storage-Policy-Index", "0");
    if (isObject(path)) {
      headers.set("ETag", found.headers.getOr("X-Backend-Etag", ""));
      headers.set("Content-Length", found.body.length);
      return new Response(200, headers, withBody ? Body.of(found.body) : Body.empty());
    }
    List<String> children = children(path);
    headers.set("X-Container-Object-Count", children.size());
    headers.set("X-Account-Container-Count", children.size());
    QueryString query = QueryString.parse(request.rawQuery());
    List<String> names =
        children.stream()
            .filter(name -> name.startsWith(query.getOr("prefix", "")))
            .filter(name -> name.compareTo(query.getOr("marker", "")) > 0)
            .limit(Long.parseLong(query.getOr("limit", "10000")))
            .toList();
    if (!withBody) {
      return Response.empty(204, headers);
    }
    return request.headers().contains(BackendHeaders.ROW_FORM)
        ? new Response(200, headers.set("Content-Type", S3Rows.TYPE), Body.of(s3Rows(names)))
        : new Response(200, headers, Body.of(json(names)));
  }

  private static byte[] json(List<String> names) {
    return names.stream()
        .map(name -> "{\"name\":\"" + name + "\"" + FACTS + "}")
        .collect(Collectors.joining(",", "[", "]"))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] s3Rows(List<String> names) {
    long modified = Instant.parse("2026-12-23T12:00:00Z").getEpochSecond();
    List<S3Row> rows =
        names.stream()
            .map(name -> new S3Row(name, false, 0, "\"0\"", modified, "", false, false))
            .toList();
    return rows.isEmpty() ? S3Rows.end() : Bytes.concat(S3Rows.group(rows), S3Rows.end());
  }

  /// What is directly in an account, everything in a container.
  private List<String> children(String path) {
    boolean account = path.indexOf('/', 1) < 0;
    return stored.tailMap(path + "/").keySet().stream()
        .filter(name -> name.startsWith(path + "/"))
        .map(name -> name.substring(path.length() + 1))
        .filter(name -> !account || name.indexOf('/') < 0)
        .toList();
  }
}
