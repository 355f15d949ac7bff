package org.martlet.proxyserver.jobs;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.control.cluster.AccountNames;
import org.martlet.jobs.mirror.FindingsPage;
import org.martlet.jobs.mirror.MirrorJobs;
import org.martlet.jobs.mirror.MirrorReports.MirrorPage;
import org.martlet.jobs.mirror.MirrorReports.MirrorsOfBucket;
import org.martlet.jobs.mirror.Verification;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.remote.RemoteRequests;
import org.martlet.proxyserver.usage.GivenNames;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.wiring.StorageService;

/// Lets operators watch, verify, break and resync the mirrors that owners have set.
public record MirrorRequests(MirrorJobs jobs, StorageService service, GivenNames names) {
  private static final String BUCKET = "/mirrors/{account}/{bucket}";
  private static final String MIRROR = BUCKET + "/to/{mirror}";

  public static final Operation<MirrorsAfter, None, MirrorPage> LIST =
      Operation.read(
              "listMirrors",
              "GET /mirrors",
              Right.READER,
              "Lists the mirrors from and to this cluster, with their backlogs.")
          .with(MirrorsAfter.class)
          .returns(MirrorPage.class);
  public static final Operation<MirroredBucket, None, MirrorsOfBucket> SHOW =
      Operation.read(
              "getMirrors",
              "GET " + BUCKET,
              Right.READER,
              "Shows the mirrors from and to a bucket, and what they cannot send.")
          .with(MirroredBucket.class)
          .returns(MirrorsOfBucket.class);
  public static final Operation<OneMirror, None, Verification> VERIFY =
      Operation.change(
              "verifyMirror",
              "POST " + MIRROR + "/verification",
              Right.OPERATOR,
              "mirror:Verify",
              "Begins to compare both sides, unless a comparison is under way.")
          .with(OneMirror.class)
          .returns(Verification.class);
  public static final Operation<OneMirror, None, Verification> VERIFICATION =
      Operation.read(
              "getMirrorVerification",
              "GET " + MIRROR + "/verification",
              Right.READER,
              "Shows the present or last comparison.")
          .with(OneMirror.class)
          .returns(Verification.class);
  public static final Operation<PageOfReport, None, FindingsPage> REPORT =
      Operation.read(
              "getMirrorReport",
              "GET " + MIRROR + "/verification/report",
              Right.READER,
              "Shows a page of the further differences that the comparison names. The first is 0.")
          .with(PageOfReport.class)
          .returns(FindingsPage.class);
  public static final Operation<OneMirror, None, None> RETRY =
      act("retry", "mirror:Retry", "Sends what is pending or has failed, by a walk.");
  public static final Operation<OneMirror, None, None> BREAK =
      act("break", "mirror:Break", "Stops a mirror until a resync, and frees its tombstones.");
  public static final Operation<OneMirror, None, None> RESYNC =
      act(
          "resync",
          "mirror:Resync",
          "Sends all that the destination lacks, also what it has removed.");
  public static final Operation<OneMirror, None, None> DISMISS =
      Operation.change(
              "dismissMirror",
              "DELETE " + BUCKET + "/from/{mirror}",
              Right.OPERATOR,
              "mirror:Dismiss",
              "Takes no more copies from a source, and frees its tombstones.")
          .with(OneMirror.class);
  public static final Operation<MirroredBucket, Removals, None> ACCEPT_REMOVALS =
      Operation.change(
              "acceptMirrorRemovals",
              "PUT " + BUCKET + "/removals",
              Right.OPERATOR,
              "mirror:AcceptRemovals",
              "Sets whether sources may remove the bucket's versions and weaken their locks.")
          .with(MirroredBucket.class)
          .takes(Removals.class);

  public record MirrorsAfter(@OrEmpty String after) {}

  public record MirroredBucket(String account, String bucket) {
    public OneMirror mirror(String id) {
      return new OneMirror(account, bucket, id);
    }
  }

  public record OneMirror(String account, String bucket, String mirror) {
    public PageOfReport page(int number) {
      return new PageOfReport(account, bucket, mirror, number);
    }
  }

  public record PageOfReport(String account, String bucket, String mirror, @OrEmpty int page) {}

  public record Removals(boolean accepted) {}

  private interface Act<R> {
    R on(ObjectPath bucket, Mirror mirror) throws InterruptedException;
  }

