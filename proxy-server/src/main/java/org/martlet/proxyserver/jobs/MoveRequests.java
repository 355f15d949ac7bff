package org.martlet.proxyserver.jobs;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.BucketMoves;
import org.martlet.jobs.Job;
import org.martlet.jobs.JobStore;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.RequestContext;
import org.martlet.storageservice.classes.BucketStorage;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.InfoCache;

/// Lets operators list the jobs that move bodies, and show, start and stop that of one bucket.
public record MoveRequests(
    BucketMoves moves, BucketStorage storage, InfoCache cache, InstantSource clock) {
  private static final String REFUSAL = "Only operators may manage the jobs that move bodies.";

  public static final Operation<Search, None, Found> SHOW =
      Operation.read(
              "getMoves",
              "GET /moves",
              Right.READER,
              "Shows a bucket's change of storage policy; without a bucket, lists all.")
          .with(Search.class)
          .returns(Found.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Bucket, Start, JobAnswer> START =
      Operation.change(
              "startMove",
              "PUT /moves",
              Right.OPERATOR,
              "move:Start",
              "Changes a bucket's storage policy, or continues the change.")
          .with(Bucket.class)
          .takes(Start.class)
          .returns(JobAnswer.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<Bucket, None, JobAnswer> STOP =
      Operation.change(
              "stopMove",
              "DELETE /moves",
              Right.OPERATOR,
              "move:Stop",
              "Stops moving a bucket's bodies.")
          .with(Bucket.class)
          .returns(JobAnswer.class)
          .refusing(REFUSAL)
          .lenient();

  /// @param account as in Swift's URLs
  public record Bucket(String account, String bucket) {}

  /// Either a bucket, or a page of the list.
  public record Search(@OrEmpty String account, @OrEmpty String bucket, @OrEmpty String marker) {}

  public sealed interface Found permits Page, JobAnswer {}

  /// The body of a PUT. What it lacks stays as it is.
  public record Start(
      @Nullable String policy, @Nullable Long bytesPerSecond, @Nullable Long objectsPerSecond) {}

  /// @param nextMarker empty after the last page
  public record Page(List<JobView> jobs, String nextMarker) implements Found {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        SHOW.to(this::show).failing(JobJson::refusal),
        START.to(this::start).failing(JobJson::refusal),
        STOP.to(this::stop).failing(JobJson::refusal));
  }

  private Found show(AdminCall<Search, None> call) throws InterruptedException {
    Search search = call.parameters();
    if (Set.of("marker").containsAll(queryNames(call))) {
      return page(search.marker);
    }
    ObjectPath bucket = bucket(new Bucket(search.account, search.bucket), call);
    return shown(bucket, moves.of(bucket).read());
  }

  private JobAnswer start(AdminCall<Bucket, Start> call) throws IOException, InterruptedException {
    ObjectPath bucket = bucket(call.parameters(), call);
    call.changes(bucket.toString());
    return shown(bucket, begin(bucket, call.body(), call.request()));
  }

  private JobAnswer stop(AdminCall<Bucket, None> call) throws InterruptedException {
    ObjectPath bucket = bucket(call.parameters(), call);
    call.changes(bucket.toString());
    return shown(bucket, moves.of(bucket).stop());
  }

  private static Set<String> queryNames(AdminCall<?, ?> call) {
    return QueryString.parse(call.request().received().rawQuery()).names();
  }

  private Page page(String marker) throws InterruptedException {
    List<JobStore> page = moves.after(marker);
    List<Job> jobs = FewAtOnce.found(page, 8, JobStore::read);
    return new Page(
        jobs.stream().map(job -> JobView.moving(job, null)).toList(),
        page.isEmpty() ? "" : page.getLast().name());
  }

  private JobAnswer shown(ObjectPath bucket, Optional<Job> job) {
    String policy = moves.policyName(cache.containerOf(bucket));
    return job.<JobAnswer>map(one -> JobView.moving(one, policy))
        .orElse(new JobView.Head(JobView.Head.NO_JOB, policy));
  }

  /// A job may outlive its bucket, and must then still be within reach.
  private ObjectPath bucket(Bucket given, AdminCall<?, ?> call) throws InterruptedException {
    String account = given.account;
    String name = given.bucket;
    if (account.isEmpty()
        || account.startsWith(".")
        || name.isEmpty()
        || (account + name).contains("/")
        || queryNames(call).size() != 2) {
      throw ApiException.badRequest(
          "Name a tenant's account and one of its buckets, and nothing else.");
    }
    ObjectPath bucket = ObjectPath.container(account, name);
    if (moves.of(bucket).read().isEmpty()) {
      JobJson.existing(BucketMoves.usualOrder(bucket), cache);
    }
    return bucket;
  }

  private Optional<Job> begin(ObjectPath bucket, Start given, RequestContext request)
      throws InterruptedException {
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
