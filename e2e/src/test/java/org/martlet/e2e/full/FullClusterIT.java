package org.martlet.e2e.full;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess.Finished;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Three machines with two disks each, 4+2 and encryption, while their disks fill up one after the
/// other. The client does not retry.
@Tag("repair")
class FullClusterIT {
  private static final byte[] LARGE = body(1_500_000);
  private static final byte[] SMALL = body(20_000);
  private static final byte[] PART = body(6_000_000);
  private static final byte[] IN_A_VOLUME = body(200_000);

  /// The percentages that stay free: too little for bodies, for keys, and for anything.
  private static final double FULL = 0.8;

  private static final double FLOODED = 0.3;
  private static final double EXHAUSTED = 0.04;

  @TempDir private Path root;
  private final List<Machine> machines = new ArrayList<>();
  private final List<SmallDisks> disks = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  private Machine first;
  private S3Client s3;
  private SwiftClient swift;
  private String version;
  private String openUpload;
  private final List<ObjectIdentifier> versions = new ArrayList<>();

  private static byte[] body(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  @Test
  void aFullClusterServesDeletesAndGrows() throws Exception {
    assumeTrue(Ext4Image.missing().isEmpty(), () -> Ext4Image.missing().orElse(""));
    makeCluster();
    oneFullDiskStopsNothing();
    allDisksAreFull();
    ownersMakeRoom();
    theClusterGrows();
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void aFullClusterGetsItsSpaceBackAndDrainsADisk() throws Exception {
    assumeTrue(Ext4Image.missing().isEmpty(), () -> Ext4Image.missing().orElse(""));
    makeCluster();
    storeWhatWillGo();
    deletionsGiveSpaceBack();
    aDiskIsDrainedBesideAFullOne();
    commandsNameTheLackOfSpace();
  }

  /// With two small disks and the shipped reserves.
  private Machine newMachine() throws IOException {
    int number = machines.size() + 1;
    disks.add(new SmallDisks(root.resolve("m" + number)));
    machines.add(
        new Machine(root.resolve("m" + number), "127.0.47." + number, 0)
            .add(disks.getLast().newDisk())
            .add(disks.getLast().newDisk())
            .set("MARTLET_OBJECT_SERVER__STORE__RESERVE_PERCENT", "1.0")
            .set("MARTLET_OBJECT_SERVER__STORE__RESERVE_HARD_PERCENT", "0.1")
            .set("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_PERCENT", "1.0")
            .set("MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_HARD_PERCENT", "0.1")
            .set("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "2 s")
            .set("MARTLET_OBJECT_SERVER__STORE__COMPACTION_INTERVAL", "2 s")
            .set("MARTLET_CLUSTER__ERASURE__GRACE", "3 s")
            .set("MARTLET_CLUSTER__ERASURE__COMMIT_WINDOW", "20 s"));
    return machines.getLast();
  }

  private void makeCluster() throws IOException {
    first = newMachine();
    first.init();
    newMachine().join(first);
    newMachine().join(first);
    first.must("cluster apply --yes --erasure 4+2 --default");
    s3 =
        new Tenant(first.url(), "")
            .s3Builder(Machine.ACCESS_KEY, Machine.SECRET)
            .overrideConfiguration(sdk -> sdk.retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build();
    swift = SwiftClient.login(first.url(), "main:admin", Machine.SECRET);
    swift.createContainer("photos");
    swift.createContainer("archive");
    swift.put("/history", new byte[0], "X-History-Location", "archive");
    assertThat(swift.put("/history/old", SMALL).statusCode()).isEqualTo(201);
    s3.createBucket(bucket -> bucket.bucket("locked").objectLockEnabledForBucket(true));
    version =
        s3.putObject(put -> put.bucket("locked").key("o"), RequestBody.fromBytes(SMALL))
            .versionId();
    store("before");
  }

  private void storeWhatWillGo() throws IOException {
    for (String bucket : List.of("ruled", "versions", "parts")) {
      swift.createContainer(bucket);
    }
    s3.putObject(put -> put.bucket("ruled").key("due"), RequestBody.fromBytes(PART));
    s3.putBucketVersioning(
        put -> put.bucket("versions").versioningConfiguration(to -> to.status("Enabled")));
    for (int n = 0; n < 40; n++) {
      String key = "small" + n / 2;
      String id =
          s3.putObject(put -> put.bucket("versions").key(key), RequestBody.fromBytes(IN_A_VOLUME))
              .versionId();
      versions.add(ObjectIdentifier.builder().key(key).versionId(id).build());
    }
    openUpload = s3.createMultipartUpload(begin -> begin.bucket("parts").key("open")).uploadId();
    uploadPart("open", openUpload);
    String id = s3.createMultipartUpload(begin -> begin.bucket("parts").key("whole")).uploadId();
    CompletedPart part = uploadPart("whole", id);
    s3.completeMultipartUpload(
        end -> end.bucket("parts").key("whole").uploadId(id).multipartUpload(of -> of.parts(part)));
  }

  private CompletedPart uploadPart(String key, String upload) {
    String etag =
        s3.uploadPart(
                part -> part.bucket("parts").key(key).uploadId(upload).partNumber(1),
                RequestBody.fromBytes(PART))
            .eTag();
    return CompletedPart.builder().partNumber(1).eTag(etag).build();
  }

  private void fillAll(double percent) throws IOException {
    for (SmallDisks ofMachine : disks) {
      ofMachine.fill(percent);
    }
  }

  private void put(String key, byte[] body) {
    s3.putObject(
        put -> put.bucket("photos").key(key).serverSideEncryption("AES256"),
        RequestBody.fromBytes(body));
  }

  private void store(String prefix) {
    for (int n = 0; n < 6; n++) {
      put(prefix + n, n % 2 == 0 ? SMALL : LARGE);
      keys.add(prefix + n);
    }
  }

  private void everythingIsThere() throws IOException {
    assertThat(swift.list("photos")).containsAll(keys);
    for (String key : keys) {
      assertThat(s3.getObjectAsBytes(get -> get.bucket("photos").key(key)).asByteArray())
          .isEqualTo(
              Character.getNumericValue(key.charAt(key.length() - 1)) % 2 == 0 ? SMALL : LARGE);
    }
  }

  private void awaitStatus(String text) {
    Waiting.until(Duration.ofSeconds(40), () -> first.run("status").output().contains(text));
    assertThat(first.run("status").output()).contains(text);
  }

  private void oneFullDiskStopsNothing() throws IOException {
    disks.getLast().fill(0, FULL);
    awaitStatus("accepts no more objects");
    store("beside");
    everythingIsThere();
  }

  private static void lacksSpace(ThrowingCallable upload) {
    assertThatThrownBy(upload)
        .isInstanceOfSatisfying(
            S3Exception.class,
            e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo("InsufficientStorage"));
  }

  private void allDisksAreFull() throws IOException {
    fillAll(FULL);
    awaitStatus("all uploads fail");
    lacksSpace(() -> put("small", SMALL));
    lacksSpace(() -> put("coded", LARGE));
    String id = s3.createMultipartUpload(begin -> begin.bucket("photos").key("parts")).uploadId();
    lacksSpace(
        () ->
            s3.uploadPart(
                part -> part.bucket("photos").key("parts").uploadId(id).partNumber(1),
                RequestBody.fromBytes(SMALL)));
    s3.abortMultipartUpload(abort -> abort.bucket("photos").key("parts").uploadId(id));
    assertThat(swift.put("/photos/swift", SMALL).statusCode()).isEqualTo(507);
    assertThat(swift.post("/photos", "X-Container-Meta-State", "full").statusCode()).isEqualTo(204);
    first.must("users create photos:ann --owner --s3-key");
    first.must("users remove photos:ann");
    swift = SwiftClient.login(first.url(), "main:admin", Machine.SECRET);
    everythingIsThere();
  }

  private void ownersMakeRoom() throws IOException {
    for (String hold : List.of("ON", "OFF")) {
      s3.putObjectLegalHold(put -> put.bucket("locked").key("o").legalHold(to -> to.status(hold)));
    }
    String marker = s3.deleteObject(delete -> delete.bucket("locked").key("o")).versionId();
    for (String id : List.of(marker, version)) {
      s3.deleteObject(delete -> delete.bucket("locked").key("o").versionId(id));
    }
    s3.deleteBucket(bucket -> bucket.bucket("locked"));
    assertThat(swift.delete("/history/old").statusCode()).isEqualTo(204);
    assertThat(swift.list("archive")).hasSize(2);
    ObjectIdentifier one = ObjectIdentifier.builder().key(keys.removeFirst()).build();
    assertThat(
            s3.deleteObjects(bulk -> bulk.bucket("photos").delete(all -> all.objects(one)))
                .errors())
        .isEmpty();
  }

  private void deletionsGiveSpaceBack() throws IOException {
    LifecycleRule rule =
        LifecycleRule.builder()
            .status("Enabled")
            .filter(all -> all.prefix(""))
            .expiration(end -> end.date(Instant.parse("2020-01-01T00:00:00Z")))
            .build();
    frees(
        "a lifecycle rule",
        FULL,
        () ->
            s3.putBucketLifecycleConfiguration(
                put -> put.bucket("ruled").lifecycleConfiguration(all -> all.rules(rule))));
    frees(
        "an abort",
        FLOODED,
        () -> s3.abortMultipartUpload(end -> end.bucket("parts").key("open").uploadId(openUpload)));
    frees(
        "the deletion of a multipart object",
        FLOODED,
        () -> s3.deleteObject(delete -> delete.bucket("parts").key("whole")));
    frees(
        "compaction after a bulk deletion of versions",
        FLOODED,
        () ->
            assertThat(
                    s3.deleteObjects(
                            bulk -> bulk.bucket("versions").delete(all -> all.objects(versions)))
                        .errors())
                .isEmpty());
    for (String bucket : List.of("ruled", "versions", "parts")) {
      assertThat(swift.list(bucket)).isEmpty();
    }
  }

  /// Fills all disks, and expects a deletion to free more than the size of a part.
  private void frees(String what, double percent, Runnable deletion) throws IOException {
    fillAll(percent);
    // Devices measure their free space once a second.
    Waiting.pause(Duration.ofMillis(1100));
    long before = free();
    deletion.run();
    Waiting.await("space from " + what, () -> free() > before + PART.length * 5L / 4);
  }

  private long free() {
    return disks.stream().mapToLong(SmallDisks::free).sum();
  }

  /// The foreign files stay, and one disk lacks what was written beside it.
  private void theClusterGrows() throws IOException {
    first.must("disk add " + disks.getFirst().newDisk());
    newMachine().join(first);
    first.must("cluster apply --yes --timeout 240");
    everythingIsThere();
  }

  private void aDiskIsDrainedBesideAFullOne() throws IOException {
    for (SmallDisks ofMachine : disks) {
      ofMachine.clear();
    }
    newMachine().join(first);
    first.must("cluster apply --yes --timeout 240");
    Waiting.await("room", () -> !first.run("status").output().contains("accepts no more objects"));
    for (String prefix : List.of("a", "b", "c", "d", "e", "f")) {
      store(prefix);
    }
    disks.getLast().fill(0, FULL);
    first.must("cluster remove 127.0.47.4 --disk d2");
    first.must("cluster apply --yes --timeout 180");
    everythingIsThere();
  }

  private void commandsNameTheLackOfSpace() throws IOException {
    fillAll(EXHAUSTED);
    awaitStatus("at most deletes");
    for (String command :
        List.of(
            "users create photos:bob --owner",
            "keys create main:admin",
            "cluster remove 127.0.47.1 --disk d2")) {
      Finished refused = first.run(command);
      assertThat(refused.exitCode()).as(command).isNotZero();
      assertThat(refused.output()).as(command).contains("full").doesNotContain("--dead");
    }
    everythingIsThere();
  }

  @AfterEach
  void end() {
    machines.forEach(Machine::close);
    disks.forEach(SmallDisks::close);
    if (s3 != null) {
      s3.close();
    }
  }
}
