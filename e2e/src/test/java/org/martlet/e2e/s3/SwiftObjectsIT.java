package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.model.Md5;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// The ETags that the S3 API shows and accepts for objects that only Swift's API can make.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class SwiftObjectsIT {
  private static final String PLAIN = "swift-objects";
  private static final String VERSIONED = "swift-objects-versioned";
  private static final String MD5 = md5("onetwo");
  private static final String JOINED = md5(md5("one") + md5("two")) + "-N";
  private static final String MANIFEST =
      "[{\"path\":\"%1$s/segment/1\"},{\"path\":\"%1$s/segment/2\"}]".formatted(PLAIN);

  private SwiftClient swift;
  private S3Client s3;

  /// Each has the content `onetwo`.
  private enum Kind {
    STATIC(JOINED, JOINED),
    DYNAMIC(JOINED, md5(""), "X-Object-Manifest", PLAIN + "/segment/"),
    LINK(MD5, md5("") + "-N", "X-Symlink-Target", PLAIN + "/whole"),
    STATIC_LINK(MD5, MD5, "X-Symlink-Target", PLAIN + "/whole", "X-Symlink-Target-Etag", MD5),
    LINK_TO_LARGE(JOINED, md5("") + "-N", "X-Symlink-Target", PLAIN + "/large");

    private final String read;
    private final String stored;
    private final List<String> headers;

    Kind(String read, String stored, String... headers) {
      this.read = quoted(read);
      this.stored = quoted(stored);
      this.headers = List.of(headers);
    }
  }

  private static String md5(String text) {
    return Md5.hex(text.getBytes(UTF_8));
  }

  private static String quoted(String etag) {
    return '"' + etag + '"';
  }

  @BeforeAll
  void start(Tenant tenant) throws IOException {
    swift = tenant.client();
    s3 = tenant.s3();
    swift.createContainer(PLAIN);
    swift.put("/" + VERSIONED, new byte[0], "X-Versions-Enabled", "true");
    put(PLAIN + "/segment/1", "one");
    put(PLAIN + "/segment/2", "two");
    put(PLAIN + "/whole", "onetwo");
    make(Kind.STATIC, PLAIN, "large");
    assertThat(swift.list(PLAIN)).hasSize(4);
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  private void put(String path, String content, String... headers) throws IOException {
    assertThat(swift.put("/" + path, content.getBytes(UTF_8), headers).statusCode()).isEqualTo(201);
  }

  private void make(Kind kind, String bucket, String key) throws IOException {
    if (kind == Kind.STATIC) {
      put(bucket + "/" + key + "?multipart-manifest=put", MANIFEST);
    } else {
      put(bucket + "/" + key, "", kind.headers.toArray(String[]::new));
    }
  }

  private String get(GetObjectRequest.Builder request) {
    return s3.getObjectAsBytes(request.build()).asUtf8String();
  }

  private static GetObjectRequest.Builder object(String key) {
    return GetObjectRequest.builder().bucket(PLAIN).key(key);
  }

  private static void gets(int status, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            S3Exception.class, e -> assertThat(e.statusCode()).isEqualTo(status));
  }

  @Test
  void theErrorForALostSegmentSaysSo() throws IOException {
    put(PLAIN + "/lost-segment", "one");
    put(PLAIN + "/lost?multipart-manifest=put", "[{\"path\":\"" + PLAIN + "/lost-segment\"}]");
    swift.delete("/" + PLAIN + "/lost-segment");
    assertThatThrownBy(() -> s3.getObjectAsBytes(object("lost").build()))
        .hasMessageContaining("A segment of this large object is gone");
  }

  @ParameterizedTest
  @EnumSource
  void readsShowAnEtagThatTheirConditionsTakeBack(Kind kind) throws IOException {
    String key = "read-" + kind;
    make(kind, PLAIN, key);
    assertThat(s3.headObject(of -> of.bucket(PLAIN).key(key)).eTag()).isEqualTo(kind.read);
    String attribute =
        s3.getObjectAttributes(
                of -> of.bucket(PLAIN).key(key).objectAttributes(ObjectAttributes.E_TAG))
            .eTag();
    assertThat(quoted(attribute)).isEqualTo(kind.read);
    assertThat(get(object(key).ifMatch(kind.read))).isEqualTo("onetwo");
    gets(304, () -> get(object(key).ifNoneMatch("\"other\", " + kind.read)));
    gets(412, () -> get(object(key).ifMatch(md5("other") + "-N")));
    GetObjectRequest.Builder rest = object(key).range("bytes=3-");
    assertThat(get(rest.overrideConfiguration(with -> with.putHeader("If-Range", kind.read))))
        .isEqualTo("two");
    CopyObjectRequest.Builder copy =
        CopyObjectRequest.builder()
            .sourceBucket(PLAIN)
            .sourceKey(key)
            .destinationBucket(PLAIN)
            .destinationKey("copy");
    assertThat(s3.copyObject(copy.copySourceIfMatch(kind.read).build()).copyObjectResult().eTag())
        .isEqualTo(quoted(MD5));
    gets(412, () -> s3.copyObject(copy.copySourceIfNoneMatch(kind.read).build()));
  }

  @ParameterizedTest
  @EnumSource
  void listingsShowTheSameWithAndWithoutVersions(Kind kind) throws IOException {
    String key = "listed-" + kind + ".";
    for (String bucket : List.of(PLAIN, VERSIONED)) {
      make(kind, bucket, key);
      assertThat(swift.list(bucket)).contains(key);
      assertThat(s3.listObjectsV2(in -> in.bucket(bucket).prefix(key)).contents())
          .allSatisfy(row -> assertThat(row.eTag()).isEqualTo(kind.read));
      assertThat(s3.listObjectVersions(in -> in.bucket(bucket).prefix(key)).versions())
          .allSatisfy(row -> assertThat(row.eTag()).isEqualTo(kind.read));
    }
  }

  @ParameterizedTest
  @EnumSource
  void writesAndDeletesTakeBackWhatWasReadOrListed(Kind kind) throws IOException {
    String key = "changed-" + kind;
    make(kind, PLAIN, key);
    gets(412, () -> s3.deleteObject(of -> of.bucket(PLAIN).key(key).ifMatch(md5("other") + "-N")));
    s3.deleteObject(of -> of.bucket(PLAIN).key(key).ifMatch(kind.stored));
    make(kind, PLAIN, key);
    s3.putObject(to -> to.bucket(PLAIN).key(key).ifMatch(kind.read), RequestBody.fromString("new"));
    assertThat(get(object(key))).isEqualTo("new");
  }

  @Test
  void aMarkedEtagNamesNoPlainObject() {
    gets(412, () -> get(object("whole").ifMatch(MD5 + "-N")));
    assertThat(get(object("whole").ifNoneMatch(MD5 + "-N"))).isEqualTo("onetwo");
    gets(412, () -> s3.deleteObject(of -> of.bucket(PLAIN).key("whole").ifMatch(MD5 + "-N")));
  }
}
