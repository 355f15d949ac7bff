package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.martlet.e2e.SegmentsIT.expect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The parts of multipart uploads leave the disks when nothing needs them, and not before. Only the
/// times of `[erasure]` are shortened; the scan never runs.
@Tag("features")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PartRemovalProbeIT {
  private static final Duration GRACE = Duration.ofSeconds(3);
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int LARGE = 5 << 20;
  private static final int SMALL = 700_000;

  /// Each part has this many files: its fragments with 2+1.
  private static final int FILES = 3;

  private Path root;
  private NodeCluster cluster;
  private S3Client s3;
  private SwiftClient swift;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    root = directory;
    cluster =
        NodeCluster.startCoded(
            root,
            3,
            Map.of(
                "MARTLET_CLUSTER__ERASURE__GRACE",
                GRACE.toSeconds() + " s",
                "MARTLET_CLUSTER__ERASURE__COMMIT_WINDOW",
                "15 s",
                "MARTLET_CLUSTER__ERASURE__KEEP_UNREFERENCED",
                "0 s",
                "MARTLET_CLUSTER__ERASURE__SWEEP_INTERVAL",
                "10 s",
                "MARTLET_REPLICATOR__EXPIRER__INTERVAL",
                "1 s"));
    s3 =
        new Tenant(cluster.url(), "test")
            .s3Builder("test:tester", "testing")
            .overrideConfiguration(c -> c.retryStrategy(r -> r.maxAttempts(1)))
            .build();
    swift = cluster.client();
    swift.createContainer("first");
    Waiting.await("the devices to vote", PATIENCE, this::votes);
  }

  private boolean votes() {
    try {
      s3.putObject(
          to -> to.bucket("first").key("" + UUID.randomUUID()).ifNoneMatch("*"),
          RequestBody.empty());
      return true;
    } catch (SdkException notYet) {
      return false;
    }
  }

  @AfterAll
  void stop() {
    s3.close();
    cluster.close();
  }

  private static byte[] bytes(String name, int size) {
    byte[] bytes = new byte[size];
    new Random(name.hashCode()).nextBytes(bytes);
    return bytes;
  }

  private final class Upload {
    private final String bucket;
    private final String key;
    private final String id;
    private final SortedMap<Integer, CompletedPart> parts = new TreeMap<>();

    Upload(String bucket, String key) {
      this.bucket = bucket;
      this.key = key;
      this.id = s3.createMultipartUpload(to -> to.bucket(bucket).key(key)).uploadId();
    }

    Upload with(int number, byte[] bytes) {
      String etag =
          s3.uploadPart(
                  to -> to.bucket(bucket).key(key).uploadId(id).partNumber(number),
                  RequestBody.fromBytes(bytes))
              .eTag();
      parts.put(number, CompletedPart.builder().partNumber(number).eTag(etag).build());
      return this;
    }

    /// @return the version
    String complete() {
      return s3.completeMultipartUpload(
              to ->
                  to.bucket(bucket)
                      .key(key)
                      .uploadId(id)
                      .multipartUpload(of -> of.parts(parts.values())))
          .versionId();
    }

    void abort() {
      s3.abortMultipartUpload(of -> of.bucket(bucket).key(key).uploadId(id));
    }
  }

  /// An object of one part, whose content follows from its first name.
  private String store(String bucket, String key) {
    return new Upload(bucket, key).with(1, bytes(key, SMALL)).complete();
  }

  private void mustRead(String path, String firstName) throws IOException {
    HttpResponse<byte[]> read = swift.get(path);
    expect(200, read);
    assertThat(Arrays.equals(read.body(), bytes(firstName, SMALL))).as(path).isTrue();
  }

  private long files() {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(file -> file.toString().matches(".*/blobs/../[0-9a-f]{16}")).count();
    } catch (IOException | UncheckedIOException oneWasRemoved) {
      return -1;
    }
  }

  /// Waits until the disks have just so many parts.
  private void awaitParts(int count) {
    Waiting.await(count + " parts on the disks", PATIENCE, () -> files() == (long) count * FILES);
  }

  /// Waits until every node has worked through all notes so far.
  private void awaitRemovers() {
    Instant later = Instant.now().plus(GRACE);
    for (String node : List.of("node1", "node2", "node3")) {
      String page = "http://" + cluster.metrics().get(node) + "/recon/martlet/replication";
      Waiting.await(
          "the remover of " + node + " to rest",
          PATIENCE,
          () ->
              JsonMapper.shared()
                  .readTree(swift.at(page).get("").body())
                  .path("services")
                  .valueStream()
                  .filter(service -> service.path("service").asString().equals("part-remover"))
                  .anyMatch(service -> restsSince(service, later)));
    }
  }

  private static boolean restsSince(JsonNode service, Instant time) {
    return !service.path("running").asBoolean()
        && service.path("left").asLong() + service.path("errors").asLong() == 0
        && service.path("last_pass").isString()
        && Instant.parse(service.path("last_pass").asString()).isAfter(time);
  }

  @Test
  void whateverEndsAnObjectFreesItsPartsAndNoOthers() throws IOException {
    for (String bucket : List.of("plain", "other", "versions", "legacy", "archive")) {
      s3.createBucket(to -> to.bucket(bucket));
    }
    s3.putBucketVersioning(
        to ->
            to.bucket("versions")
                .versioningConfiguration(c -> c.status(BucketVersioningStatus.ENABLED)));
    expect(204, swift.post("/legacy", "X-Versions-Location", "archive"));
    List.of("deleted", "overwritten", "expired", "renamed").forEach(key -> store("plain", key));
    new Upload("plain", "aborted").with(1, bytes("aborted", SMALL)).abort();
    Upload open = new Upload("plain", "open").with(1, bytes("open", SMALL));
    new Upload("plain", "twice")
        .with(1, bytes("once", SMALL))
        .with(1, bytes("twice", SMALL))
        .complete();
    String version = store("versions", "hidden");
    store("legacy", "archived");

    s3.deleteObject(of -> of.bucket("plain").key("deleted"));
    expect(201, swift.put("/plain/overwritten", new byte[1]));
    expect(202, swift.post("/plain/expired", "X-Delete-After", "2"));
    expect(201, swift.copy("/plain/renamed", "X-Rename-To", "other/renamed"));
    s3.deleteObject(of -> of.bucket("versions").key("hidden"));
    expect(201, swift.put("/legacy/archived", new byte[1]));
    awaitRemovers();
    awaitParts(5);

    open.complete();
    expect(204, swift.delete("/legacy/archived"));
    awaitRemovers();
    mustRead("/plain/open", "open");
    mustRead("/plain/twice", "twice");
    mustRead("/other/renamed", "renamed");
    mustRead("/legacy/archived", "archived");
    assertThat(
            s3.getObjectAsBytes(of -> of.bucket("versions").key("hidden").versionId(version))
                .asByteArray())
        .hasSize(SMALL);

    for (String path :
        List.of("/plain/open", "/plain/twice", "/other/renamed", "/legacy/archived")) {
      expect(204, swift.delete(path));
    }
    s3.deleteObject(of -> of.bucket("versions").key("hidden").versionId(version));
    awaitParts(0);
  }

  @Test
  void aDownloadKeepsThePartsOfItsDeletedObject() throws Exception {
    s3.createBucket(to -> to.bucket("slow"));
    Upload upload = new Upload("slow", "film");
    int count = 8;
    for (int number = 1; number <= count; number++) {
      upload.with(number, bytes("film" + number, LARGE));
    }
    upload.complete();
    store("slow", "witness");
    try (InputStream download = s3.getObject(of -> of.bucket("slow").key("film"))) {
      expect(204, swift.delete("/slow/film"));
      expect(204, swift.delete("/slow/witness"));
      // The witness was deleted later. Meanwhile the download gets on, but only within one part.
      ByteArrayOutputStream first = new ByteArrayOutputStream();
      Waiting.await(
          "the witness to go",
          PATIENCE,
          () -> {
            first.write(download.readNBytes(Math.min(1_000, LARGE - first.size())));
            return files() == (long) count * FILES;
          });
      Upload open = new Upload("slow", "open").with(1, bytes("open", LARGE));
      JsonNode used =
          JsonMapper.shared().readTree(martlet("status", "--json").output()).at("/capacity/used");
      assertThat(used.path("waiting_parts_bytes").asDouble())
          .as("%s", used)
          .isCloseTo(1.5 * count * LARGE, withinPercentage(10));
      assertThat(used.path("open_uploads_bytes").asDouble())
          .isCloseTo(1.5 * LARGE, withinPercentage(10));
      open.abort();
      assertThat(martlet("segments", "--parts", "--delete").output()).contains("stay for now");
      first.write(download.readNBytes(LARGE - first.size()));
      assertThat(Arrays.equals(first.toByteArray(), bytes("film1", LARGE))).isTrue();
      for (int number = 2; number <= count; number++) {
        assertThat(Arrays.equals(download.readNBytes(LARGE), bytes("film" + number, LARGE)))
            .isTrue();
      }
    }
    awaitParts(0);
  }

  /// Whatever a kill has cut off, every object that is listed afterwards can be read.
  @Test
  void killsOfTheProxyAndOfNodesCostNoObjectItsParts() throws Exception {
    s3.createBucket(to -> to.bucket("kills"));
    List<String> acknowledged = new CopyOnWriteArrayList<>();
    AtomicBoolean ends = new AtomicBoolean();
    AtomicInteger next = new AtomicInteger();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < 3; i++) {
          clients.execute(
              () -> {
                while (!ends.get()) {
                  storeAndRename("k" + next.incrementAndGet(), acknowledged);
                }
              });
        }
        for (String victim : List.of("node2", "proxy", "node3", "proxy")) {
          int before = acknowledged.size();
          Waiting.await("some work", PATIENCE, () -> acknowledged.size() >= before + 3);
          cluster.restartFrom(MartletProcess.home(), victim);
        }
      } finally {
        ends.set(true);
      }
    }
    // A remover waits an hour for a manifest that a killed proxy had entered and not yet sent,
    // unless its name gets a later record.
    for (int n = 1; n <= next.get(); n++) {
      for (String name : List.of("k" + n, "k" + n + "-b")) {
        if (!acknowledged.contains(name) && swift.head("/kills/" + name).statusCode() == 404) {
          expect(404, swift.delete("/kills/" + name));
        }
      }
    }
    awaitRemovers();
    List<String> listed = swift.list("kills");
    assertThat(listed).containsAll(acknowledged);
    for (String name : listed) {
      // A write that was cut off may have left only its row.
      if (acknowledged.contains(name) || swift.head("/kills/" + name).statusCode() != 404) {
        mustRead("/kills/" + name, name.split("-", -1)[0]);
      }
    }
    listed.forEach(name -> s3.deleteObject(of -> of.bucket("kills").key(name)));
    for (var open : s3.listMultipartUploads(of -> of.bucket("kills")).uploads()) {
      s3.abortMultipartUpload(of -> of.bucket("kills").key(open.key()).uploadId(open.uploadId()));
    }
    awaitRemovers();
    // What a kill has left without a note is left to the scan.
    Waiting.await(
        "the command to free the rest",
        PATIENCE,
        () -> martlet("segments", "--parts", "--delete").exitCode() == 0);
    awaitParts(0);
  }

  private MartletProcess.Finished martlet(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(MartletProcess.home().resolve("martlet").toString());
    command.addAll(List.of("--cluster", cluster.clusterFile().toString()));
    Map<String, String> grace = Map.of("MARTLET_CLUSTER__ERASURE__GRACE", GRACE.toSeconds() + " s");
    try (MartletProcess process = MartletProcess.start(grace, command)) {
      return new MartletProcess.Finished(process.exitCode(), process.output());
    }
  }

  private void storeAndRename(String key, List<String> acknowledged) {
    try {
      store("kills", key);
      if (swift.copy("/kills/" + key, "X-Rename-To", "kills/" + key + "-b").statusCode() == 201) {
        acknowledged.add(key + "-b");
      }
    } catch (IOException | SdkException cutOff) {
      Waiting.pause(Duration.ofMillis(200));
    }
  }
}
