package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Strings;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.declare.ApplyFileCommand;
import org.martlet.cli.move.StoragePolicyCommand;
import org.martlet.cli.where.WhereCommand;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.machine.Machine;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Storage classes, transitions and changes of the policy, by two proxies that encrypt: S3's
/// requests go to one, and Swift's to the other.
@Tag("features")
@Encrypted
@ExtendWith(SharedCluster.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StorageClassesIT {
  private static final String CODED = "STANDARD_IA";
  private static final String CLASS = "X-Object-Storage-Class";
  private static final String CHANGE = "X-Change-Storage-Policy";
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final byte[] body = new byte[700_001];
  private Machine second;
  private Tenant tenant;
  private S3Client s3;
  private SwiftClient swift;

  @BeforeAll
  void start(Tenant given, Machine other) {
    new Random(1).nextBytes(body);
    second = other;
    tenant = given;
    s3 = new Tenant(second.url(), tenant.account()).s3();
    swift = tenant.client();
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private void createReplicated(String bucket, boolean hasLock) {
    s3.createBucket(
        to ->
            to.bucket(bucket)
                .objectLockEnabledForBucket(hasLock)
                .createBucketConfiguration(in -> in.locationConstraint(":replicated")));
  }

  private void put(String bucket, String key, String storageClass) {
    s3.putObject(
        to -> to.bucket(bucket).key(key).storageClass(storageClass), RequestBody.fromBytes(body));
  }

  /// @return completes the upload
  private Runnable upload(String bucket, String key, String storageClass) {
    String id =
        s3.createMultipartUpload(to -> to.bucket(bucket).key(key).storageClass(storageClass))
            .uploadId();
    String etag =
        s3.uploadPart(
                to -> to.bucket(bucket).key(key).uploadId(id).partNumber(1),
                RequestBody.fromBytes(body))
            .eTag();
    assertThat(s3.listParts(of -> of.bucket(bucket).key(key).uploadId(id)).storageClassAsString())
        .isEqualTo(storageClass);
    assertThat(s3.listMultipartUploads(of -> of.bucket(bucket)).uploads())
        .map(MultipartUpload::storageClassAsString)
        .containsExactly(storageClass);
    CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
    return () ->
        s3.completeMultipartUpload(
            to -> to.bucket(bucket).key(key).uploadId(id).multipartUpload(of -> of.parts(part)));
  }

  private String header(String path, String name) throws IOException {
    return swift.head(path).headers().firstValue(name).orElse("");
  }

  /// By every way to see it.
  private void mustHave(String bucket, String key, String storageClass) throws IOException {
    String named = storageClass.equals("STANDARD") ? null : storageClass;
    var read = s3.getObjectAsBytes(of -> of.bucket(bucket).key(key));
    assertThat(read.asByteArray()).isEqualTo(body);
    assertThat(read.response().storageClassAsString()).as(key).isEqualTo(named);
    assertThat(header("/" + bucket + "/" + key, CLASS)).isEqualTo(Strings.nullToEmpty(named));
    assertThat(
            List.of(
                s3.listObjectsV2(of -> of.bucket(bucket).prefix(key))
                    .contents()
                    .getFirst()
                    .storageClassAsString(),
                s3.listObjectVersions(of -> of.bucket(bucket).prefix(key))
                    .versions()
                    .getFirst()
                    .storageClassAsString(),
                s3.getObjectAttributes(
                        of ->
                            of.bucket(bucket)
                                .key(key)
                                .objectAttributes(ObjectAttributes.STORAGE_CLASS))
                    .storageClassAsString()))
        .containsOnly(storageClass);
  }

  private static void mustFail(String code, Runnable request) {
    assertThatThrownBy(request::run)
        .isInstanceOfSatisfying(
            S3Exception.class, e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code));
  }

  private String run(Object command, String... arguments) {
    return second.attempt(command, arguments).output();
  }

  private boolean isCoded(String path) {
    String places = run(new WhereCommand(), "/AUTH_" + tenant.account() + path);
    assertThat(places).contains("primary");
    return places.contains("fragment");
  }

  @Test
  void bothApisChooseAndShowAClass() throws IOException {
    createReplicated("classes", false);
    put("classes", "s3", CODED);
    put("classes", "unused", "GLACIER");
    upload("classes", "parts", CODED).run();
    swift.put("/classes/swift", body, CLASS, CODED);
    swift.post("/classes/swift", "X-Object-Meta-A", "b");
    swift.copy("/classes/swift", "X-Rename-To", "classes/renamed");
    swift.copy("/classes/s3", "Destination", "classes/copy");
    swift.copy("/classes/copy", "Destination", "classes/named", CLASS, CODED);

    for (String key : List.of("s3", "parts", "renamed", "named")) {
      mustHave("classes", key, CODED);
    }
    mustHave("classes", "unused", "STANDARD");
    mustHave("classes", "copy", "STANDARD");
    assertThat(List.of("/classes/renamed", "/classes/copy"))
        .map(this::isCoded)
        .containsExactly(true, false);
    mustFail("InvalidStorageClass", () -> put("classes", "x", "GOLD"));
    assertThat(swift.put("/classes/x", new byte[0], CLASS, "GOLD").body())
        .asString()
        .contains("has STANDARD, REPLICATED, " + CODED);
  }

  @Test
  void aCopyOntoItselfChangesTheClassAndAnArchivedVersionKeepsIt() throws IOException {
    swift.createContainer("archive");
    swift.put("/tiers", new byte[0], "X-Versions-Location", "archive");
    put("tiers", "o", "REPLICATED");
    Consumer<String> copy =
        directive ->
            s3.copyObject(
                to ->
                    to.sourceBucket("tiers")
                        .sourceKey("o")
                        .destinationBucket("tiers")
                        .destinationKey("o")
                        .metadataDirective(directive)
                        .storageClass("STANDARD"));

    // What "rclone settier" sends, and s3cmd before it deletes the source of a move.
    copy.accept("COPY");
    mustHave("tiers", "o", "STANDARD");
    mustFail("InvalidRequest", () -> copy.accept("COPY"));

    swift.delete("/tiers/o");
    mustHave("tiers", "o", "REPLICATED");
  }

  @Test
  void anArchiveDropsAClassThatItCannotTake() throws IOException {
    String quota = "X-Account-Quota-Bytes-Policy-erasure";
    createReplicated("plain-archive", false);
    swift.put("/limited", new byte[0], "X-Versions-Location", "plain-archive");
    put("limited", "whole", CODED);
    upload("limited", "parts", CODED).run();
    SwiftClient operator =
        SwiftClient.login(tenant.url(), "admin:admin", "admin").at(swift.storageUrl());
    assertThat(operator.post("", quota, "900000000").statusCode()).isEqualTo(204);
    try {
      for (String key : List.of("whole", "parts")) {
        s3.putObject(to -> to.bucket("limited").key(key), RequestBody.empty());
        String version =
            s3.listObjectsV2(of -> of.bucket("plain-archive").prefix("005" + key))
                .contents()
                .getFirst()
                .key();
        mustHave("plain-archive", version, "STANDARD");
        swift.delete("/limited/" + key);
        mustHave("limited", key, "STANDARD");
      }
    } finally {
      operator.post("", quota, "");
    }
  }

  @Test
  void aBucketPolicyJudgesTheClassInBothApis() throws IOException {
    createReplicated("judged", false);
    put("judged", "before", CODED);
    String policy =
        """
        {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Resource": "arn:aws:s3:::judged/*",
        "Condition": {"StringEquals": {"s3:x-amz-storage-class": "STANDARD_IA"}}}]}""";
    s3.putBucketPolicy(to -> to.bucket("judged").policy(policy));

    mustFail("AccessDenied", () -> put("judged", "o", CODED));
    assertThat(
            List.of(
                swift.put("/judged/o", new byte[0], CLASS, CODED),
                swift.copy("/judged/before", "X-Rename-To", "judged/o"),
                swift.copy("/judged/before", "Destination", "judged/o")))
        .map(HttpResponse::statusCode)
        .containsExactly(403, 403, 201);
  }

  /// Two versions of `kept`, both locked, and `kept-parts`.
  private void fill(String bucket) {
    createReplicated(bucket, true);
    for (int version = 0; version < 2; version++) {
      s3.putObject(
          to ->
              to.bucket(bucket)
                  .key("kept")
                  .tagging("a=b")
                  .metadata(Map.of("c", "d"))
                  .objectLockLegalHoldStatus("ON")
                  .objectLockMode("COMPLIANCE")
                  .objectLockRetainUntilDate(Instant.now().plusSeconds(3600)),
          RequestBody.fromBytes(body));
    }
    upload(bucket, "kept-parts", "STANDARD").run();
  }

  /// All that clients see of those versions, but their class.
  private List<String> shown(String bucket) {
    List<String> shown = new ArrayList<>();
    for (ObjectVersion version :
        s3.listObjectVersions(of -> of.bucket(bucket).prefix("kept")).versions()) {
      var read =
          s3.getObjectAsBytes(
              of -> of.bucket(bucket).key(version.key()).versionId(version.versionId()));
      assertThat(read.asByteArray()).isEqualTo(body);
      shown.add(
          version.toBuilder().storageClass("").build()
              + " "
              + read.response().toBuilder().storageClass("").build());
    }
    return shown;
  }

  @Test
  void aBucketChangesItsPolicyAndBackWhileItServes() throws Exception {
    fill("moving");
    Runnable open = upload("moving", "open", "STANDARD");
    List<String> before = shown("moving");
    assertThat(before).hasSize(3).first().asString().contains("COMPLIANCE", "TagCount=1");

    for (String policy : List.of("erasure", "replicated")) {
      assertThat(swift.put("/moving", new byte[0], "X-Storage-Policy", policy).statusCode())
          .isEqualTo(409);
      assertThat(swift.post("/moving", CHANGE, policy).statusCode()).isEqualTo(204);
      Waiting.await(
          "the end of the change",
          PATIENCE,
          () -> {
            put("moving", "busy", "STANDARD");
            assertThat(shown("moving")).isEqualTo(before);
            return header("/moving", "X-Storage-Policy-Change").equals("done");
          });

      assertThat(shown("moving")).isEqualTo(before);
      assertThat(header("/moving", "X-Storage-Policy")).isEqualTo(policy);
      assertThat(swift.put("/moving", new byte[0], "X-Storage-Policy", policy).statusCode())
          .isEqualTo(202);
      assertThat(List.of("/moving/kept", "/moving/busy"))
          .map(this::isCoded)
          .containsOnly(policy.equals("erasure"));
    }
    open.run();
    mustHave("moving", "open", "STANDARD");
  }

  @Test
  @Tag("gate")
  void anOperatorChangesAPolicyAndWatchesTheJob() {
    createReplicated("operated", false);
    put("operated", "whole", "STANDARD");
    upload("operated", "open", "STANDARD");
    String bucket = "--account AUTH_" + tenant.account() + " --bucket operated";

    assertThat(operate(bucket + " --to nowhere")).contains("no storage policy 'nowhere'");
    assertThat(operate(bucket + "2 --to erasure")).contains("There is no bucket");
    assertThat(operate(bucket + " --to erasure --bytes-per-second 5")).contains("1 MiB");
    assertThat(operate(bucket)).contains("replicated", "nothing is left");

    assertThat(operate(bucket + " --to erasure --wait"))
        .containsPattern("state +done")
        .contains("at least 2 objects");
    assertThat(isCoded("/operated/whole")).isTrue();
    assertThat(operate("")).contains("/operated: done");
  }

  private String operate(String arguments) {
    return run(
        new StoragePolicyCommand(),
        ("--auth " + tenant.url() + "/auth/v1.0 " + arguments).split(" "));
  }

  @Test
  void onlyAnOwnersPostWithAKnownPolicyChangesIt() throws IOException {
    createReplicated("staying", false);
    swift.post("", "X-Account-Access-Control", "{\"read-write\":[\"" + tenant.guest() + "\"]}");
    SwiftClient guest = SwiftClient.login(tenant.url(), tenant.guest(), Tenant.KEY);

    assertThat(
            List.of(
                guest.post("/staying", "X-Storage-Policy", "erasure"),
                guest.post("/staying", CHANGE, "erasure"),
                swift.post("/staying", CHANGE, "gold"),
                swift.put("/staying", new byte[0], CHANGE, "erasure"),
                swift.post("/never-made", CHANGE, "erasure")))
        .map(HttpResponse::statusCode)
        .containsExactly(204, 403, 400, 400, 404);
    assertThat(header("/staying", "X-Storage-Policy")).isEqualTo("replicated");
    mustFail(
        "InvalidLocationConstraint",
        () ->
            s3.createBucket(
                to ->
                    to.bucket("never-made")
                        .createBucketConfiguration(in -> in.locationConstraint(":gold"))));
  }

  @Test
  @Tag("gate")
  void aTransitionChangesNothingButTheClass() throws Exception {
    fill("aging");
    swift.put("/aging/little", new byte[131_071]);
    List<String> before = shown("aging");
    LifecycleRule rule =
        LifecycleRule.builder()
            .id("cold")
            .status("Enabled")
            .filter(all -> {})
            .transitions(to -> to.date(Instant.parse("2020-01-01T00:00:00Z")).storageClass(CODED))
            .noncurrentVersionTransitions(
                to -> to.noncurrentDays(3).newerNoncurrentVersions(2).storageClass(CODED))
            .build();

    s3.putBucketLifecycleConfiguration(
        to ->
            to.bucket("aging")
                .transitionDefaultMinimumObjectSize("varies_by_storage_class")
                .lifecycleConfiguration(of -> of.rules(rule)));

    var stored = s3.getBucketLifecycleConfiguration(of -> of.bucket("aging"));
    assertThat(stored.rules()).containsExactly(rule);
    assertThat(stored.transitionDefaultMinimumObjectSizeAsString()).startsWith("varies");
    Waiting.await(
        "the transitions",
        PATIENCE,
        () ->
            s3.listObjectVersions(of -> of.bucket("aging")).versions().stream()
                .map(ObjectVersion::storageClassAsString)
                .toList()
                .equals(List.of(CODED, "STANDARD", CODED, "STANDARD")));
    assertThat(shown("aging")).isEqualTo(before);
    mustHave("aging", "kept-parts", CODED);
    assertThat(isCoded("/aging/kept")).isTrue();
  }

  @Test
  void applyChangesThePolicyAndSetsTransitionsOnce(@TempDir Path work) throws IOException {
    swift.createContainer("declared");
    String text =
        """
        [[bucket]]
        account = "%s"
        name = "declared"
        storage_policy = "replicated"
        [[bucket.lifecycle]]
        transition = [{ noncurrent_days = 0, storage_class = "STANDARD_IA" }, { days = 9, storage_class = "STANDARD_IA" }]
        """;
    Path file = Files.writeString(work.resolve("b.toml"), text.formatted(tenant.account()));
    String[] arguments = {file.toString(), "--auth", tenant.url() + "/auth/v1.0"};

    assertThat(run(new ApplyFileCommand(), arguments)).contains("2 changes made");
    assertThat(header("/declared", "X-Storage-Policy")).isEqualTo("replicated");
    assertThat(run(new ApplyFileCommand(), arguments)).contains("Nothing");
  }

  @Test
  void statusCountsFragmentsAndKnowsWhatFailuresCost() throws IOException {
    swift.createContainer("counted");
    assertThat(swift.put("/counted/o", body).statusCode()).isEqualTo(201);
    MartletProcess.Finished status = second.run("status --json");
    assertThat(status.exitCode()).isIn(0, 1);
    JsonNode json = JsonMapper.shared().readTree(status.output());
    assertThat(json.at("/erasure/1/fragment_bytes").asLong()).isGreaterThan(body.length);

    assertThat(json.at("/erasure/1/failures/0/bodies").asString()).isNotEmpty();
    assertThat(json.at("/capacity/policies/1/coded_bytes").asLong()).isPositive();
  }
}
