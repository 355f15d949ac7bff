package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.common.model.Md5;
import org.martlet.e2e.Listings;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.InventoryConfiguration;
import software.amazon.awssdk.services.s3.model.InventoryFormat;
import software.amazon.awssdk.services.s3.model.InventoryFrequency;
import software.amazon.awssdk.services.s3.model.InventoryIncludedObjectVersions;
import software.amazon.awssdk.services.s3.model.InventoryOptionalField;
import software.amazon.awssdk.services.s3.model.InventoryS3BucketDestination;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Amazon's SDK for Java sets up inventories, and the cluster writes their reports.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("features")
@ExtendWith(SharedCluster.class)
class InventoryIT {
  private static final String CHECKSUM = "/manifest.checksum";

  private Tenant tenant;
  private S3Client s3;

  @BeforeAll
  void start(Tenant given) {
    tenant = given;
    s3 = tenant.s3();
    s3.createBucket(request -> request.bucket("reports"));
    denyOtherAddresses("reports");
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private static InventoryConfiguration inventory(
      String id, Consumer<InventoryS3BucketDestination.Builder> target) {
    return InventoryConfiguration.builder()
        .id(id)
        .isEnabled(true)
        .includedObjectVersions(InventoryIncludedObjectVersions.CURRENT)
        .schedule(when -> when.frequency(InventoryFrequency.DAILY))
        .optionalFields(InventoryOptionalField.SIZE, InventoryOptionalField.E_TAG)
        .destination(
            to ->
                to.s3BucketDestination(
                    bucket -> {
                      bucket.bucket("arn:aws:s3:::reports").format(InventoryFormat.CSV);
                      target.accept(bucket);
                    }))
        .build();
  }

  private static void put(S3Client by, String bucket, InventoryConfiguration inventory) {
    by.putBucketInventoryConfiguration(
        request -> request.bucket(bucket).id(inventory.id()).inventoryConfiguration(inventory));
  }

  /// The cluster writes reports itself, so they come from no address.
  private void denyOtherAddresses(String bucket) {
    String policy =
        """
        {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:*",
          "Resource": ["arn:aws:s3:::%s", "arn:aws:s3:::%1$s/*"],
          "Condition": {"NotIpAddress": {"aws:SourceIp": "127.0.0.0/8"}}}]}""";
    s3.putBucketPolicy(request -> request.bucket(bucket).policy(policy.formatted(bucket)));
  }

  private void store(String bucket, String key, String content) {
    s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString(content));
  }

  private byte[] read(String key) {
    return s3.getObjectAsBytes(request -> request.bucket("reports").key(key)).asByteArray();
  }

  private List<String> checksums(String prefix) {
    return s3.listObjectsV2(request -> request.bucket("reports").prefix(prefix)).contents().stream()
        .map(S3Object::key)
        .filter(key -> key.endsWith(CHECKSUM))
        .toList();
  }

  /// Sets up an inventory like this one. Its first report must have these lines.
  ///
  /// @param shown what to compare of a line
  private void awaitLines(
      String bucket,
      InventoryConfiguration inventory,
      String schema,
      UnaryOperator<String> shown,
      String... wanted) {
    String id = inventory.id() + "-copy";
    put(s3, bucket, inventory.toBuilder().id(id).build());
    assertThat(lines("lists/" + bucket + "/" + id + "/", schema))
        .map(shown)
        .containsExactly(wanted);
    s3.deleteBucketInventoryConfiguration(request -> request.bucket(bucket).id(id));
  }

