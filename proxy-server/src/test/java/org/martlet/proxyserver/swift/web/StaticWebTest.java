package org.martlet.proxyserver.swift.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.front.Requests;
import org.martlet.storageservice.FixedInfo;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.rights.Senders;

class StaticWebTest {
  private static final String ROWS =
      """
      [{"name":"a <b>&'\\".txt","bytes":5000,"content_type":"text/plain; charset=x",
        "last_modified":"2026-12-18T17:57:13.123456"},
       {"subdir":"dir/"},
       {"name":"z","bytes":1,"content_type":"\\"><script>","last_modified":"2026-12-18T17:57:13"}]
      """;

  private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
  private final FixedInfo info = new FixedInfo();
  private final StaticWeb filter = new StaticWeb(info, executor);

  /// Bodies by target; what is not here is 404.
  private final Map<String, String> there = new HashMap<>();

  private final Map<String, Integer> refused = new HashMap<>();

  @AfterEach
  void stop() {
    executor.shutdownNow();
  }

  private void site(String... namesAndValues) {
    info.container("a", "c", namesAndValues);
  }

  private Response behind(RequestContext request) {
    String target = request.target();
    if (refused.containsKey(target)) {
      throw new ApiException(refused.get(target), new Exception("as the test asks"));
    }
    String body = there.get(target);
    if (body == null) {
      throw new ApiException(404);
    }
    boolean isFolder = body.equals("folder");
    return new Response(
        200,
        Headers.of("Content-Type", isFolder ? "application/directory" : "text/x"),
        Body.of((isFolder ? "" : body).getBytes(StandardCharsets.UTF_8)));
  }

  private Response get(String path, String... headers) throws Exception {
    return filter.handle(Requests.of("GET", "/v1/a/c" + path, headers), this::behind);
  }

  private void listed(String prefix, String rows) {
    String query = "/v1/a/c?format=json&delimiter=/&prefix=" + prefix;
    there.put(query, rows);
    there.put(query + "&limit=1", rows);
  }

  @Test
  void aSignedUrlShowsNoPageBesideItsObject() throws Exception {
    site("X-Container-Meta-Web-Index", "index.html", "X-Container-Meta-Web-Listings", "true");
    there.put("/v1/a/c/sub/index.html", "another object");
    listed("other/", ROWS);
    for (String path : new String[] {"/sub/", "/other/"}) {
      RequestContext request = Requests.of("GET", "/v1/a/c" + path, "X-Web-Mode", "true");
      request.grant(new Limit.KeyScope("a", null));
      assertThatThrownBy(() -> filter.handle(request, this::behind))
          .isInstanceOf(ApiException.class)
          .hasMessage("404");
    }
  }

  @Test
  void anIndexStandsForItsFolder() throws Exception {
    site("X-Container-Meta-Web-Index", "index.html");
    there.putAll(Map.of("/v1/a/c/index.html", "top", "/v1/a/c/sub/index.html", "sub"));
    assertThat(Requests.text(get("/"))).isEqualTo("top");
    assertThat(Requests.text(get("/sub/"))).isEqualTo("sub");
    Response moved = get("/sub");
    assertThat(moved.status()).isEqualTo(301);
    assertThat(moved.headers().get("Location")).isEqualTo("/v1/a/c/sub/");
    assertThat(get("").headers().get("Location")).isEqualTo("/v1/a/c/");
    assertThat(get("/none").status()).isEqualTo(404);
  }

  @Test
  void foldersAreListedFirstAndTextStaysText() throws Exception {
    site("X-Container-Meta-Web-Listings", "true", "X-Container-Meta-Web-Listings-Label", "<us>");
    listed("", ROWS);
    Response response = get("/?prefix=ignored");
    assertThat(response.headers().get("Content-Type")).isEqualTo("text/html; charset=UTF-8");
    String page = Requests.text(response);
    assertThat(page)
        .contains("<title>Listing of &lt;us&gt;/</title>")
        .contains("<a href=\"./a%20%3Cb%3E%26%27%22.txt\">a &lt;b&gt;&amp;&#x27;&quot;.txt</a>")
        .contains("class=\"item type-text type-plain;charset=x\"")
        .contains("<td class=\"colsize\">5Ki</td>")
        .contains("<td class=\"coldate\">2026-12-18 17:57:13</td>")
        .doesNotContain("<script>")
        .doesNotContain("id=\"parent\"")
        .endsWith("</html>\n");
    assertThat(page.indexOf("dir/")).isLessThan(page.indexOf("a%20"));
  }