  private static Operation<OneMirror, None, None> act(String verb, String audit, String summary) {
    return Operation.change(
            verb + "Mirror", "POST " + MIRROR + "/" + verb, Right.OPERATOR, audit, summary)
        .with(OneMirror.class);
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        LIST.to(call -> jobs.reports().page(call.parameters().after, this::shown)),
        SHOW.to(
            call ->
                jobs.reports()
                    .of(bucket(call.parameters().account, call.parameters().bucket), this::shown)),
        VERIFY.to(call -> change(call, jobs::verify)),
        VERIFICATION.to(
            call ->
                on(call.parameters(), jobs::verification)
                    .orElseThrow(
                        () ->
                            new Failure(
                                Failure.Kind.MISSING, "The mirror has not been verified yet."))),
        REPORT.to(call -> report(call.parameters())),
        RETRY.to(call -> change(call, this::retry)),
        BREAK.to(call -> change(call, this::breakOff)),
        RESYNC.to(call -> change(call, this::resync)),
        DISMISS.to(this::dismiss),
        ACCEPT_REMOVALS.to(this::acceptRemovals));
  }

  private FindingsPage report(PageOfReport wanted) throws InterruptedException {
    return on(
            new OneMirror(wanted.account, wanted.bucket, wanted.mirror),
            (bucket, mirror) -> jobs.reportPage(bucket, mirror, wanted.page))
        .orElseThrow(
            () ->
                new Failure(
                    Failure.Kind.MISSING,
                    "The report has no such page. It is kept for 30 days, or until the next comparison."));
  }

  private None retry(ObjectPath bucket, Mirror mirror) throws InterruptedException {
    if (mirror.broken()) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "The mirror is broken. Only 'martlet mirror resync' starts it again.");
    }
    jobs.retry(bucket, mirror);
    return None.NONE;
  }

  private None breakOff(ObjectPath bucket, Mirror mirror) throws InterruptedException {
    service.mirrors().breakOff(caller(), bucket, mirror);
    return None.NONE;
  }

  private None resync(ObjectPath bucket, Mirror mirror) throws InterruptedException {
    try {
      return retry(bucket, service.mirrors().resync(caller(), bucket, mirror));
    } catch (SourceFault fault) {
      throw RemoteRequests.failed(fault);
    }
  }

  private None dismiss(AdminCall<OneMirror, None> call) throws InterruptedException {
    OneMirror named = call.parameters();
    call.changes(named.account + "/" + named.bucket);
    ObjectPath bucket = bucket(named.account, named.bucket);
    service
        .inflows()
        .end(
            caller(),
            bucket,
            service.inflows().of(bucket).stream()
                .filter(inflow -> inflow.mirror().equals(named.mirror))
                .findAny()
                .orElseThrow(MirrorRequests::noMirror));
    return None.NONE;
  }

  private None acceptRemovals(AdminCall<MirroredBucket, Removals> call)
      throws IOException, InterruptedException {
    MirroredBucket named = call.parameters();
    call.changes(named.account + "/" + named.bucket);
    service
        .inflows()
        .acceptRemovals(caller(), bucket(named.account, named.bucket), call.body().accepted);
    return None.NONE;
  }

  private <R> R change(AdminCall<OneMirror, None> call, Act<R> act) throws InterruptedException {
    call.changes(call.parameters().account + "/" + call.parameters().bucket);
    return on(call.parameters(), act);
  }

  private <R> R on(OneMirror named, Act<R> act) throws InterruptedException {
    ObjectPath bucket = bucket(named.account, named.bucket);
    return act.on(
        bucket, service.mirrors().find(bucket, named.mirror).orElseThrow(MirrorRequests::noMirror));
  }

  private static Failure noMirror() {
    return new Failure(
        Failure.Kind.MISSING, "The bucket has no such mirror. 'martlet mirror status' lists them.");
  }

  private ObjectPath bucket(String account, String name) {
    ObjectPath bucket = names.bucket(account, name);
    if (account.startsWith(".") || !service.containers().known(bucket).exists()) {
      throw new ApiException(
          ApiCode.NO_SUCH_BUCKET, "The account " + account + " has no bucket " + name + ".");
    }
    return bucket;
  }

  private String shown(String account) {
    return new AccountNames(names.prefixes().get()).shown(account);
  }

  private Caller caller() {
    return new ClusterCaller("mirror-" + UUID.randomUUID(), service.own().clock().instant());
  }
}
