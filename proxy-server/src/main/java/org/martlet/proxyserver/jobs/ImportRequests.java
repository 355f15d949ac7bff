package org.martlet.proxyserver.jobs;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.jobs.imports.BucketPair;
import org.martlet.jobs.imports.ImportJobs;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Limits.LimitChange;
import org.martlet.jobs.imports.Purpose;
import org.martlet.jobs.imports.RemoteImport;
import org.martlet.jobs.imports.RemoteImport.OpenBuckets;
import org.martlet.jobs.imports.RemoteImport.ReportPage;
import org.martlet.jobs.imports.Selection;
import org.martlet.proxyserver.admin.AdminCall;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.admin.Right;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.usage.GivenNames;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.remote.Remotes;

/// Lets operators open buckets for an import, copy and verify them, and end it.
public record ImportRequests(ImportJobs jobs, Remotes remotes, GivenNames names) {
  public static final Operation<Look, None, ImportState> SHOW =
      Operation.read(
              "getImport",
              "GET /imports/{remote}",
              Right.READER,
              "Shows the present or last pass of an import. With `follow`, it first waits up to two seconds for its end.")
          .with(Look.class)
          .returns(ImportState.class);
  public static final Operation<BucketsAfter, None, OpenBuckets> BUCKETS =
      Operation.read(
              "listImportBuckets",
              "GET /imports/{remote}/buckets",
              Right.READER,
              "Lists the buckets that are open for an import.")
          .with(BucketsAfter.class)
          .returns(OpenBuckets.class);
  public static final Operation<FindingsAfter, None, ReportPage> REPORT =
      Operation.read(
              "getImportReport",
              "GET /imports/{remote}/report",
              Right.READER,
              "Lists what has failed, is missing or differs.")
          .with(FindingsAfter.class)
          .returns(ReportPage.class);
  public static final Operation<OfRemote, Opening, None> OPEN =
      Operation.change(
              "openImportBuckets",
              "POST /imports/{remote}/buckets",
              Right.OPERATOR,
              "import:Open",
              "Opens up to 100 existing buckets for an import, or attaches them. With `repair`, those whose import has ended stay closed, and the next copy only brings the bytes that their objects lack.")
          .with(OfRemote.class)
          .takes(Opening.class);
  public static final Operation<OfRemote, CopyOrder, ImportStatus> COPY =
      Operation.change(
              "copyImport",
              "POST /imports/{remote}/copy",
              Right.OPERATOR,
              "import:Copy",
              "Begins a pass that copies what is missing. With `remove_leftovers`, it also removes untouched copies of what the source has removed.")
          .with(OfRemote.class)
          .takes(CopyOrder.class)
          .returns(ImportStatus.class);
  public static final Operation<OfRemote, VerifyOrder, ImportStatus> VERIFY =
      Operation.change(
              "verifyImport",
              "POST /imports/{remote}/verify",
              Right.OPERATOR,
              "import:Verify",
              "Begins a pass that compares both sides.")
          .with(OfRemote.class)
          .takes(VerifyOrder.class)
          .returns(ImportStatus.class);
  public static final Operation<BucketsAfter, Selection, OpenBuckets> ALLOW_WRITES =
      onBuckets("start", "import:Start", "Lets clients write to a page of attached buckets.");
  public static final Operation<BucketsAfter, Selection, OpenBuckets> FINISH =
      onBuckets(
          "finish",
          "import:Finish",
          "Ends the import of a page of buckets, if the last pass has verified them.");
  public static final Operation<BucketsAfter, Selection, OpenBuckets> CANCEL =
      onBuckets(
          "cancel", "import:Cancel", "Ends the import of a page of buckets, whatever is missing.");

  public record OfRemote(String remote) {}

  public record Look(String remote, @OrEmpty boolean follow) {}

  public record BucketsAfter(String remote, @OrEmpty String after) {}

  public record FindingsAfter(String remote, long pass, @OrEmpty long after) {}

  /// @param last empty before the first pass
  public record ImportState(Optional<ImportStatus> last) {}

  public record Opening(
      List<BucketPair> buckets,
      @OrEmpty boolean attach,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean repair) {}

  public record CopyOrder(
      Optional<Selection> selection,
      Optional<LimitChange> limits,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean removeLeftovers) {}

  public record VerifyOrder(
      Optional<Selection> selection, Optional<LimitChange> limits, @OrEmpty boolean bytes) {}

  private static Operation<BucketsAfter, Selection, OpenBuckets> onBuckets(
      String verb, String audit, String summary) {
    return Operation.change(
            verb + "Import", "POST /imports/{remote}/" + verb, Right.OPERATOR, audit, summary)
        .with(BucketsAfter.class)
        .takes(Selection.class)
        .returns(OpenBuckets.class);
  }

