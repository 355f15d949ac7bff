package org.martlet.proxyserver.jobs;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.google.common.base.Utf8;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.jobs.restore.BucketRestores;
import org.martlet.jobs.restore.PastListing;
import org.martlet.jobs.restore.Restore;
import org.martlet.jobs.restore.RestoreJobs;
import org.martlet.jobs.restore.RestorePage;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.AdminErrors;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.front.Rule;
import org.martlet.proxyserver.swift.SwiftCaller;
import org.martlet.proxyserver.usage.GivenNames;
import org.martlet.storageservice.container.Failure;

/// Shows a bucket as it was at a time, restores it, and undoes that.
///
/// @param rules the operator's, such as for read-only accounts
/// @param reclaimedBefore earlier removals may be forgotten
public record RestoreRequests(
    RestoreJobs jobs, GivenNames names, Rule rules, Supplier<Timestamp> reclaimedBefore) {

  public static final Operation<AtTime, None, PastListing> PAST =
      Operation.read(
              "listBucketAtTime",
              "GET /buckets/past",
              Right.GRANTEE,
              "Lists a bucket as it was at a time. Needs `s3:ListBucketVersions`.")
          .with(AtTime.class)
          .returns(PastListing.class);

  public static final Operation<ToTime, None, RestorePage> PLAN =
      Operation.read(
              "planRestore",
              "GET /buckets/restore-plan",
              Right.GRANTEE,
              "Lists what a restore would change. Needs `s3:ListBucketVersions`.")
          .with(ToTime.class)
          .returns(RestorePage.class);

  public static final Operation<OfPrefix, None, Overview> LIST =
      Operation.read(
              "listRestores",
              "GET /buckets/restores",
              Right.GRANTEE,
              "Lists a bucket's last restores. Needs `s3:ListBucketVersions`.")
          .with(OfPrefix.class)
          .returns(Overview.class);

  public static final Operation<OfBucket, Wanted, Restore> START =
      Operation.change(
              "startRestore",
              "POST /buckets/restores",
              Right.GRANTEE,
              "restore:Start",
              "Begins a restore. Needs the rights to read, write and delete all objects with the prefix.")
          .with(OfBucket.class)
          .takes(Wanted.class)
          .returns(Restore.class, 202);

  public static final Operation<Numbered, None, Restore> SHOW =
      Operation.read(
              "getRestore",
              "GET /buckets/restores/{number}",
              Right.GRANTEE,
              "Shows how far a restore is.")
          .with(Numbered.class)
          .returns(Restore.class);

  public static final Operation<StepsAfter, None, RestorePage> REPORT =
      Operation.read(
              "getRestoreReport",
              "GET /buckets/restores/{number}/report",
              Right.GRANTEE,
              "Lists what a restore has changed, and what it has left.")
          .with(StepsAfter.class)
          .returns(RestorePage.class);

  public static final Operation<StepsAfter, None, RestorePage> PLAN_UNDO =
      Operation.read(
              "planRestoreUndo",
              "GET /buckets/restores/{number}/undo-plan",
              Right.GRANTEE,
              "Lists what an undo would change.")
          .with(StepsAfter.class)
          .returns(RestorePage.class);

  public static final Operation<Numbered, None, Restore> UNDO =
      Operation.change(
              "undoRestore",
              "POST /buckets/restores/{number}/undo",
              Right.GRANTEE,
              "restore:Undo",
              "Begins a restore that takes this one back.")
          .with(Numbered.class)
          .returns(Restore.class, 202);

  public static final Operation<Numbered, None, Restore> CANCEL =
      Operation.change(
              "cancelRestore",
              "POST /buckets/restores/{number}/cancel",
              Right.GRANTEE,
              "restore:Cancel",
              "Ends a restore early. What it has changed stays.")
          .with(Numbered.class)
          .returns(Restore.class);

  public static final Operation<OfBucket, None, None> RESUME_LIFECYCLE =
      Operation.change(
              "resumeLifecycle",
              "POST /buckets/resume-lifecycle",
              Right.GRANTEE,
              "restore:ResumeLifecycle",
              "Resumes the rules that a restore has paused. Needs `s3:PutLifecycleConfiguration`.")
          .with(OfBucket.class);

  private static final int MAX_PREFIX = 1024;

  /// The parameters that all of these have.
  interface InBucket {
    String account();

    String bucket();
  }

  public record OfBucket(String account, String bucket) implements InBucket {}

  public record OfPrefix(String account, String bucket, @OrEmpty String prefix)
      implements InBucket {}

  public record AtTime(
      String account,
      String bucket,
      String at,
      @OrEmpty String prefix,
      @OrEmpty String delimiter,
      @OrEmpty String after)
      implements InBucket {}

  public record ToTime(
      String account, String bucket, String to, @OrEmpty String prefix, @OrEmpty String after)
      implements InBucket {}

  public record Numbered(String account, String bucket, int number) implements InBucket {}

  public record StepsAfter(String account, String bucket, int number, @OrEmpty String after)
      implements InBucket {}

  public record Wanted(
      @JsonPropertyDescription("A time such as 2030-01-31T12:00:00Z.") String to,
      @OrEmpty String prefix) {}

  public record Overview(
      List<Restore> restores,
      BucketRestores.Lifecycle lifecycle,
      @JsonPropertyDescription(
              "Versions that were removed before this time may have left no trace.")
          Instant removalsKnownSince) {}

  private interface Handler<P, R> {
    R answer(BucketRestores bucket, P given) throws InterruptedException;
  }

  public List<Route<?, ?, ?>> routes() {
    return Stream.<Route<?, ?, ?>>of(
            reading(
                PAST,
                (bucket, given) ->
                    bucket.list(
                        time(given.at),
                        prefix(given.prefix),
                        given.delimiter,
                        marker(given.after))),
            reading(
                PLAN,
                (bucket, given) ->
                    bucket.plan(time(given.to), prefix(given.prefix), marker(given.after))),
            reading(LIST, this::overview),
            START.to(this::start),
            reading(SHOW, (bucket, given) -> bucket.get(given.number)),
            reading(REPORT, (bucket, given) -> bucket.report(given.number, given.after)),
            reading(PLAN_UNDO, (bucket, given) -> bucket.planUndo(given.number, given.after)),
            UNDO.to(call -> changed(call).undo(audited(call))),
            CANCEL.to(call -> changed(call).cancel(audited(call))),
            RESUME_LIFECYCLE.to(
                call -> {
                  changed(call).resumeLifecycle();
                  return None.NONE;
                }))
        .<Route<?, ?, ?>>map(route -> route.failing(RestoreRequests::refusal))
        .toList();
  }

  private Overview overview(BucketRestores bucket, OfPrefix given) throws InterruptedException {
    BucketRestores.Overview found = bucket.overview(prefix(given.prefix));
    return new Overview(found.restores(), found.lifecycle(), reclaimedBefore.get().toInstant());
  }

  private Restore start(AdminCall<OfBucket, Wanted> call) throws IOException, InterruptedException {
    BucketRestores bucket = changed(call);
    Instant to = time(call.body().to);
    String prefix = prefix(call.body().prefix);
    call.request().audit().detail("to", to.toString()).detail("prefix", prefix);
    return bucket.start(to, prefix);
  }

  private static int audited(AdminCall<Numbered, None> call) {
    call.request().audit().detail("restore", Integer.toString(call.parameters().number));
    return call.parameters().number;
  }

  private <P extends Record & InBucket, R> Route<P, None, R> reading(
      Operation<P, None, R> operation, Handler<P, R> handler) {
    return operation.to(
        call ->
            handler.answer(
                jobs.of(new SwiftCaller(call.request()), path(call.parameters())),
                call.parameters()));
  }

  private <P extends Record & InBucket> BucketRestores changed(AdminCall<P, ?> call)
      throws InterruptedException {
    ObjectPath bucket = path(call.parameters());
    call.changes(bucket.toString());
    rules.check("POST", bucket);
    return jobs.of(new SwiftCaller(call.request()), bucket);
  }

  private ObjectPath path(InBucket given) {
    if (given.account().isEmpty() || given.bucket().isEmpty()) {
      throw ApiException.badRequest("Name the bucket, as in ?account=main&bucket=photos.");
    }
    return names.bucket(given.account(), given.bucket());
  }

  private static Instant time(String given) {
    try {
      return OffsetDateTime.parse(given).toInstant();
    } catch (DateTimeParseException e) {
      throw ApiException.badRequest("Write the time with its zone, as in 2030-01-31T12:00:00Z.");
    }
  }

  private static String prefix(String given) {
    if (!given.matches("[^\\x00\\p{Cs}]*") || Utf8.encodedLength(given) > MAX_PREFIX) {
      throw ApiException.badRequest(
          "A prefix has up to " + MAX_PREFIX + " bytes of UTF-8, and no NUL.");
    }
    return given;
  }

  private static String marker(String given) {
    if (given.contains("\0")) {
      throw ApiException.badRequest("after must be the next of the previous page.");
    }
    return given;
  }

  private static ApiException refusal(Failure failure) {
    return failure.kind() == Failure.Kind.MISSING
        ? new ApiException(ApiCode.NO_SUCH_BUCKET, ApiCode.NO_SUCH_BUCKET.meaning())
        : AdminErrors.of(failure);
  }
}
