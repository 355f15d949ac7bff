package org.martlet.launcher.sites;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.martlet.common.model.Md5;

/// One bucket of another S3 in memory, which takes any key. Like MinIO, it stores folders as
/// `null`, drops a name's first slash, and does not list `a/b` beside `a`.
final class ImitatedS3 implements AutoCloseable {
  private static final String ENCRYPTION = "x-amz-server-side-encryption";

  /// @param headers by names in lower case
  record Call(String method, String name, Map<String, String> query, Map<String, String> headers) {}

  record Stored(String id, String text, Map<String, String> headers) {}

  private record Answer(int status, String body, Map<String, String> headers) {}

  /// The beginnings of headers that it takes without keeping them.
  final Set<String> ignored = ConcurrentHashMap.newKeySet();

  /// Gives the status and code with which a request fails, such as `503 SlowDown`.
  volatile Function<Call, Optional<String>> errors = call -> Optional.empty();

  volatile boolean keepsVersions = true;
  volatile boolean garblesListings;
  volatile String serverName = "imitation";

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final NavigableMap<String, List<Stored>> names = new TreeMap<>();
  private int writes;

  ImitatedS3() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// Newest first.
  synchronized List<Stored> versions(String name) {
    return List.copyOf(names.getOrDefault(name, List.of()));
  }

  synchronized void empty() {
    names.clear();
  }

  synchronized Stored put(String name, String text, Map<String, String> headers) {
    String id = keepsVersions && !name.endsWith("/") ? "v" + writes++ : "null";
    List<Stored> versions = names.computeIfAbsent(name, any -> new ArrayList<>());
    versions.removeIf(old -> old.id.equals(id));
    versions.addFirst(new Stored(id, text, new ConcurrentHashMap<>(headers)));
    return versions.getFirst();
  }

  private void serve(HttpExchange exchange) throws IOException {
    Map<String, String> headers = new HashMap<>();
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    String path = exchange.getRequestURI().getPath();
    var call =
        new Call(
            exchange.getRequestMethod(),
            path.replaceFirst("^/[^/]*/*", ""),
            pairs(exchange.getRequestURI().getRawQuery()),
            headers);
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Answer answer =
        errors
            .apply(call)
            .map(ImitatedS3::error)
            .orElseGet(
                () -> path.equals("/") ? xml("ListAllMyBucketsResult", "") : answer(call, body));
    byte[] bytes = answer.body.getBytes(UTF_8);
    answer.headers.forEach(exchange.getResponseHeaders()::set);
    exchange.getResponseHeaders().set("Content-Length", Integer.toString(bytes.length));
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.getResponseHeaders().set("Server", serverName);
    boolean hasBody = !call.method.equals("HEAD") && bytes.length > 0;
    exchange.sendResponseHeaders(answer.status, hasBody ? bytes.length : -1);
    if (hasBody) {
      exchange.getResponseBody().write(bytes);
    }
    exchange.close();
  }

  private synchronized Answer answer(Call call, String body) {
    Map<String, String> kept = new HashMap<>(call.headers);
    kept.keySet()
        .removeIf(
            name ->
                !name.matches("content-type|x-amz-(meta-|server|object-lock|tagging|checksum-c).*")
                    || ignored.stream().anyMatch(name::startsWith));
    if (call.name.isEmpty()) {
      return ofBucket(call.query);
    }
    if (call.query.containsKey("uploads")) {
      return new Answer(
          200,
          xml("InitiateMultipartUploadResult", "<Key>" + call.name + "</Key><UploadId>u</UploadId>")
              .body,
          kept.containsKey(ENCRYPTION) ? Map.of(ENCRYPTION, "AES256") : Map.of());
    }
    if (call.query.containsKey("uploadId")) {
      return new Answer(200, "", Map.of("ETag", "part"));
    }
    if (call.method.equals("PUT") && call.query.isEmpty()) {
      return new Answer(200, "", Map.of("x-amz-version-id", put(call.name, body, kept).id));
    }
    return versions(call.name).stream()
        .filter(one -> call.query.getOrDefault("versionId", one.id).equals(one.id))
        .findFirst()
        .map(version -> ofVersion(call, version))
        .orElse(error("404 NoSuchKey"));
  }

  /// It agrees to every change of tags and locks, and makes none.
  private static Answer ofVersion(Call call, Stored version) {
    if (call.query.containsKey("acl")) {
      return error("501 NotImplemented");
    }
    if (call.query.containsKey("tagging")) {
      var tags = new StringBuilder();
      pairs(version.headers.get("x-amz-tagging"))
          .forEach(
              (key, value) ->
                  tags.append("<Tag><Key>%s</Key><Value>%s</Value></Tag>".formatted(key, value)));
      return xml("Tagging", "<TagSet>" + tags + "</TagSet>");
    }
    Map<String, String> headers = new HashMap<>(version.headers);
    headers.put("ETag", Md5.hex(version.text.getBytes(UTF_8)));
    headers.put("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
    headers.put("x-amz-version-id", version.id);
    return new Answer(200, version.text, headers);
  }

  private Answer ofBucket(Map<String, String> query) {
    boolean ofVersions = query.containsKey("versions");
    if (!query.containsKey("list-type") && !keepsVersions) {
      return error("501 NotImplemented");
    }
    if (query.containsKey("versioning")) {
      return xml("VersioningConfiguration", "<Status>Enabled</Status>");
    }
    if (query.containsKey("object-lock")) {
      return xml("ObjectLockConfiguration", "<ObjectLockEnabled>Enabled</ObjectLockEnabled>");
    }
    if (garblesListings) {
      return xml("html", "");
    }
    var rows = new StringBuilder("<IsTruncated>false</IsTruncated>");
    names.forEach(
        (name, versions) -> {
          boolean isHidden = name.contains("/") && names.containsKey(name.replaceFirst("/.*", ""));
          if (name.startsWith(query.getOrDefault("prefix", "")) && !isHidden) {
            for (Stored one : ofVersions ? versions : versions.subList(0, 1)) {
              rows.append(
                  """
                  <%1$s><Key>%2$s</Key><VersionId>%3$s</VersionId><IsLatest>%4$s</IsLatest><Size>%5$d</Size>
                  <LastModified>2026-01-01T00:00:00Z</LastModified></%1$s>"""
                      .formatted(
                          ofVersions ? "Version" : "Contents",
                          name,
                          one.id,
                          one.equals(versions.getFirst()),
                          one.text.length()));
            }
          }
        });
    return xml(ofVersions ? "ListVersionsResult" : "ListBucketResult", rows.toString());
  }

  private static Map<String, String> pairs(String query) {
    Map<String, String> all = new TreeMap<>();
    for (String pair : query == null ? new String[0] : query.split("&")) {
      String[] halves = (pair + "=").split("=", 3);
      all.put(halves[0], URLDecoder.decode(halves[1], UTF_8));
    }
    return all;
  }

  private static Answer xml(String root, String content) {
    return new Answer(200, "<" + root + ">" + content + "</" + root + ">", Map.of());
  }

  private static Answer error(String statusAndCode) {
    String[] words = statusAndCode.split(" ");
    return new Answer(
        Integer.parseInt(words[0]), xml("Error", "<Code>" + words[1] + "</Code>").body, Map.of());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
