package org.martlet.proxyserver.s3.multipart;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Attributes;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.object.WriteCondition;

/// Keeps the condition of CreateMultipartUpload until the upload is completed. Amazon takes
/// conditions only with CompleteMultipartUpload, but minio-go sends them at the beginning.
public final class UploadCondition {
  private static final String ABSENT = "absent";
  private static final String PRESENT = "present";
  private static final String IS = "etag=";

  private UploadCondition() {}

  /// @param attributes of a new upload
  public static void addTo(Headers attributes, WriteCondition condition) {
    attributes.set(Attributes.UPLOAD_CONDITION, text(condition));
  }

  private static String text(WriteCondition condition) {
    if (condition instanceof WriteCondition.Is wanted) {
      return IS + wanted.etag();
    }
    return condition.equals(WriteCondition.ABSENT) ? ABSENT : PRESENT;
  }

  /// The condition under which an upload is completed.
  ///
  /// @param attributes of the upload
  /// @param given with CompleteMultipartUpload
  /// @throws S3Exception `InvalidRequest` if the upload began with another one
  static Optional<WriteCondition> of(Headers attributes, Optional<WriteCondition> given) {
    String kept = attributes.get(Attributes.UPLOAD_CONDITION);
    if (kept == null) {
      return given;
    }
    if (given.filter(condition -> !text(condition).equals(kept)).isPresent()) {
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The upload began with another condition. Send the same one, or none.");
    }
    return Optional.of(
        switch (kept) {
          case ABSENT -> WriteCondition.ABSENT;
          case PRESENT -> WriteCondition.PRESENT;
          default -> WriteCondition.is(kept.substring(IS.length()));
        });
  }
}
