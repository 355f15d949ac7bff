package org.martlet.proxyserver.jobs;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.jobs.EncryptionJob;
import org.martlet.jobs.Job;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.InfoCache;
import org.martlet.storageservice.scope.ScopeKeys;

/// Lets operators show, start and stop the job that encrypts stored objects.
public record BackfillRequests(EncryptionJob backfill, ScopeKeys keys, InfoCache cache) {
  private static final String REFUSAL = "Only operators may encrypt stored objects.";

  public static final Operation<None, None, JobAnswer> SHOW =
      Operation.read(
              "getEncryptionJob",
              "GET /encrypt-stored",
              Right.READER,
              "Shows the job that encrypts stored objects.")
          .returns(JobAnswer.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<None, Start, JobAnswer> START =
      Operation.change(
              "startEncryptionJob",
              "PUT /encrypt-stored",
              Right.OPERATOR,
              "encryption:StartJob",
              "Starts or continues the job that encrypts stored objects.")
          .takes(Start.class)
          .returns(JobAnswer.class)
          .refusing(REFUSAL)
          .lenient();
  public static final Operation<None, None, JobAnswer> STOP =
      Operation.change(
              "stopEncryptionJob",
              "DELETE /encrypt-stored",
              Right.OPERATOR,
              "encryption:StopJob",
              "Stops the job that encrypts stored objects.")
          .returns(JobAnswer.class)
          .refusing(REFUSAL)
          .lenient();

  /// The body of a PUT. Without an account or a bucket, it means all.
  public record Start(
      @Nullable String bucket,
      long bytesPerSecond,
      long objectsPerSecond,
      @Nullable String account) {}

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        route(SHOW, call -> backfill.show()),
        route(START, call -> backfill.start(JobJson.existing(order(call.body()), cache))),
        route(STOP, call -> backfill.stop()));
  }

  private <B> Route<None, B, JobAnswer> route(
      Operation<None, B, JobAnswer> operation, Route.Handler<None, B, Optional<Job>> handler) {
    return operation
        .to(
            call -> {
              if (!keys.isConfigured()) {
                throw new ApiException(
                    409, "This proxy has no master key. Set key in [encryption] first.");
              }
              return handler
                  .handle(call)
                  .<JobAnswer>map(job -> JobView.encrypting(job, keys.encryptsAll()))
                  .orElse(new JobView.Head(JobView.Head.NO_JOB, null));
            })
        .failing(JobJson::refusal);
  }

  private static Job.Order order(Start given) {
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
