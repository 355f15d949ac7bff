package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.change.ShowCommand;
import org.martlet.cli.status.AccountsCommand;
import org.martlet.cli.status.JobsCommand;
import org.martlet.cli.status.LogCommand;
import org.martlet.cli.status.QuotaCommand;
import org.martlet.cli.where.WhereCommand;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.machine.Machine;
import tools.jackson.databind.JsonNode;

/// A served machine is administered by the admin API, by the console's aliases, and by commands.
@Tag("operations")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterApiIT {
  private static final String OPERATOR = Machine.USER;
  private static final String READER = "ops:reader";
  private static final String OWNER = "shop:owner";
  private static final String MEMBER = "shop:member";
  private static final String STRANGER = "other:owner";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, String> tokens = new HashMap<>();
  private Machine server;
  private SwiftClient owner;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    server = ConsoleMachine.of(root, 56, 1);
    server.init().awaitReady();
    Map.of(READER, "'.reseller_reader'", OWNER, "'.admin'", MEMBER, "", STRANGER, "'.admin'")
        .forEach(
            (user, groups) ->
                json(
                    api(
                        OPERATOR,
                        "POST users",
                        "{'user':'%s','groups':[%s],'key':'%s'}"
                            .formatted(user, groups, Machine.SECRET))));
    owner = SwiftClient.login(server.url(), OWNER, Machine.SECRET);
    for (String bucket : List.of("aaa", "bbb", "ccc")) {
      owner.createContainer(bucket);
    }
    owner.put("/ccc/o", new byte[100]);
    server.client().createContainer("own");
  }

  @AfterAll
  void stop() {
    server.close();
    http.close();
  }

  @Test
  void quotasAndUsageNeedTheRightsOfSwiftsRequests() {
    assertOnly("PUT quotas/shop", OPERATOR);
    assertOnly("PUT quotas/shop/bbb", OPERATOR, OWNER);
    for (String path :
        List.of(
            "quotas/shop",
            "quotas/AUTH_shop/bbb",
            "usage/accounts/shop",
            "usage/accounts/shop/buckets")) {
      assertOnly("GET " + path, OPERATOR, READER, OWNER);
    }
    assertOnly("PUT quotas/.users");
    assertOnly("PUT quotas/.users/policies");
    assertOnly("GET usage/accounts/.users/buckets");
  }

  private void assertOnly(String request, String... allowed) {
    for (String user : List.of(OPERATOR, READER, OWNER, MEMBER, STRANGER)) {
      assertThat(api(user, request, "").statusCode())
          .as("%s by %s", request, user)
          .isIn(List.of(allowed).contains(user) ? List.of(200, 204) : List.of(403));
    }
  }

  @Test
  void quotasStopWritesUntilTheyAreRemoved() throws Exception {
    for (String request : List.of("PUT quotas/shop/aaa", "PUT quotas/shop")) {
      json(api(OPERATOR, request, "{'bytes':5}"));
      assertThat(owner.put("/aaa/o", new byte[6]).statusCode()).isEqualTo(413);
      json(api(OPERATOR, request, "{}"));
      assertThat(owner.put("/aaa/o", new byte[6]).statusCode()).isEqualTo(201);
    }
  }

  @Test
  void wrongQuotasAreRefused() {
    for (String body :
        List.of("{'bytes':-1}", "{'bytes':1.5}", "{'byte':1}", "{'objects':1000000000000000000}")) {
      assertThat(api(OWNER, "PUT quotas/shop/bbb", body).body()).contains("InvalidRequest");
    }
    for (String name : List.of("a%2Fb", "a".repeat(2000))) {
      assertThat(api(OWNER, "PUT quotas/shop/" + name, "{}").body()).contains("InvalidRequest");
    }
    assertThat(api(OWNER, "PUT quotas/shop/missing", "{}").body()).contains("NoSuchBucket");
    assertThat(api(STRANGER, "GET quotas/shop/missing", "").body()).contains("AccessDenied");
  }

  @Test
  void usageComesInPages() {
    String buckets = "usage/accounts/shop/buckets?limit=2";
    assertThat(get(buckets).findValuesAsString("bucket")).containsExactly("aaa", "bbb");
    String rest = buckets + "&after=" + get(buckets).path("next").asString();
    Waiting.await("the bucket's report", () -> get(rest).at("/buckets/0/bytes").asLong() == 100);
    assertThat(get(rest).hasNonNull("next")).isFalse();
    assertThat(get("usage/accounts/shop").path("buckets").asInt()).isEqualTo(3);
    assertThat(get("usage/accounts?limit=1").path("next").asString()).isEqualTo("AUTH_main");
    assertThat(get("usage/accounts?after=AUTH_main").findValuesAsString("account"))
        .containsExactly("AUTH_shop");
  }

  @Test
  void jobsComeInPagesButNotThroughTheAlias() {
    List<String> names = new ArrayList<>();
    String after = "";
    do {
      JsonNode page = get("jobs?limit=3&after=" + PercentCoding.encode(after));
      assertThat(page.path("jobs")).hasSizeBetween(1, 3);
      names.addAll(page.findValuesAsString("name"));
      after = page.path("next").asString("");
    } while (!after.isEmpty());

    JsonNode whole = json(alias(READER, "GET jobs?limit=1", ""));
    assertThat(whole.propertyNames()).containsExactly("jobs", "missing");
    assertThat(names)
        .hasSizeGreaterThan(3)
        .containsExactlyInAnyOrderElementsOf(whole.findValuesAsString("name"));
  }

  @Test
  void theLayoutLooksTheSameThroughTheApi() {
    String auth = "--auth=" + server.url();
    assertThat(server.call(new ShowCommand(), auth)).isEqualTo(server.call(new ShowCommand()));
    assertThat(server.call(new ShowCommand(), auth, "--json"))
        .isEqualTo(server.call(new ShowCommand(), "--json"));
  }

  @Test
  void aRequestCanOnlyNameServersOfTheCluster() {
    String console = URI.create(server.console()).getAuthority();
    for (String path : List.of("cluster/disks?machine=", "cluster/log-levels?server=")) {
      get(path + server.name());
      assertThat(api(OPERATOR, "GET " + path + console, "").statusCode()).isEqualTo(400);
    }
  }

  @Test
  void theConsolesAliasesReachTheOperations() {
    for (String path :
        List.of(
            "status?unknown=1",
            "lately",
            "log?text=",
            "levels?server=" + server.name(),
            "where?p=shop/ccc/o",
            "accounts",
            "some-accounts",
            "machines",
            "disks?machine=" + server.name(),
            "plan?act=&machine=",
            "ring?ring=object&w=0:50",
            "jobs")) {
      assertThat(json(alias(READER, "GET " + path, ""))).isNotEmpty();
      assertThat(alias(OWNER, "GET " + path, "").body())
          .isEqualTo("{\"error\":\"Only operators see the cluster.\"}");
    }
    json(
        alias(
            OPERATOR,
            "POST levels",
            "{'server':'" + server.name() + "','logger':'a.B','level':''}"));
    json(alias(OPERATOR, "POST push", ""));
    json(alias(OPERATOR, "POST jobs/pause", "{'name':'replication'}"));
    json(alias(OPERATOR, "POST jobs/resume", "{'name':'replication'}"));
    json(
        alias(
            OPERATOR,
            "POST jobs/rate",
            "{'name':'replication','rate':{'requests_per_second':99}}"));
    assertThat(alias(OPERATOR, "POST resume", "").body()).isEqualTo("{}");
  }

  @Test
  void aChangeInTheConsoleHasOneAuditEntry() {
    JsonNode plan = get("cluster/plan");
    String order =
        "{'revision':%s,'changes':%s}".formatted(plan.get("revision"), plan.get("changes"));

    assertThat(alias(READER, "POST mark", order).statusCode()).isEqualTo(403);
    assertThat(alias(OPERATOR, "POST mark", order).body()).isEqualTo("{}");

    Waiting.await("the entry", () -> markers().contains(OPERATOR));
    assertThat(markers()).containsExactlyInAnyOrder(OPERATOR, READER);
  }

  private List<String> markers() {
    return get("audit")
        .path("entries")
        .valueStream()
        .filter(entry -> entry.toString().contains("cluster/mark"))
        .map(entry -> entry.path("user").asString(""))
        .toList();
  }

  @Test
  void commandsWorkThroughTheApi() {
    String auth = "--auth=" + server.url();
    assertThat(server.call(new AccountsCommand(), auth)).contains("shop").doesNotContain("AUTH_");
    assertThat(server.call(new JobsCommand(), auth, "PAUSE", "expirer")).contains("is paused");
    assertThat(server.call(new JobsCommand(), auth)).containsPattern("expirer +paused");
    server.call(new JobsCommand(), auth, "RESUME", "expirer");
    server.call(new LogCommand(), auth);
    assertThat(server.call(new WhereCommand(), auth, "shop/ccc/o")).contains("d1");
    assertThat(server.call(new QuotaCommand(), "main/own", "--bytes=2GiB", "--objects=7"))
        .contains("GiB");
    server.call(new QuotaCommand(), "main/own", "--bytes=none");
    assertThat(get("quotas/main/own")).hasToString("{\"bytes\":null,\"objects\":7}");
  }

  @Test
  void statusNeedsOnlyALogIn() {
    String line =
        "MARTLET_HOME= ST_AUTH=%s/auth/v1.0 ST_USER=%s ST_KEY=%s martlet status --all 2>&1 || true";
    assertThat(server.paste(line.formatted(server.url(), READER, Machine.SECRET)))
        .contains(server.name(), "d1", "expirer");
    assertThat(server.paste(line.formatted(server.url(), OWNER, Machine.SECRET)))
        .contains("martlet: Only operators");
  }

  private JsonNode get(String path) {
    return json(api(OPERATOR, "GET " + path, ""));
  }

  private HttpResponse<String> api(String user, String request, String body) {
    return send(server.url() + "/api/v1/", user, request, body);
  }

  private HttpResponse<String> alias(String user, String request, String body) {
    return send(server.console() + "api/cluster/", user, request, body);
  }

  private HttpResponse<String> send(String root, String user, String request, String body) {
    String[] words = request.split(" ");
    return send(
        HttpRequest.newBuilder(URI.create(root + words[1]))
            .method(words[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .headers(
                "X-Martlet-Console",
                "1",
                "X-Auth-Token",
                tokens.computeIfAbsent(user, this::logIn)));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private String logIn(String user) {
    return send(HttpRequest.newBuilder(URI.create(server.url() + "/auth/v1.0"))
            .headers("X-Auth-User", user, "X-Auth-Key", Machine.SECRET))
        .headers()
        .firstValue("X-Auth-Token")
        .orElseThrow();
  }

  private static JsonNode json(HttpResponse<String> response) {
    assertThat(response.statusCode())
        .as("%s: %s", response.uri(), response.body())
        .isBetween(200, 204);
    return Json.MAPPER.readTree(response.body());
  }
}
