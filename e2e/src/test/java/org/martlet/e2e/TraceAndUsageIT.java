package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.UpMachine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What an operator sees of two tenants at two proxies, with the access log off.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("operations")
class TraceAndUsageIT {
  private static final String SECRET = "sesame";
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private UpMachine cluster;
  private MartletProcess second;
  private String other;
  private String away;
  private String metrics;
  private SwiftClient owner;
  private SwiftClient neighbour;

  @BeforeAll
  void start(@TempDir Path work) throws IOException {
    List<Integer> ports = FreePorts.find(3);
    other = "127.0.0.1:" + ports.get(0);
    away = "127.0.0.1:" + ports.get(1);
    metrics = "http://127.0.0.1:" + ports.get(2) + "/metrics";
    String log = "MARTLET_PROXY_SERVER__CLIENT_API__ACCESS_LOG";
    cluster =
        UpMachine.up(
            work,
            Map.of(
                log,
                "false",
                "MARTLET_PROXY_SERVER__METRICS__BIND_PORT",
                "" + ports.get(2),
                "MARTLET_CLUSTER__HEALTH__METRICS_TOKEN",
                PrometheusProcess.TOKEN,
                "MARTLET_CONTAINER_SERVER__BUCKET_METRICS",
                "{limit = 2, batch = 3, interval = '100 ms'}"));
    second =
        cluster.startProxy(
            ports.get(0),
            Map.of(
                log,
                "false",
                "MARTLET_CLUSTER__CLUSTER__PROXIES",
                "['" + URI.create(cluster.url()).getAuthority() + "']"));
    owner = cluster.client();
    neighbour = SwiftClient.login("http://" + other, "test2:tester2", "testing2");
    owner.createContainer("photos");
    neighbour.createContainer("photos");
  }

  @AfterAll
  void stop() {
    http.close();
    cluster.close();
    second.close();
  }

  private HttpResponse<String> send(String method, String url, String... headers)
      throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url)).method(method, HttpRequest.BodyPublishers.noBody());
    return http.sendAsync(
            (headers.length == 0 ? request : request.headers(headers)).build(),
            HttpResponse.BodyHandlers.ofString())
        .join();
  }

  private MartletProcess trace(String... more) {
    return MartletProcess.start(
        Stream.concat(
                Stream.of(
                    "trace",
                    "--cluster",
                    cluster.home().resolve("etc/cluster.toml").toString(),
                    "--server",
                    other),
                Stream.of(more))
            .toArray(String[]::new));
  }

  @Test
  void theCommandShowsRefusalsOfBothProxiesWithReasonsAndWithoutSecrets() throws IOException {
    try (MartletProcess text =
            trace("--bucket=test/photos", "--status=4xx", "--count=3", "--server", away);
        MartletProcess json =
            trace("--user=test2:tester2", "--status=403", "--count=1", "--json")) {
      text.await(Pattern.compile("tracing 2 of 3"));
      json.await(Pattern.compile("tracing 2 of 2"));
      owner.get("/photos?prefix=unwanted");
      owner.get("/unwanted");
      neighbour.get("/photos/unwanted");
      send(
          "GET",
          cluster.url()
              + "/photos/a?AWSAccessKeyId=NOBODY&Expires=%d&Signature=%s"
                  .formatted(Instant.now().getEpochSecond() + 600, SECRET));
      send(
          "GET",
          cluster.url() + "/v1/AUTH_test/photos/a?temp_url_expires=1&temp_url_sig=" + SECRET);
      neighbour.at("http://" + other + "/v1/AUTH_test").put("/photos/%1B%C2%9B", new byte[1]);

      assertThat(text.exitCode()).isOne();
      assertThat(text.output())
          .contains(
              away + " is not traced",
              "NOBODY? s3 GET",
              "InvalidAccessKeyId",
              "the TempURL is not valid",
              "test2:tester2 swift PUT",
              "s3:PutObject on /AUTH_test/photos/\\x1b\\x9b: nothing allows it");
      assertThat(json.exitCode()).isZero();
      assertThat(
              JsonMapper.shared()
                  .readTree(json.output().lines().toList().getLast())
                  .path("reason")
                  .asString())
          .contains("\033\233");
      assertThat(text.output() + json.output())
          .doesNotContain("unwanted", SECRET, neighbour.token(), "\033", "\233");
    }
  }

  @Test
  void onlyOperatorsTraceByTheApi() throws IOException {
    String url = "http://" + other + "/api/v1/trace";
    String[] operator = {
      "X-Auth-Token", SwiftClient.login(cluster.url(), "admin:admin", "admin").token()
    };
    assertThat(send("POST", url, "X-Auth-Token", owner.token()).statusCode()).isEqualTo(403);
    assertThat(
            send("POST", "http://" + other + "/log/trace?bytes=1", "X-Backend-Signature", "wrong")
                .statusCode())
        .isEqualTo(401);
    assertThat(send("POST", url + "?status=4", operator).statusCode()).isEqualTo(400);
    String id =
        JsonMapper.shared().readTree(send("POST", url, operator).body()).path("id").asString();
    owner.head("/photos");
    neighbour.head("/photos");

    JsonNode poll = JsonMapper.shared().readTree(send("POST", url + "?id=" + id, operator).body());
    assertThat(poll.findValuesAsString("user")).containsExactly("test:tester", "test2:tester2");
  }

  @Test
  void theMetricsKeepASmallBucketNearItsQuotaAndCountThoseLeftOut() throws IOException {
    String odd = "/a%22%0Ab";
    owner.put("/photos/a", new byte[1000]);
    neighbour.put("/photos/a", new byte[500]);
    neighbour.put(odd, new byte[0], "X-Container-Meta-Quota-Bytes", "10");
    neighbour.put(odd + "/a", new byte[9]);
    String largest = "martlet_bucket_used_bytes{account=\"AUTH_test\",bucket=\"photos\"} 1000.0";
    awaitSeries(
        largest,
        "martlet_bucket_used_bytes{account=\"AUTH_test2\",bucket=\"a\\\"\\nb\"} 9.0",
        "martlet_bucket_quota_bytes{account=\"AUTH_test2\",bucket=\"a\\\"\\nb\"} 10.0",
        "martlet_buckets_left_out{near_quota=\"false\"} 1.0");

    neighbour.delete(odd + "/a");
    neighbour.delete(odd);
    awaitSeries(
        largest, "martlet_bucket_used_bytes{account=\"AUTH_test2\",bucket=\"photos\"} 500.0");
  }

  /// Those that are not zero, and not about objects.
  private void awaitSeries(String... lines) {
    Waiting.await(
        List.of(lines).toString(),
        () ->
            send("GET", metrics, "Authorization", "Bearer " + PrometheusProcess.TOKEN)
                .body()
                .lines()
                .filter(
                    line ->
                        line.startsWith("martlet_bucket")
                            && !line.contains("_objects")
                            && !line.endsWith(" 0.0"))
                .collect(Collectors.toSet())
                .equals(Set.of(lines)));
  }
}
