package org.martlet.proxyserver.s3.query;

import org.jspecify.annotations.Nullable;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Ends a call with an error.
public final class QueryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final String code;

  /// @param text for the client
  public QueryException(int status, String code, @Nullable String text) {
    // XML cannot hold most of these.
    super(String.valueOf(text).replaceAll("\\p{C}", "?"), null, false, false);
    this.status = status;
    this.code = code;
  }

  public static QueryException invalid(String text) {
    return new QueryException(400, "ValidationError", text);
  }

  public static QueryException denied(String text) {
    return new QueryException(403, "AccessDenied", text);
  }

  /// STS and IAM have other names than S3 for what is wrong with a signature.
  static QueryException of(S3Exception problem) {
    return switch (problem.code()) {
      case INVALID_ACCESS_KEY_ID, INVALID_TOKEN ->
          new QueryException(403, "InvalidClientTokenId", problem.text());
      case EXPIRED_TOKEN -> new QueryException(403, "ExpiredToken", problem.text());
      default -> new QueryException(problem.code().status(), problem.code().text(), problem.text());
    };
  }

  public int status() {
    return status;
  }

  public String code() {
    return code;
  }
}