  /// The lines of the only report below a prefix, once it is complete.
  private List<String> lines(String prefix, String schema) {
    List<String> checksums = new ArrayList<>();
    Listings.await(
        () -> {
          checksums.clear();
          checksums.addAll(checksums(prefix));
          return checksums.size();
        },
        1);
    String checksum = checksums.getFirst();
    assertThat(checksum).matches(prefix + "\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\dZ" + CHECKSUM);
    byte[] text = read(checksum.replace("checksum", "json"));
    assertThat(new String(read(checksum), StandardCharsets.UTF_8)).isEqualTo(Md5.hex(text));
    JsonNode manifest = new JsonMapper().readTree(text);
    assertThat(manifest.path("fileSchema").asString()).isEqualTo(schema);
    assertThat(manifest.path("destinationBucket").asString()).isEqualTo("arn:aws:s3:::reports");
    List<String> lines = new ArrayList<>();
    for (JsonNode file : manifest.path("files")) {
      byte[] packed = read(file.path("key").asString());
      assertThat(Md5.hex(packed)).isEqualTo(file.path("MD5checksum").asString());
      try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        lines.addAll(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return lines;
  }

  private static String md5(String content) {
    return Md5.hex(content.getBytes(StandardCharsets.UTF_8));
  }

  private static void mustFail(Runnable request, String code) {
    assertThatThrownBy(request::run)
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.awsErrorDetails().errorCode()).isEqualTo(code));
  }

  @Test
  void aReportListsTheObjectsOfABucketAlsoIfPoliciesDenyOtherAddresses() {
    s3.createBucket(request -> request.bucket("photos"));
    denyOtherAddresses("photos");
    store("photos", "red flower.jpg", "x");
    store("photos", "-b/ü", "yz");
    InventoryConfiguration all =
        inventory("all", to -> to.prefix("lists").accountId("AUTH_" + tenant.account()));
    put(s3, "photos", all);
    assertThat(
            s3.getBucketInventoryConfiguration(request -> request.bucket("photos").id("all"))
                .inventoryConfiguration())
        .isEqualTo(all);
    awaitLines(
        "photos",
        all,
        "Bucket, Key, Size, ETag",
        line -> line,
        "\"photos\",\"%2Db/%C3%BC\",\"2\",\"" + md5("yz") + '"',
        "\"photos\",\"red%20flower.jpg\",\"1\",\"" + md5("x") + '"');
    put(s3, "photos", inventory("b", to -> {}));
    assertThat(
            s3.listBucketInventoryConfigurations(request -> request.bucket("photos"))
                .inventoryConfigurationList())
        .containsExactly(all, inventory("b", to -> {}));
    s3.deleteBucketInventoryConfiguration(request -> request.bucket("photos").id("all"));
    mustFail(
        () -> s3.getBucketInventoryConfiguration(request -> request.bucket("photos").id("all")),
        "NoSuchConfiguration");
  }

  @Test
  void aReportCanHaveAllVersions() {
    s3.createBucket(request -> request.bucket("versions"));
    s3.putBucketVersioning(
        request ->
            request
                .bucket("versions")
                .versioningConfiguration(to -> to.status(BucketVersioningStatus.ENABLED)));
    store("versions", "a", "1");
    store("versions", "a", "2");
    s3.deleteObject(request -> request.bucket("versions").key("a"));
    awaitLines(
        "versions",
        inventory("v", to -> to.prefix("lists")).toBuilder()
            .includedObjectVersions(InventoryIncludedObjectVersions.ALL)
            .optionalFields(InventoryOptionalField.SIZE)
            .build(),
        "Bucket, Key, VersionId, IsLatest, IsDeleteMarker, Size",
        line -> line.replaceFirst("\"a\",\"[^\"]+\"", "a"),
        "\"versions\",a,\"true\",\"true\",\"\"",
        "\"versions\",a,\"false\",\"false\",\"1\"",
        "\"versions\",a,\"false\",\"false\",\"1\"");
  }

