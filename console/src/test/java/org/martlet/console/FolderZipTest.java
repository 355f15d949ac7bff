package org.martlet.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import tools.jackson.databind.json.JsonMapper;

class FolderZipTest {
  private final TreeMap<String, String> objects = new TreeMap<>();
  private int status = 200;

  private record From(Request request) implements ServerRequest {
    @Override
    public InetSocketAddress remoteAddress() {
      return new InetSocketAddress("127.0.0.1", 4711);
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  /// A container, as Swift's API shows it.
  private CompletableFuture<Response> api(ServerRequest server) {
    assertThat(server.request().headers().get("X-Auth-Token")).isEqualTo("t");
    return CompletableFuture.completedFuture(answer(server.request()));
  }

  private Response answer(Request request) {
    if (!request.rawPath().equals("/v1/a/c")) {
      String name = PercentCoding.decodeLeniently(request.rawPath().substring(8));
      String content = objects.get(name);
      return content == null
          ? Response.empty(404)
          : new Response(
              status,
              Headers.of("Last-Modified", "Thu, 24 Dec 2026 12:00:00 GMT"),
              Body.of(content.getBytes(StandardCharsets.UTF_8)));
    }
    if (status == 403) {
      return Response.empty(403);
    }
    QueryString query = QueryString.parse(request.rawQuery());
    List<Map<String, String>> rows =
        objects.tailMap(query.getOr("marker", ""), false).keySet().stream()
            .filter(name -> name.startsWith(query.getOr("prefix", "")))
            .limit(Long.parseLong(query.getOr("limit", "0")))
            .map(name -> Map.of("name", name))
            .toList();
    return new Response(200, new Headers(), Body.of(JsonMapper.shared().writeValueAsBytes(rows)));
  }

  private Response zip(String folder, String... chosen) {
    Request request = Request.withoutBody("GET", "/", new Headers());
    ZipFiles files =
        new ZipFiles(
            this::api,
            new From(request),
            () -> Headers.of("X-Auth-Token", "t"),
            "/v1/a/c",
            folder,
            List.of(chosen));
    return FolderZip.answer(files, "films", Runnable::run);
  }

  private static Map<String, String> unpacked(Response response) throws Exception {
    Map<String, String> files = new LinkedHashMap<>();
    byte[] bytes = Bodies.readAll(response.body(), 1 << 26).get();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return files;
  }

  @Test
  void aFolderThatTheUserMayNotListIsForbidden() {
    status = 403;
    assertThat(zip("", "films/").status()).isEqualTo(403);
  }

  @Test
  void chosenFilesAndFoldersAreInTheZip() throws Exception {
    objects.putAll(
        Map.of("f/a.txt", "one", "f/b/", "", "f/b/ü \"2\"", "two", "f/c", "not this", "g", "nor"));
    Response response = zip("f/", "a.txt", "b/", "gone");
    assertThat(response.headers().get("Content-Disposition")).endsWith("''films.zip");
    assertThat(unpacked(response))
        .containsExactlyInAnyOrderEntriesOf(Map.of("a.txt", "one", "b/", "", "b/ü \"2\"", "two"));
  }

  @Test
  void aFolderMayHaveManyPagesOfNames() throws Exception {
    Map<String, String> many =
        IntStream.range(0, 2001)
            .boxed()
            .collect(Collectors.toMap("f/%05d"::formatted, i -> "x".repeat(i % 90)));
    objects.putAll(many);
    assertThat(unpacked(zip("", "f/"))).containsExactlyInAnyOrderEntriesOf(many);
  }

  @Test
  void noFileLeavesTheFolderOrHidesAnother() throws Exception {
    objects.putAll(Map.of("f/../../x", "1", "f//x", "2", "f/..\\y", "3", "f/A", "4", "f/a", "5"));
    Map<String, String> files = unpacked(zip("", "f/"));
    assertThat(files.values()).containsExactlyInAnyOrder("1", "2", "3", "4", "5");
    assertThat(files.keySet())
        .contains("f/_../_../x", "f/_/x", "f/.._y")
        .allSatisfy(name -> assertThat(name.split("/", -1)).doesNotContain("..", ".", ""));
  }

  @Test
  void aZipThatCannotEvenBeginIsRefused() throws Exception {
    objects.put("f/a", "a");
    status = 503;
    Response refused = zip("", "f/");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(new String(Bodies.readAll(refused.body(), 1000).get(), StandardCharsets.UTF_8))
        .contains("cannot be read");
  }

  @Test
  void aZipWithAFileThatCannotBeReadBreaksOff() throws Exception {
    objects.put("f/a", "a".repeat(200_000));
    objects.put("f/b", "b");
    Response response = zip("", "f/");
    status = 503;
    Assertions.assertThatThrownBy(() -> Bodies.readAll(response.body(), 1 << 26).get())
        .isInstanceOf(ExecutionException.class)
        .hasMessageContaining("f/b cannot be read: status 503");
  }
}
