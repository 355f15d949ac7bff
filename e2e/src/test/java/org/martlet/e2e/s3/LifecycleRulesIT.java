package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.control.machine.Home;
import org.martlet.e2e.FakeClock;
import org.martlet.e2e.Listings;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.UpMachine;
import software.amazon.awssdk.core.SdkGlobalTime;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.auth.scheme.S3AuthSchemeProvider;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.s3.model.TransitionStorageClass;

/// Amazon's SDK for Java sets rules, and the cluster removes what they take.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@org.junit.jupiter.api.Tag("features")
@ExtendWith(SharedCluster.class)
class LifecycleRulesIT {
  private Tenant tenant;
  private S3Client s3;

  @BeforeAll
  void start(Tenant given) {
    tenant = given;
    s3 = tenant.s3();
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private static LifecycleRule rule(String id, String prefix) {
    return LifecycleRule.builder()
        .id(id)
        .status(ExpirationStatus.ENABLED)
        .filter(filter -> filter.prefix(prefix))
        .expiration(expiration -> expiration.date(Instant.parse("2020-01-01T00:00:00Z")))
        .build();
  }

  private void put(String bucket, LifecycleRule... rules) {
    s3.putBucketLifecycleConfiguration(
        request -> request.bucket(bucket).lifecycleConfiguration(all -> all.rules(rules)));
  }

  private void store(String bucket, String key, String tags) {
    s3.putObject(
        request -> request.bucket(bucket).key(key).tagging(tags), RequestBody.fromString("x"));
  }

  private List<String> keys(String bucket) {
    return s3.listObjectsV2(request -> request.bucket(bucket)).contents().stream()
        .map(S3Object::key)
        .toList();
  }

  private void awaitKeys(String bucket, String... wanted) {
    Listings.await(() -> keys(bucket), List.of(wanted));
  }

  @Test
  void whatRulesTakeGoesAndNothingElse() {
    s3.createBucket(request -> request.bucket("rules"));
    for (String key : List.of("tmp/1", "tmp/2", "keep", "tagged")) {
      store("rules", key, key.equals("tagged") ? "a=1" : "");
    }
    LifecycleRule month =
        LifecycleRule.builder()
            .id("month")
            .status(ExpirationStatus.ENABLED)
            .filter(filter -> filter.prefix("keep"))
            .expiration(expiration -> expiration.days(30))
            .abortIncompleteMultipartUpload(abort -> abort.daysAfterInitiation(7))
            .build();
    LifecycleRule tagged =
        rule("tagged", "").toBuilder()
            .filter(filter -> filter.tag(Tag.builder().key("a").value("1").build()))
            .build();
    LifecycleRule moved =
        rule("moved", "").toBuilder()
            .expiration(after -> after.days(2))
            .transitions(to -> to.days(1).storageClass(TransitionStorageClass.GLACIER))
            .build();
    assertThatThrownBy(() -> put("rules", month, moved))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem ->
                assertThat(problem.awsErrorDetails().errorCode()).isEqualTo("NotImplemented"));
    put("rules", month, rule("tmp", "tmp/"), tagged);
    assertThat(s3.getBucketLifecycleConfiguration(request -> request.bucket("rules")).rules())
        .containsExactly(month, rule("tmp", "tmp/"), tagged);
    assertThat(s3.headObject(request -> request.bucket("rules").key("keep")).expiration())
        .contains("rule-id=\"month\"");
    awaitKeys("rules", "keep");
    s3.deleteBucketLifecycle(request -> request.bucket("rules"));
    assertThatThrownBy(() -> s3.getBucketLifecycleConfiguration(request -> request.bucket("rules")))
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.statusCode()).isEqualTo(404));
  }

  @Test
  void theSizeOfAnUploadInPartsIsThatOfItsContent() {
    s3.createBucket(request -> request.bucket("sizes"));
    store("sizes", "small", "");
    String upload =
        s3.createMultipartUpload(request -> request.bucket("sizes").key("large")).uploadId();
    String part =
        s3.uploadPart(
                request -> request.bucket("sizes").key("large").uploadId(upload).partNumber(1),
                RequestBody.fromBytes(new byte[100_000]))
            .eTag();
    s3.completeMultipartUpload(
        request ->
            request
                .bucket("sizes")
                .key("large")
                .uploadId(upload)
                .multipartUpload(all -> all.parts(each -> each.partNumber(1).eTag(part))));
    assertThat(keys("sizes")).containsExactly("large", "small");
    put("sizes", rule("r", "").toBuilder().filter(of -> of.objectSizeLessThan(50_000L)).build());
    awaitKeys("sizes", "large");
    put("sizes", rule("r", "").toBuilder().filter(of -> of.objectSizeGreaterThan(50_000L)).build());
    awaitKeys("sizes");
  }

  @Test
  void rulesAreRefusedWhereAnotherContainerKeepsVersions() throws Exception {
    s3.createBucket(request -> request.bucket("archived"));
    assertThat(tenant.client().post("/archived", "X-Versions-Location", "kept").statusCode())
        .isEqualTo(204);
    assertThatThrownBy(() -> put("archived", rule("r", "")))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem ->
                assertThat(problem.awsErrorDetails().errorCode()).isEqualTo("InvalidBucketState"));
  }

  @Test
  void versionsStayAndADeleteMarkerHidesThem() {
    s3.createBucket(request -> request.bucket("versions"));
    s3.putBucketVersioning(
        request ->
            request
                .bucket("versions")
                .versioningConfiguration(to -> to.status(BucketVersioningStatus.ENABLED)));
    store("versions", "tmp/1", "");
    store("versions", "tmp/1", "");
    store("versions", "keep", "");
    put("versions", rule("tmp", "tmp/"));
    awaitKeys("versions", "keep");
    Listings.await(
        () -> hidden().deleteMarkers().stream().map(DeleteMarkerEntry::isLatest).toList(),
        List.of(true));
    assertThat(hidden().versions())
        .hasSize(2)
        .allSatisfy(
            version ->
                assertThat(
                        s3.getObjectAsBytes(
                                request ->
                                    request
                                        .bucket("versions")
                                        .key("tmp/1")
                                        .versionId(version.versionId()))
                            .asUtf8String())
                    .isEqualTo("x"));
  }

  private ListObjectVersionsResponse hidden() {
    return s3.listObjectVersions(request -> request.bucket("versions").prefix("tmp/"));
  }

  private static String write(S3Client to, String bucket, String key) {
    return to.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString("x"))
        .versionId();
  }

  private static List<String> versions(S3Client from, String bucket, String prefix) {
    ListObjectVersionsResponse all =
        from.listObjectVersions(request -> request.bucket(bucket).prefix(prefix));
    return Stream.concat(
            all.versions().stream().map(ObjectVersion::versionId),
            all.deleteMarkers().stream().map(DeleteMarkerEntry::versionId))
        .toList();
  }

  private static LifecycleRule old(String id, String prefix, int newer) {
    return LifecycleRule.builder()
        .id(id)
        .status(ExpirationStatus.ENABLED)
        .filter(filter -> filter.prefix(prefix))
        .expiration(expiration -> expiration.expiredObjectDeleteMarker(true))
        .noncurrentVersionExpiration(
            versions ->
                versions.noncurrentDays(1).newerNoncurrentVersions(newer == 0 ? null : newer))
        .build();
  }

  /// A server of its own starts again with a clock that is three days ahead, and without its master
  /// key.
  @Test
  void oldVersionsGoThreeDaysLaterUnlessTheyAreLocked(@TempDir Path data) throws IOException {
    assumeTrue(FakeClock.isPossible(), "needs faketime");
    String kept;
    String current;
    String locked;
    try (UpMachine today = UpMachine.up(data);
        S3Client client = new Tenant(today.url(), "test").s3()) {
      client.createBucket(request -> request.bucket("old").objectLockEnabledForBucket(true));
      LifecycleRule[] rules = {old("two", "two/", 1), old("all", "all/", 0)};
      client.putBucketLifecycleConfiguration(
          request -> request.bucket("old").lifecycleConfiguration(all -> all.rules(rules)));
      assertThat(client.getBucketLifecycleConfiguration(request -> request.bucket("old")).rules())
          .containsExactly(rules);
      write(client, "old", "two/a");
      kept = write(client, "old", "two/a");
      current = write(client, "old", "two/a");
      write(client, "old", "all/gone");
      client.deleteObject(request -> request.bucket("old").key("all/gone"));
      locked = write(client, "old", "all/locked");
      client.putObjectRetention(
          request ->
              request
                  .bucket("old")
                  .key("all/locked")
                  .versionId(locked)
                  .retention(
                      lock ->
                          lock.mode(ObjectLockRetentionMode.COMPLIANCE)
                              .retainUntilDate(Instant.now().plus(Duration.ofDays(30)))));
      client.deleteObject(request -> request.bucket("old").key("all/locked"));
      abandonEncryptedUpload(client, "sealed");
    }
    Files.delete(data.resolve(Home.KEY_FILE));
    FakeClock.forgetLastRun(data);
    Map<String, String> later = new HashMap<>(FakeClock.environment("+3d"));
    later.put("MARTLET_REPLICATOR__LIFECYCLE__INTERVAL", "1 s");
    try (UpMachine then = UpMachine.up(data, later);
        S3Client client = clientAhead(then, Duration.ofDays(3))) {
      Listings.await(() -> versions(client, "old", "two/a"), List.of(current, kept));
      Listings.await(() -> versions(client, "old", "all/gone"), List.of());
      assertThat(versions(client, "old", "all/locked")).hasSize(2).contains(locked);
      Listings.await(
          () ->
              client.listMultipartUploads(request -> request.bucket("sealed")).uploads().stream()
                  .map(MultipartUpload::key)
                  .toList(),
          List.of());
    }
    assertThat(SdkGlobalTime.getGlobalTimeOffset()).isZero();
  }

  private static void abandonEncryptedUpload(S3Client client, String bucket) {
    LifecycleRule rule =
        LifecycleRule.builder()
            .id("abort")
            .status("Enabled")
            .filter(filter -> filter.prefix(""))
            .abortIncompleteMultipartUpload(abort -> abort.daysAfterInitiation(1))
            .build();
    client.createBucket(request -> request.bucket(bucket));
    client.putBucketLifecycleConfiguration(
        request -> request.bucket(bucket).lifecycleConfiguration(all -> all.rules(rule)));
    client.createMultipartUpload(
        request -> request.bucket(bucket).key("open").serverSideEncryption("AES256"));
  }

  /// If the SDK had to correct its clock, every later client of this JVM would begin with that one.
  private static S3Client clientAhead(UpMachine cluster, Duration by) {
    Clock ahead = Clock.offset(Clock.systemUTC(), by);
    return new Tenant(cluster.url(), "test")
        .s3Builder("test:tester", Tenant.KEY)
        .authSchemeProvider(
            call ->
                S3AuthSchemeProvider.defaultProvider().resolveAuthScheme(call).stream()
                    .map(
                        option ->
                            option.toBuilder()
                                .putSignerProperty(HttpSigner.SIGNING_CLOCK, ahead)
                                .build())
                    .toList())
        .build();
  }
}
