package org.martlet.e2e.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.martlet.common.history.Condition;
import org.martlet.common.history.History;
import org.martlet.common.model.Md5;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/// Clients that read, write, delete and list, each request through any proxy, and the history of
/// what they saw. An object and its row are a register each, whose value is the ETag.
final class LiveClients implements AutoCloseable {
  static final List<String> BUCKETS = List.of("plain", "versioned");
  private static final int NAMES = 150;

  final History history = new History();
  final AtomicInteger served = new AtomicInteger();
  private final Supplier<List<String>> proxies;
  private final Map<String, S3Client> clients = new ConcurrentHashMap<>();
  private final List<CompletableFuture<Void>> threads = new ArrayList<>();
  private volatile boolean stopped;

  LiveClients(Supplier<List<String>> proxies) {
    this.proxies = proxies;
  }

  private static String name(int number) {
    return "%02d/%d".formatted(number / 10, number % 10);
  }

  private static String etag(String body) {
    return '"' + Md5.hex(body.getBytes(UTF_8)) + '"';
  }

  /// Fills the source, where a name is its own content.
  void fill(S3Client source) {
    BUCKETS.forEach(bucket -> source.createBucket(b -> b.bucket(bucket)));
    source.putBucketVersioning(
        b -> b.bucket("versioned").versioningConfiguration(v -> v.status("Enabled")));
    for (String bucket : BUCKETS) {
      for (int i = 0; i < NAMES; i++) {
        change(source, bucket, name(i), null, name(i));
        if (i % 7 < 2) {
          change(source, bucket, name(i), null, i % 7 == 0 ? null : "again");
        }
      }
    }
  }

  void start() {
    for (int seed = 0; seed < 4; seed++) {
      Random random = new Random(seed);
      threads.add(
          CompletableFuture.runAsync(
              () -> {
                while (!stopped) {
                  act(random);
                }
              },
              task -> Thread.ofPlatform().daemon().start(task)));
    }
  }

  void awaitResponses(int more) {
    int wanted = served.get() + more;
    Waiting.await(
        more + " responses",
        () -> {
          threads.forEach(thread -> thread.getNow(null));
          return served.get() >= wanted;
        });
  }

  private S3Client at(String proxy) {
    return clients.computeIfAbsent(
        proxy,
        url ->
            new Tenant(url, "test")
                .s3Builder("test:tester", Tenant.KEY)
                .overrideConfiguration(c -> c.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build());
  }

  /// All clients work on a few names at a time, from the last ones on, so they meet each other and
  /// then the copy.
  private void act(Random random) {
    S3Client s3 = at(proxies.get().get(random.nextInt(2)));
    String bucket = BUCKETS.get(random.nextInt(2));
    String name = name(Math.floorMod(-1 - served.get() / 8 - random.nextInt(4), NAMES));
    String body = "new " + random.nextLong();
    try {
      switch (random.nextInt(10)) {
        case 0 -> change(s3, bucket, name, null, body);
        case 1 -> change(s3, bucket, name, null, null);
        case 2 -> change(s3, bucket, name, Condition.ABSENT, body);
        case 3 -> change(s3, bucket, name, Condition.is(etag(name)), body);
        case 4 -> list(s3, bucket, "");
        case 5 -> list(s3, bucket, name.substring(0, 3));
        default -> read(s3, bucket, name);
      }
      served.incrementAndGet();
      Waiting.pause(Duration.ofMillis(50));
    } catch (SdkClientException | S3Exception failed) {
      if (failed instanceof S3Exception refusal) {
        assertThat(refusal.statusCode()).as("%s", refusal).isIn(409, 503);
      }
      Waiting.pause(Duration.ofMillis(500));
    }
  }

  /// @param condition null for none
  /// @param body null to delete
  private void change(S3Client s3, String bucket, String name, Condition condition, String body) {
    String value = body == null ? null : etag(body);
    History.Change object = history.writeIf("client", bucket + "/" + name, condition, value);
    History.Change row = history.write("client", "row " + bucket + "/" + name, value);
    try {
      if (body == null) {
        s3.deleteObject(b -> b.bucket(bucket).key(name));
      } else {
        s3.putObject(
            b ->
                b.bucket(bucket)
                    .key(name)
                    .ifMatch(condition == null ? null : condition.value())
                    .ifNoneMatch(Condition.ABSENT.equals(condition) ? "*" : null),
            RequestBody.fromString(body));
      }
      object.done();
      row.done();
    } catch (S3Exception e) {
      if (e.statusCode() == 412 || e.statusCode() == 404) {
        object.refused();
        row.notDone();
        return;
      }
      if ("SlowDown".equals(e.awsErrorDetails().errorCode())) {
        object.notDone();
        row.notDone();
      }
      throw e;
    }
  }

  private void read(S3Client s3, String bucket, String name) {
    History.Read read = history.read("GET");
    try {
      read.saw(
          bucket + "/" + name,
          etag(s3.getObjectAsBytes(b -> b.bucket(bucket).key(name)).asUtf8String()));
    } catch (NoSuchKeyException missing) {
      read.saw(bucket + "/" + name, null);
    }
  }

  private void list(S3Client s3, String bucket, String prefix) {
    String rows = "row " + bucket + "/";
    history
        .read("listing")
        .saw(
            IntStream.range(0, NAMES)
                .mapToObj(LiveClients::name)
                .filter(name -> name.startsWith(prefix))
                .map(rows::concat)
                .toList(),
            s3
                .listObjectsV2Paginator(b -> b.bucket(bucket).prefix(prefix).maxKeys(60))
                .contents()
                .stream()
                .collect(Collectors.toMap(object -> rows + object.key(), S3Object::eTag)));
  }

  /// No request may fail.
  void readEverything() {
    S3Client s3 = at(proxies.get().getFirst());
    for (String bucket : BUCKETS) {
      list(s3, bucket, "");
      IntStream.range(0, NAMES).forEach(i -> read(s3, bucket, name(i)));
    }
  }

  @Override
  public void close() {
    stopped = true;
    threads.forEach(CompletableFuture::join);
    clients.values().forEach(S3Client::close);
  }
}
