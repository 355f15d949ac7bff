package org.martlet.proxyserver.s3.multipart;

import org.martlet.common.http.QueryString;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Errors;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.operation.S3Limits;

/// Reads the query parameters of requests about uploads.
public final class UploadQuery {

  private UploadQuery() {}

  static S3Exception noUpload() {
    return new S3Exception(ErrorCode.NO_SUCH_UPLOAD);
  }

  /// The number of a part.
  public static int partNumber(String text) {
    if (text.matches("[0-9]{1,5}")) {
      int number = Integer.parseInt(text);
      if (number >= 1 && number <= S3Limits.PARTS) {
        return number;
      }
    }
    throw S3Errors.invalidArgument(
        "partNumber",
        text,
        "Part number must be an integer between 1 and " + S3Limits.PARTS + ", inclusive");
  }

  /// The number of entries that the client wants. Larger values than a page's limit are reduced to
  /// it, as at Amazon.
  static int limit(QueryString query, String name) {
    return Math.min(S3Limits.LISTED_PARTS, number(query, name, S3Limits.LISTED_PARTS));
  }

  static int number(QueryString query, String name, int otherwise) {
    String text = query.getOr(name, "");
    if (text.isEmpty()) {
      return otherwise;
    }
    if (!text.matches("[0-9]{1,10}")) {
      throw S3Errors.invalidArgument(name, text, name + " must be a whole number from 0");
    }
    return (int) Math.min(Integer.MAX_VALUE, Long.parseLong(text));
  }
}
