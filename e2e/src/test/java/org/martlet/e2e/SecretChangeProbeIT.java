package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The cluster's secret is changed on one machine after the other while clients are at work.
@Tag("operations")
class SecretChangeProbeIT {
  private static final String FIRST = "a secret of the test that is long";
  private static final String NEXT = "the secret that comes after it";
  private static final Duration BETWEEN_UPLOADS = Duration.ofMillis(25);
  private static final List<String> MACHINES = List.of("node1", "proxy", "node2", "node3");

  @TempDir Path work;

  @Test
  void nothingIsRefusedWhileTheSecretChanges() throws Exception {
    assumeFalse(MartletProcess.isHangUpIgnored(), "files are read again on SIGHUP");
    try (NodeCluster cluster = NodeCluster.start(work, 3)) {
      SwiftClient client = cluster.client();
      client.createContainer("c");
      AwsBasicCredentials accessKey = accessKey(client.at(cluster.url() + "/api/v1"));
      Queue<String> refused = new ConcurrentLinkedQueue<>();
      AtomicBoolean over = new AtomicBoolean();
      Thread uploads = Thread.ofPlatform().start(() -> upload(client, refused, over));

      change(cluster, secrets(FIRST, NEXT), 1);
      assertThat(look(cluster, 0)).contains("You can now exchange the two");
      String changed = secrets(NEXT, FIRST);
      cluster.changeSecrets("node2", changed, 2);
      assertThat(look(cluster, 1)).contains("signs with other_secret", "127.0.0.2");
      cluster.changeSecrets("node1", changed, 2);
      cluster.changeSecrets("proxy", changed, 2);
      cluster.changeSecrets("node3", changed, 2);
      assertThat(look(cluster, 0))
          .contains("`other_secret` once the tokens that it signed have expired");
      over.set(true);
      uploads.join();
      assertThat(refused).isEmpty();

      change(cluster, secrets(NEXT, null), 3);
      assertThat(client.get("/c/o0").statusCode()).isEqualTo(401);
      SwiftClient later = cluster.client();
      assertThat(later.put("/c/last", bytes("last")).statusCode()).isEqualTo(201);
      assertThat(later.list("c")).contains("last", "o0");
      assertThat(buckets(cluster.url(), accessKey)).contains("c");
    }
  }

  private static AwsBasicCredentials accessKey(SwiftClient api) throws IOException {
    JsonNode made = JsonMapper.shared().readTree(api.post("/keys").body());
    return AwsBasicCredentials.create(
        made.path("access_key_id").asString(""), made.path("secret_access_key").asString(""));
  }

  private static String buckets(String url, AwsBasicCredentials key) {
    try (S3Client s3 =
        S3Client.builder()
            .endpointOverride(URI.create(url))
            .region(Region.US_EAST_1)
            .credentialsProvider(StaticCredentialsProvider.create(key))
            .forcePathStyle(true)
            .build()) {
      return s3.listBuckets().buckets().toString();
    }
  }

  private static void change(NodeCluster cluster, String lines, int number) throws IOException {
    for (String machine : MACHINES) {
      cluster.changeSecrets(machine, lines, number);
    }
  }

  private static String secrets(String secret, String other) {
    return "secret = \"%s\"\n%sdigest_key = \"%s\""
        .formatted(secret, other == null ? "" : "other_secret = \"" + other + "\"\n", FIRST);
  }

  private static void upload(SwiftClient client, Queue<String> refused, AtomicBoolean over) {
    for (int i = 0; !over.get() || i == 0; i++) {
      String path = "/c/o" + i % 50;
      try {
        int put = client.put(path, bytes("content")).statusCode();
        int get = client.get(path).statusCode();
        if (put != 201 || get != 200) {
          refused.add(path + ": " + put + ", " + get);
        }
      } catch (IOException e) {
        refused.add(path + ": " + e);
      }
      Waiting.pause(BETWEEN_UPLOADS);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String look(NodeCluster cluster, int expected) {
    try (MartletProcess process =
        MartletProcess.start(
            "secret",
            "--cluster",
            cluster.clusterFile().toString(),
            "--server",
            cluster.url().substring("http://".length()))) {
      assertThat(process.exitCode()).as(process.output()).isEqualTo(expected);
      return process.output();
    }
  }
}
