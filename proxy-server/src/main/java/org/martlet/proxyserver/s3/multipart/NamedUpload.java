package org.martlet.proxyserver.s3.multipart;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.s3.encryption.EncryptionErrors;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.OpenUpload;
import org.martlet.storageservice.Uploads;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.seal.CustomerKey;
import org.martlet.storageservice.seal.Encryption;

/// The upload that a request names, with the request's key of SSE-C. The encryption was decided
/// when the upload began, so a later request can only repeat it.
///
/// - Errors: `InvalidRequest` if the upload has another key, or none.
///
/// @param repeated what the headers of SSE-S3 and SSE-KMS name in a part
public record NamedUpload(String id, Optional<CustomerKey> key, Encryption repeated) {

  /// The upload, with the request's key if there is one; empty if it is not open.
  Optional<OpenUpload> find(Uploads uploads, Caller caller, Action action, ObjectPath path)
      throws InterruptedException {
    return uploads
        .find(caller, action, path, id)
        .map(open -> open.with(matched(open.encryption())));
  }

  /// The upload for a new part, which must bring the key of SSE-C.
  ///
  /// @throws S3Exception `NoSuchUpload`
  OpenUpload forPart(Uploads uploads, Caller caller, ObjectPath path) throws InterruptedException {
    OpenUpload upload =
        find(uploads, caller, Action.PUT_OBJECT, path).orElseThrow(UploadQuery::noUpload);
    if (upload.isLocked()) {
      throw refusal(
          "The multipart upload initiate requested encryption. Subsequent part requests must"
              + " include the appropriate encryption parameters.");
    }
    EncryptionErrors.refuseOtherMode(repeated, upload.encryption());
    return upload;
  }

  /// The encryption of the upload or of its object, with the request's key if there is one.
  Encryption matched(Encryption own) {
    if (key.isEmpty()) {
      return own;
    }
    if (!(own instanceof Encryption.Customer customer)) {
      throw mismatch();
    }
    try {
      return customer.unlockedBy(key);
    } catch (CustomerKeyFailure other) {
      throw mismatch();
    }
  }

  /// The checksum of a part or of the object, if the request may see it. It tells about the
  /// content, so with SSE-C it needs the key.
  Optional<Checksum> shownChecksum(Headers attributes, Encryption own) {
    boolean isLocked = own instanceof Encryption.Customer && key.isEmpty();
    return isLocked ? Optional.empty() : Checksum.of(attributes);
  }

  private static S3Exception mismatch() {
    return refusal(
        "The provided encryption parameters did not match the ones used originally."
            + " Send those of CreateMultipartUpload.");
  }

  private static S3Exception refusal(String text) {
    return new S3Exception(ErrorCode.INVALID_REQUEST, text);
  }
}
