package org.martlet.e2e.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.cli.imports.ImportCommands;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.cli.status.JobsCommand;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.FreePorts;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.e2e.migration.Operator;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.keymanager.KeyFile;
import org.martlet.proxyserver.jobs.ImportRequests;
import org.martlet.remote.RemoteAccess;
import org.martlet.storageservice.container.FewAtOnce;
import picocli.CommandLine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/// `martlet import run` from real stores. Clients of both sides judge the result.
@Tag("import")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ImportRunIT {
  static final String CONFIG =
      """
      [encryption]
      key = "file/default"
      [encryption.managers.file]
      type = "file"
      path = "test.keys"
      [[tempauth.user]]
      account = "test"
      user = "tester"
      key = "testing"
      groups = [".admin"]
      """;
  private static final List<String> NAMES =
      List.of("a b+c%20", "d-1", "d/1", "gr\u00fc\u00df/\ud83d\udc26");

  private Path root;
  private UpMachine cluster;
  private S3Client here;
  private RealMinio minio;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    root = directory;
    minio = new RealMinio(root.resolve("minio"));
    Path etc = Files.createDirectories(root.resolve("martlet/etc"));
    KeyFile.create(etc.resolve("test.keys"));
    Files.writeString(etc.resolve("proxy-server.toml"), CONFIG);
    cluster = UpMachine.up(etc.getParent());
    here = new Tenant(cluster.url(), "test").s3();
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable one : Stream.of(here, cluster, minio).filter(Objects::nonNull).toList()) {
      one.close();
    }
  }

  private String run(Object command, int exitCode, String line) {
    return new Operator(cluster).run(command, exitCode, line.split(" ")).replaceAll(" +", " ");
  }

  private String imports(String line) {
    return run(new ImportCommands(), 0, line);
  }

  /// Adds a remote with the bucket's name.
  ///
  /// @return the command that imports the bucket
  private String add(RealStore store, String bucket) throws IOException {
    RemoteAccess access = store.access();
    run(
        new RemoteCommand(),
        0,
        "add %s %s %s %s --secret-file %s"
            .formatted(
                bucket,
                access.url(),
                store instanceof RealS3 ? "--access-key" : "--swift-user",
                access.login(),
                Files.writeString(root.resolve("secret"), access.secret())));
    return "run " + bucket + " --yes --account test --bucket " + bucket;
  }

  private void verifyAndFinish(String remote) {
    imports("verify " + remote + " --bytes --report " + root.resolve("report"));
    imports("finish " + remote + " --verified");
  }

  private static void put(S3Client s3, String bucket, String name, String body) {
    s3.putObject(
        put ->
            put.bucket(bucket)
                .key(name)
                .contentType("text/x-test")
                .cacheControl("no-store")
                .metadata(Map.of("color", "red")),
        RequestBody.fromString(body));
  }

  private static void fill(S3Client s3, String bucket) {
    NAMES.forEach(name -> put(s3, bucket, name, name));
    put(s3, bucket, "empty", "");
    putInParts(s3, bucket, (5 << 20) + 7);
  }

  static void putInParts(S3Client s3, String bucket, int first) {
    String upload =
        s3.createMultipartUpload(
                begin -> begin.bucket(bucket).key("parts").contentType("text/x-parts"))
            .uploadId();
    List<CompletedPart> parts = new ArrayList<>();
    for (int size : List.of(first, 1000)) {
      int number = parts.size() + 1;
      byte[] bytes = new byte[size];
      new Random(size).nextBytes(bytes);
      String etag =
          s3.uploadPart(
                  part -> part.bucket(bucket).key("parts").uploadId(upload).partNumber(number),
                  RequestBody.fromBytes(bytes))
              .eTag();
      parts.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
    }
    s3.completeMultipartUpload(
        end ->
            end.bucket(bucket)
                .key("parts")
                .uploadId(upload)
                .multipartUpload(all -> all.parts(parts)));
  }

  private static List<Object> object(S3Client s3, String bucket, String name, String version) {
    var got = s3.getObjectAsBytes(get -> get.bucket(bucket).key(name).versionId(version));
    var head = got.response();
    return Arrays.asList(
        name,
        version,
        Arrays.hashCode(got.asByteArray()),
        head.eTag(),
        head.lastModified(),
        head.contentType(),
        head.cacheControl(),
        List.copyOf(head.metadata().values()),
        head.objectLockMode(),
        head.objectLockRetainUntilDate(),
        head.objectLockLegalHoldStatus());
  }

  private static List<List<Object>> objects(S3Client s3, String bucket) {
    return s3.listObjectsV2(list -> list.bucket(bucket)).contents().stream()
        .map(one -> object(s3, bucket, one.key(), null))
        .toList();
  }

  private static List<Object> history(S3Client s3, String bucket) {
    var listing = s3.listObjectVersions(list -> list.bucket(bucket));
    List<Object> all = new ArrayList<>();
    listing
        .versions()
        .forEach(
            one ->
                all.add(
                    List.of(
                        object(s3, bucket, one.key(), one.versionId()),
                        one.isLatest(),
                        s3.getObjectTagging(
                                get -> get.bucket(bucket).key(one.key()).versionId(one.versionId()))
                            .tagSet())));
    listing
        .deleteMarkers()
        .forEach(
            one ->
                all.add(
                    List.of(
                        one.key(),
                        one.versionId(),
                        one.isLatest(),
                        one.lastModified().getEpochSecond())));
    return all;
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "sealed"})
  void theHistoryOfMinioArrivesEqual(String bucket) throws IOException {
    try (S3Client old = minio.s3()) {
      old.createBucket(make -> make.bucket(bucket).objectLockEnabledForBucket(true));
      fill(old, bucket);
      old.deleteObject(delete -> delete.bucket(bucket).key("d-1"));
      old.deleteObject(delete -> delete.bucket(bucket).key("d/1"));
      old.putObject(
          put ->
              put.bucket(bucket)
                  .key("d/1")
                  .tagging("team=web")
                  .checksumAlgorithm("SHA256")
                  .objectLockMode("COMPLIANCE")
                  .objectLockLegalHoldStatus("ON")
                  .objectLockRetainUntilDate(
                      Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS)),
          RequestBody.fromString("locked"));
      here.createBucket(make -> make.bucket(bucket).objectLockEnabledForBucket(true));
      if (bucket.equals("sealed")) {
        var rule =
            ServerSideEncryptionRule.builder()
                .applyServerSideEncryptionByDefault(by -> by.sseAlgorithm("AES256"))
                .build();
        here.putBucketEncryption(
            put -> put.bucket(bucket).serverSideEncryptionConfiguration(all -> all.rules(rule)));
      }
      String run = add(minio, bucket);
      assertThat(imports(run)).contains("new here 9 objects");
      put(old, bucket, "empty", "no longer");
      old.putObjectLegalHold(
          put -> put.bucket(bucket).key("parts").legalHold(hold -> hold.status("ON")));
      long reads = minio.objectReads();
      assertThat(imports(run)).contains("new here 1 object,");
      assertThat(minio.objectReads() - reads).isOne();
      verifyAndFinish(bucket);
      assertThat(history(here, bucket)).hasSize(10).isEqualTo(history(old, bucket));
      assertThat(
              here.headObject(head -> head.bucket(bucket).key("parts"))
                  .serverSideEncryptionAsString())
          .isEqualTo(bucket.equals("sealed") ? "AES256" : null);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ceph", "garage", "seaweedfs"})
  void theObjectsOfOtherStoresArriveEqual(String bucket) throws IOException {
    try (RealS3 store =
            switch (bucket) {
              case "ceph" -> new RealCeph(root.resolve(bucket));
              case "garage" -> new RealGarage(root.resolve(bucket));
              default -> new RealSeaweedFs(root.resolve(bucket));
            };
        S3Client old = store.s3()) {
      old.createBucket(make -> make.bucket(bucket));
      fill(old, bucket);
      here.createBucket(make -> make.bucket(bucket));
      String run = add(store, bucket);
      imports(run);
      put(old, bucket, "d-1", "replaced");
      assertThat(run(new ImportCommands(), 1, "finish " + bucket))
          .contains("different: AUTH_test/" + bucket + "/d-1");
      assertThat(imports(run)).contains("new here 1 object,");
      verifyAndFinish(bucket);
      assertThat(objects(here, bucket))
          .hasSize(6)
          .containsExactlyInAnyOrderElementsOf(objects(old, bucket));
    }
  }

  @Test
  void aCancelInTheMiddleOfASlowBodyLeavesNoUpload() throws IOException {
    try (S3Client old = minio.s3()) {
      old.createBucket(make -> make.bucket("slow"));
      putInParts(old, "slow", 60 << 20);
      here.createBucket(make -> make.bucket("slow"));
      imports(add(minio, "slow") + " --no-wait --bytes-per-second 1MiB");
      Callable<Boolean> isIdle =
          () -> here.listMultipartUploads(list -> list.bucket("slow")).uploads().isEmpty();
      Waiting.await("the upload", () -> !isIdle.call());
      imports("cancel slow --yes");
      Waiting.await("its end", Duration.ofSeconds(40), isIdle);
      assertThat(etags(here, "slow")).isEmpty();
    }
  }

  private ImportStatus status(String remote) {
    return Json.MAPPER
        .readValue(imports("status " + remote + " --json"), ImportRequests.ImportState.class)
        .last()
        .orElseThrow();
  }

  private static List<String> etags(S3Client s3, String bucket) {
    return s3.listObjectsV2Paginator(list -> list.bucket(bucket)).contents().stream()
        .map(one -> one.key() + one.eTag())
        .toList();
  }

  @Test
  void twoProxiesShareABucketAndOutlastKillsOnBothSides() throws Exception {
    try (S3Client old = minio.s3()) {
      old.createBucket(make -> make.bucket("many"));
      FewAtOnce.each(
          IntStream.range(0, 1200).boxed().toList(),
          8,
          n -> put(old, "many", "n" + n, "body " + n));
      here.createBucket(make -> make.bucket("many"));
      try (MartletProcess second = cluster.startProxy(FreePorts.find(1).getFirst())) {
        imports(add(minio, "many") + " --no-wait --objects-per-second 4");
        Waiting.await(
            "both at work",
            () ->
                status("many").proxies() == 2
                    && cluster.client().list("many").stream()
                        .anyMatch(name -> name.compareTo("n81") > 0));
        second.kill();
      }
      minio.kill();
      try {
        Waiting.await("the outage", () -> status("many").waiting().startsWith("At the source"));
      } finally {
        minio.start();
      }
      String faster =
          "RATE import/many --objects-per-second 10000 --cluster "
              + cluster.home().resolve("etc/cluster.toml");
      assertThat(new CommandLine(new JobsCommand()).execute(faster.split(" "))).isZero();
      assertThat(imports("status many --wait")).contains("done 1,200 objects", "problems 0");
      assertThat(etags(here, "many")).isEqualTo(etags(old, "many"));
    }
  }
}