  @Test
  void aFolderBelowHasAWayUpAndTheSameStyle() throws Exception {
    site("X-Container-Meta-Web-Listings", "1", "X-Container-Meta-Web-Listings-CSS", "s\".css");
    listed("x%2Fy%2F", "[{\"name\":\"x/y/z\",\"bytes\":1}]");
    assertThat(Requests.text(get("/x/y/")))
        .contains("<title>Listing of /v1/a/c/x/y/</title>")
        .contains("href=\"../../s%22.css\"")
        .contains("<a href=\"../\">../</a>")
        .contains("<a href=\"./z\">z</a>");
    assertThat(get("/x/y").status()).isEqualTo(301);
  }

  @Test
  void whereNothingIsListedThePageSaysWhy() throws Exception {
    site("X-Container-Meta-Web-Index", "<i>");
    Response response = get("/");
    assertThat(response.status()).isEqualTo(404);
    assertThat(Requests.text(response))
        .contains("Web Listing Disabled")
        .contains("X-Container-Meta-Web-Index: &lt;i&gt;");
  }

  @Test
  void anEmptyFolderIs404() throws Exception {
    site("X-Container-Meta-Web-Listings", "true");
    listed("x%2F", "[]");
    assertThat(get("/x/").status()).isEqualTo(404);
    assertThat(get("/x").status()).isEqualTo(404);
    there.put("/v1/a/c/x", "folder");
    assertThat(get("/x").status()).isEqualTo(404);
    listed("x%2F", ROWS);
    assertThat(get("/x").status()).isEqualTo(301);
  }

  @Test
  void problemsHaveTheOwnersPage() throws Exception {
    site("X-Container-Meta-Web-Index", "i", "X-Container-Meta-Web-Error", "e.html");
    there.put("/v1/a/c/404e.html", "lost?");
    refused.put("/v1/a/c/secret", 401);
    Response lost = get("/none");
    assertThat(lost.status()).isEqualTo(404);
    assertThat(Requests.text(lost)).isEqualTo("lost?");
    Response secret = get("/secret");
    assertThat(secret.status()).isEqualTo(401);
    assertThat(Requests.text(secret)).contains("Unauthorized");
    there.put("/v1/a/c/401e.html", "members only");
    assertThat(Requests.text(get("/secret"))).isEqualTo("members only");
  }

  @Test
  void whoHasATokenSeesTheContainerUnlessTheyAskForThePage() throws Exception {
    site("X-Container-Meta-Web-Index", "i");
    there.putAll(Map.of("/v1/a/c/", "plain", "/v1/a/c/i", "page"));
    for (String mode : new String[] {"false", "true"}) {
      RequestContext request = Requests.of("GET", "/v1/a/c/", "X-Web-Mode", mode);
      request.authenticated(Senders.user("a:u"), (who, effect, container, facts) -> Senders.OWNER);
      assertThat(Requests.text(filter.handle(request, this::behind)))
          .isEqualTo(mode.equals("true") ? "page" : "plain");
    }
  }

  @Test
  void aContainerWithoutSettingsIsNoWebsite() throws Exception {
    site();
    there.put("/v1/a/c", "plain");
    assertThat(Requests.text(get(""))).isEqualTo("plain");
    assertThat(get("", "X-Web-Mode", "true").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "1023, 1023",
    "1024, 1Ki",
    "1535, 1Ki",
    "1536, 2Ki",
    "2560, 2Ki",
    "1048000, 1023Ki",
    "1600000, 2Mi",
    "9223372036854775807, 8Ei",
  })
  void sizesAreRounded(long bytes, String shown) {
    assertThat(WebListing.size(bytes)).isEqualTo(shown);
  }
}
