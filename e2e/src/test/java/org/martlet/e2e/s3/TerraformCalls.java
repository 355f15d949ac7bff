package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketAccelerateStatus;
import software.amazon.awssdk.services.s3.model.BucketCannedACL;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.CORSRule;
import software.amazon.awssdk.services.s3.model.DefaultRetention;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.Grant;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.LifecycleRuleFilter;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectOwnership;
import software.amazon.awssdk.services.s3.model.Payer;
import software.amazon.awssdk.services.s3.model.PublicAccessBlockConfiguration;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.s3.model.TransitionDefaultMinimumObjectSize;

/// Sends what Terraform's AWS provider sends for an `aws_s3_bucket` and the resources beside it, in
/// the same order, and accepts only the answers that the provider accepts.
final class TerraformCalls {
  private final S3Client s3;
  private final String bucket;
  private final boolean encrypts;

  /// What the provider must find in the bucket. What is not set is not there.
  private final Map<String, Object> wanted = new HashMap<>();

  /// @param bucket does not exist yet
  /// @param encrypts whether the cluster encrypts all objects
  TerraformCalls(S3Client s3, String bucket, boolean encrypts) {
    this.encrypts = encrypts;
    this.s3 = s3;
    this.bucket = bucket;
    wanted.put("grants", List.of("FULL_CONTROL"));
    wanted.put("payer", "BucketOwner");
    wanted.put("region", "us-east-1");
    if (encrypts) {
      wanted.put("encryption", ServerSideEncryption.AES256);
    }
  }

  private static Tag tag(String key, String value) {
    return Tag.builder().key(key).value(value).build();
  }

