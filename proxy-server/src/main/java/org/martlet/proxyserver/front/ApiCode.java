package org.martlet.proxyserver.front;

import com.google.common.base.CaseFormat;
import java.util.stream.Stream;

/// What a program can learn from an error of the admin API. The first code of each status is the
/// general one.
public enum ApiCode {
  INVALID_REQUEST(400, "A parameter or the body is wrong."),
  MALFORMED_POLICY(400, "The policy cannot be read."),
  UNAUTHENTICATED(401, "The request has no valid token or signature."),
  ACCESS_DENIED(403, "The sender lacks the right."),
  INVALID_SIGNATURE(403, "The SigV4 signature, its key or its time is not valid."),
  NOT_FOUND(404, "What the request names does not exist."),
  NO_SUCH_ACCOUNT(404, "There is no such account."),
  NO_SUCH_BUCKET(404, "There is no such bucket."),
  NO_SUCH_USER(404, "There is no such user."),
  NO_SUCH_GROUP(404, "There is no such group."),
  NO_SUCH_KEY(404, "There is no such access key."),
  NO_SUCH_POLICY(404, "There is no such policy."),
  METHOD_NOT_ALLOWED(405, "The path takes other methods."),
  CONFLICT(409, "The present state does not allow this."),
  ALREADY_EXISTS(409, "The name is taken."),
  IN_USE(409, "Something else still needs it."),
  LIMIT_EXCEEDED(409, "There would be too many."),
  KEY_REVOKED(410, "The import would bring back a revoked access key."),
  TOO_LARGE(413, "The body is too long."),
  TOO_MANY_REQUESTS(429, "There were too many attempts: wait, and try again."),
  INTERNAL_ERROR(500, "The proxy has failed: its log has the request's id."),
  NOT_IMPLEMENTED(501, "This proxy or cluster cannot do that yet."),
  REMOTE_FAILED(502, "The remote refuses the request, or does not answer."),
  UNAVAILABLE(503, "Too few servers answer: try again."),
  INSUFFICIENT_STORAGE(507, "The disks are full.");

  private final int status;
  private final String meaning;

  ApiCode(int status, String meaning) {
    this.status = status;
    this.meaning = meaning;
  }

  static ApiCode of(int status) {
    return Stream.of(values())
        .filter(code -> code.status == status)
        .findFirst()
        .orElse(status < 500 ? INVALID_REQUEST : INTERNAL_ERROR);
  }

  /// The usual one.
  public int status() {
    return status;
  }

  public String meaning() {
    return meaning;
  }

  /// Such as `NoSuchUser`.
  public String text() {
    return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());
  }
}
