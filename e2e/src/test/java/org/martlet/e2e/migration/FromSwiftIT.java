package org.martlet.e2e.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.common.io.Closer;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.e2e.sources.RealSwift;
import tools.jackson.databind.JsonNode;

/// Imports two accounts of a real Swift with two commands, and asks both servers the same.
@Tag("import")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FromSwiftIT {
  private static final String RUN =
      "run old --yes --source-account AUTH_test --source-account AUTH_other";
  private static final String KEY = Clients.secretOf("account");
  private static final String OF_CONTAINER = Clients.secretOf("container");
  private static final String ODD = "/Gr%C3%BC%C3%9Fe%20%25";

  private final Closer closer = Closer.create();
  private Path work;
  private RealSwift swift;
  private Operator operator;
  private SwiftClient there;
  private SwiftClient here;

  @BeforeAll
  void migrate(@TempDir Path directory) throws Exception {
    work = directory;
    swift = new RealSwift(work.resolve("swift"));
    closer.register(swift::close);
    there = swift.client();
    makeAccounts();
    makeForms("/forms");
    makeForms("/kept");
    makeHistories();
    makeHiddenNames();
    operator =
        new Operator(
            UpMachine.up(
                work.resolve("data"),
                Map.of(
                    "MARTLET_REPLICATOR__EXPIRER__INTERVAL",
                    "1 s",
                    "MARTLET_REPLICATOR__EXPIRER__GRACE",
                    "1 s")));
    closer.register(operator.cluster()::close);
    here = operator.cluster().client();
    operator.addRemote("old " + swift.url() + " --swift-user admin:admin", "admin");
    operator.imports(RUN.split(" "));
  }

  @AfterAll
  void stop() throws IOException {
    closer.close();
  }

  private static HttpResponse<byte[]> ok(HttpResponse<byte[]> response) {
    assertThat(response.statusCode())
        .as("%s: %s", response, new String(response.body(), UTF_8))
        .isBetween(200, 299);
    return response;
  }

  private static String text(HttpResponse<byte[]> response) {
    return new String(ok(response).body(), UTF_8);
  }

  private String put(String path, String text, String... headers) throws IOException {
    return ok(there.put(path, text.getBytes(UTF_8), headers))
        .headers()
        .firstValue("ETag")
        .orElse("");
  }

  private void makeAccounts() throws IOException {
    SwiftClient other = SwiftClient.login(swift.url(), "other:tester", "testing");
    ok(other.put("/shared", new byte[0], "X-Container-Read", "test:tester"));
    ok(other.put("/shared/o", "of the other".getBytes(UTF_8)));
    other.createContainer("closed");
    ok(
        there.post(
            "",
            "X-Account-Meta-Temp-URL-Key",
            KEY,
            "X-Account-Meta-Quota-Bytes",
            "1000000",
            "X-Account-Access-Control",
            "{\"read-only\":[\"other:tester\"]}"));
    put(
        "/public",
        "",
        "X-Container-Read",
        ".r:*,.rlistings",
        "X-Container-Write",
        "test:guest",
        "X-Container-Meta-Quota-Bytes",
        "1");
    put("/public/o", "more than the quota");
    put(ODD, "", "X-Container-Meta-Temp-URL-Key-2", OF_CONTAINER);
    put(ODD + "/a//%C3%A4%3F", "odd");
    put("/forms", "");
    put("/kept", "", "X-Versions-Enabled", "true");
    put("/segments", "");
    for (String path : List.of("", ODD, ODD + "/a//%C3%A4%3F")) {
      postUtf8(
          path,
          "X-Account-Meta-Town: Köln\r\nX-Container-Meta-Town: Köln\r\nX-Object-Meta-Town: Köln");
    }
  }

  /// Java's client sends only ASCII.
  private void postUtf8(String path, String headers) throws IOException {
    String token =
        there.get("/public/o").request().headers().firstValue("X-Auth-Token").orElseThrow();
    try (Socket socket = new Socket("127.0.0.1", URI.create(swift.url()).getPort())) {
      socket
          .getOutputStream()
          .write(
              ("POST /v1/AUTH_test"
                      + path
                      + " HTTP/1.0\r\nX-Auth-Token: "
                      + token
                      + "\r\n"
                      + headers
                      + "\r\n\r\n")
                  .getBytes(UTF_8));
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 20");
    }
  }

  private void makeForms(String in) throws IOException {
    String etag = put("/segments/s1", "0123456789");
    put("/segments/s2", "abcdefghij");
    put(
        in + "/plain",
        "text",
        "Content-Type",
        "text/plain",
        "X-Object-Meta-Colour",
        "blue",
        "Content-Disposition",
        "inline");
    put(in + "/posted", "text", "X-Object-Meta-Colour", "blue");
    ok(there.post(in + "/posted", "Content-Type", "text/css", "X-Object-Meta-Shape", "round"));
    put(in + "/folder/", "", "Content-Type", "application/directory");
    put(in + "/brief", "soon gone", "X-Delete-At", "4000000000");
    String whole =
        put(
            in + "/slo?multipart-manifest=put",
            "[{\"path\":\"segments/s1\"},{\"path\":\"segments/s2\"}]",
            "Content-Type",
            "video/mp4",
            "X-Object-Meta-Colour",
            "red");
    put(
        in + "/nested?multipart-manifest=put",
        "[{\"path\":\"forms/slo\"},{\"data\":\"LS0t\"},{\"path\":\"segments/s2\",\"range\":\"2-4\"}]");
    put(in + "/dlo", "", "X-Object-Manifest", "segments/s");
    put(in + "/link", "", "X-Symlink-Target", "segments/s1");
    put(in + "/static", "", "X-Symlink-Target", "segments/s1", "X-Symlink-Target-Etag", etag);
    String manifest =
        there.head("/forms/slo?multipart-manifest=get").headers().firstValue("ETag").orElse(whole);
    put(in + "/to-slo", "", "X-Symlink-Target", "forms/slo", "X-Symlink-Target-Etag", manifest);
    put(in + "/far", "", "X-Symlink-Target", "shared/o", "X-Symlink-Target-Account", "AUTH_other");
    put(in + "/dangling", "", "X-Symlink-Target", "segments/none");
  }

  private void makeHistories() throws IOException {
    put("/versions", "");
    put("/versions/before", "without versioning");
    put("/versions/o", "zero");
    put("/versions", "", "X-Versions-Enabled", "true");
    put("/suspended", "", "X-Versions-Enabled", "true");
    put("/z-archive", "");
    put("/stack", "", "X-Versions-Location", "z-archive");
    put("/history", "", "X-History-Location", "z-archive");
    for (String name :
        List.of(
            "/versions/o",
            "/versions/gone",
            "/versions/restored",
            "/versions/undeleted",
            "/versions/later",
            "/versions/posted",
            "/suspended/o",
            "/stack/s",
            "/history/h")) {
      put(name, "one");
      put(name, "two");
    }
    ok(there.delete("/versions/gone"));
    ok(there.delete("/history/h"));
    ok(there.post("/versions/posted", "X-Object-Meta-Shape", "round"));
    restore("restored");
    ok(there.delete("/versions/undeleted"));
    restore("undeleted");
    put("/suspended", "", "X-Versions-Enabled", "false");
    put("/suspended/o", "three");
  }

  /// Makes the version before the newest the current one.
  private void restore(String name) throws IOException {
    put(
        "/versions/"
            + name
            + "?version-id="
            + rows(there, "/versions?versions&prefix=" + name).get(1).path("version_id").asString(),
        "");
  }

  /// Swift keeps their versions, and writes no delete marker.
  private void makeHiddenNames() throws IOException {
    put("/hidden", "", "X-Versions-Enabled", "true");
    for (String name : List.of("/hidden/expired", "/hidden/unlinked")) {
      put(name, "one");
      put(name, "two", "X-Delete-After", name.endsWith("expired") ? "5" : "9999");
    }
    ok(
        there.delete(
            "/hidden/unlinked?version-id="
                + rows(there, "/hidden?versions&prefix=unlinked")
                    .get(0)
                    .path("version_id")
                    .asString()));
    Waiting.await("the expiry", () -> there.head("/hidden/expired").statusCode() == 404);
  }

  @Test
  void hiddenNamesStayHiddenUntilTheSourceWritesThemAgain() throws IOException {
    for (JsonNode row : rows(there, "/hidden?versions")) {
      String path = "/hidden/" + row.path("name").asString();
      String version = path + "?version-id=" + row.path("version_id").asString();
      assertThat(here.get(path).statusCode())
          .as(path)
          .isEqualTo(there.get(path).statusCode())
          .isEqualTo(404);
      assertThat(text(here.get(version))).isEqualTo(text(there.get(version)));
    }
    Waiting.await("the delete markers", () -> here.list("hidden").isEmpty());
    put("/hidden/unlinked", "again");

    operator.imports(RUN.split(" "));

    assertThat(text(here.get("/hidden/unlinked"))).isEqualTo("again");
    assertThat(here.get("/hidden/expired").statusCode()).isEqualTo(404);
  }

  private static JsonNode rows(SwiftClient server, String query) throws IOException {
    return Json.MAPPER.readTree(text(server.get(query + "&format=json")));
  }

  private static Map<String, String> headers(HttpResponse<byte[]> response, String pattern) {
    Map<String, String> found = new TreeMap<>();
    response
        .headers()
        .map()
        .forEach((name, values) -> found.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    found.keySet().removeIf(name -> !name.matches(pattern));
    return found;
  }

  /// Of a version, Swift shows no expiry, and the date of its last POST in place of that of its id.
  private static String seen(SwiftClient server, String path) throws IOException {
    var response = server.get(path);
    boolean isVersion =
        !response.headers().firstValue("X-Object-Version-Id").orElse("null").equals("null");
    String compared =
        "etag|content-(type|disposition)|x-(object-m.*|static-large-object|symlink-.*)"
            + (isVersion ? "" : "|last-modified|x-delete-at");
    return path
        + " "
        + (response.statusCode() != 200
            ? response.statusCode()
            : text(response) + headers(response, compared));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/public", ODD, "/kept", "/suspended", "/stack", "/history"})
  void settingsAreTheSame(String path) throws IOException {
    String settings = "x-(\\w+-(meta-.*|read|write|access-control|location)|versions-enabled)";
    assertThat(headers(here.get(path + "?format=json"), settings))
        .isNotEmpty()
        .isEqualTo(headers(there.get(path + "?format=json"), settings));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/forms",
        "/kept",
        "/public",
        ODD,
        "/versions",
        "/suspended",
        "/stack",
        "/z-archive"
      })
  void objectsAndVersionsAreTheSame(String container) throws IOException {
    SoftAssertions all = new SoftAssertions();
    JsonNode versions = rows(there, container + "?versions");
    assertThat(versions).isNotEmpty().hasSameSizeAs(rows(here, container + "?versions"));
    for (JsonNode row : versions) {
      String path = container + "/" + PercentCoding.encodePath(row.path("name").asString());
      String version = path + "?version-id=" + row.path("version_id").asString("null");
      // Swift fails to read a nested manifest by its version id.
      for (String asked :
          path.equals("/kept/nested") ? List.of(path) : List.of(path, version + "&symlink=get")) {
        all.assertThat(seen(here, asked)).isEqualTo(seen(there, asked));
      }
    }
    all.assertThat(here.list(container.substring(1))).isEqualTo(there.list(container.substring(1)));
    all.assertAll();
  }

  private static String anonymous(String url) throws IOException {
    try (InputStream in = URI.create(url).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static String tempUrl(String object, String key) {
    String path = "/v1/AUTH_test" + object;
    return path
        + "?temp_url_expires=4000000000&temp_url_sig="
        + Hashing.hmacSha256(key.getBytes(UTF_8))
            .hashString("GET\n4000000000\n" + PercentCoding.decodeLeniently(path), UTF_8);
  }

  @Test
  void oldTempUrlsAndAclsWork() throws IOException {
    String url = operator.cluster().url();
    for (String link :
        List.of(
            tempUrl("/forms/slo", KEY),
            tempUrl(ODD + "/a//%C3%A4%3F", OF_CONTAINER),
            "/v1/AUTH_test/public/o")) {
      assertThat(anonymous(url + link)).isEqualTo(anonymous(swift.url() + link));
    }
    SwiftClient guest = here.at(url + "/v1/AUTH_other");
    assertThat(text(guest.get("/shared/o"))).isEqualTo("of the other");
    assertThat(guest.get("/closed").statusCode()).isEqualTo(403);
  }

  @Test
  void aSecondRunCatchesUpAndEverythingVerifies() throws IOException {
    put("/versions/o", "late");
    restore("later");
    assertThat(here.head("/kept/brief").headers().firstValue("X-Delete-At")).contains("4000000000");
    put("/kept/brief", "lasting");
    put("/forms/plain", "replaced");
    ok(there.post("/forms/posted", "X-Object-Meta-Shape", "square"));

    assertThat(operator.imports(RUN.split(" ")))
        .contains("No settings to change.")
        .containsPattern("problems +0\n")
        // The expirer here may have changed the hidden names by now.
        .doesNotContainPattern("(?m)^(?!.*changed here: \\S+/hidden/).*differs");

    for (String path : List.of("/versions/o", "/versions/later", "/forms/plain", "/forms/posted")) {
      assertThat(seen(here, path)).isEqualTo(seen(there, path));
    }
    operator.imports("verify", "old", "--bytes", "--report", work.resolve("report").toString());
  }
}
