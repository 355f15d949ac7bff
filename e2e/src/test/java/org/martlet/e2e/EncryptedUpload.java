package org.martlet.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.martlet.common.model.Md5;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.S3Response;
import software.amazon.awssdk.services.s3.model.UploadPartCopyResponse;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/// A multipart upload by Amazon's SDK, with one mode of encryption.
final class EncryptedUpload {
  private static final String SSE = "x-amz-server-side-encryption";

  /// Adds the headers of a mode to a request.
  enum Mode implements Consumer<AwsRequestOverrideConfiguration.Builder> {
    NONE(Map.of()),
    S3(Map.of(SSE, "AES256")),
    KMS(Map.of(SSE, "aws:kms", SSE + "-aws-kms-key-id", "payroll")),
    C(customer("c")),
    OTHER_C(customer("o"));

    static final List<Mode> EACH = List.of(NONE, S3, KMS, C);

    private final Map<String, String> headers;

    Mode(Map<String, String> headers) {
      this.headers = headers;
    }

    private static Map<String, String> customer(String letter) {
      byte[] key = letter.repeat(32).getBytes(UTF_8);
      return Map.of(
          SSE + "-customer-algorithm", "AES256",
          SSE + "-customer-key", Base64.getEncoder().encodeToString(key),
          SSE + "-customer-key-md5", Base64.getEncoder().encodeToString(Md5.digest().digest(key)));
    }

    @Override
    public void accept(AwsRequestOverrideConfiguration.Builder request) {
      headers.forEach(request::putHeader);
    }

    /// What reads and parts must send.
    Mode key() {
      return headers.containsKey(SSE) ? NONE : this;
    }

    /// The mode that a response shows.
    static Mode of(S3Response response) {
      Map<String, String> shown = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      response
          .sdkHttpResponse()
          .forEachHeader((name, values) -> shown.put(name, values.getFirst()));
      List<String> names = List.of(SSE, SSE + "-aws-kms-key-id", SSE + "-customer-key-md5");
      return Stream.of(values())
          .filter(
              mode ->
                  names.stream()
                      .allMatch(name -> Objects.equals(mode.headers.get(name), shown.get(name))))
          .findFirst()
          .orElseThrow(() -> new AssertionError("no mode has " + shown));
    }
  }

  final CreateMultipartUploadResponse created;
  private final S3Client s3;
  private final String bucket;
  private final String key;
  private final Mode mode;
  private final List<CompletedPart> parts = new ArrayList<>();

  /// The object's metadata `note` is `note of KEY`.
  EncryptedUpload(S3Client s3, String bucket, String key, Mode mode) {
    this.s3 = s3;
    this.bucket = bucket;
    this.key = key;
    this.mode = mode;
    created =
        s3.createMultipartUpload(
            r ->
                r.bucket(bucket)
                    .key(key)
                    .checksumAlgorithm("SHA256")
                    .metadata(Map.of("note", "note of " + key))
                    .overrideConfiguration(mode));
  }

  String id() {
    return created.uploadId();
  }

  EncryptedUpload with(String text) {
    part(text, mode.key());
    return this;
  }

  UploadPartResponse part(String text, Mode sent) {
    UploadPartResponse part =
        s3.uploadPart(
            r ->
                r.bucket(bucket)
                    .key(key)
                    .uploadId(id())
                    .partNumber(parts.size() + 1)
                    .checksumAlgorithm("SHA256")
                    .overrideConfiguration(sent),
            RequestBody.fromString(text));
    note(part.eTag(), part.checksumSHA256());
    return part;
  }

  /// Sends the last part once more.
  EncryptedUpload again(String text) {
    parts.removeLast();
    return with(text);
  }

  UploadPartCopyResponse copy(String source, Mode ofSource, String range) {
    AwsRequestOverrideConfiguration.Builder keys = AwsRequestOverrideConfiguration.builder();
    mode.key().accept(keys);
    ofSource
        .key()
        .headers
        .forEach(
            (name, value) -> keys.putHeader(name.replace("x-amz-", "x-amz-copy-source-"), value));
    UploadPartCopyResponse part =
        s3.uploadPartCopy(
            r ->
                r.destinationBucket(bucket)
                    .destinationKey(key)
                    .uploadId(id())
                    .partNumber(parts.size() + 1)
                    .sourceBucket(bucket)
                    .sourceKey(source)
                    .copySourceRange(range)
                    .overrideConfiguration(keys.build()));
    note(part.copyPartResult().eTag(), part.copyPartResult().checksumSHA256());
    return part;
  }

  private void note(String etag, String checksum) {
    parts.add(
        CompletedPart.builder()
            .partNumber(parts.size() + 1)
            .eTag(etag)
            .checksumSHA256(checksum)
            .build());
  }

  List<Part> list(Mode sent) {
    return s3.listParts(r -> r.bucket(bucket).key(key).uploadId(id()).overrideConfiguration(sent))
        .parts();
  }

  /// The completion will name only the ETags.
  void forgetChecksums() {
    parts.replaceAll(part -> part.toBuilder().checksumSHA256(null).build());
  }

  CompleteMultipartUploadResponse complete() {
    return complete(mode.key());
  }

  CompleteMultipartUploadResponse complete(Mode sent) {
    return s3.completeMultipartUpload(
        r ->
            r.bucket(bucket)
                .key(key)
                .uploadId(id())
                .multipartUpload(all -> all.parts(parts))
                .overrideConfiguration(sent));
  }

  void abort() {
    s3.abortMultipartUpload(r -> r.bucket(bucket).key(key).uploadId(id()));
  }
}
