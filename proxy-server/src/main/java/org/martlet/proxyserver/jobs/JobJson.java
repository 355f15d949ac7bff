package org.martlet.proxyserver.jobs;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.martlet.jobs.Job;
import org.martlet.jobs.Progress;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import tools.jackson.databind.JsonNode;

/// What the JSON APIs of all jobs share.
final class JobJson {
  private static final List<String> FIELDS =
      List.of("account", "bucket", "bytes_per_second", "objects_per_second");

  private JobJson() {}

  static Job.Order order(RequestContext request) throws IOException {
    JsonNode body = JsonApi.body(request, Set.copyOf(FIELDS), String.join(", ", FIELDS));
    try {
      return new Job.Order(
          name(body, "account"),
          name(body, "bucket"),
          number(body, "bytes_per_second"),
          number(body, "objects_per_second"));
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(String.valueOf(e.getMessage()));
    }
  }

  /// An empty name, as from a variable that is not set, must not mean all.
  private static String name(JsonNode body, String field) {
    Optional<String> name = JsonApi.text(body, field);
    if (name.filter(String::isEmpty).isPresent()) {
      throw ApiException.badRequest(field + " is empty.");
    }
    return name.orElse("");
  }

  static long number(JsonNode body, String field) {
    JsonNode value = body.path(field);
    if (!value.isIntegralNumber() || !value.canConvertToLong()) {
      throw ApiException.badRequest(field + " must be a whole number.");
    }
    return value.asLong();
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

  /// @param rewritten the name of the field for what the job has rewritten
  static Map<String, Object> shown(Job job, String rewritten) {
    Progress progress = job.progress();
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("state", job.state().name().toLowerCase(Locale.ROOT));
    shown.put("complete", job.isComplete());
    shown.put("scope", job.order().scope());
    shown.put("pass", progress.pass());
    shown.put("done", progress.tally().seen());
    shown.put("left", job.state() == Job.State.DONE ? Progress.Amount.ZERO : progress.left());
    shown.put(rewritten, progress.allRewritten());
    if (job.isRunning() && progress.waiting().isEmpty()) {
      progress.secondsLeft().ifPresent(seconds -> shown.put("seconds_left", seconds));
    }
    shown.put("waiting", progress.waiting());
    shown.put("failed", progress.tally().failed());
    shown.put("failures", progress.tally().failures());
    return shown;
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