  private static void refused(String code, String message, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.awsErrorDetails().errorCode()).isEqualTo(code))
        .hasMessageContaining(message);
  }

  /// A refresh: reads all settings.
  private void refresh() {
    s3.headBucket(to -> to.bucket(bucket));
    Map<String, Object> found = new HashMap<>();
    add(
        found,
        "policy",
        "NoSuchBucketPolicy",
        () -> s3.getBucketPolicy(to -> to.bucket(bucket)).policy());
    add(
        found,
        "grants",
        "",
        () ->
            s3.getBucketAcl(to -> to.bucket(bucket)).grants().stream()
                .map(Grant::permissionAsString)
                .toList());
    add(
        found,
        "cors",
        "NoSuchCORSConfiguration",
        () -> s3.getBucketCors(to -> to.bucket(bucket)).corsRules());
    add(
        found,
        "website",
        "NoSuchWebsiteConfiguration",
        () -> s3.getBucketWebsite(to -> to.bucket(bucket)).indexDocument().suffix());
    add(
        found,
        "versioning",
        "",
        () -> s3.getBucketVersioning(to -> to.bucket(bucket)).statusAsString());
    add(
        found,
        "acceleration",
        "",
        () -> s3.getBucketAccelerateConfiguration(to -> to.bucket(bucket)).statusAsString());
    add(
        found,
        "payer",
        "",
        () -> s3.getBucketRequestPayment(to -> to.bucket(bucket)).payerAsString());
    add(found, "logging", "", () -> s3.getBucketLogging(to -> to.bucket(bucket)).loggingEnabled());
    addTheRest(found);
    assertThat(found).isEqualTo(wanted);
  }

  private void addTheRest(Map<String, Object> found) {
    add(
        found,
        "lifecycle",
        "NoSuchLifecycleConfiguration",
        () -> s3.getBucketLifecycleConfiguration(to -> to.bucket(bucket)).rules());
    add(
        found,
        "replication",
        "ReplicationConfigurationNotFoundError",
        () -> s3.getBucketReplication(to -> to.bucket(bucket)).replicationConfiguration());
    add(
        found,
        "encryption",
        "ServerSideEncryptionConfigurationNotFoundError",
        () ->
            s3.getBucketEncryption(to -> to.bucket(bucket))
                .serverSideEncryptionConfiguration()
                .rules()
                .getFirst()
                .applyServerSideEncryptionByDefault()
                .sseAlgorithm());
    add(
        found,
        "lock",
        "ObjectLockConfigurationNotFoundError",
        () -> s3.getObjectLockConfiguration(to -> to.bucket(bucket)).objectLockConfiguration());
    add(found, "region", "", () -> s3.headBucket(to -> to.bucket(bucket)).bucketRegion());
    add(found, "tags", "NoSuchTagSet", () -> s3.getBucketTagging(to -> to.bucket(bucket)).tagSet());
    add(
        found,
        "ownership",
        "OwnershipControlsNotFoundError",
        () ->
            s3.getBucketOwnershipControls(to -> to.bucket(bucket))
                .ownershipControls()
                .rules()
                .getFirst()
                .objectOwnership());
    add(
        found,
        "block",
        "NoSuchPublicAccessBlockConfiguration",
        () -> s3.getPublicAccessBlock(to -> to.bucket(bucket)).publicAccessBlockConfiguration());
  }

  /// @param missing the code of the answer for a setting that was never made; empty if that is no
  ///     error
  private static void add(
      Map<String, Object> found, String name, String missing, Supplier<Object> read) {
    try {
      found.put(name, read.get());
      found.values().remove(null);
    } catch (S3Exception problem) {
      assertThat(problem.awsErrorDetails().errorCode()).as(name).isEqualTo(missing);
    }
  }

  void createReadUpdateAndDeleteABucket() {
    assertThatThrownBy(() -> s3.headBucket(to -> to.bucket(bucket)))
        .isInstanceOf(NoSuchBucketException.class);
    List<Tag> tags = List.of(tag("team", "birds"), tag("stage", "test"));
    s3.createBucket(
        to ->
            to.bucket(bucket)
                .acl(BucketCannedACL.PRIVATE)
                .createBucketConfiguration(with -> with.tags(tags)));
    wanted.put("tags", tags);
    refresh();
    createWhoMayDoWhat();
    createTheOthers();
    refresh();
    askForWhatIsNotThere();
    refresh();
    update();
    refresh();
    deleteTheOthers();
    refresh();
    s3.deleteBucket(to -> to.bucket(bucket));
    assertThatThrownBy(() -> s3.headBucket(to -> to.bucket(bucket)))
        .isInstanceOf(NoSuchBucketException.class);
  }

  private void own(ObjectOwnership value) {
    s3.putBucketOwnershipControls(
        to ->
            to.bucket(bucket)
                .ownershipControls(with -> with.rules(rule -> rule.objectOwnership(value))));
    wanted.put("ownership", value);
  }

  private void block(boolean isOn) {
    PublicAccessBlockConfiguration block =
        PublicAccessBlockConfiguration.builder()
            .blockPublicAcls(isOn)
            .blockPublicPolicy(isOn)
            .ignorePublicAcls(isOn)
            .restrictPublicBuckets(isOn)
            .build();
    s3.putPublicAccessBlock(to -> to.bucket(bucket).publicAccessBlockConfiguration(block));
    wanted.put("block", block);
  }

  private void version(BucketVersioningStatus status) {
    s3.putBucketVersioning(
        to -> to.bucket(bucket).versioningConfiguration(with -> with.status(status)));
    wanted.put("versioning", status.toString());
  }

  /// The provider waits until it reads exactly what it has sent.
  private void expire(LifecycleRule... rules) {
    TransitionDefaultMinimumObjectSize least =
        TransitionDefaultMinimumObjectSize.ALL_STORAGE_CLASSES_128_K;
    s3.putBucketLifecycleConfiguration(
        to ->
            to.bucket(bucket)
                .transitionDefaultMinimumObjectSize(least)
                .lifecycleConfiguration(with -> with.rules(rules)));
    assertThat(
            s3.getBucketLifecycleConfiguration(to -> to.bucket(bucket))
                .transitionDefaultMinimumObjectSize())
        .isEqualTo(least);
    wanted.put("lifecycle", List.of(rules));
  }

  private static LifecycleRule.Builder rule(String id, LifecycleRuleFilter filter) {
    return LifecycleRule.builder().id(id).status(ExpirationStatus.ENABLED).filter(filter);
  }

  private void createWhoMayDoWhat() {
    own(ObjectOwnership.BUCKET_OWNER_PREFERRED);
    block(false);
    s3.putBucketAcl(to -> to.bucket(bucket).acl(BucketCannedACL.PUBLIC_READ));
    wanted.put("grants", List.of("FULL_CONTROL", "READ"));
    String policy =
        """
        {"Statement":[{"Action":"s3:GetObject","Effect":"Allow","Principal":"*",\
        "Resource":"arn:aws:s3:::%s/public/*"}],"Version":"2012-10-17"}\
        """
            .formatted(bucket);
    s3.putBucketPolicy(to -> to.bucket(bucket).policy(policy));
    wanted.put("policy", policy);
  }

  private void createTheOthers() {
    version(BucketVersioningStatus.ENABLED);
    expire(
        rule("all", LifecycleRuleFilter.builder().build())
            .abortIncompleteMultipartUpload(upload -> upload.daysAfterInitiation(7))
            .build(),
        rule("empty-prefix", LifecycleRuleFilter.builder().prefix("").build())
            .expiration(after -> after.expiredObjectDeleteMarker(false))
            .noncurrentVersionExpiration(old -> old.noncurrentDays(30).newerNoncurrentVersions(5))
            .build(),
        rule(
                "and",
                LifecycleRuleFilter.builder()
                    .and(
                        all ->
                            all.prefix("")
                                .objectSizeGreaterThan(0L)
                                .tags(tag("b", "2"), tag("a", "1")))
                    .build())
            .expiration(after -> after.days(90))
            .build());
    CORSRule cors =
        CORSRule.builder()
            .allowedMethods("GET", "PUT")
            .allowedOrigins("https://example.com")
            .maxAgeSeconds(0)
            .build();
    s3.putBucketCors(to -> to.bucket(bucket).corsConfiguration(with -> with.corsRules(cors)));
    wanted.put("cors", List.of(cors));
    s3.putBucketWebsite(
        to ->
            to.bucket(bucket)
                .websiteConfiguration(with -> with.indexDocument(page -> page.suffix("i.html"))));
    wanted.put("website", "i.html");
    assertThat(s3.getBucketLocation(to -> to.bucket(bucket)).locationConstraintAsString())
        .isNullOrEmpty();
    pay(Payer.BUCKET_OWNER);
  }

  static void encryptByDefault(S3Client s3, String bucket) {
    s3.putBucketEncryption(
        to ->
            to.bucket(bucket)
                .serverSideEncryptionConfiguration(
                    with ->
                        with.rules(
                            rule ->
                                rule.applyServerSideEncryptionByDefault(
                                    by -> by.sseAlgorithm(ServerSideEncryption.AES256)))));
  }

  private void pay(Payer payer) {
    s3.putBucketRequestPayment(
        to -> to.bucket(bucket).requestPaymentConfiguration(with -> with.payer(payer)));
  }

  /// The provider shows the message, and changes nothing.
  private void askForWhatIsNotThere() {
    refused("NotImplemented", "PutBucketRequestPayment", () -> pay(Payer.REQUESTER));
    if (encrypts) {
      encryptByDefault(s3, bucket);
    }
    refused(
        "MalformedXML",
        "Rule",
        () ->
            s3.putBucketReplication(
                to -> to.bucket(bucket).replicationConfiguration(with -> with.role("r"))));
    refused(
        "NotImplemented",
        "LoggingEnabled",
        () ->
            s3.putBucketLogging(
                to ->
                    to.bucket(bucket)
                        .bucketLoggingStatus(
                            with ->
                                with.loggingEnabled(
                                    log -> log.targetBucket(bucket).targetPrefix("log/")))));
    refused(
        "NotImplemented",
        "accelerate",
        () ->
            s3.putBucketAccelerateConfiguration(
                to ->
                    to.bucket(bucket)
                        .accelerateConfiguration(
                            with -> with.status(BucketAccelerateStatus.ENABLED))));
  }

  private void update() {
    s3.putBucketAcl(to -> to.bucket(bucket).acl(BucketCannedACL.PRIVATE));
    wanted.put("grants", List.of("FULL_CONTROL"));
    own(ObjectOwnership.BUCKET_OWNER_ENFORCED);
    block(true);
    version(BucketVersioningStatus.SUSPENDED);
    expire(
        rule("logs", LifecycleRuleFilter.builder().prefix("logs/").build())
            .expiration(after -> after.days(3))
            .build());
    List<Tag> tags = List.of(tag("team", "bees"));
    s3.putBucketTagging(to -> to.bucket(bucket).tagging(with -> with.tagSet(tags)));
    wanted.put("tags", tags);
  }

  /// Settings that cannot be removed get their first value again.
  private void deleteTheOthers() {
    s3.deleteBucketWebsite(to -> to.bucket(bucket));
    s3.deleteBucketCors(to -> to.bucket(bucket));
    s3.deleteBucketPolicy(to -> to.bucket(bucket));
    s3.deleteBucketLifecycle(to -> to.bucket(bucket));
    s3.deletePublicAccessBlock(to -> to.bucket(bucket));
    s3.deleteBucketOwnershipControls(to -> to.bucket(bucket));
    s3.deleteBucketTagging(to -> to.bucket(bucket));
    List.of("website", "cors", "policy", "lifecycle", "block", "ownership", "tags")
        .forEach(wanted::remove);
    version(BucketVersioningStatus.SUSPENDED);
    s3.deleteBucketEncryption(to -> to.bucket(bucket));
    s3.deleteBucketReplication(to -> to.bucket(bucket));
    s3.putBucketLogging(to -> to.bucket(bucket).bucketLoggingStatus(with -> {}));
    pay(Payer.BUCKET_OWNER);
  }

  private void lock(ObjectLockConfiguration lock) {
    s3.putObjectLockConfiguration(to -> to.bucket(bucket).objectLockConfiguration(lock));
    wanted.put("lock", lock);
  }

  /// With `force_destroy`, the provider also removes locked versions, if the mode lets it.
  void createAndDestroyALockedBucket() {
    s3.createBucket(
        to -> to.bucket(bucket).acl(BucketCannedACL.PRIVATE).objectLockEnabledForBucket(true));
    version(BucketVersioningStatus.ENABLED);
    ObjectLockConfiguration plain =
        ObjectLockConfiguration.builder().objectLockEnabled(ObjectLockEnabled.ENABLED).build();
    wanted.put("lock", plain);
    refresh();
    DefaultRetention retention =
        DefaultRetention.builder().mode(ObjectLockRetentionMode.GOVERNANCE).days(3).build();
    lock(plain.toBuilder().rule(rule -> rule.defaultRetention(retention)).build());
    refresh();
    String version =
        s3.putObject(to -> to.bucket(bucket).key("a"), RequestBody.fromString("a")).versionId();
    lock(plain);
    refused(
        "InvalidBucketState",
        "An Object Lock configuration is present on this bucket, so the versioning state cannot be"
            + " changed",
        () -> version(BucketVersioningStatus.SUSPENDED));
    refresh();
    refused("BucketNotEmpty", "", () -> s3.deleteBucket(to -> to.bucket(bucket)));
    ObjectIdentifier locked = ObjectIdentifier.builder().key("a").versionId(version).build();
    assertThat(
            s3.deleteObjects(
                    to ->
                        to.bucket(bucket)
                            .bypassGovernanceRetention(true)
                            .delete(these -> these.objects(locked)))
                .errors())
        .isEmpty();
    s3.deleteBucket(to -> to.bucket(bucket));
  }
}
