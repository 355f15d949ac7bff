package org.martlet.proxyserver.jobs;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.BucketMoves;
import org.martlet.jobs.Job;
import org.martlet.jobs.JobStore;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.classes.BucketStorage;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.policy.Principal;

/// Lets operators list the jobs that move bodies, and show (GET), start (PUT) and stop (DELETE)
/// that of one bucket. The sender is known.
public record MoveRequests(
    BucketMoves moves, BucketStorage storage, InfoCache cache, InstantSource clock)
    implements Filter.Next {
  public static final String PATH = "/api/v1/moves";

  /// The body of a PUT. What it lacks stays as it is.
  public record Start(
      @Nullable String policy, @Nullable Long bytesPerSecond, @Nullable Long objectsPerSecond) {}

  /// @param nextMarker empty after the last page
  public record Page(List<JobView> jobs, String nextMarker) {}

  @Override
  public Response handle(RequestContext request) throws IOException, InterruptedException {
    Principal sender = request.manager("moves");
    boolean reads = request.method().equals("GET");
    if (reads ? !sender.readsAllAccounts() : !sender.isResellerAdmin()) {
      throw new ApiException(403, "Only operators may manage the jobs that move bodies.");
    }
    if (!request.rawPath().equals(PATH)) {
      throw new ApiException(404);
    }
    try {
      QueryString query = QueryString.parse(request.received().rawQuery());
      boolean lists = reads && Set.of("marker").containsAll(query.names());
      return JsonApi.answer(
          200, lists ? page(query.getOr("marker", "")) : ofBucket(bucket(query), request));
    } catch (Failure failure) {
      throw JobJson.refusal(failure);
    }
  }

  private Page page(String marker) throws InterruptedException {
    List<JobStore> page = moves.after(marker);
    List<Job> jobs = FewAtOnce.found(page, 8, JobStore::read);
    return new Page(
        jobs.stream().map(job -> JobView.moving(job, null)).toList(),
        page.isEmpty() ? "" : page.getLast().name());
  }

  private Record ofBucket(ObjectPath bucket, RequestContext request)
      throws IOException, InterruptedException {
    Optional<Job> job =
        switch (request.method()) {
          case "GET" -> moves.of(bucket).read();
          case "PUT" -> start(bucket, request);
          case "DELETE" -> moves.of(bucket).stop();
          default -> throw JsonApi.notAllowed("GET, PUT, DELETE");
        };
    String policy = moves.policyName(cache.containerOf(bucket));
    return job.<Record>map(one -> JobView.moving(one, policy))
        .orElse(new JobView.Head(JobView.Head.NO_JOB, policy));
  }

  /// A job may outlive its bucket, and must then still be within reach.
  private ObjectPath bucket(QueryString query) throws InterruptedException {
    String account = query.getOr("account", "");
    String name = query.getOr("bucket", "");
    if (account.isEmpty()
        || account.startsWith(".")
        || name.isEmpty()
        || (account + name).contains("/")
        || query.names().size() != 2) {
      throw ApiException.badRequest(
          "Name a tenant's account and one of its buckets, and nothing else.");
    }
    ObjectPath bucket = ObjectPath.container(account, name);
    if (moves.of(bucket).read().isEmpty()) {
      JobJson.existing(BucketMoves.usualOrder(bucket), cache);
    }
    return bucket;
  }

  private Optional<Job> start(ObjectPath bucket, RequestContext request)
      throws IOException, InterruptedException {
    Start given =
        JobJson.order(request, Start.class, "policy, bytes_per_second, objects_per_second", false);
    Job.Order old = moves.of(bucket).read().map(Job::order).orElse(BucketMoves.usualOrder(bucket));
    Job.Order order =
        JobJson.checked(
            old.account(),
            old.bucket(),
            Objects.requireNonNullElse(given.bytesPerSecond, old.bytesPerSecond()),
            Objects.requireNonNullElse(given.objectsPerSecond, old.objectsPerSecond()));
    Optional<String> policy = Optional.ofNullable(given.policy);
    if (policy.isPresent()) {
      JobJson.existing(order, cache);
      storage.change(
          new ClusterCaller(request.transactionId(), clock.instant()),
          bucket,
          storage.possible(bucket, policy.get()));
      Optional<Job> begun = moves.of(bucket).read();
      if (begun
          .filter(job -> job.state() != Job.State.STOPPED && job.order().equals(order))
          .isPresent()) {
        return begun;
      }
    }
    return moves.proceed(bucket, order);
  }
}
