package org.martlet.proxyserver.swift;

import org.martlet.common.http.Headers;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.CustomerKeyFailure;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.container.LostFailure;
import org.martlet.storageservice.container.SymlinkFailure;

/// Translates failures of the service into Swift's answers.
public final class Failures {
  private static final String KEY_PROBLEM = "X-Encryption-Problem";

  private Failures() {}

  public static ApiException answer(Failure failure) {
    if (failure instanceof LostFailure lost) {
      return answer(lost.asServerError());
    }
    int status =
        switch (failure.kind()) {
          case INVALID -> 400;
          case DENIED -> 403;
          case MISSING -> 404;
          case CLIENT_TOO_SLOW -> 408;
          case CONFLICT, RIVAL -> 409;
          case GONE -> 410;
          case CONDITION -> 412;
          case TOO_LARGE, OVER_QUOTA -> 413;
          case WRONG_DIGEST -> 422;
          case CLIENT_GONE -> 499;
          case UNAVAILABLE -> 503;
          case FULL -> 507;
        };
    String text =
        failure instanceof SymlinkFailure link ? SymlinkHeaders.text(link) : failure.text();
    Headers headers = new Headers();
    showKeyProblem(failure, headers);
    if (failure instanceof KeyFailure key && key.reason() == KeyFailure.Reason.UNAVAILABLE) {
      headers.set("Retry-After", KeyFailure.RETRY_AFTER_SECONDS);
    }
    ApiException answer = new ApiException(status, text, headers, failure);
    return failure.where().map(target -> SymlinkHeaders.locate(answer, target)).orElse(answer);
  }

  /// The answer for a failure that only the body of a response shows. This reports it to the log.
  public static ApiException inBody(RequestContext request, Failure failure) {
    ApiException answer = answer(failure);
    request.failures().answeredInPart(answer.status(), failure);
    return answer;
  }

  /// Says in a header which key is missing, since a response to HEAD has no text.
  static void showKeyProblem(Failure failure, Headers answer) {
    if (failure instanceof CustomerKeyFailure) {
      answer.set(KEY_PROBLEM, "customer-key");
    } else if (failure instanceof KeyFailure key) {
      answer.set(
          KEY_PROBLEM,
          switch (key.reason()) {
            case UNAVAILABLE, NOT_CONFIGURED -> "key-unavailable";
            case LOST, UNKNOWN_KMS_KEY -> "key-lost";
          });
    }
  }
}
