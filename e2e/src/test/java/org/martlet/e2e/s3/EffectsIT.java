package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode.COMPLIANCE;
import static software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode.GOVERNANCE;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockRetention;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Rights follow what a request does, not its method or its API.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class EffectsIT {
  private static final Instant LATER = Instant.now().plus(30, ChronoUnit.DAYS);
  private static final RequestBody TEXT = RequestBody.fromString("real");
  private static final byte[] NOTHING = new byte[0];
  private static final String[] EXPIRY = {"X-Delete-After", "1000"};

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Tenant tenant;
  private S3Client owner;
  private S3Client guest;
  private SwiftClient swiftOwner;
  private SwiftClient swiftGuest;
  private int buckets;
  private String bucket;
  private String object;

  @BeforeAll
  void start(Tenant tenant) {
    this.tenant = tenant;
    owner = tenant.s3();
    guest = tenant.s3(tenant.guest(), Tenant.KEY);
    swiftOwner = tenant.client();
    swiftGuest = SwiftClient.login(tenant.url(), tenant.guest(), Tenant.KEY);
  }

  @AfterAll
  void stop() {
    owner.close();
    guest.close();
    http.close();
  }

  @BeforeEach
  void name() {
    bucket = "effects-" + ++buckets;
    object = "/" + bucket + "/k";
  }

  /// Creates the bucket with versioning and two versions of `k`, and gives the id of the first.
  private String versioned(String... headers) throws IOException {
    swiftOwner.put(
        "/" + bucket,
        NOTHING,
        Stream.concat(Stream.of("X-Versions-Enabled", "true"), Stream.of(headers))
            .toArray(String[]::new));
    String first = put();
    put();
    return first;
  }

  private void lockable() {
    owner.createBucket(r -> r.bucket(bucket).objectLockEnabledForBucket(true));
  }

  private String put() {
    return owner
        .putObject(r -> r.bucket(bucket).key("k").metadata(Map.of("key", "wrapped")), TEXT)
        .versionId();
  }

  private void policy(String... statements) {
    String text = "{\"Statement\": [" + String.join(",", statements) + "]}";
    owner.putBucketPolicy(r -> r.bucket(bucket).policy(text));
  }

  private String allow(String... actions) {
    return statement("Allow", tenant.guest(), "", actions);
  }

  private String deny(String... actions) {
    return statement("Deny", "*", "", actions);
  }

  private String statement(String effect, String who, String condition, String... actions) {
    return """
        {"Effect": "%s", "Principal": {"AWS": "%s"}, "Action": [%s], %s
         "Resource": ["arn:aws:s3:::%s", "arn:aws:s3:::%5$s/*"]}"""
        .formatted(
            effect,
            who,
            Stream.of(actions).map(name -> "\"s3:" + name + "\"").collect(Collectors.joining(",")),
            condition.isEmpty() ? "" : "\"Condition\": {" + condition + "},",
            bucket);
  }

  private static void refused(int status, Runnable request) {
    assertThatThrownBy(request::run)
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.statusCode()).isEqualTo(status));
  }

  private static void denied(Runnable request) {
    refused(403, request);
  }

  private int anonymous(String method, String target, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(tenant.url() + target))
            .method(method, HttpRequest.BodyPublishers.noBody());
    for (int i = 0; i < headers.length; i += 2) {
      request.header(headers[i], headers[i + 1]);
    }
    return http.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  private String tempUrl(String method) {
    String path = tenant.path() + object;
    long end = LATER.getEpochSecond();
    Object signature =
        Hashing.hmacSha256("key".getBytes(UTF_8))
            .hashString(method + "\n" + end + "\n" + path, UTF_8);
    return path + "?temp_url_sig=" + signature + "&temp_url_expires=" + end;
  }

  private void retain(S3Client who, ObjectLockRetentionMode mode, boolean bypass) {
    ObjectLockRetention wanted =
        mode == null
            ? ObjectLockRetention.builder().build()
            : ObjectLockRetention.builder().mode(mode).retainUntilDate(LATER).build();
    who.putObjectRetention(
        r -> r.bucket(bucket).key("k").retention(wanted).bypassGovernanceRetention(bypass));
  }

  private HeadObjectResponse head(S3Client who) {
    return who.headObject(r -> r.bucket(bucket).key("k"));
  }

  @Test
  void anExpiryIsADeletion() throws Exception {
    String first = versioned("X-Container-Meta-Temp-URL-Key", "key");
    policy(allow("*"), deny("DeleteObject"));
    assertThat(swiftGuest.post(object, EXPIRY).statusCode()).isEqualTo(403);
    assertThat(swiftOwner.put(object, NOTHING, EXPIRY).statusCode()).isEqualTo(403);
    assertThat(anonymous("POST", tempUrl("POST"), EXPIRY)).isEqualTo(401);
    policy(allow("PutObject", "DeleteObject"));
    // It keeps the version. ExpiringVersionsIT has the clusters in which it does not.
    assertThat(swiftGuest.post(object, EXPIRY).statusCode()).isEqualTo(202);
    assertThat(swiftGuest.post(object, "X-Object-Manifest", bucket + "/seg/").statusCode())
        .isEqualTo(403);
    assertThat(swiftGuest.put(object + "?version-id=" + first, NOTHING).statusCode())
        .isEqualTo(403);
    assertThat(swiftGuest.post(object, "X-Object-Meta-A", "1").statusCode()).isEqualTo(202);
    assertThat(anonymous("POST", tempUrl("POST"), EXPIRY)).isEqualTo(202);
  }

  @Test
  void aPostChangesNoLockedVersion() throws Exception {
    lockable();
    put();
    owner.putObjectLegalHold(r -> r.bucket(bucket).key("k").legalHold(hold -> hold.status("ON")));
    assertThat(swiftOwner.post(object, "X-Object-Meta-Forged", "1").statusCode()).isEqualTo(403);
    assertThat(head(owner).metadata()).isEqualTo(Map.of("key", "wrapped"));
    owner.putObjectLegalHold(r -> r.bucket(bucket).key("k").legalHold(hold -> hold.status("OFF")));
    assertThat(swiftOwner.post(object, "X-Object-Meta-Free", "1").statusCode()).isEqualTo(202);
    retain(owner, GOVERNANCE, false);
    assertThat(swiftOwner.post(object, "Content-Type", "text/html").statusCode()).isEqualTo(403);
    assertThat(head(owner).metadata()).isEqualTo(Map.of("free", "1"));
  }

  @Test
  void aHeaderNeedsTheRightOfTheOperationWhoseWorkItDoes() {
    lockable();
    owner.putObject(
        r ->
            r.bucket(bucket)
                .key("k")
                .tagging("a=b")
                .objectLockLegalHoldStatus("ON")
                .objectLockMode("GOVERNANCE")
                .objectLockRetainUntilDate(LATER),
        TEXT);
    policy(allow("PutObject", "GetObject"));
    denied(() -> guest.putObject(r -> r.bucket(bucket).key("n").tagging("a=b"), TEXT));
    denied(
        () ->
            guest.putObject(r -> r.bucket(bucket).key("n").objectLockLegalHoldStatus("ON"), TEXT));
    denied(
        () ->
            guest.createMultipartUpload(
                r ->
                    r.bucket(bucket)
                        .key("n")
                        .objectLockMode("COMPLIANCE")
                        .objectLockRetainUntilDate(LATER)));
    assertThat(head(guest).objectLockMode()).isNull();
    assertThat(head(guest).objectLockLegalHoldStatus()).isNull();
    assertThat(guest.getObjectAsBytes(r -> r.bucket(bucket).key("k")).response().tagCount())
        .isNull();
    assertThat(head(owner).objectLockModeAsString()).isEqualTo("GOVERNANCE");

    policy(allow("*"), deny("GetObjectTagging"));
    denied(
        () ->
            guest.copyObject(
                r ->
                    r.sourceBucket(bucket)
                        .sourceKey("k")
                        .destinationBucket(bucket)
                        .destinationKey("n")));
    guest.copyObject(
        r ->
            r.sourceBucket(bucket)
                .sourceKey("k")
                .destinationBucket(bucket)
                .destinationKey("n")
                .taggingDirective("REPLACE"));

    String etag = head(owner).eTag();
    policy(allow("PutObject"));
    denied(() -> guest.putObject(r -> r.bucket(bucket).key("k").ifMatch(etag), TEXT));
  }

  private void putOnMatch(String key, String etag) {
    guest.putObject(r -> r.bucket(bucket).key(key).ifMatch(etag), TEXT);
  }

  private void completeOnMatch(String key, String etag) {
    String id = guest.createMultipartUpload(r -> r.bucket(bucket).key(key)).uploadId();
    String part =
        guest.uploadPart(r -> r.bucket(bucket).key(key).uploadId(id).partNumber(1), TEXT).eTag();
    guest.completeMultipartUpload(
        r ->
            r.bucket(bucket)
                .key(key)
                .uploadId(id)
                .ifMatch(etag)
                .multipartUpload(
                    all -> all.parts(CompletedPart.builder().partNumber(1).eTag(part).build())));
  }

  @Test
  void onlyAReaderOfAnObjectMayCompareItsEtag() throws IOException {
    owner.createBucket(r -> r.bucket(bucket).acl("public-read-write"));
    swiftOwner.post("/" + bucket, "X-Container-Read", ".r:*,.rlistings");
    String etag = owner.putObject(r -> r.bucket(bucket).key("k").acl("private"), TEXT).eTag();
    owner.putObject(r -> r.bucket(bucket).key("open"), TEXT);
    String link = "/" + bucket + "/link";
    swiftOwner.put(link, NOTHING, "X-Symlink-Target", bucket + "/k");
    byte[] manifest = ("[{\"path\": \"/" + bucket + "/open\"}]").getBytes(UTF_8);
    for (String guess : new String[] {"\"wrong\"", etag}) {
      denied(() -> putOnMatch("k", guess));
      denied(() -> putOnMatch("link", guess));
      denied(() -> completeOnMatch("k", guess));
      denied(() -> completeOnMatch("link", guess));
      denied(() -> guest.deleteObject(r -> r.bucket(bucket).key("k").ifMatch(guess)));
      denied(
          () ->
              guest.copyObject(
                  r ->
                      r.sourceBucket(bucket)
                          .sourceKey("open")
                          .destinationBucket(bucket)
                          .destinationKey("k")
                          .ifMatch(guess)));
      String large = object + "?multipart-manifest=put";
      assertThat(swiftGuest.put(object, NOTHING, "If-Match", guess).statusCode()).isEqualTo(403);
      assertThat(swiftGuest.put(large, manifest, "If-Match", guess).statusCode()).isEqualTo(403);
      assertThat(swiftGuest.delete(object, "If-None-Match", guess).statusCode()).isEqualTo(403);
    }
    refused(412, () -> putOnMatch("open", "\"wrong\""));
    putOnMatch("open", etag);
    completeOnMatch("open", etag);
    swiftOwner.put("/" + bucket + "/joined", NOTHING, "X-Object-Manifest", bucket + "/none");
    for (String large : new String[] {"open", "joined"}) {
      putOnMatch(large, guest.headObject(r -> r.bucket(bucket).key(large)).eTag());
    }
  }

  @Test
  void theAclAndTheTagsOfAnObjectGiveAndTakeTheRightToCompareItsEtag() {
    owner.createBucket(r -> r.bucket(bucket));
    String etag = owner.putObject(r -> r.bucket(bucket).key("k").acl("public-read"), TEXT).eTag();
    owner.putObject(r -> r.bucket(bucket).key("secret").acl("public-read").tagging("a=b"), TEXT);
    String tagged = "\"StringEquals\": {\"s3:ExistingObjectTag/a\": \"b\"}";
    policy(allow("PutObject"), statement("Deny", "*", tagged, "GetObject"));
    denied(() -> putOnMatch("secret", etag));
    denied(() -> putOnMatch("absent", etag));
    putOnMatch("k", etag);
    // The new object has no ACL.
    denied(() -> putOnMatch("k", etag));
  }

  @Test
  void aPolicyGivesAndTakesTheRightsToLocks() {
    lockable();
    String version = put();
    policy(allow("*"), deny("BypassGovernanceRetention"));
    retain(guest, GOVERNANCE, false);
    guest.putObjectLegalHold(r -> r.bucket(bucket).key("k").legalHold(hold -> hold.status("OFF")));
    denied(() -> retain(owner, null, true));
    denied(() -> retain(owner, COMPLIANCE, true));

    policy(allow("*"));
    denied(() -> retain(owner, COMPLIANCE, false));
    guest.deleteObject(
        r -> r.bucket(bucket).key("k").versionId(version).bypassGovernanceRetention(true));
    put();
    retain(guest, GOVERNANCE, false);
    retain(guest, COMPLIANCE, true);
    assertThat(head(owner).objectLockModeAsString()).isEqualTo("COMPLIANCE");
  }

  @Test
  void aBypassNeedsNoRightWhereNoLockIsInTheWay() throws Exception {
    String first = versioned();
    policy(allow("DeleteObjectVersion"));
    guest.deleteObject(
        r -> r.bucket(bucket).key("k").versionId(first).bypassGovernanceRetention(true));
    assertThat(owner.listObjectVersions(r -> r.bucket(bucket)).versions()).hasSize(1);
  }

  @Test
  void anAclGivesNoRightToVersionsTagsOrSettings() throws Exception {
    String first =
        versioned("X-Container-Read", tenant.guest(), "X-Container-Write", tenant.guest());
    String version = object + "?version-id=" + first;
    denied(() -> guest.getObjectAsBytes(r -> r.bucket(bucket).key("k").versionId(first)));
    denied(() -> guest.deleteObject(r -> r.bucket(bucket).key("k").versionId(first)));
    denied(() -> guest.getObjectTagging(r -> r.bucket(bucket).key("k")));
    denied(() -> guest.deleteObjectTagging(r -> r.bucket(bucket).key("k")));
    denied(() -> guest.getBucketVersioning(r -> r.bucket(bucket)));
    denied(() -> guest.getBucketLifecycleConfiguration(r -> r.bucket(bucket)));
    denied(() -> guest.getBucketAcl(r -> r.bucket(bucket)));
    assertThat(swiftGuest.get(version).statusCode()).isEqualTo(403);
    assertThat(swiftGuest.delete(version).statusCode()).isEqualTo(403);
    assertThat(
            swiftGuest
                .put("/" + bucket + "/n?version-id=" + first, NOTHING, "X-Copy-From", object)
                .statusCode())
        .isEqualTo(403);
    // What Swift gives its writers.
    assertThat(swiftGuest.put(version, NOTHING).statusCode()).isEqualTo(201);
    assertThat(swiftGuest.post(object, EXPIRY).statusCode()).isEqualTo(202);

    owner.putBucketAcl(r -> r.bucket(bucket).acl("public-read-write"));
    swiftOwner.post("/" + bucket, "X-Container-Read", ".r:*,.rlistings");
    assertThat(anonymous("GET", tenant.path() + object)).isEqualTo(200);
    assertThat(anonymous("POST", tenant.path() + object, EXPIRY)).isEqualTo(202);
    for (String method : new String[] {"GET", "HEAD", "PUT", "DELETE"}) {
      assertThat(anonymous(method, tenant.path() + version)).as(method).isEqualTo(401);
    }
  }

  @Test
  void theActionsForLocksHaveNoVersionId() {
    lockable();
    String id = put();
    Runnable hold =
        () ->
            guest.putObjectLegalHold(
                r -> r.bucket(bucket).key("k").versionId(id).legalHold(h -> h.status("ON")));
    Runnable look = () -> guest.getObjectLegalHold(r -> r.bucket(bucket).key("k").versionId(id));
    Runnable read = () -> guest.getObjectAsBytes(r -> r.bucket(bucket).key("k").versionId(id));

    String isNamed = "\"StringEquals\": {\"s3:VersionId\": \"" + id + "\"}";
    policy(statement("Allow", tenant.guest(), isNamed, "*"));
    read.run();
    denied(hold);
    denied(look);

    policy(statement("Allow", tenant.guest(), "\"Null\": {\"s3:VersionId\": \"true\"}", "*"));
    denied(read);
    hold.run();
    look.run();
  }

  @Test
  void conditionsSeeTheValuesThatTheOperationUses() throws Exception {
    String first = versioned();
    policy(
        statement(
            "Deny",
            "*",
            "\"StringEquals\": {\"s3:VersionId\": \"" + first + "\"}",
            "GetObjectVersion",
            "DeleteObjectVersion"),
        statement("Deny", "*", "\"NumericGreaterThan\": {\"s3:max-keys\": \"10\"}", "ListBucket"),
        statement(
            "Deny", "*", "\"StringEquals\": {\"s3:x-amz-acl\": \"public-read\"}", "PutBucketAcl"));
    denied(
        () ->
            owner.copyObject(
                r ->
                    r.sourceBucket(bucket)
                        .sourceKey("k")
                        .sourceVersionId(first)
                        .destinationBucket(bucket)
                        .destinationKey("n")));
    assertThat(
            owner
                .deleteObjects(
                    r ->
                        r.bucket(bucket)
                            .delete(all -> all.objects(one -> one.key("k").versionId(first))))
                .errors())
        .hasSize(1);
    for (String spelt : new String[] {first.toUpperCase(Locale.ROOT), "0" + first}) {
      assertThat(swiftOwner.get(object + "?version-id=" + spelt).statusCode()).isIn(400, 403);
    }
    assertThat(swiftOwner.get("/" + bucket + "?limit=%2B100").statusCode()).isEqualTo(403);
    assertThat(swiftOwner.get("/" + bucket + "?limit=10").statusCode()).isEqualTo(200);
    denied(() -> owner.listObjectsV2(r -> r.bucket(bucket)));
    assertThat(owner.listObjectsV2(r -> r.bucket(bucket).maxKeys(10)).contents()).hasSize(1);
    assertThat(swiftOwner.post("/" + bucket, "X-Container-Read", ".referrer:*").statusCode())
        .isEqualTo(403);
    assertThat(
            swiftOwner
                .post("/" + bucket, "X-Container-Read", ".r:*", "X-Container-Write", tenant.guest())
                .statusCode())
        .isEqualTo(403);
    String everybody = "uri=\"http://acs.amazonaws.com/groups/global/AllUsers\"";
    denied(() -> owner.putBucketAcl(r -> r.bucket(bucket).grantRead(everybody)));
    denied(() -> owner.putBucketAcl(r -> r.bucket(bucket).acl("").grantRead(everybody)));
  }

  @Test
  void aLargeObjectThatMustStayKeepsItsSegments() throws Exception {
    swiftOwner.createContainer(bucket);
    swiftOwner.createContainer(bucket + "-segments");
    String segment = "/" + bucket + "-segments/1";
    swiftOwner.put(segment, new byte[1]);
    swiftOwner.put(
        object + "?multipart-manifest=put", ("[{\"path\": \"" + segment + "\"}]").getBytes(UTF_8));
    policy(deny("DeleteObject"));
    assertThat(swiftOwner.delete(object + "?multipart-manifest=delete").body())
        .asString()
        .contains("403");
    assertThat(swiftOwner.get(object).body()).hasSize(1);
  }

  @Test
  void aLinkTellsNothingAboutWhatItsOwnerMayNotSee(Tenant other) throws Exception {
    other.client().createContainer("hidden");
    other.client().put("/hidden/there", NOTHING);
    swiftOwner.createContainer(bucket);
    for (String name : new String[] {"there", "missing"}) {
      swiftOwner.put(
          object,
          NOTHING,
          "X-Symlink-Target",
          "hidden/" + name,
          "X-Symlink-Target-Account",
          "AUTH_" + other.account());
      denied(() -> owner.deleteObjectTagging(r -> r.bucket(bucket).key("k")));
      denied(() -> owner.putObjectAcl(r -> r.bucket(bucket).key("k").acl("private")));
    }
  }

  @Test
  void aTempUrlIsJudgedAsItsAccount() throws Exception {
    versioned("X-Container-Meta-Temp-URL-Key", "key");
    assertThat(anonymous("GET", tempUrl("GET"))).isEqualTo(200);
    policy(statement("Deny", tenant.account(), "", "GetObject*"));
    assertThat(anonymous("GET", tempUrl("GET"))).isEqualTo(401);
  }

  @Test
  void changesOfAContainerHaveTheVerdictOfTheSameChangeOfABucket() throws Exception {
    String container = "/" + bucket;
    swiftOwner.createContainer(bucket);
    policy(deny("PutBucketTagging"));
    assertThat(swiftOwner.post(container, "X-Container-Meta-App-Version", "1").statusCode())
        .isEqualTo(403);
    swiftOwner.post(container, "X-Container-Read", "test:tester");
    policy(deny("PutLifecycleConfiguration", "GetBucketAcl"));
    assertThat(
            swiftOwner
                .post(container, "X-Container-Remove-Unreferenced-Segments", "true")
                .statusCode())
        .isEqualTo(403);
    assertThat(swiftOwner.get(container).headers().firstValue("X-Container-Read")).isEmpty();
    policy(allow("PutBucketTagging", "PutBucketVersioning", "DeleteBucket"));
    assertThat(swiftGuest.post(container, "X-Container-Meta-Color", "red").statusCode())
        .isEqualTo(204);
    for (String name :
        new String[] {
          "X-Container-Meta-Quota-Bytes",
          "X-Container-Meta-Temp-URL-Key",
          "X-Versions-Location",
          "X-Container-Write",
          "X-Remove-Container-Meta-Quota-Bytes"
        }) {
      assertThat(swiftGuest.post(container, name, "1").statusCode()).as(name).isEqualTo(403);
    }
    assertThat(swiftGuest.delete(container).statusCode()).isEqualTo(204);
  }

  @Test
  void aPolicyForEverybodyOpensAllThatItNamesButCopies() throws Exception {
    versioned();
    policy(statement("Allow", "*", "", "*"));
    assertThat(anonymous("GET", object + "?tagging")).isEqualTo(200);
    assertThat(anonymous("GET", "/" + bucket + "?uploads")).isEqualTo(200);
    assertThat(anonymous("GET", "/" + bucket + "?policy")).isEqualTo(403);
    assertThat(anonymous("PUT", object + "2", "x-amz-copy-source", object)).isEqualTo(403);
  }

  @Test
  void whoMayListAFolderLearnsWhatItLacks() {
    owner.createBucket(r -> r.bucket(bucket));
    policy(
        allow("GetObject"),
        statement(
            "Allow", tenant.guest(), "\"StringLike\": {\"s3:prefix\": \"home/*\"}", "ListBucket"));
    refused(404, () -> guest.headObject(r -> r.bucket(bucket).key("home/none")));
    denied(() -> guest.headObject(r -> r.bucket(bucket).key("else/none")));
  }
}
