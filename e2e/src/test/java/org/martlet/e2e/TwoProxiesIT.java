package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Two proxies of one cluster, which know of each other only by what is stored.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoProxiesIT {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final byte[] BODY = {1};

  /// A token of it gets a server error, for which no storage has to fail.
  private static final String DEAD_KEYSTONE =
      """
      {auth_url = "https://127.0.0.1:%d/v3", username = "martlet", password = "unused", \
      project_name = "service"}""";

  private final HttpClient http = HttpClient.newHttpClient();
  private final Closer processes = Closer.create();
  private Path work;
  private String one;
  private String other;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    work = directory;
    UpMachine first = UpMachine.up(work.resolve("data"));
    processes.register(first::close);
    List<Integer> ports = FreePorts.find(2);
    int port = ports.getFirst();
    Map<String, String> ofTheOther =
        Map.of("MARTLET_PROXY_SERVER__KEYSTONE", DEAD_KEYSTONE.formatted(ports.getLast()));
    processes.register(first.startProxy(port, ofTheOther)::close);
    one = first.url();
    other = "http://127.0.0.1:" + port;
  }

  @AfterAll
  void stop() throws IOException {
    processes.close();
  }

  private static SwiftClient tester(String url) {
    return SwiftClient.login(url, "test:tester", "testing");
  }

  @Test
  void theOtherFollowsNewSettingsAtOnce() throws Exception {
    SwiftClient here = tester(one);
    SwiftClient there = tester(other);
    assertThat(here.put("/set", new byte[0], "X-Container-Read", ".r:*").statusCode())
        .isEqualTo(201);
    assertThat(there.put("/set/o", BODY).statusCode()).isEqualTo(201);
    assertThat(send(other, "GET", "/v1/AUTH_test/set/o", "", "").statusCode()).isEqualTo(200);
    assertThat(anonymousReadsBySummary("/set")).isEqualTo("always");

    assertThat(here.post("/set", "X-Versions-Enabled", "true", "X-Container-Read", "").statusCode())
        .isEqualTo(204);
    assertThat(send(other, "GET", "/v1/AUTH_test/set/o", "", "").statusCode()).isEqualTo(401);
    assertThat(anonymousReadsBySummary("/set")).isEqualTo("never");
    assertThat(there.delete("/set/o").statusCode()).isEqualTo(204);
    assertThat(here.get("/set/o?version-id=null").body()).isEqualTo(BODY);
  }

  private String anonymousReadsBySummary(String bucket) throws Exception {
    String target = "/api/v1/access/summary?path=" + bucket;
    return JsonMapper.shared()
        .readTree(send(other, "GET", target, "", tester(other).token()).body())
        .at("/grantees/0/rights/s3:GetObject/allowed")
        .asString();
  }

  @Test
  void aDeletedBucketTakesNoWriteThroughTheOther() throws Exception {
    SwiftClient here = tester(one);
    SwiftClient there = tester(other);
    here.createContainer("gone");
    assertThat(there.head("/gone").statusCode()).isEqualTo(204);
    assertThat(here.delete("/gone").statusCode()).isEqualTo(204);
    assertThat(there.put("/gone/o", BODY).statusCode()).isEqualTo(404);
    assertThat(there.head("/gone").statusCode()).isEqualTo(404);
  }

  @Test
  void anAccessKeyOfOneWorksAtTheOtherUntilItIsRevoked() throws Exception {
    makeUseAndRevoke("one", one, other);
  }

  /// The first one: it counts the requests of each proxy.
  @Test
  @Order(1)
  void commandsAskTheProxiesThatTheClusterNames() throws Exception {
    HttpResponse<String> failed = send(other, "GET", "/v1/AUTH_test", "", "gAAAAAunchecked");
    assertThat(failed.statusCode()).isEqualTo(503);
    String refused = failed.headers().firstValue("X-Trans-Id").orElseThrow();
    SwiftClient client = tester(other);
    client.createContainer("c");
    assertThat(client.unsupported().statusCode()).as("no failure of the server").isEqualTo(501);
    String addresses = "[\"%s\", \"%s\"]".formatted(address(one), address(other));
    JsonNode proxies =
        run(
                work,
                addresses,
                status -> !status.output().contains("\"reachable\" : false"),
                "status",
                "--json")
            .path("proxies");
    assertThat(proxies).hasSize(2);
    assertThat(proxies.path(0).path("clients").path("requests").asLong(-1)).isZero();
    assertThat(proxies.path(1).path("reachable").asBoolean(false)).isTrue();
    assertThat(proxies.path(1).path("clients").path("failed").asLong(0)).isEqualTo(1);
    JsonNode events =
        run(work, addresses, log -> log.exitCode() == 0, "log", "--json", refused).path("events");
    assertThat(events).hasSize(1);
    assertThat(events.path(0).path("servers").path(0).asString("")).isEqualTo(address(other));
  }

  private static String address(String url) {
    return url.substring("http://".length());
  }

  /// A server that needs more than five seconds for an answer, as on a busy machine, counts as down
  /// until the next look.
  ///
  /// @param whole whether every server has answered
  private static JsonNode run(
      Path work, String proxies, Predicate<MartletProcess.Finished> whole, String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addAll(List.of("--cluster", work.resolve("data/etc/cluster.toml").toString()));
    Map<String, String> variables = Map.of("MARTLET_CLUSTER__CLUSTER__PROXIES", proxies);
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try (MartletProcess process =
          MartletProcess.start(variables, command.toArray(String[]::new))) {
        int code = process.exitCode();
        MartletProcess.Finished look = new MartletProcess.Finished(code, process.output());
        if (whole.test(look) || System.nanoTime() > end) {
          return JsonMapper.shared().readTree(look.output());
        }
      }
    }
  }

  @Test
  void aUserOfOneLogsInAtTheOtherUntilTheKeyChangesOrTheUserIsRemoved() throws Exception {
    String key = user(one, "POST", "", "{\"user\": \"new:ann\", \"groups\": [\".admin\"]}");
    String token = SwiftClient.login(other, "new:ann", key).token();
    assertThat(send(other, "PUT", "/v1/AUTH_new/c", "", token).statusCode()).isEqualTo(201);
    assertThat(send(one, "GET", "/v1/AUTH_new/c", "", token).statusCode()).isEqualTo(204);

    String next = user(one, "POST", "/new:ann/key", "");
    mustRefuse(one, token);
    mustRefuse(other, token);
    String last = SwiftClient.login(other, "new:ann", next).token();

    user(one, "DELETE", "/new:ann", "");
    mustRefuse(one, last);
    mustRefuse(other, last);
    assertThat(send(other, "GET", "/v1/AUTH_new/c", "", "").statusCode()).isEqualTo(401);
  }

  @Test
  @Tag("features")
  void anOwnerManagesMembersThroughBothAtOnce() throws Exception {
    String key = user(one, "POST", "", "{\"user\": \"team:boss\", \"groups\": [\".admin\"]}");
    String token = SwiftClient.login(one, "team:boss", key).token();
    assertThat(tenAtOnce("POST", "users", "{\"user\": \"team:ann\"}", token))
        .containsOnly(201, 409)
        .containsOnlyOnce(201);
    assertThat(tenAtOnce("PUT", "groups/g#/members/team:ann", "", token)).containsOnly(204);
    assertThat(tenAtOnce("PUT", "keys/team#", "{\"secret_access_key\": \"a secret key\"}", token))
        .containsOnly(201);
    assertThat(tenAtOnce("DELETE", "keys/team#", "", token)).containsOnly(204);
    martlet("groups", "drop", "g0", "team:ann");
    assertThat(martlet("groups", "list", "--account", "team").lines())
        .anyMatch(line -> line.contains("g0"))
        .filteredOn(line -> line.contains("team:ann"))
        .hasSize(9);
  }

  /// @param path `#` stands for the number of the request
  private List<Integer> tenAtOnce(String method, String path, String body, String token) {
    List<Future<Integer>> statuses = new ArrayList<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 10; i++) {
        String url = i % 2 == 0 ? one : other;
        String target = "/api/v1/" + path.replace("#", Integer.toString(i));
        statuses.add(threads.submit(() -> send(url, method, target, body, token).statusCode()));
      }
    }
    return statuses.stream().map(Future::resultNow).toList();
  }

  @Test
  @Tag("features")
  void identityPoliciesOfOneBindBothApisAtTheOther() throws Exception {
    Path file =
        Files.writeString(
            work.resolve("policies.toml"),
            """
            [[policy]]
            account = "test"
            name = "short-locks"
            users = ["test:tester3"]
            document = '''{"Statement": [
              {"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::homes/${aws:username}/*"},
              {"Effect": "Deny", "Action": "s3:PutObjectRetention", "Resource": "*", "Condition":
                {"NumericGreaterThan": {"s3:object-lock-remaining-retention-days": 10}}}]}'''

            [[policy]]
            account = "test2"
            name = "readwrite"
            groups = ["test2"]

            [[bucket]]
            account = "test"
            name = "homes"
            object_lock = true
            """);
    String path = "/v1/AUTH_test/homes/tester3/a";
    String token = SwiftClient.login(other, "test:tester3", "testing3").token();
    assertThat(send(other, "PUT", path, "", token).statusCode()).isEqualTo(403);

    assertThat(martlet("apply", file.toString())).contains("+ policy short-locks of test");

    assertThat(send(other, "PUT", path, "", token).statusCode()).isEqualTo(201);
    assertThat(
            send(
                    other,
                    "GET",
                    path,
                    "",
                    SwiftClient.login(other, "test2:tester2", "testing2").token())
                .statusCode())
        .isEqualTo(403);
    JsonNode key =
        JsonMapper.shared()
            .readTree(
                martlet("keys", "create", "test:tester", "--policy", "short-locks", "--json"));
    try (S3Client s3 = client(other, key)) {
      Instant soon = Instant.now().plus(Duration.ofDays(9));
      Instant late = soon.plus(Duration.ofDays(2));
      Consumer<Instant> store =
          until ->
              s3.putObject(
                  put ->
                      put.bucket("homes")
                          .key("tester/a")
                          .objectLockMode("GOVERNANCE")
                          .objectLockRetainUntilDate(until),
                  RequestBody.fromString("a"));
      Consumer<Instant> retain =
          until ->
              s3.putObjectRetention(
                  put ->
                      put.bucket("homes")
                          .key("tester/a")
                          .retention(lock -> lock.mode("GOVERNANCE").retainUntilDate(until)));
      for (Consumer<Instant> lock : List.of(store, retain)) {
        lock.accept(soon);
        assertThatThrownBy(() -> lock.accept(late)).hasMessageContaining("Access Denied");
      }
      assertThatThrownBy(s3::listBuckets).hasMessageContaining("Access Denied");
    }
    assertThat(send(other, "GET", path, "", token).statusCode()).isEqualTo(200);

    assertThat(martlet("policies", "detach", "short-locks", "--user", "test:tester3"))
        .contains("nobody");

    assertThat(send(other, "GET", path, "", token).statusCode()).isEqualTo(403);
  }

  /// Runs a command as the operator at the first proxy.
  private String martlet(String... arguments) {
    try (MartletProcess process =
        MartletProcess.start(
            Map.of("ST_AUTH", one + "/auth/v1.0", "ST_USER", "admin:admin", "ST_KEY", "admin"),
            arguments)) {
      assertThat(process.exitCode()).as(process::output).isZero();
      return process.output();
    }
  }

  /// Asks the operators' API, and gives the key in the answer.
  private String user(String url, String method, String path, String body) throws Exception {
    String operator = SwiftClient.login(url, "admin:admin", "admin").token();
    HttpResponse<String> answer = send(url, method, "/api/v1/users" + path, body, operator);
    assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
    return answer.body().isEmpty()
        ? ""
        : JsonMapper.shared().readTree(answer.body()).path("key").asString("");
  }

  private void mustRefuse(String url, String token) throws Exception {
    assertThat(send(url, "GET", "/v1/AUTH_new/c", "", token).statusCode()).isEqualTo(401);
  }

  private void makeUseAndRevoke(String bucket, String here, String there) throws Exception {
    JsonNode key = JsonMapper.shared().readTree(ask(here, "POST", "", 201));
    try (S3Client atMaker = client(here, key);
        S3Client atOther = client(there, key)) {
      atOther.createBucket(request -> request.bucket(bucket));
      atOther.putObject(
          request -> request.bucket(bucket).key("a"), RequestBody.fromString("hello"));
      assertThat(
              atMaker.getObjectAsBytes(request -> request.bucket(bucket).key("a")).asUtf8String())
          .isEqualTo("hello");

      ask(here, "DELETE", "/" + key.path("access_key_id").asString(), 204);
      for (S3Client client : new S3Client[] {atMaker, atOther}) {
        assertThatThrownBy(client::listBuckets)
            .isInstanceOfSatisfying(
                S3Exception.class,
                refusal ->
                    assertThat(refusal.awsErrorDetails().errorCode())
                        .isEqualTo("InvalidAccessKeyId"));
      }
    }
  }

  private String ask(String url, String method, String path, int status)
      throws IOException, InterruptedException {
    String token = SwiftClient.login(url, "test:tester", "testing").token();
    HttpResponse<String> answer = send(url, method, "/api/v1/keys" + path, "", token);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    return answer.body();
  }

  private HttpResponse<String> send(
      String url, String method, String path, String body, String token)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + path))
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .header("X-Auth-Token", token)
            .build();
    return http.send(request, BodyHandlers.ofString());
  }

  private static S3Client client(String url, JsonNode key) {
    return S3Client.builder()
        .endpointOverride(URI.create(url))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsBasicCredentials.create(
                    key.path("access_key_id").asString(),
                    key.path("secret_access_key").asString())))
        .forcePathStyle(true)
        .build();
  }
}
