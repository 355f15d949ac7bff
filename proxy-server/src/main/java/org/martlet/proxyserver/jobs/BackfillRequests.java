package org.martlet.proxyserver.jobs;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Response;
import org.martlet.jobs.EncryptionJob;
import org.martlet.jobs.Job;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.scope.ScopeKeys;

/// Lets operators show (GET), start (PUT) and stop (DELETE) the job. The sender is known.
public record BackfillRequests(EncryptionJob backfill, ScopeKeys keys, InfoCache cache)
    implements Filter.Next {
  public static final String PATH = "/api/v1/encrypt-stored";

  /// The body of a PUT. Without an account or a bucket, it means all.
  public record Start(
      @Nullable String bucket,
      long bytesPerSecond,
      long objectsPerSecond,
      @Nullable String account) {}

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Principal sender = request.manager("encrypt-stored");
    if (request.method().equals("GET") ? !sender.readsAllAccounts() : !sender.isResellerAdmin()) {
      throw new ApiException(403, "Only operators may encrypt stored objects.");
    }
    if (!request.rawPath().equals(PATH)) {
      throw new ApiException(404);
    }
    if (!keys.isConfigured()) {
      throw new ApiException(409, "This proxy has no master key. Set key in [encryption] first.");
    }
    try {
      Optional<Job> job =
          switch (request.method()) {
            case "GET" -> backfill.show();
            case "PUT" -> backfill.start(JobJson.existing(order(request), cache));
            case "DELETE" -> backfill.stop();
            default -> throw JsonApi.notAllowed("GET, PUT, DELETE");
          };
      return JsonApi.answer(
          200,
          job.<Record>map(one -> JobView.encrypting(one, keys.encryptsAll()))
              .orElse(new JobView.Head(JobView.Head.NO_JOB, null)));
    } catch (Failure failure) {
      throw JobJson.refusal(failure);
    }
  }

  private static Job.Order order(RequestContext request) throws IOException {
    Start given =
        JobJson.order(
            request, Start.class, "account, bucket, bytes_per_second, objects_per_second", true);
    return JobJson.checked(
        name("account", given.account),
        name("bucket", given.bucket),
        given.bytesPerSecond,
        given.objectsPerSecond);
  }

  /// An empty name, as from a variable that is not set, must not mean all.
  private static String name(String field, @Nullable String name) {
    if (name != null && name.isEmpty()) {
      throw ApiException.badRequest(field + " is empty.");
    }
    return name == null ? "" : name;
  }
}
