package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.runtime.Waiting;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;

/// The shipped alerts and graphs see the requests of each API at each port, in a real Prometheus.
@Tag("operations")
class ClientQueriesIT {
  private static final String SECRET = "a-secret-of-the-app";
  private static final Pattern SELECTOR = Pattern.compile("martlet_http_\\w+\\{[^}]*}");

  @TempDir Path work;

  @ParameterizedTest
  @ValueSource(strings = {"Swift", "S3", "S3 at its own port"})
  void eachQueryAboutRequestsFindsThoseOf(String api) throws Exception {
    assumeTrue(Ext4Image.isInstalled("prometheus"), "not run: prometheus is not installed");
    int port = FreePorts.findRow(8);
    Map<String, String> variables = new HashMap<>(MartletProcess.NO_RESERVE);
    variables.putAll(MartletProcess.UNHURRIED);
    variables.put("MARTLET_ACCESS_KEY", "app");
    variables.put("MARTLET_SECRET_KEY", SECRET);
    variables.put("MARTLET_BUCKETS", "photos");
    variables.put("MARTLET_PROXY_SERVER__S3__PORT", Integer.toString(port + 6));
    try (MartletProcess server =
            MartletProcess.start(
                variables,
                "serve",
                "--port=" + port,
                "--console-port=" + (port + 1),
                "--storage-port=" + (port + 2),
                work.resolve("data").toString());
        PrometheusProcess prometheus =
            PrometheusProcess.start(work, List.of("127.0.0.1:" + (port + 5)))) {
      server.await(Pattern.compile("^  home "));
      String url = "http://127.0.0.1:" + (api.endsWith("port") ? port + 6 : port);
      String label = "server=\"%s\"".formatted(api.endsWith("port") ? "s3" : "proxy");
      Map<String, Boolean> found = new TreeMap<>();
      List<String> queries = queries();
      Waiting.until(
          Duration.ofMinutes(1),
          () -> {
            if (api.equals("Swift")) {
              useSwift(url);
            } else {
              useS3(url);
            }
            for (String query : queries) {
              found.put(query, finds(prometheus, query, label));
            }
            return !found.containsValue(false);
          });
      assertThat(found).hasSizeGreaterThan(15).doesNotContainValue(false);
    }
  }

  private static void useSwift(String url) {
    try {
      SwiftClient client = SwiftClient.login(url, "main:admin", SECRET);
      client.put("/photos/a", new byte[10]);
      assertThat(client.get("/photos/a").statusCode()).isEqualTo(200);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void useS3(String url) {
    try (S3Client s3 =
        S3Client.builder()
            .endpointOverride(URI.create(url))
            .region(Region.US_EAST_1)
            .forcePathStyle(true)
            .credentialsProvider(() -> AwsBasicCredentials.create("app", SECRET))
            .build()) {
      s3.putObject(it -> it.bucket("photos").key("a"), RequestBody.fromString("miaow"));
      s3.getObjectAsBytes(it -> it.bucket("photos").key("a"));
    }
  }

  /// Those about the proxy's requests, without thresholds. No request fails here, so those about
  /// errors count successes instead.
  private static List<String> queries() throws IOException {
    return MetricsIT.named().keySet().stream()
        .filter(query -> query.contains("martlet_http_") && query.contains("proxy"))
        .filter(query -> !query.contains("_refused_"))
        .map(query -> query.replaceAll(" > [0-9.]+", "").replace("\"5..\"", "\"2..\""))
        .toList();
  }

  /// Whether a query has a number, if it is narrowed to one port.
  private static boolean finds(PrometheusProcess prometheus, String query, String label) {
    String narrowed =
        SELECTOR.matcher(query).replaceAll(one -> one.group().replace("}", "," + label + "}"));
    try {
      JsonNode result = prometheus.query(narrowed).path("data").path("result");
      return result.valueStream().anyMatch(one -> !one.at("/value/1").asString().equals("NaN"));
    } catch (IOException e) {
      // It does not listen yet.
      return false;
    }
  }
}
