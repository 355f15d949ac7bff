package org.martlet.e2e.sites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.remote.RemoteCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import org.martlet.e2e.migration.Operator;
import org.martlet.e2e.sources.RealGarage;
import org.martlet.e2e.sources.RealMinio;
import org.martlet.e2e.sources.RealS3;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ReplicationRule;

/// Replicates to a real MinIO, and to Garage, which has no versioning.
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ToS3IT {
  private final Closer closer = Closer.create();
  private Path work;
  private UpMachine cluster;
  private RealMinio minio;
  private S3Client here;
  private S3Client there;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    work = directory;
    cluster = UpMachine.up(work.resolve("data"), "--erasure", "2+1");
    closer.register(cluster::close);
    here = new Tenant(cluster.url(), "admin").s3("admin:admin", "admin");
    closer.register(here::close);
    minio = new RealMinio(Files.createDirectory(work.resolve("minio")));
    there = add("minio", minio);
  }

  @AfterAll
  void stop() throws IOException {
    closer.close();
  }

  private S3Client add(String name, RealS3 store) throws IOException {
    closer.register(store::close);
    new Operator(cluster)
        .run(
            new RemoteCommand(),
            0,
            "add",
            name,
            store.url(),
            "--access-key",
            RealS3.ACCESS_KEY,
            "--secret-file",
            Files.writeString(work.resolve("secret"), RealS3.SECRET).toString());
    S3Client client = store.s3();
    closer.register(client::close);
    return client;
  }

  private static void versioned(String bucket, boolean locks, S3Client... sides) {
    for (S3Client side : sides) {
      side.createBucket(r -> r.bucket(bucket).objectLockEnabledForBucket(locks));
      side.putBucketVersioning(
          r -> r.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
    }
  }

  private void replicate(String bucket, String remote) {
    var rule =
        ReplicationRule.builder()
            .status("Enabled")
            .priority(1)
            .filter(all -> {})
            .deleteMarkerReplication(on -> on.status("Enabled"))
            .existingObjectReplication(on -> on.status("Enabled"))
            .destination(to -> to.bucket("arn:martlet:replication::" + remote + ":" + bucket));
    here.putBucketReplication(
        r -> r.bucket(bucket).replicationConfiguration(all -> all.role("").rules(rule.build())));
  }

  private String put(String bucket, String name, String text) {
    return here.putObject(r -> r.bucket(bucket).key(name), RequestBody.fromString(text))
        .versionId();
  }

  private void awaitStatus(String bucket, String name, String status) {
    Waiting.await(
        name + " " + status,
        () ->
            status.equals(
                here.headObject(r -> r.bucket(bucket).key(name)).replicationStatusAsString()));
  }

  private static void awaitText(S3Client side, String bucket, String name, String text) {
    Waiting.await(
        name + " as " + text,
        () -> {
          try {
            return side.getObjectAsBytes(r -> r.bucket(bucket).key(name))
                .asUtf8String()
                .equals(text);
          } catch (NoSuchKeyException missing) {
            return text.equals("deleted");
          }
        });
  }

  @Test
  void historyArrivesAcrossAnOutageAndNothingIsRemoved() throws IOException {
    String name = "dir/ä +&?.txt";
    versioned("history", false, here, there);
    put("history", name, "one");
    put("history", "gone", "");
    replicate("history", "minio");
    awaitStatus("history", name, "COMPLETED");
    awaitStatus("history", "gone", "COMPLETED");

    minio.kill();
    put("history", name, "two");
    String last = put("history", name, "six");
    here.deleteObject(r -> r.bucket("history").key("gone"));
    awaitStatus("history", name, "PENDING");
    minio.start();
    awaitText(there, "history", name, "six");
    awaitText(there, "history", "gone", "deleted");
    here.deleteObject(r -> r.bucket("history").key(name).versionId(last));
    awaitText(there, "history", name, "two");

    var listed = there.listObjectVersions(r -> r.bucket("history"));
    assertThat(listed.versions().stream().map(version -> version.eTag()).distinct()).hasSize(4);
  }

  @Test
  void partsEncryptionTagsAndLocksArrive() {
    versioned("vault", true, here, there);
    replicate("vault", "minio");
    byte[] part = new byte[5 << 20];
    new Random(1).nextBytes(part);
    Instant until = Instant.now().plusSeconds(3600).truncatedTo(ChronoUnit.SECONDS);
    String upload =
        here.createMultipartUpload(
                r ->
                    r.bucket("vault")
                        .key("big")
                        .tagging("a=b%20c")
                        .objectLockMode("GOVERNANCE")
                        .objectLockRetainUntilDate(until))
            .uploadId();
    List<CompletedPart> parts =
        Stream.of(1, 2)
            .map(
                n ->
                    CompletedPart.builder()
                        .partNumber(n)
                        .eTag(
                            here.uploadPart(
                                    r ->
                                        r.bucket("vault").key("big").uploadId(upload).partNumber(n),
                                    RequestBody.fromBytes(part))
                                .eTag())
                        .build())
            .toList();
    String etag =
        here.completeMultipartUpload(
                r ->
                    r.bucket("vault")
                        .key("big")
                        .uploadId(upload)
                        .multipartUpload(all -> all.parts(parts)))
            .eTag();
    here.putObject(
        r ->
            r.bucket("vault")
                .key("sealed")
                .serverSideEncryption("AES256")
                .metadata(Map.of("colour", "red")),
        RequestBody.fromString("secret"));

    awaitText(there, "vault", "sealed", "secret");
    var sealed = there.headObject(r -> r.bucket("vault").key("sealed"));
    assertThat(sealed.serverSideEncryptionAsString()).isEqualTo("AES256");
    assertThat(sealed.metadata()).containsEntry("colour", "red");
    awaitStatus("vault", "big", "COMPLETED");
    assertThat(
            there.getObjectTagging(r -> r.bucket("vault").key("big")).tagSet().getFirst().value())
        .isEqualTo("b c");

    here.putObjectTagging(
        r ->
            r.bucket("vault")
                .key("big")
                .tagging(
                    all ->
                        all.tagSet(
                            List.of(
                                software.amazon.awssdk.services.s3.model.Tag.builder()
                                    .key("a")
                                    .value("d")
                                    .build()))));
    here.putObjectRetention(
        r ->
            r.bucket("vault")
                .key("big")
                .retention(kept -> kept.mode("GOVERNANCE").retainUntilDate(until.plusSeconds(60))));
    for (String hold : List.of("ON", "OFF")) {
      here.putObjectLegalHold(r -> r.bucket("vault").key("big").legalHold(set -> set.status(hold)));
      awaitStatus("vault", "big", "COMPLETED");
    }
    var big = there.headObject(r -> r.bucket("vault").key("big"));
    assertThat(big.eTag()).isEqualTo(etag);
    assertThat(big.objectLockRetainUntilDate()).isEqualTo(until.plusSeconds(60));
    assertThat(big.objectLockLegalHoldStatusAsString()).isEqualTo("ON");
    assertThat(
            there.getObjectTagging(r -> r.bucket("vault").key("big")).tagSet().getFirst().value())
        .isEqualTo("d");
  }

  @Test
  void manifestsAndLinksArriveAsTheirContentButOpenNoOtherBucket() throws IOException {
    versioned("swift", false, here, there);
    replicate("swift", "minio");
    SwiftClient swift = SwiftClient.login(cluster.url(), "admin:admin", "admin");
    for (String container : List.of("swift_segments", "private")) {
      swift.createContainer(container);
      swift.put("/" + container + "/s1", new byte[] {'a'});
      swift.put("/" + container + "/s2", new byte[] {'b'});
    }
    put("swift", "no//name", "in MinIO");
    swift.put("/swift/stolen", new byte[0], "X-Symlink-Target", "private/s1");
    swift.put("/swift/joined", new byte[0], "X-Object-Manifest", "private/s");
    swift.put(
        "/swift/listed?multipart-manifest=put",
        "[{\"path\":\"private/s1\"}]".getBytes(StandardCharsets.UTF_8));
    swift.put("/swift/dynamic", new byte[0], "X-Object-Manifest", "swift_segments/s");
    swift.put(
        "/swift/static?multipart-manifest=put",
        "[{\"path\":\"swift_segments/s2\"},{\"path\":\"swift_segments/s1\"}]"
            .getBytes(StandardCharsets.UTF_8));
    swift.put("/swift/link", new byte[0], "X-Symlink-Target", "swift/static");

    awaitText(there, "swift", "dynamic", "ab");
    awaitText(there, "swift", "static", "ba");
    awaitText(there, "swift", "link", "ba");
    List.of("no//name", "joined", "listed").forEach(name -> awaitStatus("swift", name, "FAILED"));
    assertThat(there.listObjectsV2(r -> r.bucket("swift")).contents()).hasSize(3);
  }

  @Test
  void foldersArriveAndNoNameIsTakenForAnother() {
    versioned("folders", false, here, there);
    List.of("/n", "f/", "f/file", "n")
        .forEach(name -> put("folders", name, name.replace("f/", "")));
    replicate("folders", "minio");

    List.of("f/", "f/file", "n").forEach(name -> awaitStatus("folders", name, "COMPLETED"));
    awaitStatus("folders", "/n", "FAILED");
    assertThat(there.listObjectVersions(r -> r.bucket("folders").prefix("n")).versions())
        .hasSize(1);
  }

  @Test
  void aDestinationThatDoesNotFitIsRefused() {
    versioned("unfit", true, here);
    assertThatThrownBy(() -> replicate("unfit", "minio")).hasMessageContaining("Status Code: 400");
    there.createBucket(r -> r.bucket("unfit"));
    assertThatThrownBy(() -> replicate("unfit", "minio"))
        .hasMessageContaining("must have versioning");
    there.putBucketVersioning(
        r -> r.bucket("unfit").versioningConfiguration(v -> v.status("Enabled")));
    assertThatThrownBy(() -> replicate("unfit", "minio"))
        .hasMessageContaining("must have Object Lock");
  }

  @Test
  void aStoreWithoutVersioningGetsTheCurrentObjects() throws IOException {
    S3Client garage = add("garage", new RealGarage(Files.createDirectory(work.resolve("garage"))));
    garage.createBucket(r -> r.bucket("flat"));
    versioned("flat", false, here);
    put("flat", "a", "one");
    put("flat", "a", "two");
    put("flat", "x".repeat(801), "too long");
    here.putObject(
        r -> r.bucket("flat").key("sealed").serverSideEncryption("AES256"),
        RequestBody.fromString("secret"));
    replicate("flat", "garage");
    List.of("x".repeat(801), "sealed").forEach(name -> awaitStatus("flat", name, "FAILED"));
    awaitText(garage, "flat", "sealed", "deleted");
    awaitText(garage, "flat", "a", "two");
    String marker = here.deleteObject(r -> r.bucket("flat").key("a")).versionId();
    awaitText(garage, "flat", "a", "deleted");
    here.deleteObject(r -> r.bucket("flat").key("a").versionId(marker));
    awaitText(garage, "flat", "a", "two");
  }
}
