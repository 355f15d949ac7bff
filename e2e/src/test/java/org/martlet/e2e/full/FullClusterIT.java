package org.martlet.e2e.full;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Three machines with two disks each, 4+2 and encryption, while their disks fill up one after the
/// other. The client does not retry.
@Tag("repair")
class FullClusterIT {
  private static final byte[] LARGE = body(1_500_000);
  private static final byte[] SMALL = body(20_000);
  private static final double FULL = 0.8;

  @TempDir private Path root;
  private final List<SmallMachine> machines = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  private SmallMachine first;
  private S3Client s3;
  private SwiftClient swift;
  private String version;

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

  private SmallMachine newMachine() {
    int number = machines.size() + 1;
    machines.add(new SmallMachine(root.resolve("m" + number), "127.0.47." + number));
    return machines.getLast();
  }

  private void makeCluster() throws IOException {
    first = newMachine();
    first.setUp("cluster init --accept-plain");
    newMachine().join(first);
    newMachine().join(first);
    first.must("cluster apply --yes --erasure 4+2 --default");
    s3 =
        new Tenant(first.url(), "")
            .s3Builder(SmallMachine.ACCESS_KEY, SmallMachine.SECRET_KEY)
            .overrideConfiguration(sdk -> sdk.retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build();
    swift = SwiftClient.login(first.url(), "main:admin", SmallMachine.SECRET_KEY);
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
    machines.getLast().fill(0, FULL);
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
    for (SmallMachine machine : machines) {
      machine.fill(0, FULL);
      machine.fill(1, FULL);
    }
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
    swift = SwiftClient.login(first.url(), "main:admin", SmallMachine.SECRET_KEY);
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

  /// The foreign files stay, and one disk lacks what was written beside it.
  private void theClusterGrows() throws IOException {
    first.must("disk add " + first.newDisk());
    newMachine().join(first);
    first.must("cluster apply --yes --timeout 240");
    everythingIsThere();
  }

  @AfterEach
  void end() {
    machines.forEach(SmallMachine::close);
    if (s3 != null) {
      s3.close();
    }
  }
}