  public List<Route<?, ?, ?>> routes() {
    return List.of(
        SHOW.to(call -> show(call.parameters())),
        BUCKETS.to(
            call -> from(call.parameters().remote).buckets(Selection.ALL, call.parameters().after)),
        REPORT.to(
            call ->
                from(call.parameters().remote)
                    .report(call.parameters().pass, call.parameters().after)),
        OPEN.to(this::open),
        COPY.to(
            call ->
                start(
                    call,
                    Purpose.COPY,
                    call.body().selection,
                    call.body().limits,
                    call.body().removeLeftovers)),
        VERIFY.to(
            call ->
                start(
                    call,
                    call.body().bytes ? Purpose.VERIFY_BYTES : Purpose.VERIFY,
                    call.body().selection,
                    call.body().limits,
                    false)),
        ALLOW_WRITES.to(
            call ->
                changed(call, call.parameters().remote)
                    .allowWrites(stored(call.body()), call.parameters().after)),
        FINISH.to(
            call ->
                changed(call, call.parameters().remote)
                    .finish(stored(call.body()), call.parameters().after)),
        CANCEL.to(this::cancel));
  }

  private ImportState show(Look look) throws InterruptedException {
    RemoteImport one = from(look.remote);
    if (look.follow) {
      jobs.awaitEnd(look.remote);
    }
    return new ImportState(one.status());
  }

  private RemoteImport from(String remote) throws InterruptedException {
    return jobs.from(remotes.get(remote).name());
  }

  /// A job outlives its remote if all its buckets were deleted, and must stay within reach.
  private OpenBuckets cancel(AdminCall<BucketsAfter, Selection> call)
      throws IOException, InterruptedException {
    String remote = call.parameters().remote;
    call.changes(remote);
    RemoteImport known =
        jobs.find(ImportJobs.KIND + "/" + remote).isPresent() ? jobs.from(remote) : from(remote);
    return known.cancel(stored(call.body()), call.parameters().after);
  }

  private RemoteImport changed(AdminCall<?, ?> call, String remote) throws InterruptedException {
    call.changes(remote);
    return from(remote);
  }

  private None open(AdminCall<OfRemote, Opening> call) throws IOException, InterruptedException {
    Opening given = call.body();
    List<BucketPair> pairs =
        few(given.buckets, RemoteImport.MAX_BUCKETS).stream().map(this::stored).toList();
    if (pairs.stream().map(pair -> List.of(pair.account(), pair.bucket())).distinct().count()
        < pairs.size()) {
      throw ApiException.badRequest("A bucket can have only one source.");
    }
    if (given.attach && given.repair) {
      throw ApiException.badRequest("Give either attach or repair.");
    }
    RemoteImport one = changed(call, call.parameters().remote);
    if (given.repair) {
      one.repair(pairs);
    } else {
      one.open(pairs, given.attach ? BucketImport.State.ATTACHED : BucketImport.State.COPYING);
    }
    return None.NONE;
  }

  private ImportStatus start(
      AdminCall<OfRemote, ?> call,
      Purpose purpose,
      Optional<Selection> selection,
      Optional<LimitChange> limits,
      boolean removes)
      throws InterruptedException {
    return changed(call, call.parameters().remote)
        .start(
            purpose,
            stored(selection.orElse(Selection.ALL)),
            limits.orElse(LimitChange.NONE),
            removes);
  }

  private BucketPair stored(BucketPair given) {
    return new BucketPair(
        given.sourceAccount().isEmpty() ? "" : name(given.sourceAccount()),
        name(given.sourceBucket()),
        account(given.account()),
        name(given.bucket()));
  }

  private Selection stored(Selection given) {
    return new Selection(
        given.account().isEmpty() ? "" : account(given.account()),
        few(given.buckets(), Selection.MAX_BUCKETS).stream().map(ImportRequests::name).toList());
  }

  private String account(String given) {
    if (given.startsWith(".")) {
      throw ApiException.badRequest("Name a tenant's account.");
    }
    return names.account(name(given));
  }

  private static String name(String given) {
    if (!given.matches("[^/\\x00\\p{Cs}]{1,256}")) {
      throw ApiException.badRequest(
          "The name of an account or bucket has 1 to 256 characters, and no slash or NUL.");
    }
    return given;
  }

  private static <T> List<T> few(List<T> buckets, int most) {
    if (buckets.size() > most || buckets.stream().anyMatch(Objects::isNull)) {
      throw ApiException.badRequest("Name up to " + most + " buckets at once.");
    }
    return buckets;
  }
}
