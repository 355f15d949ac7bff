package org.martlet.proxyserver.jobs;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.martlet.common.json.Shape;
import org.martlet.jobs.Job;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import tools.jackson.databind.JsonNode;

/// What the JSON APIs of all jobs share.
final class JobJson {
  private JobJson() {}

  /// Reads a request's message, whose rates are whole numbers.
  ///
  /// @param allowed tells the client the names of its fields
  /// @param needsRates whether they must be there
  static <T extends Record> T order(
      RequestContext request, Class<T> type, String allowed, boolean needsRates)
      throws IOException {
    JsonNode body = JsonApi.body(request, Shape.names(type), allowed);
    for (String field : List.of("bytes_per_second", "objects_per_second")) {
      JsonNode value = body.path(field);
      if ((needsRates || body.hasNonNull(field))
          && !(value.isIntegralNumber() && value.canConvertToLong())) {
        throw ApiException.badRequest(field + " must be a whole number.");
      }
    }
    return JsonApi.read(body, type, JsonApi::notTexts);
  }

  static Job.Order checked(String account, String bucket, long bytes, long objects) {
    try {
      return new Job.Order(account, bucket, bytes, objects);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  static Job.Order existing(Job.Order order, InfoCache cache) {
    boolean exists =
        order.bucket().isEmpty()
            ? order.account().isEmpty() || cache.accountInfo(order.account()).exists()
            : cache.containerInfo(order.account(), order.bucket()).exists();
    if (!exists) {
      throw ApiException.badRequest(
          "There is no " + order.scope() + ". 'martlet accounts' lists the accounts.");
    }
    return order;
  }

  static ApiException refusal(Failure failure) {
    return new ApiException(
        switch (failure.kind()) {
          case INVALID -> 400;
          case DENIED -> 403;
          case CONFLICT, OLD_FORMAT -> 409;
          default -> 503;
        },
        Objects.requireNonNullElse(failure.text(), "Too few storage servers answer. Try again."));
  }
}
