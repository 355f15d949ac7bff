package org.martlet.proxyserver.s3.encryption;

import java.util.Optional;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.BucketEncryption;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// Amazon's errors for keys that are missing, wrong or needless.
public final class EncryptionErrors {
  private EncryptionErrors() {}

  public static S3Exception of(KeyFailure failure) {
    ErrorCode code =
        switch (failure.reason()) {
          case UNAVAILABLE, NOT_CONFIGURED -> ErrorCode.SERVICE_UNAVAILABLE;
          case LOST -> ErrorCode.KMS_INVALID_STATE;
          case UNKNOWN_KMS_KEY -> ErrorCode.KMS_NOT_FOUND;
        };
    S3Exception problem = new S3Exception(code, String.valueOf(failure.text()), failure);
    if (failure.reason() == KeyFailure.Reason.UNAVAILABLE) {
      problem.headers().set("Retry-After", KeyFailure.RETRY_AFTER_SECONDS);
    }
    return problem;
  }

  public static S3Exception of(CustomerKeyFailure failure) {
    return failure.isMissing()
        ? new S3Exception(
            ErrorCode.INVALID_REQUEST,
            "The object was stored using a form of Server Side Encryption. The correct parameters"
                + " must be provided to retrieve the object: send its key of SSE-C.")
        : new S3Exception(ErrorCode.ACCESS_DENIED, String.valueOf(failure.text()));
  }

  /// Refuses a part that names an encryption which it would not get. Amazon refuses the header in
  /// any case, but some clients repeat those of CreateMultipartUpload.
  public static void refuseOtherMode(Encryption ofPart, Encryption ofUpload) {
    boolean fits =
        (ofPart instanceof Encryption.Kms named && ofUpload instanceof Encryption.Kms own)
            ? named.keyId().isEmpty() || named.keyId().equals(own.keyId())
            : ofPart instanceof Encryption.ByDefault || ofPart.equals(ofUpload);
    if (!fits) {
      throw S3Errors.invalidArgument(
          EncryptionHeaders.ALGORITHM,
          ofPart instanceof Encryption.Kms ? BucketEncryption.AWS_KMS : BucketEncryption.AES256,
          "The upload has another encryption, or none. Name it in CreateMultipartUpload.");
    }
  }

  /// Refuses a key for an object without SSE-C, which the client would believe to be protected by
  /// it. The object's body is then discarded.
  public static void refuseNeedlessKey(Optional<CustomerKey> key, Found found) {
    if (key.isPresent() && !(found.encryption() instanceof Encryption.Customer)) {
      found.discard();
      throw new S3Exception(
          ErrorCode.INVALID_REQUEST,
          "The encryption parameters are not applicable to this object: it does not have SSE-C.");
    }
  }
}
