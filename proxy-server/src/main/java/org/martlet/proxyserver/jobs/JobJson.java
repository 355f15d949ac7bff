package org.martlet.proxyserver.jobs;

import java.util.Objects;
import org.martlet.jobs.Job;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;

/// What the JSON APIs of all jobs share.
final class JobJson {
  private JobJson() {}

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
          case CONFLICT -> 409;
          default -> 503;
        },
        Objects.requireNonNullElse(failure.text(), "Too few storage servers answer. Try again."));
  }
}
