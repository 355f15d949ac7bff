package org.martlet.proxyserver.s3;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;

/// What the logs say about an error of the S3 API.
public final class AuditedErrors {
  private static final Pattern USUAL_ID = Pattern.compile("[A-Z0-9]{1,24}");
  private static final Pattern KEY_ID = Pattern.compile("^AWS (.+):|Credential=([^/,\\s]+)/");

  private AuditedErrors() {}

  public static void note(S3Exception problem, RequestContext request) {
    request.failures().answered(problem.code().status(), problem);
    request.audit().because(reason(problem));
    request.audit().failsWith(problem.code().text());
    if (problem.code() == ErrorCode.INVALID_TOKEN || problem.code() == ErrorCode.EXPIRED_TOKEN) {
      request.audit().refuses();
    } else if (problem.code().status() != 403) {
      return;
    }
    if (request.principal().isEmpty()) {
      String id = problem.details().getOrDefault("AWSAccessKeyId", keyIdIn(request.received()));
      // An unknown id of another form may be the secret, given in its place.
      if (problem.code() == ErrorCode.SIGNATURE_DOES_NOT_MATCH
          || USUAL_ID.matcher(id).matches()
          || AuditEntry.isName(id)) {
        request.audit().claims(id);
      }
    }
  }

  /// Other messages, and what follows a colon, may quote the request and so a token.
  static String reason(S3Exception problem) {
    return problem.code() == ErrorCode.ACCESS_DENIED
        ? problem.text().split(":", 2)[0]
        : problem.code().text();
  }

  private static String keyIdIn(Request request) {
    Matcher header = KEY_ID.matcher(request.headers().getOr("Authorization", ""));
    if (header.find()) {
      return header.group(header.group(1) == null ? 2 : 1);
    }
    QueryString query = QueryString.parse(request.rawQuery());
    return query.getOr("AWSAccessKeyId", query.getOr("X-Amz-Credential", "").split("/", 2)[0]);
  }
}
