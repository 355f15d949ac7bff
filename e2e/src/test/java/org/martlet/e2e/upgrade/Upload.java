package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.martlet.common.model.Md5;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.Part;

/// A multipart upload, each of whose requests can go to another proxy.
final class Upload {
  static final int SMALLEST_PART = 5 << 20;

  private final String bucket;
  private final String key;
  private final String id;
  private final List<CompletedPart> parts = new ArrayList<>();
  private final ByteArrayOutputStream whole = new ByteArrayOutputStream();
  private final ByteArrayOutputStream digests = new ByteArrayOutputStream();

  Upload(S3Client s3, String bucket, String key) {
    this.bucket = bucket;
    this.key = key;
    this.id = s3.createMultipartUpload(create -> create.bucket(bucket).key(key)).uploadId();
  }

  void add(S3Client s3, Content part) {
    int number = parts.size() + 1;
    s3.uploadPart(put -> put.bucket(bucket).key(key).uploadId(id).partNumber(number), part.body());
    parts.add(CompletedPart.builder().partNumber(number).eTag(part.etag()).build());
    whole.writeBytes(part.bytes());
    digests.writeBytes(Md5.digest().digest(part.bytes()));
  }

  void complete(S3Client s3) {
    assertThat(s3.listMultipartUploads(list -> list.bucket(bucket)).uploads())
        .anyMatch(upload -> upload.uploadId().equals(id));
    assertThat(s3.listParts(list -> list.bucket(bucket).key(key).uploadId(id)).parts())
        .extracting(Part::eTag)
        .isEqualTo(parts.stream().map(CompletedPart::eTag).toList());
    s3.completeMultipartUpload(
        end -> end.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(parts)));
  }

  /// Reads the completed object.
  void check(S3Client s3) {
    var read = s3.getObjectAsBytes(get -> get.bucket(bucket).key(key));
    assertThat(Arrays.mismatch(read.asByteArray(), whole.toByteArray())).as(key).isEqualTo(-1);
    assertThat(read.response().eTag())
        .isEqualTo("\"%s-%d\"", Md5.hex(digests.toByteArray()), parts.size());
  }
}
