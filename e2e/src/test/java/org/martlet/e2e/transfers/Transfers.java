package org.martlet.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// A plain upload, a conditional one, a part and two downloads in each bucket. All of them stand
/// still in their middle until [#finish].
final class Transfers {
  /// The object that is downloaded.
  static final String STORED = "stored";

  /// Half of it is more than the buffers of a connection hold.
  static final byte[] BODY = new byte[24 << 20];

  static {
    new SplittableRandom(1).nextBytes(BODY);
  }

  private final S3Client s3;
  private final List<String> buckets;
  private final String prefix;
  private final List<FutureTask<?>> running = new ArrayList<>();
  private final Semaphore halfway = new Semaphore(0);
  private final CompletableFuture<Void> goOn = new CompletableFuture<>();

  /// Returns when all are in their middle.
  ///
  /// @param prefix of the names that it writes
  Transfers(S3Client s3, List<String> buckets, String prefix) throws InterruptedException {
    this.s3 = s3;
    this.buckets = buckets;
    this.prefix = prefix;
    for (String bucket : buckets) {
      begin(() -> s3.putObject(put -> put.bucket(bucket).key(prefix + "-plain"), body()));
      begin(
          () ->
              s3.putObject(
                  put -> put.bucket(bucket).key(prefix + "-conditional").ifNoneMatch("*"), body()));
      begin(() -> uploadPart(bucket, prefix + "-part"));
      begin(() -> download(bucket));
      begin(() -> download(bucket));
    }
    assertThat(halfway.tryAcquire(running.size(), 2, TimeUnit.MINUTES)).isTrue();
  }

  private void begin(Callable<?> transfer) {
    running.add(new FutureTask<>(transfer));
    Thread.ofPlatform().daemon().start(running.getLast());
  }

  private Object uploadPart(String bucket, String key) {
    String id = s3.createMultipartUpload(create -> create.bucket(bucket).key(key)).uploadId();
    String etag =
        s3.uploadPart(put -> put.bucket(bucket).key(key).uploadId(id).partNumber(1), body()).eTag();
    CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();
    return s3.completeMultipartUpload(
        end -> end.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(part)));
  }

  private Object download(String bucket) throws IOException {
    try (InputStream in = s3.getObject(get -> get.bucket(bucket).key(STORED))) {
      assertThat(in.read()).isEqualTo(BODY[0] & 0xff);
      standStill();
      byte[] rest = in.readAllBytes();
      return assertThat(Arrays.mismatch(rest, 0, rest.length, BODY, 1, BODY.length)).isEqualTo(-1);
    }
  }

  private RequestBody body() {
    int half = BODY.length / 2;
    InputStream pause =
        new InputStream() {
          @Override
          public int read() {
            standStill();
            return -1;
          }
        };
    InputStream first = new SequenceInputStream(new ByteArrayInputStream(BODY, 0, half), pause);
    return RequestBody.fromInputStream(
        new SequenceInputStream(first, new ByteArrayInputStream(BODY, half, half)), BODY.length);
  }

  private void standStill() {
    halfway.release();
    goOn.join();
  }

  /// Lets all go on, and fails unless each of them succeeds.
  void finish() throws Exception {
    goOn.complete(null);
    for (FutureTask<?> transfer : running) {
      transfer.get();
    }
  }

  /// Reads all that was uploaded.
  void check() {
    for (String bucket : buckets) {
      for (String kind : List.of("-plain", "-conditional", "-part")) {
        byte[] read =
            s3.getObjectAsBytes(get -> get.bucket(bucket).key(prefix + kind)).asByteArray();
        assertThat(Arrays.mismatch(read, BODY)).as("%s/%s%s", bucket, prefix, kind).isEqualTo(-1);
      }
    }
  }
}