  @Test
  void aReportTellsHowObjectsAreLocked() {
    s3.createBucket(request -> request.bucket("locked").objectLockEnabledForBucket(true));
    denyOtherAddresses("locked");
    Instant until = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(1, ChronoUnit.DAYS);
    s3.putObject(
        request ->
            request
                .bucket("locked")
                .key("a")
                .objectLockMode(ObjectLockMode.GOVERNANCE)
                .objectLockRetainUntilDate(until),
        RequestBody.fromString("x"));
    awaitLines(
        "locked",
        inventory("l", to -> to.prefix("lists")).toBuilder()
            .optionalFields(
                InventoryOptionalField.OBJECT_LOCK_MODE,
                InventoryOptionalField.OBJECT_LOCK_RETAIN_UNTIL_DATE,
                InventoryOptionalField.OBJECT_LOCK_LEGAL_HOLD_STATUS)
            .build(),
        "Bucket, Key, ObjectLockRetainUntilDate, ObjectLockMode, ObjectLockLegalHoldStatus",
        line -> line,
        "\"locked\",\"a\",\""
            + until.toString().replace("Z", ".000Z")
            + "\",\"GOVERNANCE\",\"OFF\"");
  }

  @Test
  void onlyOwnersMayWriteReportsAndOnlyToTheirOwnBuckets(Tenant neighbour) {
    s3.createBucket(request -> request.bucket("private"));
    try (S3Client user = tenant.s3(tenant.guest(), Tenant.KEY);
        S3Client other = neighbour.s3()) {
      mustFail(() -> put(user, "private", inventory("a", to -> {})), "AccessDenied");
      other.createBucket(request -> request.bucket("theirs"));
      mustFail(() -> put(other, "theirs", inventory("a", to -> {})), "InvalidArgument");
    }
    mustFail(
        () -> put(s3, "private", inventory("a", to -> to.bucket("arn:aws:s3:::theirs"))),
        "InvalidArgument");
    mustFail(
        () -> put(s3, "private", inventory("a", to -> to.format(InventoryFormat.ORC))),
        "NotImplemented");
    s3.putBucketPolicy(
        request ->
            request
                .bucket("private")
                .policy(
                    "{\"Statement\": [{\"Effect\": \"Deny\", \"Principal\": \"*\", \"Action\":"
                        + " \"s3:ListBucket\", \"Resource\": \"arn:aws:s3:::private\"}]}"));
    mustFail(() -> put(s3, "private", inventory("a", to -> {})), "AccessDenied");
  }

  @Test
  void aReportKnowsEncryptedObjectsAndIsEncryptedItself() {
    s3.createBucket(request -> request.bucket("mixed"));
    store("mixed", "clear", "x");
    s3.putObject(
        request ->
            request
                .bucket("mixed")
                .key("kms")
                .serverSideEncryption("aws:kms")
                .bucketKeyEnabled(true),
        RequestBody.fromString("yz"));
    s3.putObject(
        request -> request.bucket("mixed").key("s3").serverSideEncryption("AES256"),
        RequestBody.fromString("abc"));
    assertThat(s3.listObjectsV2(request -> request.bucket("mixed")).contents().getLast().eTag())
        .isEqualTo('"' + md5("abc") + '"');
    assertThatThrownBy(
            () ->
                put(
                    s3,
                    "mixed",
                    inventory(
                        "a", to -> to.encryption(how -> how.ssekms(key -> key.keyId("unknown"))))))
        .hasMessageContaining("no KMS key");
    put(
        s3,
        "mixed",
        inventory("e", to -> to.encryption(how -> how.sses3(empty -> {}))).toBuilder()
            .optionalFieldsWithStrings("Size", "ETag", "EncryptionStatus", "BucketKeyStatus")
            .build());
    assertThat(lines("mixed/e/", "Bucket, Key, Size, ETag, EncryptionStatus, BucketKeyStatus"))
        .map(line -> line.replace("\"", ""))
        .containsExactly(
            "mixed,clear,1," + md5("x") + ",NOT-SSE,DISABLED",
            "mixed,kms,2," + md5("yz") + ",SSE-KMS,ENABLED",
            "mixed,s3,3," + md5("abc") + ",SSE-S3,DISABLED");
    assertThat(s3.listObjectsV2(request -> request.bucket("reports").prefix("mixed/")).contents())
        .map(
            file ->
                s3.headObject(request -> request.bucket("reports").key(file.key()))
                    .serverSideEncryptionAsString())
        .containsExactly("AES256", "AES256", "AES256");
  }
}
