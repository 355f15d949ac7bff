package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.FilterRuleName;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Events of a bucket, from Amazon's SDK to a receiver of the test's own.
@Tag("features")
class EventsIT {
  private static final String FIRST = "ObjectCreated:Put in/red+flower 5";
  private static final String ARN = "arn:martlet:sqs::audit:webhook";
  private static final JsonMapper JSON = new JsonMapper();

  private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();

  private HttpServer receiver(int port) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/events",
        exchange -> {
          received.add(JSON.readTree(exchange.getRequestBody().readAllBytes()));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static S3Client client(UpMachine cluster) {
    return S3Client.builder()
        .endpointOverride(URI.create(cluster.url()))
        .region(Region.US_EAST_1)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("test:tester", "testing")))
        .forcePathStyle(true)
        .build();
  }

  private static QueueConfiguration rule(String arn) {
    return QueueConfiguration.builder()
        .id("in")
        .queueArn(arn)
        .events(Event.S3_OBJECT_CREATED, Event.S3_OBJECT_REMOVED)
        .filter(
            filter ->
                filter.key(
                    key -> key.filterRules(rule -> rule.name(FilterRuleName.PREFIX).value("in/"))))
        .build();
  }

  private static void put(S3Client s3, String key, String content) {
    s3.putObject(request -> request.bucket("photos").key(key), RequestBody.fromString(content));
  }

  /// The next event, as `name key size`.
  private String next() throws InterruptedException {
    JsonNode message = received.poll(60, TimeUnit.SECONDS);
    assertThat(message).as("an event comes").isNotNull();
    JsonNode record = message.path("Records").path(0);
    JsonNode object = record.path("s3").path("object");
    assertThat(record.path("s3").path("bucket").path("name").asString()).isEqualTo("photos");
    assertThat(object.path("sequencer").asString()).matches("[0-9A-F]{32}");
    return record.path("eventName").asString()
        + " "
        + object.path("key").asString()
        + " "
        + object.path("size").asInt(0);
  }

  @Test
  void noEventIsLostWhileReceiverAndClusterAreDown(@TempDir Path directory) throws Exception {
    int port = FreePorts.find(1).getFirst();
    HttpServer receiver = receiver(port);
    try (UpMachine cluster = UpMachine.up(directory.resolve("data"))) {
      cluster.stop();
      Files.writeString(
          cluster.home().resolve("etc/cluster.toml"),
          """

          [[event_receiver]]
          name = "audit"
          url = "http://127.0.0.1:%d/events"
          """
              .formatted(port),
          StandardOpenOption.APPEND);
      cluster.start();
      try (S3Client s3 = client(cluster)) {
        s3.createBucket(request -> request.bucket("photos"));
        assertThatThrownBy(() -> notify(s3, "arn:martlet:sqs::other:webhook"))
            .isInstanceOf(S3Exception.class)
            .hasMessageContaining(ARN);
        notify(s3, ARN);
        assertThat(
                s3.getBucketNotificationConfiguration(request -> request.bucket("photos"))
                    .queueConfigurations())
            .containsExactly(rule(ARN));
        put(s3, "out/a", "nobody hears of it");
        put(s3, "in/red flower", "12345");
        assertThat(next()).isEqualTo(FIRST);
        receiver.stop(0);
        put(s3, "in/b", "1");
        put(s3, "in/b", "22");
        s3.deleteObject(request -> request.bucket("photos").key("in/b"));
        s3.deleteObject(request -> request.bucket("photos").key("in/never-there"));
      }
      cluster.kill();
      receiver = receiver(port);
      cluster.start();
      List<String> missed =
          List.of(
              "ObjectCreated:Put in/b 1",
              "ObjectCreated:Put in/b 2",
              "ObjectRemoved:Delete in/b 0");
      Set<String> found = new TreeSet<>();
      while (!found.containsAll(missed)) {
        found.add(next());
      }
      // After a crash an event may come again that was taken just before it.
      found.remove(FIRST);
      assertThat(found).containsExactlyElementsOf(missed);
      aCopyOntoItselfIsAnEventWithTheSizeOfItsBody(cluster);
      encryptedObjectsHaveTrueEtagsThatNoDeviceSees(cluster);
    } finally {
      receiver.stop(0);
    }
  }

  /// The devices get no body for it.
  private void aCopyOntoItselfIsAnEventWithTheSizeOfItsBody(UpMachine cluster) throws Exception {
    try (S3Client s3 = client(cluster)) {
      put(s3, "in/large", "x".repeat(1_000_000));
      s3.copyObject(
          copy ->
              copy.sourceBucket("photos")
                  .sourceKey("in/large")
                  .destinationBucket("photos")
                  .destinationKey("in/large")
                  .metadataDirective("REPLACE")
                  .contentType("a/new"));
    }
    String event;
    do {
      event = next();
    } while (!event.startsWith("ObjectCreated:Copy"));
    assertThat(event).isEqualTo("ObjectCreated:Copy in/large 1000000");
  }

  private void encryptedObjectsHaveTrueEtagsThatNoDeviceSees(UpMachine cluster) throws Exception {
    String md5 = Md5.hex("secret".getBytes(UTF_8));
    cluster.client().post("/photos", "X-Versions-Enabled", "true");
    try (S3Client s3 = client(cluster)) {
      s3.putObject(
          request -> request.bucket("photos").key("in/e").serverSideEncryption("AES256"),
          RequestBody.fromString("secret"));
    }
    String version =
        cluster
            .client()
            .head("/photos/in/e")
            .headers()
            .firstValue("X-Object-Version-Id")
            .orElseThrow();
    assertThat(cluster.client().put("/photos/in/e?version-id=" + version, new byte[0]).statusCode())
        .isEqualTo(201);
    for (String kind : List.of("ObjectCreated:Put", "ObjectCreated:Copy")) {
      Waiting.await(
          kind,
          () ->
              received.stream()
                  .map(JsonNode::toString)
                  .anyMatch(
                      text ->
                          text.contains(kind) && text.contains("\"size\":6,\"eTag\":\"" + md5)));
    }
    cluster.kill();
    try (Stream<Path> files = Files.walk(cluster.home())) {
      assertThat(files.filter(file -> file.toString().endsWith(".vol")))
          .isNotEmpty()
          .allSatisfy(
              file -> assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain(md5));
    }
  }

  private static void notify(S3Client s3, String arn) {
    s3.putBucketNotificationConfiguration(
        request ->
            request
                .bucket("photos")
                .notificationConfiguration(rules -> rules.queueConfigurations(rule(arn))));
  }
}
