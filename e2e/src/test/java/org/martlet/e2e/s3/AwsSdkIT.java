package org.martlet.e2e.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.BucketCannedACL;
import software.amazon.awssdk.services.s3.model.GetBucketAclResponse;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.Grant;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.Tag;
import software.amazon.awssdk.services.s3.model.Tagging;
import software.amazon.awssdk.services.s3.model.TaggingDirective;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/// Amazon's SDK for Java with its default settings. Over plain HTTP it sends bodies in the most
/// demanding form: signed chunks with a signed trailer.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class AwsSdkIT {
  private Tenant tenant;
  private S3Client s3;

  @BeforeAll
  void start(Tenant tenant) {
    this.tenant = tenant;
    s3 = tenant.s3();
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private static byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private void put(String bucket, String key, byte[] content) {
    s3.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromBytes(content));
  }

  private ResponseBytes<GetObjectResponse> get(String bucket, String key) {
    return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key));
  }

  @Test
  void bucketsComeAndGo() {
    s3.createBucket(request -> request.bucket("come"));
    assertThat(s3.listBuckets().buckets().stream().map(Bucket::name)).contains("come");
    put("come", "a", bytes(1));
    assertThatThrownBy(() -> s3.deleteBucket(request -> request.bucket("come")))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem ->
                assertThat(problem.awsErrorDetails().errorCode()).isEqualTo("BucketNotEmpty"));
    s3.deleteObject(request -> request.bucket("come").key("a"));
    s3.deleteObject(request -> request.bucket("come").key("a"));
    s3.deleteBucket(request -> request.bucket("come"));
    assertThatThrownBy(() -> s3.headBucket(request -> request.bucket("come")))
        .isInstanceOf(NoSuchBucketException.class);
    assertThatThrownBy(() -> put("come", "a", bytes(1))).isInstanceOf(NoSuchBucketException.class);
  }

  @Test
  void terraformCreatesReadsUpdatesAndDeletesABucket() {
    new TerraformCalls(s3, "terraformed", tenant.encrypts()).createReadUpdateAndDeleteABucket();
  }

  @Test
  void terraformCreatesAndDestroysALockedBucket() {
    new TerraformCalls(s3, "terraformed-vault", tenant.encrypts()).createAndDestroyALockedBucket();
  }

  @Test
  void objectsOfAnySizeComeBackWithWhatWasSaidOfThem() {
    s3.createBucket(request -> request.bucket("sizes"));
    for (int size : new int[] {0, 1, 8191, 131_073, 20_000_000}) {
      String key = "a/ü b+c/" + size;
      byte[] content = bytes(size);
      s3.putObject(
          request ->
              request
                  .bucket("sizes")
                  .key(key)
                  .contentType("text/x-test")
                  .metadata(Map.of("colour", "dark blue")),
          RequestBody.fromBytes(content));
      ResponseBytes<GetObjectResponse> read = get("sizes", key);
      assertThat(read.asByteArray()).isEqualTo(content);
      assertThat(read.response().contentType()).isEqualTo("text/x-test");
      assertThat(read.response().metadata()).containsEntry("colour", "dark blue");
      assertThat(read.response().contentEncoding()).isNull();
      HeadObjectResponse head = s3.headObject(request -> request.bucket("sizes").key(key));
      assertThat(head.contentLength()).isEqualTo(size);
      assertThat(head.eTag()).isEqualTo(read.response().eTag()).startsWith("\"");
    }
    assertThat(
            s3.getObjectAsBytes(
                    request ->
                        request.bucket("sizes").key("a/ü b+c/131073").range("bytes=131070-131072"))
                .asByteArray())
        .hasSize(3);
    assertThatThrownBy(() -> get("sizes", "none")).isInstanceOf(NoSuchKeyException.class);
  }

  @Test
  void bothApisSeeTheSameObjects() throws IOException {
    s3.createBucket(request -> request.bucket("both"));
    put("both", "from/s3", bytes(10));
    assertThat(tenant.client().list("both")).containsExactly("from/s3");
    tenant.client().put("/both/from/swift", bytes(20), "X-Object-Meta-Colour", "red");
    ResponseBytes<GetObjectResponse> read = get("both", "from/swift");
    assertThat(read.asByteArray()).isEqualTo(bytes(20));
    assertThat(read.response().metadata()).containsEntry("colour", "red");
  }

  private static List<Tag> tags(String... keysAndValues) {
    List<Tag> tags = new ArrayList<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      tags.add(Tag.builder().key(keysAndValues[i]).value(keysAndValues[i + 1]).build());
    }
    return tags;
  }

  private List<Tag> tagsOf(String key) {
    return s3.getObjectTagging(request -> request.bucket("tags").key(key)).tagSet();
  }

  @Test
  void objectsAndBucketsHaveTags() throws IOException {
    s3.createBucket(request -> request.bucket("tags"));
    List<Tag> first = tags("colour", "dark blue", "größe", "a+b=c/d");
    s3.putObject(
        request -> request.bucket("tags").key("a").tagging(Tagging.builder().tagSet(first).build()),
        RequestBody.fromBytes(bytes(300_000)));
    assertThat(tagsOf("a")).isEqualTo(first);
    assertThat(get("tags", "a").response().tagCount()).isEqualTo(2);

    tenant.client().post("/tags/a", "X-Object-Meta-Colour", "red");
    assertThat(tagsOf("a")).isEqualTo(first);
    s3.copyObject(
        request ->
            request
                .sourceBucket("tags")
                .sourceKey("a")
                .destinationBucket("tags")
                .destinationKey("copy"));
    s3.copyObject(
        request ->
            request
                .sourceBucket("tags")
                .sourceKey("a")
                .destinationBucket("tags")
                .destinationKey("other")
                .taggingDirective(TaggingDirective.REPLACE)
                .tagging("x=y"));
    assertThat(tagsOf("copy")).isEqualTo(first);
    assertThat(tagsOf("other")).isEqualTo(tags("x", "y"));

    s3.putObjectTagging(
        request ->
            request.bucket("tags").key("a").tagging(set -> set.tagSet(tags("only", " one "))));
    assertThat(tagsOf("a")).isEqualTo(tags("only", " one "));
    assertThat(get("tags", "a").response().metadata()).containsEntry("colour", "red");
    s3.deleteObjectTagging(request -> request.bucket("tags").key("a"));
    assertThat(tagsOf("a")).isEmpty();
    put("tags", "copy", bytes(1));
    assertThat(tagsOf("copy")).isEmpty();
    assertThatThrownBy(
            () ->
                s3.putObjectTagging(
                    request ->
                        request
                            .bucket("tags")
                            .key("a")
                            .tagging(set -> set.tagSet(tags("aws:a", "")))))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.awsErrorDetails().errorCode()).isEqualTo("InvalidTag"));

    s3.putBucketTagging(
        request -> request.bucket("tags").tagging(set -> set.tagSet(tags("team", "birds"))));
    assertThat(s3.getBucketTagging(request -> request.bucket("tags")).tagSet())
        .isEqualTo(tags("team", "birds"));
    s3.deleteBucketTagging(request -> request.bucket("tags"));
    assertThatThrownBy(() -> s3.getBucketTagging(request -> request.bucket("tags")))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> assertThat(problem.awsErrorDetails().errorCode()).isEqualTo("NoSuchTagSet"));
  }

  @Test
  void aNewBucketHasNoUploadsOfAnEarlierOne() {
    s3.createBucket(request -> request.bucket("made-twice"));
    String id =
        s3.createMultipartUpload(request -> request.bucket("made-twice").key("a/b")).uploadId();
    s3.createBucket(request -> request.bucket("made-twice"));
    assertThat(s3.listMultipartUploads(request -> request.bucket("made-twice")).uploads())
        .hasSize(1);

    s3.deleteBucket(request -> request.bucket("made-twice"));
    s3.createBucket(request -> request.bucket("made-twice"));
    assertThat(s3.listMultipartUploads(request -> request.bucket("made-twice")).uploads())
        .isEmpty();
    assertThatThrownBy(
            () -> s3.listParts(request -> request.bucket("made-twice").key("a/b").uploadId(id)))
        .isInstanceOfSatisfying(
            S3Exception.class,
            error -> assertThat(error.awsErrorDetails().errorCode()).isEqualTo("NoSuchUpload"));
  }

  /// The status of a request without a signature, at the Swift API's address: rights are the same.
  private int anonymously(String path) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      URI url = URI.create(tenant.url() + tenant.path() + path);
      return http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  @Test
  void bucketsAndObjectsAreOpenedAndClosedAgain() throws Exception {
    s3.createBucket(request -> request.bucket("open").acl(BucketCannedACL.PUBLIC_READ));
    put("open", "a", bytes(100));
    assertThat(anonymously("/open")).isEqualTo(200);
    assertThat(anonymously("/open/a")).isEqualTo(401);
    GetBucketAclResponse acl = s3.getBucketAcl(request -> request.bucket("open"));
    assertThat(acl.grants().stream().map(Grant::permissionAsString))
        .containsExactly("FULL_CONTROL", "READ");
    s3.putBucketAcl(request -> request.bucket("open").acl(BucketCannedACL.PRIVATE));
    assertThat(anonymously("/open")).isEqualTo(401);
    s3.putBucketAcl(
        request ->
            request
                .bucket("open")
                .accessControlPolicy(same -> same.owner(acl.owner()).grants(acl.grants())));
    assertThat(s3.getBucketAcl(request -> request.bucket("open")).grants()).isEqualTo(acl.grants());
    assertThat(anonymously("/open")).isEqualTo(200);

    s3.createBucket(request -> request.bucket("shut"));
    s3.putObject(
        request -> request.bucket("shut").key("a").acl(ObjectCannedACL.PUBLIC_READ),
        RequestBody.fromBytes(bytes(300_000)));
    put("shut", "b", bytes(1));
    assertThat(anonymously("/shut/a")).isEqualTo(200);
    assertThat(anonymously("/shut/b")).isEqualTo(401);
    assertThat(s3.getObjectAcl(request -> request.bucket("shut").key("a")).grants()).hasSize(2);
    s3.putObjectAcl(request -> request.bucket("shut").key("a").acl(ObjectCannedACL.PRIVATE));
    assertThat(anonymously("/shut/a")).isEqualTo(401);
    assertThat(s3.getObjectAcl(request -> request.bucket("shut").key("a")).grants()).hasSize(1);
  }

  /// As a page's form has it that was signed with version 2. The file is longer than what is read
  /// at once.
  @Test
  void aBrowserUploadsWithAForm() throws Exception {
    s3.createBucket(request -> request.bucket("forms"));
    String policy =
        Base64.getEncoder()
            .encodeToString(
                """
                {"expiration": "2099-01-01T00:00:00Z", "conditions": [{"bucket": "forms"},
                 ["starts-with", "$key", "up/"], ["content-length-range", 1, 500000]]}\
                """
                    .getBytes(StandardCharsets.UTF_8));
    Mac mac = Mac.getInstance("HmacSHA1");
    mac.init(new SecretKeySpec(Tenant.KEY.getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
    String signature =
        Base64.getEncoder().encodeToString(mac.doFinal(policy.getBytes(StandardCharsets.UTF_8)));
    Map<String, String> fields =
        Map.of(
            "key",
            "up/${filename}",
            "AWSAccessKeyId",
            tenant.owner(),
            "policy",
            policy,
            "signature",
            signature);
    for (int size : new int[] {300_000, 500_001}) {
      ByteArrayOutputStream form = new ByteArrayOutputStream();
      String part = "--XX\r\nContent-Disposition: form-data; name=";
      fields.forEach(
          (name, value) ->
              form.writeBytes(
                  (part + name + "\r\n\r\n" + value + "\r\n").getBytes(StandardCharsets.UTF_8)));
      form.writeBytes(
          (part + "file; filename=a" + size + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      form.writeBytes(bytes(size));
      form.writeBytes("\r\n--XX--\r\n".getBytes(StandardCharsets.UTF_8));
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(tenant.url() + "/forms"))
              .header("Content-Type", "multipart/form-data; boundary=XX")
              .POST(HttpRequest.BodyPublishers.ofByteArray(form.toByteArray()))
              .build();
      try (HttpClient http = HttpClient.newHttpClient()) {
        assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
            .isEqualTo(size > 500_000 ? 400 : 204);
      }
    }
    assertThat(get("forms", "up/a300000").asByteArray()).isEqualTo(bytes(300_000));
    assertThat(s3.listObjectsV2(request -> request.bucket("forms")).keyCount()).isEqualTo(1);
  }

  @Test
  void listingsArePagedAndManyKeysAreDeletedAtOnce() {
    s3.createBucket(request -> request.bucket("many"));
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < 25; i++) {
      keys.add("folder%d/%02d &<€".formatted(i % 3, i));
      put("many", keys.getLast(), bytes(i));
    }
    keys.sort(null);
    List<String> listed =
        s3.listObjectsV2Paginator(request -> request.bucket("many").maxKeys(7)).contents().stream()
            .map(S3Object::key)
            .toList();
    assertThat(listed).isEqualTo(keys);
    assertThat(s3.listObjectsV2(request -> request.bucket("many").delimiter("/")).commonPrefixes())
        .hasSize(3);
    List<ObjectIdentifier> all =
        keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
    assertThat(
            s3.deleteObjects(
                    request -> request.bucket("many").delete(delete -> delete.objects(all)))
                .deleted())
        .hasSize(25);
    assertThat(s3.listObjectsV2(request -> request.bucket("many")).keyCount()).isZero();
  }

  @Test
  void copiesKeepOrReplaceTheirMetadata() {
    s3.createBucket(request -> request.bucket("copies"));
    s3.putObject(
        request -> request.bucket("copies").key("from").metadata(Map.of("a", "1")),
        RequestBody.fromBytes(bytes(1000)));
    s3.copyObject(
        request ->
            request
                .sourceBucket("copies")
                .sourceKey("from")
                .destinationBucket("copies")
                .destinationKey("to ü"));
    assertThat(get("copies", "to ü").response().metadata()).containsEntry("a", "1");
    s3.copyObject(
        request ->
            request
                .sourceBucket("copies")
                .sourceKey("from")
                .destinationBucket("copies")
                .destinationKey("from")
                .metadataDirective("REPLACE")
                .metadata(Map.of("b", "2")));
    assertThat(get("copies", "from").response().metadata()).isEqualTo(Map.of("b", "2"));
    assertThat(get("copies", "from").asByteArray()).isEqualTo(bytes(1000));
  }

  @Test
  void aSignedUrlOpensAnObjectForAWhile() throws IOException, InterruptedException {
    s3.createBucket(request -> request.bucket("urls"));
    put("urls", "a b", bytes(100));
    try (S3Presigner presigner =
            S3Presigner.builder()
                .s3Client(s3)
                .region(Region.US_EAST_1)
                .credentialsProvider(
                    StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(tenant.owner(), Tenant.KEY)))
                .endpointOverride(URI.create(tenant.url()))
                .build();
        HttpClient http = HttpClient.newHttpClient()) {
      URI url =
          URI.create(
              presigner
                  .presignGetObject(
                      request ->
                          request
                              .signatureDuration(Duration.ofMinutes(5))
                              .getObjectRequest(
                                  get ->
                                      get.bucket("urls")
                                          .key("a b")
                                          .responseContentType("text/shown")))
                  .url()
                  .toString());
      HttpResponse<byte[]> read =
          http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofByteArray());
      assertThat(read.statusCode()).isEqualTo(200);
      assertThat(read.body()).isEqualTo(bytes(100));
      assertThat(read.headers().firstValue("Content-Type")).contains("text/shown");
      URI forged = URI.create(url.toString().replace("a%20b", "other"));
      assertThat(
              http.send(
                      HttpRequest.newBuilder(forged).build(),
                      HttpResponse.BodyHandlers.discarding())
                  .statusCode())
          .isEqualTo(403);
    }
  }

  /// A program that gets 200 holds the lock.
  @Test
  void ofManyWhoCreateOneNameOrReplaceOneContentOneDoes() throws Exception {
    s3.createBucket(request -> request.bucket("locks"));
    assertThat(winners(100, request -> request.ifNoneMatch("*"))).isEqualTo(1);
    String etag = get("locks", "lock").response().eTag();
    assertThat(winners(200, request -> request.ifMatch(etag))).isEqualTo(1);
    assertThat(winners(300, request -> request.ifNoneMatch("*"))).isZero();
  }

  /// @param size of the first content; no two are the same, or more than one could replace it
  private long winners(int size, Consumer<PutObjectRequest.Builder> condition) throws Exception {
    List<Future<Integer>> answers = new ArrayList<>();
    try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 20; i++) {
        byte[] content = bytes(size + i);
        answers.add(writers.submit(() -> tryToPut(condition, content)));
      }
    }
    long won = 0;
    for (Future<Integer> answer : answers) {
      assertThat(answer.get()).isIn(200, 412);
      won += answer.get() == 200 ? 1 : 0;
    }
    return won;
  }

  private int tryToPut(Consumer<PutObjectRequest.Builder> condition, byte[] content) {
    try {
      return s3.putObject(
              request -> condition.accept(request.bucket("locks").key("lock")),
              RequestBody.fromBytes(content))
          .sdkHttpResponse()
          .statusCode();
    } catch (S3Exception problem) {
      return problem.statusCode();
    }
  }

  @Test
  void aWrongKeyOrAnotherAccountIsRefused() {
    for (List<String> pair :
        List.of(List.of(tenant.owner(), "wrong"), List.of("nobody:none", Tenant.KEY))) {
      try (S3Client other =
          S3Client.builder()
              .endpointOverride(URI.create(tenant.url()))
              .region(Region.EU_CENTRAL_1)
              .credentialsProvider(
                  StaticCredentialsProvider.create(
                      AwsBasicCredentials.create(pair.getFirst(), pair.getLast())))
              .forcePathStyle(true)
              .build()) {
        assertThatThrownBy(other::listBuckets)
            .isInstanceOfSatisfying(
                S3Exception.class, problem -> assertThat(problem.statusCode()).isEqualTo(403));
      }
    }
  }
}
