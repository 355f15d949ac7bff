package org.martlet.proxyserver.s3.iam;

import java.util.Objects;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.s3.query.QueryException;
import org.martlet.storageservice.container.Failure;

/// IAM's codes for errors. Terraform takes `NoSuchEntity` to mean that a resource is gone.
final class IamErrors {
  private IamErrors() {}

  static QueryException noSuchEntity(String text) {
    return new QueryException(404, "NoSuchEntity", text);
  }

  static QueryException deleteConflict(String text) {
    return new QueryException(409, "DeleteConflict", text);
  }

  static QueryException notImplemented(String text) {
    return new QueryException(501, "NotImplemented", text);
  }

  static QueryException of(ApiException problem) {
    String code =
        switch (problem.code()) {
          case MALFORMED_POLICY -> "MalformedPolicyDocument";
          case ALREADY_EXISTS -> "EntityAlreadyExists";
          case IN_USE -> "DeleteConflict";
          case LIMIT_EXCEEDED, TOO_LARGE -> "LimitExceeded";
          default -> ofStatus(problem.status());
        };
    return new QueryException(
        problem.status(),
        code,
        Objects.requireNonNullElse(problem.text(), problem.code().meaning()));
  }

  /// Never `NoSuchEntity`: what the cluster cannot find now may still exist.
  static ApiException of(Failure failure) {
    int status =
        switch (failure.kind()) {
          case FULL -> 507;
          default -> 503;
        };
    return new ApiException(status, failure.text(), new Headers(), failure);
  }

  private static String ofStatus(int status) {
    return switch (status) {
      case 401, 403 -> "AccessDenied";
      case 404 -> "NoSuchEntity";
      case 409 -> "UnmodifiableEntity";
      case 429 -> "Throttling";
      case 503 -> "ServiceUnavailable";
      default -> status < 500 ? "ValidationError" : "ServiceFailure";
    };
  }
}
