package org.martlet.e2e.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.http.HttpResponse;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.Tenant;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// What multipart uploads add to the usage that Swift's API shows and that quotas limit.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class UsageIT {
  private static final String BUCKET = "usage-of-parts";

  private SwiftClient swift;
  private S3Client s3;

  @BeforeAll
  void start(Tenant tenant) {
    swift = tenant.client();
    s3 = tenant.s3();
  }

  @AfterAll
  void stop() {
    s3.close();
  }

  /// An open upload with one part.
  private final class Upload {
    private final String key;
    private final String id;
    private final CompletedPart part;

    Upload(String key, int size) {
      this.key = key;
      this.id = s3.createMultipartUpload(to -> to.bucket(BUCKET).key(key)).uploadId();
      String etag =
          s3.uploadPart(to -> to.bucket(BUCKET).key(key).uploadId(id).partNumber(1), bytes(size))
              .eTag();
      this.part = CompletedPart.builder().partNumber(1).eTag(etag).build();
    }

    void complete() {
      s3.completeMultipartUpload(
          to -> to.bucket(BUCKET).key(key).uploadId(id).multipartUpload(all -> all.parts(part)));
    }

    void abort() {
      s3.abortMultipartUpload(to -> to.bucket(BUCKET).key(key).uploadId(id));
    }
  }

  private static RequestBody bytes(int size) {
    return RequestBody.fromBytes(new byte[size]);
  }

  private static long used(HttpResponse<?> response, String kind) {
    return response.headers().firstValueAsLong("X-" + kind + "-Bytes-Used").orElseThrow();
  }

  private void bucketUses(long bytes) throws IOException {
    assertThat(used(swift.head("/" + BUCKET), "Container")).isEqualTo(bytes);
  }

  private static void overQuota(ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            S3Exception.class,
            e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo("QuotaExceeded"));
  }

  @Test
  void partsCountOnceFromTheirUploadUntilTheirObjectGoes() throws IOException {
    swift.put("/" + BUCKET, new byte[0], "X-Container-Meta-Quota-Bytes", "10000");
    Upload aborted = new Upload("a", 9_000);
    bucketUses(9_000);
    overQuota(() -> s3.putObject(to -> to.bucket(BUCKET).key("b"), bytes(1_001)));
    aborted.abort();

    Upload completed = new Upload("a", 9_000);
    bucketUses(9_000);
    completed.complete();
    bucketUses(9_000);
    overQuota(() -> s3.putObject(to -> to.bucket(BUCKET).key("b"), bytes(1_001)));
    overQuota(() -> new Upload("b", 1_001));

    new Upload("a", 20).complete();
    bucketUses(20);
    swift.put(
        "/" + BUCKET + "/copy", new byte[0], "X-Copy-From", BUCKET + "/a", "Range", "bytes=0-4");
    bucketUses(25);
    s3.putBucketVersioning(
        to -> to.bucket(BUCKET).versioningConfiguration(v -> v.status("Enabled")));
    new Upload("a", 9_000).complete();
    new Upload("open", 300);
    bucketUses(9_325);

    Waiting.await("the account's usage", () -> used(swift.get(""), "Account") == 9_325);
    assertThat(new String(swift.get("?format=json").body(), UTF_8)).contains("\"bytes\":9325");
    assertThat(new String(swift.get("?format=xml").body(), UTF_8)).contains("<bytes>9325<");
  }
}
