package org.martlet.proxyserver.admin;

import java.util.Locale;
import java.util.Objects;
import org.martlet.common.http.Response;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.ErrorResponses;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;

/// Makes the admin API's error responses: an [ApiError], or for [Operation#lenient] only its
/// message.
public record AdminErrors(AdminTable table) {
  /// Has the code in both forms.
  public static final String HEADER = "X-Martlet-Error";

  public Response response(RequestContext request, ApiException problem) {
    String code = problem.code().text();
    String message = Objects.requireNonNullElseGet(problem.text(), () -> usualText(problem));
    Response response =
        isJson(request)
            ? JsonApi.answer(
                problem.status(), new ApiError(code, message.strip(), request.transactionId()))
            : ErrorResponses.of(new ApiException(problem.status(), message));
    problem.headers().forEach(response.headers()::setIfAbsent);
    response.headers().set(HEADER, code);
    return response;
  }

  private boolean isJson(RequestContext request) {
    String accepted = request.headers().getOr("Accept", "").toLowerCase(Locale.ROOT);
    return AdminSignature.isIn(request.received())
        || (accepted.contains(Operation.JSON) && !accepted.contains("text/plain"))
        || table.find(request).filter(match -> !match.operation().isLenient()).isPresent();
  }

  private static String usualText(ApiException problem) {
    return switch (problem.status()) {
      case 401 -> "This needs a valid token in X-Auth-Token: log in at /auth/v1.0.";
      case 404 -> "The API has nothing at this path.";
      case 405 -> "This path takes only " + problem.headers().getOr("Allow", "other methods") + ".";
      default -> ErrorResponses.inWords(problem.status()).strip().replace("\n", ": ");
    };
  }

  /// For a failure that the handler has not put into its own words.
  public static ApiException of(Failure failure) {
    ApiCode code =
        switch (failure.kind()) {
          case INVALID -> ApiCode.INVALID_REQUEST;
          case DENIED -> ApiCode.ACCESS_DENIED;
          case MISSING, GONE -> ApiCode.NOT_FOUND;
          case CONFLICT -> ApiCode.CONFLICT;
          case FULL -> ApiCode.INSUFFICIENT_STORAGE;
          default -> ApiCode.UNAVAILABLE;
        };
    return new ApiException(code, Objects.requireNonNullElse(failure.text(), code.meaning()))
        .because(failure);
  }
}
