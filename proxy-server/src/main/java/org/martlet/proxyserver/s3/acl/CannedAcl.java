package org.martlet.proxyserver.s3.acl;

import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.PublicAcl;

/// Reads the word in `x-amz-acl`, which stands for a whole ACL.
///
/// - Errors: `NotImplemented` for words whose rights cannot be given here; `InvalidArgument` for
///   unknown words.
final class CannedAcl {
  static final String FIELD = "x-amz-acl";

  private CannedAcl() {}

  /// Empty if the request says nothing.
  ///
  /// @param isBucket whether it is for a bucket: its READ allows only listing
  static Optional<Access> in(Headers request, boolean isBucket) {
    String kind = isBucket ? PublicAcl.S3_GRANT : "";
    String everybody = kind + PublicAcl.EVERYBODY;
    return word(request)
        .map(
            word ->
                switch (word) {
                  case "public-read" -> new Access(everybody, "");
                  case "public-read-write" -> new Access(everybody, PublicAcl.EVERYBODY);
                  case "authenticated-read" -> new Access(kind + PublicAcl.USERS, "");
                  default -> Access.NONE;
                });
  }

  private static Optional<String> word(Headers request) {
    String word = request.getOr(FIELD, "");
    return switch (word) {
      case "" -> Optional.empty();
      case "private",
          "public-read",
          "public-read-write",
          "authenticated-read",
          "bucket-owner-read",
          "bucket-owner-full-control" ->
          Optional.of(word);
      case "aws-exec-read", "log-delivery-write" ->
          throw new S3Exception(
              ErrorCode.NOT_IMPLEMENTED, "The access \"" + word + "\" is not possible here.");
      default -> throw S3Errors.invalidArgument(FIELD, word, "There is no such canned ACL.");
    };
  }
}
