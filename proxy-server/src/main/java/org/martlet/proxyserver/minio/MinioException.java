package org.martlet.proxyserver.minio;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;

/// Ends a request with one of MinIO's error codes, by which scripts decide what to do next.
final class MinioException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final String code;

  private record Document(
      @JsonProperty("Code") String code,
      @JsonProperty("Message") String message,
      @JsonProperty("Resource") String resource,
      @JsonProperty("RequestId") String requestId) {}

  MinioException(int status, String code, String text) {
    super(text, null, false, false);
    this.status = status;
    this.code = code;
  }

  static MinioException of(ApiException problem) {
    String code =
        switch (problem.code()) {
          case INVALID_REQUEST -> "XMinioAdminInvalidArgument";
          case MALFORMED_POLICY -> "XMinioMalformedIAMPolicy";
          case NO_SUCH_USER -> "XMinioAdminNoSuchUser";
          case NO_SUCH_GROUP -> "XMinioAdminNoSuchGroup";
          case NO_SUCH_POLICY -> "XMinioAdminNoSuchPolicy";
          case NO_SUCH_KEY -> "XMinioInvalidIAMCredentials";
          default -> problem.code().text();
        };
    // Terraform's provider for MinIO knows by these words that something was removed.
    String words =
        switch (problem.code()) {
          case NO_SUCH_USER -> "The specified user does not exist. ";
          case NO_SUCH_GROUP -> "The specified group does not exist. ";
          case NO_SUCH_POLICY -> "The canned policy does not exist. ";
          default -> "";
        };
    return new MinioException(
        problem.status(),
        code,
        words + Objects.requireNonNullElse(problem.text(), problem.code().meaning()));
  }

  /// The refusal under MinIO's name if it has the code `ours`, or else as it is.
  static RuntimeException renamed(ApiException problem, ApiCode ours, String code) {
    return problem.code() == ours
        ? new MinioException(400, code, String.valueOf(problem.text()))
        : problem;
  }

  String code() {
    return code;
  }

  Response response(RequestContext request) {
    return MinioJson.answer(
        status,
        new Document(
            code, String.valueOf(getMessage()), request.rawPath(), request.transactionId()));
  }
}
