package org.martlet.proxyserver.s3;

import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Rule;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

/// Asks the operator's rules, and refuses requests with errors of the S3 API.
record Rules(Rule rule) {
  /// Returns if the rules allow the request.
  void check(String method, ObjectPath path) throws InterruptedException {
    try {
      rule.check(method, path);
    } catch (ApiException refusal) {
      ErrorCode code = code(refusal.status());
      String text = refusal.text();
      throw text == null ? new S3Exception(code, refusal) : new S3Exception(code, text);
    }
  }

  private static ErrorCode code(int status) {
    return switch (status) {
      case 400 -> ErrorCode.INVALID_REQUEST;
      case 405 -> ErrorCode.METHOD_NOT_ALLOWED;
      case 498 -> ErrorCode.SLOW_DOWN;
      case 503 -> ErrorCode.SERVICE_UNAVAILABLE;
      default -> ErrorCode.ACCESS_DENIED;
    };
  }
}
