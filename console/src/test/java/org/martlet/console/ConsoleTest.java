package org.martlet.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.server.TrustedProxies;
import org.martlet.common.model.ClusterSecret;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ConsoleTest {
  /// Time stands still: who sent wrong keys is let in again after a second.
  private static final Instant NOW = Instant.parse("2026-12-24T12:00:00Z");

  private final KnownUsers users =
      new KnownUsers()
          .with("a:b", "right", ".admin")
          .with("op:s", "right", ".reseller_reader")
          .with("op:a", "right", ".reseller_admin");
  private final List<Request> asked = new ArrayList<>();
  private String type = "text/html";
  private final List<ServerRequest> came = new ArrayList<>();
  private Console console = console();

  private Console console(String... proxies) {
    return new Console(
        new ConsoleSettings(
            TrustedProxies.of(List.of(proxies)),
            Optional.empty(),
            false,
            8080,
            List.of(),
            new ClientEndpoints(OptionalInt.empty(), "/auth/", Optional.empty())),
        server -> {
          came.add(server);
          asked.add(server.request());
          return CompletableFuture.completedFuture(
              new Response(
                  200,
                  Headers.of("Content-Type", type, "X-Container-Meta-Temp-URL-Key", "secret")
                      .add("Cache-Control", "max-age=60")
                      .add("X-Delete-At", "1798113600"),
                  Body.of("<script>".getBytes(StandardCharsets.UTF_8))));
        },
        users,
        new ClusterSecret(new byte[32]),
        new Console.Environment(InstantSource.fixed(NOW), Runnable::run, AuditLog.NONE));
  }

  private record Sent(Request request, InetSocketAddress remoteAddress) implements ServerRequest {
    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  private Response send(String method, String target, String body, String... headers) {
    Request request =
        new Request(
            method,
            target,
            Headers.of(headers).add("Host", "files.example:8090"),
            Body.of(body.getBytes(StandardCharsets.UTF_8)));
    return console.handle(new Sent(request, new InetSocketAddress("10.0.0.9", 4711))).join();
  }

  private Response ask(String method, String target, String body, String... headers) {
    List<String> all = new ArrayList<>(List.of(headers));
    all.addAll(List.of("X-Martlet-Console", "1"));
    return send(method, target, body, all.toArray(String[]::new));
  }

  private static JsonNode json(Response response) {
    return JsonMapper.shared().readTree(Bodies.readAll(response.body(), 1 << 20).join());
  }

  private static final String RIGHT = "{\"user\":\"a:b\",\"key\":\"right\"}";

  @Test
  void aSignInGivesATokenAndACookieThatGivesAnother() {
    Response response = ask("POST", "/api/session/start", RIGHT);
    assertThat(response.status()).isEqualTo(200);
    JsonNode session = json(response);
    assertThat(session.path("token").asString("")).doesNotContain("token of");
    assertThat(session.path("url").asString("")).isEqualTo("http://files.example:8080");
    assertThat(session.path("operator").asBoolean(true)).isFalse();
    String cookie = response.headers().getOr("Set-Cookie", "");
    assertThat(cookie).contains("HttpOnly", "SameSite=Strict").doesNotContain("Path", "token of");
    Response resumed =
        ask("POST", "/api/session/resume", "", "Cookie", "x=y; " + cookie.split(";")[0]);
    assertThat(json(resumed).path("user").asString("")).isEqualTo("a:b");
    assertThat(json(ask("POST", "/api/session/resume", ""))).isEmpty();
  }

  @Test
  void aSignOutThatTheClusterCannotRecordSaysSoAndStillDeletesTheCookie() {
    String cookie = ask("POST", "/api/session/start", RIGHT).headers().getOr("Set-Cookie", "");
    users.isDown = true;
    Response ended = ask("POST", "/api/session/end", "", "Cookie", cookie.split(";")[0]);
    assertThat(ended.status()).isEqualTo(503);
    assertThat(ended.headers().all("Set-Cookie")).hasSize(2).allMatch(set -> set.contains("Age=0"));
  }

  @Test
  void anotherPageCanNeitherSignInNorResume() {
    assertThat(send("POST", "/api/session/start", RIGHT).status()).isEqualTo(403);
    assertThat(ask("POST", "/api/session/resume", "", "Sec-Fetch-Site", "same-site").status())
        .isEqualTo(403);
  }

  @Test
  void wrongKeysAreCountedAndSlowedDown() {
    String wrong = "{\"user\":\"a:b\",\"key\":\"wrong\"}";
    for (int i = 0; i < 5; i++) {
      assertThat(ask("POST", "/api/session/start", wrong).status()).isEqualTo(401);
    }
    assertThat(users.refused).isEqualTo(5);
    Response busy = ask("POST", "/api/session/start", RIGHT);
    assertThat(busy.status()).isEqualTo(429);
    assertThat(busy.headers().get("Retry-After")).isNotNull();
  }

  @Test
  void anOutageIsNoWrongKey() {
    String ticket =
        json(ask(
                "POST",
                "/api/tickets",
                "{\"path\":\"/v1/AUTH_a/c/o\"}",
                "X-Auth-Token",
                "token of a:b"))
            .path("url")
            .asString("");
    users.isDown = true;
    assertThat(ask("POST", "/api/session/start", RIGHT).status()).isEqualTo(503);
    assertThat(users.refused).isZero();
    assertThat(send("GET", "/" + ticket, "").status()).isEqualTo(503);
  }

  @Test
  void whatIsNoJsonIsNoUser() {
    for (String body : List.of("", "[", "null", "{\"user\":[],\"key\":{}}", "\u0000")) {
      assertThat(ask("POST", "/api/session/start", body, "x", "y").status()).isIn(401, 429);
    }
  }

  @Test
  void storedPagesNeverRunHere() {
    assertThat(send("GET", "/v1/AUTH_a/public/evil.html", "").status()).isEqualTo(401);
    assertThat(asked).isEmpty();
    Response response = send("GET", "/v1/AUTH_a/c/o?x=y", "", "X-Auth-Token", "t", "Cookie", "a=b");
    assertThat(response.headers().get("Content-Security-Policy")).startsWith("sandbox");
    assertThat(response.headers().get("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(response.headers().contains("X-Container-Meta-Temp-URL-Key")).isFalse();
    assertThat(response.headers().get("Cache-Control")).isEqualTo("private, no-cache");
    assertThat(response.headers().get("X-Martlet-Cache-Control")).isEqualTo("max-age=60");
    assertThat(asked.getFirst().target()).isEqualTo("/v1/AUTH_a/c/o?x=y");
    assertThat(asked.getFirst().headers().contains("Cookie")).isFalse();
  }

  @Test
  void aTicketGivesOneObjectToSaveAndPicturesToSee() {
    String path = "/v1/AUTH_a/c/a%2Fb%22.png";
    Response made =
        ask("POST", "/api/tickets", "{\"path\":\"" + path + "\"}", "X-Auth-Token", "token of a:b");
    String url = "/" + json(made).path("url").asString("");
    assertThat(url).startsWith("/get/").endsWith(path);
    Response saved = send("GET", url + "?shown", "", "Range", "bytes=0-1");
    assertThat(saved.headers().get("Content-Disposition"))
        .isEqualTo("attachment; filename*=UTF-8''b%22.png");
    assertThat(asked.getFirst().headers().get("X-Auth-Token")).isEqualTo("token of a:b");
    assertThat(asked.getFirst().headers().get("Range")).isEqualTo("bytes=0-1");
    type = "image/png";
    assertThat(send("GET", url + "?shown", "").headers().get("Content-Disposition"))
        .isEqualTo("inline");
    type = "image/svg+xml";
    assertThat(send("GET", url + "?shown", "").headers().get("Content-Disposition"))
        .startsWith("attachment");
    assertThat(send("DELETE", url, "").status()).isEqualTo(403);
    assertThat(send("GET", url + "x", "").status()).isEqualTo(403);
    users.users.clear();
    assertThat(send("GET", url, "").status()).isEqualTo(403);
  }

  @Test
  void aTicketForAZipReadsWholeFiles() {
    String path = "{\"path\":\"/v1/AUTH_a/c/f%2F\",\"zip\":true}";
    Response made = ask("POST", "/api/tickets", path, "X-Auth-Token", "token of a:b");
    String url = "/" + json(made).path("url").asString("");
    Response zip = send("GET", url + "&only=b.txt", "", "Range", "bytes=5-");
    assertThat(zip.status()).isEqualTo(200);
    assertThat(zip.headers().get("Content-Disposition")).endsWith("''b.txt.zip");
    assertThat(asked.getFirst().target()).isEqualTo("/v1/AUTH_a/c/f%2Fb.txt");
    assertThat(asked.getFirst().headers().contains("Range")).isFalse();
    assertThat(send("GET", url.replace("?zip", ""), "").status()).isEqualTo(403);
  }

  @Test
  void ticketsAreForObjectsAndForUsers() {
    String body = "{\"path\":\"/v1/AUTH_a/c\"}";
    assertThat(ask("POST", "/api/tickets", body, "X-Auth-Token", "token of a:b").status())
        .isEqualTo(400);
    assertThat(ask("POST", "/api/tickets", body, "X-Auth-Token", "forged").status()).isEqualTo(401);
  }

  @Test
  void aLinkIsSignedWithAKeyThatStaysHere() {
    long until = NOW.getEpochSecond() + 60;
    String body = "{\"path\":\"/v1/AUTH_a/c/a%2Fb\",\"until\":" + until + "}";
    Response response = ask("POST", "/api/links", body, "X-Auth-Token", "token of a:b");
    assertThat(json(response).path("url").asString(""))
        .startsWith("http://files.example:8080/v1/AUTH_a/c/a/b?temp_url_sig=")
        .doesNotContain("secret");
    String over = "{\"path\":\"/v1/AUTH_a/c/o\",\"until\":1}";
    assertThat(ask("POST", "/api/links", over, "X-Auth-Token", "token of a:b").status())
        .isEqualTo(400);
  }

  @Test
  void thePageLearnsWhenFilesExpire() {
    String body = "{\"path\":\"/v1/AUTH_a/c\",\"names\":[\"a/b?\",\"..\"]}";
    assertThat(ask("POST", "/api/expiries", body).status()).isEqualTo(401);
    JsonNode told = json(ask("POST", "/api/expiries", body, "X-Auth-Token", "token of a:b"));
    assertThat(told).hasToString("{\"dates\":[1798113600,1798113600]}");
    assertThat(asked).extracting(Request::method).containsOnly("HEAD");
    assertThat(asked)
        .extracting(Request::target)
        .containsExactly(
            "/v1/AUTH_a/c/a%2Fb%3F?symlink=get&details", "/v1/AUTH_a/c/..?symlink=get&details");
    for (String wrong :
        List.of(
            body.replace("/c\"", "/c/o\""),
            body.replace("a/b?", ""),
            body.replace("\"..\"", "\"x\"" + ",\"x\"".repeat(Expiries.MOST)))) {
      assertThat(ask("POST", "/api/expiries", wrong, "X-Auth-Token", "token of a:b").status())
          .isEqualTo(400);
    }
  }

  @Test
  void aChangeOfTheClusterIsPassedOnOnlyForTheConsolesOwnPages() {
    String order = "{\"revision\":7,\"machine\":\"\",\"disk\":{},\"unknown\":1}";
    assertThat(send("POST", "/api/cluster/apply", order, "X-Auth-Token", "token of op:a").status())
        .isEqualTo(403);
    assertThat(
            ask("POST", "/api/cluster/../account-keys", order, "X-Auth-Token", "token of op:a")
                .status())
        .isEqualTo(404);
    assertThat(asked).isEmpty();

    ask("POST", "/api/cluster/apply", order, "X-Auth-Token", "token of op:a");

    assertThat(asked.getFirst().target()).isEqualTo("/api/v1/cluster/apply");
    assertThat(asked.getFirst().headers().get("X-Auth-Token")).isEqualTo("token of op:a");
    assertThat(Bodies.readAll(asked.getFirst().body(), 100).join())
        .asString(StandardCharsets.UTF_8)
        .as("a disk that cannot be read does not become the whole machine")
        .isEqualTo("{\"disk\":{},\"revision\":7}");
  }

  @Test
  void theProxyDecidesWhoManagesUsers() {
    assertThat(send("DELETE", "/api/v1/users/a:b", "", "Cookie", "martlet-session=x").status())
        .isEqualTo(401);
    assertThat(asked).isEmpty();
    send("DELETE", "/api/v1/users/a:b", "", "X-Auth-Token", "token of op:s");
    assertThat(asked.getFirst().target()).isEqualTo("/api/v1/users/a:b");
    assertThat(asked.getFirst().headers().get("X-Auth-Token")).isEqualTo("token of op:s");
  }

  @Test
  void pagesReachS3AndTheJsonApiButBorrowNoKeys() {
    for (String path : List.of("/api/v1/account-keys", "/api/v1/keysx", "/s3", "/bucket/key")) {
      send("GET", path, "", "X-Auth-Token", "token of op:a");
    }
    assertThat(asked).isEmpty();
    for (String path :
        List.of(
            "/s3/AUTH_a/c/o",
            "/api/v1/keys",
            "/api/v1/policies/p",
            "/api/v1/cluster/status",
            "/api/v1/jobs",
            "/api/v1/usage")) {
      assertThat(send("GET", path, "").status()).isEqualTo(401);
      Response response = send("GET", path, "", "X-Auth-Token", "token of a:b");
      assertThat(asked.getLast().target()).isEqualTo(path);
      assertThat(response.headers().get("Content-Security-Policy")).startsWith("sandbox");
    }
  }

  @Test
  void aPathIsAskedForAsItIs() {
    String target = "/api/cluster/where?p=%2FAUTH_a%2Fc%2F100%25%20%3F";
    ask("GET", target, "", "X-Auth-Token", "token of op:s");
    assertThat(QueryString.parse(asked.getFirst().rawQuery()).get("path"))
        .isEqualTo("/AUTH_a/c/100% ?");
  }

  @Test
  void behindAProxyNobodyElseIsLetIn() {
    console = console("10.0.0.8");
    assertThat(send("GET", "/", "").status()).isEqualTo(403);
    console = console("10.0.0.0/24");
    assertThat(send("GET", "/", "").status()).isEqualTo(200);
    assertThat(ask("POST", "/api/session/start", RIGHT).headers().get("Set-Cookie"))
        .endsWith("; Secure");
  }

  @Test
  void signingOutEndsTheTokensAndTicketsOfThatSessionAtEveryProxy() {
    String token = json(ask("POST", "/api/session/start", RIGHT)).path("token").asString("");
    String other = json(ask("POST", "/api/session/start", RIGHT)).path("token").asString("");
    String path = "{\"path\":\"/v1/AUTH_a/c/o\"}";
    String ticket =
        "/"
            + json(ask("POST", "/api/tickets", path, "X-Auth-Token", token))
                .path("url")
                .asString("");
    assertThat(send("GET", "/v1/AUTH_a", "", "X-Auth-Token", token).status()).isEqualTo(200);
    assertThat(asked.getLast().headers().get("X-Auth-Token")).isEqualTo("token of a:b");
    assertThat(send("GET", ticket, "").status()).isEqualTo(200);

    ask("POST", "/api/session/end", "", "X-Auth-Token", token);

    console = console();
    asked.clear();
    for (String target : List.of("/v1/AUTH_a", "/s3/AUTH_a/c", "/api/v1/cluster/status")) {
      assertThat(send("GET", target, "", "X-Auth-Token", token).status()).isEqualTo(401);
    }
    assertThat(ask("POST", "/api/tickets", path, "X-Auth-Token", token).status()).isEqualTo(401);
    assertThat(send("GET", ticket, "").status()).isEqualTo(403);
    assertThat(asked).isEmpty();
    assertThat(send("GET", "/v1/AUTH_a", "", "X-Auth-Token", other).status()).isEqualTo(200);
  }

  @Test
  void whileSignOutsAreUnknownAPageSeesOnlyTheStateOfTheCluster() {
    String token = json(ask("POST", "/api/session/start", RIGHT)).path("token").asString("");
    users.lacksSignOuts = true;

    assertThat(send("GET", "/api/v1/cluster/status", "", "X-Auth-Token", token).status())
        .isEqualTo(200);
    assertThat(send("POST", "/api/v1/cluster/apply", "", "X-Auth-Token", token).status())
        .isEqualTo(503);
    assertThat(send("GET", "/v1/AUTH_a", "", "X-Auth-Token", token).status()).isEqualTo(503);
    assertThat(send("GET", "/api/v1/cluster/status", "", "X-Auth-Token", token + "x").status())
        .isEqualTo(401);
  }

  @Test
  void behindAProxyWrongKeysSlowDownOnlyWhoSentThem() {
    console = console("10.0.0.9");
    for (int i = 0; i < 5; i++) {
      String wrong = "{\"user\":\"nobody:%d\",\"key\":\"wrong\"}".formatted(i);
      assertThat(from("192.0.2.1", wrong).status()).isEqualTo(401);
    }
    assertThat(from("192.0.2.1", RIGHT).status()).isEqualTo(429);
    // What a client notes itself stands before what the proxy adds.
    assertThat(from("192.0.2.7, 192.0.2.1", RIGHT).status()).isEqualTo(429);
    assertThat(from("192.0.2.2", RIGHT).status()).isEqualTo(200);
  }

  private Response from(String hops, String body) {
    return ask("POST", "/api/session/start", body, "X-Forwarded-For", hops);
  }

  @Test
  void theApiIsToldWhereABrowserIs() {
    console = console("10.0.0.9");
    String[] headers = {
      "X-Auth-Token", "token of a:b", "X-Forwarded-For", "192.0.2.1", "X-Forwarded-Proto", "https"
    };
    String path = "{\"path\":\"/v1/AUTH_a/c/o\",\"until\":%d}";
    long until = NOW.getEpochSecond() + 60;
    String url =
        json(ask("POST", "/api/tickets", path.formatted(0), headers)).path("url").asString("");
    send("GET", "/" + url, "", headers);
    send("GET", "/v1/AUTH_a/c/o", "", headers);
    ask("POST", "/api/links", path.formatted(until), headers);
    assertThat(came)
        .hasSize(5)
        .allSatisfy(
            request -> {
              assertThat(request.remoteAddress().getHostString()).isEqualTo("192.0.2.1");
              assertThat(request.isSecure()).isTrue();
              assertThat(request.request().headers().get("X-Forwarded-For")).isEqualTo("192.0.2.1");
              assertThat(request.request().headers().get("X-Forwarded-Proto")).isEqualTo("https");
            });
  }
}
