package org.martlet.cli.move;

import com.google.common.primitives.Booleans;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.StorageAccounts;
import org.martlet.cli.user.UserApi;
import org.martlet.common.json.Json;
import org.martlet.common.model.ByteSize;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.jobs.JobView;
import org.martlet.proxyserver.jobs.MoveRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet storage-policy`.
@Command(
    name = "storage-policy",
    mixinStandardHelpOptions = true,
    description = {
      "Change the storage policy of a bucket in place; or show the progress.",
      "ETags, dates, versions, tags and locks do not change. Without a bucket, the command lists all jobs."
    },
    footer = {
      "",
      "Exit code: 0 done; 1 refused, or objects have failed; 2 the command line is wrong, or no answer."
    })
public final class StoragePolicyCommand extends ApiCommand {
  private static final JobReport.Kind KIND =
      new JobReport.Kind("Bodies that move", "moving", "nothing is left to move");

  @Mixin private NamedLogin login = new NamedLogin();

  @Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      description = "The account of the bucket; default: your own, or the only one.")
  private @Nullable String account;

  @Option(names = "--bucket", paramLabel = GivenBucket.LABEL, description = "Such as main/photos.")
  private @Nullable String bucket;

  @Option(
      names = "--to",
      paramLabel = "POLICY",
      description = "The new storage policy. To reverse a change, name the old one.")
  private @Nullable String policy;

  @Option(
      names = "--continue",
      description =
          "Continue the job, or start one that checks that the data of every object is in the bucket's policy.")
  private boolean continues;

  @Option(names = "--stop", description = "Stop the job. New objects still get the new policy.")
  private boolean stops;

  @Option(
      names = "--bytes-per-second",
      paramLabel = "SIZE",
      description = "The most bytes that the job moves per second; initially 32MiB.")
  private @Nullable String rate;

  @Option(
      names = "--objects-per-second",
      converter = Numbers.Count.class,
      paramLabel = "N",
      description = "The most objects that the job handles per second; initially 200.")
  private @Nullable Long objects;

  @Option(names = "--wait", description = "Show the progress until the job ends.")
  private boolean waits;

  @Option(names = "--json", description = "Print one JSON object per line, one for each job.")
  private boolean json;

  @Override
  protected void run(PrintWriter out) throws UserApi.Refused {
    Optional<MoveRequests.Start> order = order();
    try (UserApi proxy = login.open()) {
      AccountNames accounts = StorageAccounts.ifTold(proxy);
      if (bucket == null) {
        list(proxy, accounts, out);
        return;
      }
      GivenBucket name = GivenBucket.parse(bucket, account);
      var named =
          new MoveRequests.Bucket(
              StorageAccounts.named(proxy, new DefaultAccount(proxy).of(name)), name.bucket());
      var search = new MoveRequests.Search(named.account(), name.bucket(), "");
      JobReport job =
          order.isPresent()
              ? KIND.ask(proxy, MoveRequests.START, named, order.get())
              : stops
                  ? KIND.ask(proxy, MoveRequests.STOP, named, None.NONE)
                  : KIND.ask(proxy, MoveRequests.SHOW, search, None.NONE);
      if (waits) {
        job = job.awaitEnd(proxy, MoveRequests.SHOW, search, accounts, json ? err() : out);
      }
      String present = Objects.requireNonNullElse(job.head().policy(), "");
      out.print(
          json
              ? job.fields() + "\n"
              : job.addTo(new Sheet().section("Storage policy").line(present), accounts));
      if (job.is("done") && job.failed() > 0) {
        throw new UserApi.Refused(
            409,
            "objects have failed; the proxies' logs name all. Remove the cause, and use --continue");
      }
      if (waits && !stops && job.is("stopped")) {
        throw new UserApi.Refused(409, "the job is stopped: use --continue");
      }
    }
  }

  private void list(UserApi proxy, AccountNames accounts, PrintWriter out) throws UserApi.Refused {
    boolean isEmpty = true;
    String marker = "";
    do {
      MoveRequests.Page page =
          proxy.read(
              proxy.callAsSent(
                  MoveRequests.SHOW, new MoveRequests.Search("", "", marker), None.NONE),
              MoveRequests.Page.class);
      for (JobView job : page.jobs()) {
        out.println(
            json
                ? Json.text(job)
                : Sheet.shown(accounts.shownIn(job.scope())) + ": " + KIND.summary(job, accounts));
        isEmpty = false;
      }
      marker = page.nextMarker();
    } while (!marker.isEmpty());
    if (isEmpty && !json) {
      out.println(KIND.none());
    }
  }

  /// The request that starts or continues a job; empty if there is to be none.
  private Optional<MoveRequests.Start> order() {
    boolean starts = policy != null || continues;
    if (Booleans.countTrue(policy != null, continues, stops) > 1) {
      throw new UserMistake("give only one of --to, --continue and --stop");
    }
    if (bucket == null && (account != null || starts || stops || waits)) {
      throw new UserMistake("name the bucket with --bucket " + GivenBucket.LABEL);
    }
    if (!starts) {
      if (rate != null || objects != null) {
        throw new UserMistake("a rate needs --to or --continue, also for a job that is running");
      }
      return Optional.empty();
    }
    try {
      Long bytes = rate == null ? null : Long.valueOf(ByteSize.parse(rate).bytes());
      return Optional.of(new MoveRequests.Start(policy, bytes, objects));
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--bytes-per-second: " + e.getMessage(), e);
    }
  }
}
