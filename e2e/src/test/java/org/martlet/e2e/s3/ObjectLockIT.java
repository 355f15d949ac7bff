package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.martlet.e2e.Listings;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetention;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Object lock, with Amazon's SDK for Java. What is locked stays, whatever clients of both APIs do.
///
/// One of the tests waits for the end of a retention, so others run meanwhile.
@Execution(ExecutionMode.CONCURRENT)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
@Tag("features")
class ObjectLockIT {
  private static final Instant LATE = Instant.now().plus(400, ChronoUnit.DAYS);

  private Tenant tenant;
  private S3Client s3;

  /// Something that a client tries; whether it is refused does not matter.
  private interface Attempt {
    void run() throws IOException;
  }

  @BeforeAll
  void start(Tenant tenant) {
    this.tenant = tenant;
    s3 = tenant.s3();
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private void lockedBucket(String name) {
    s3.createBucket(request -> request.bucket(name).objectLockEnabledForBucket(true));
  }

  private static void refused(int status, Runnable request) {
    assertThatThrownBy(request::run)
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.statusCode()).isEqualTo(status));
  }

  private void remove(String bucket, String key, String version, boolean bypass) {
    s3.deleteObject(
        request ->
            request.bucket(bucket).key(key).versionId(version).bypassGovernanceRetention(bypass));
  }

  private void retain(String bucket, String key, ObjectLockRetentionMode mode, Instant until) {
    s3.putObjectRetention(
        request ->
            request
                .bucket(bucket)
                .key(key)
                .retention(
                    ObjectLockRetention.builder().mode(mode).retainUntilDate(until).build()));
  }

  /// An object in two parts that nobody may remove for a year.
  private String upload(String bucket, String key, byte[][] parts) {
    String id =
        s3.createMultipartUpload(
                request ->
                    request
                        .bucket(bucket)
                        .key(key)
                        .objectLockMode(ObjectLockMode.COMPLIANCE)
                        .objectLockRetainUntilDate(LATE))
            .uploadId();
    List<CompletedPart> completed = new ArrayList<>();
    for (int i = 0; i < parts.length; i++) {
      int number = i + 1;
      String etag =
          s3.uploadPart(
                  request -> request.bucket(bucket).key(key).uploadId(id).partNumber(number),
                  RequestBody.fromBytes(parts[i]))
              .eTag();
      completed.add(CompletedPart.builder().partNumber(number).eTag(etag).build());
    }
    return s3.completeMultipartUpload(
            request ->
                request
                    .bucket(bucket)
                    .key(key)
                    .uploadId(id)
                    .multipartUpload(all -> all.parts(completed)))
        .versionId();
  }

  /// All that clients can do against an object.
  private Map<String, Attempt> attempts(String bucket, String key, String version) {
    String swift = "/" + bucket + "/" + key;
    Map<String, Attempt> all = new LinkedHashMap<>();
    all.put("DeleteObject", () -> remove(bucket, key, version, false));
    all.put("DeleteObject with bypass", () -> remove(bucket, key, version, true));
    all.put("a delete marker", () -> s3.deleteObject(r -> r.bucket(bucket).key(key)));
    ObjectIdentifier one = ObjectIdentifier.builder().key(key).versionId(version).build();
    all.put(
        "DeleteObjects", () -> s3.deleteObjects(r -> r.bucket(bucket).delete(d -> d.objects(one))));
    all.put("PutObject", () -> s3.putObject(r -> r.bucket(bucket).key(key), RequestBody.empty()));
    all.put(
        "a shorter retention",
        () ->
            retain(bucket, key, ObjectLockRetentionMode.COMPLIANCE, Instant.now().plusSeconds(60)));
    all.put("another mode", () -> retain(bucket, key, ObjectLockRetentionMode.GOVERNANCE, LATE));
    all.put(
        "no retention",
        () ->
            s3.putObjectRetention(
                r ->
                    r.bucket(bucket)
                        .key(key)
                        .versionId(version)
                        .bypassGovernanceRetention(true)
                        .retention(ObjectLockRetention.builder().build())));
    all.put("DeleteBucket", () -> s3.deleteBucket(r -> r.bucket(bucket)));
    all.put(
        "Suspended",
        () ->
            s3.putBucketVersioning(
                r ->
                    r.bucket(bucket)
                        .versioningConfiguration(v -> v.status(BucketVersioningStatus.SUSPENDED))));
    String named = swift + "?version-id=" + version;
    all.put("Swift's DELETE", () -> tenant.client().delete(swift));
    all.put("Swift's DELETE of a version", () -> tenant.client().delete(named));
    all.put("its segments", () -> tenant.client().delete(named + "&multipart-manifest=delete"));
    all.put("X-Delete-After", () -> tenant.client().post(swift, "X-Delete-After", "1"));
    all.put("Swift's PUT", () -> tenant.client().put(swift, new byte[0], "X-Delete-After", "1"));
    all.put("the container", () -> tenant.client().delete("/" + bucket));
    all.put("no versions", () -> tenant.client().post("/" + bucket, "X-Versions-Enabled", "false"));
    all.put(
        "a quota", () -> tenant.client().post("/" + bucket, "X-Container-Meta-Quota-Bytes", "1"));
    all.put("an earlier version", () -> tenant.client().put(named, new byte[0]));
    return all;
  }

  @Test
  @Tag("gate")
  void whateverClientsDoALockedVersionStays() throws IOException {
    lockedBucket("vault");
    byte[] first = new byte[5 << 20];
    new Random(1).nextBytes(first);
    String version = upload("vault", "a", new byte[][] {first, {1, 2, 3}});
    byte[] whole = Arrays.copyOf(first, first.length + 3);
    System.arraycopy(new byte[] {1, 2, 3}, 0, whole, first.length, 3);
    Map<String, Attempt> attempts = attempts("vault", "a", version);
    for (int seed = 1; seed <= 3; seed++) {
      List<String> names = new ArrayList<>(attempts.keySet());
      Collections.shuffle(names, new Random(seed));
      for (String name : names) {
        try {
          attempts.get(name).run();
        } catch (S3Exception refusal) {
          assertThat(refusal.statusCode()).as(name).isBetween(400, 499);
        }
        HeadObjectResponse head =
            s3.headObject(request -> request.bucket("vault").key("a").versionId(version));
        assertThat(head.objectLockMode()).as(name).isEqualTo(ObjectLockMode.COMPLIANCE);
        assertThat(head.objectLockRetainUntilDate()).as(name).isAfterOrEqualTo(LATE);
      }
    }
    assertThat(
            s3.getObjectAsBytes(request -> request.bucket("vault").key("a").versionId(version))
                .asByteArray())
        .isEqualTo(whole);
  }

  @Test
  void governanceYieldsToOwnersWhoSaySoAndAHoldToNobody() {
    lockedBucket("governed");
    PutObjectRequest put =
        PutObjectRequest.builder()
            .bucket("governed")
            .key("a")
            .objectLockMode(ObjectLockMode.GOVERNANCE)
            .objectLockRetainUntilDate(LATE)
            .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON)
            .build();
    String version = s3.putObject(put, RequestBody.fromString("one")).versionId();
    refused(403, () -> remove("governed", "a", version, true));
    s3.putObjectLegalHold(
        r -> r.bucket("governed").key("a").legalHold(h -> h.status(ObjectLockLegalHoldStatus.OFF)));
    assertThat(s3.getObjectLegalHold(r -> r.bucket("governed").key("a")).legalHold().status())
        .isEqualTo(ObjectLockLegalHoldStatus.OFF);
    refused(403, () -> remove("governed", "a", version, false));
    retain("governed", "a", ObjectLockRetentionMode.GOVERNANCE, LATE.plusSeconds(10));
    remove("governed", "a", version, true);
    refused(404, () -> s3.headObject(r -> r.bucket("governed").key("a").versionId(version)));
  }

  @Test
  void bothApisBeginWithTheRetentionOfTheBucketAndItEnds() throws IOException {
    s3.createBucket(request -> request.bucket("usual"));
    s3.putBucketVersioning(
        r ->
            r.bucket("usual")
                .versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED)));
    String before =
        s3.putObject(r -> r.bucket("usual").key("old"), RequestBody.fromString("old")).versionId();
    s3.putObjectLockConfiguration(
        r ->
            r.bucket("usual")
                .objectLockConfiguration(
                    lock ->
                        lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                            .rule(
                                rule ->
                                    rule.defaultRetention(
                                        DefaultRetention.builder()
                                            .mode(ObjectLockRetentionMode.GOVERNANCE)
                                            .days(3)
                                            .build()))));
    assertThat(
            s3.getObjectLockConfiguration(r -> r.bucket("usual"))
                .objectLockConfiguration()
                .rule()
                .defaultRetention()
                .days())
        .isEqualTo(3);
    HttpResponse<byte[]> put = tenant.client().put("/usual/a", new byte[] {1});
    String version = put.headers().firstValue("X-Object-Version-Id").orElseThrow();
    assertThat(tenant.client().delete("/usual/a?version-id=" + version).statusCode())
        .isEqualTo(403);
    refused(400, () -> retain("usual", "old", ObjectLockRetentionMode.GOVERNANCE, LATE));
    remove("usual", "old", before, false);

    // Late enough for the request to come before it.
    Instant soon = Instant.now().plusSeconds(15);
    PutObjectRequest brief =
        PutObjectRequest.builder()
            .bucket("usual")
            .key("brief")
            .objectLockMode(ObjectLockMode.COMPLIANCE)
            .objectLockRetainUntilDate(soon)
            .build();
    String short1 = s3.putObject(brief, RequestBody.fromString("brief")).versionId();
    Listings.await(() -> isRemoved("usual", "brief", short1), true);
    assertThat(Instant.now()).isAfter(soon);
  }

  private boolean isRemoved(String bucket, String key, String version) {
    try {
      remove(bucket, key, version, false);
      return true;
    } catch (S3Exception locked) {
      assertThat(locked.statusCode()).isEqualTo(403);
      return false;
    }
  }

  @Test
  void whatCannotBeLockedIsNotPromised() {
    s3.createBucket(request -> request.bucket("open"));
    PutObjectRequest put =
        PutObjectRequest.builder()
            .bucket("open")
            .key("a")
            .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON)
            .build();
    refused(400, () -> s3.putObject(put, RequestBody.fromString("one")));
    refused(404, () -> s3.getObjectLockConfiguration(request -> request.bucket("open")));
    s3.putObject(request -> request.bucket("open").key("b"), RequestBody.fromString("two"));
    refused(400, () -> s3.getObjectRetention(request -> request.bucket("open").key("b")));
    refused(400, () -> s3.getObjectLegalHold(request -> request.bucket("open").key("b")));
  }
}
