package org.martlet.cli.restore;

import com.google.common.primitives.Booleans;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.terminal.Confirmation;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.control.operator.TimeText;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.jobs.restore.BucketRestores;
import org.martlet.jobs.restore.Restore;
import org.martlet.jobs.restore.RestoreStep;
import org.martlet.jobs.restore.RestoreTally;
import org.martlet.proxyserver.jobs.RestoreRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet restore`.
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    customSynopsis = {
      "martlet restore [ACCOUNT/]BUCKET --to TIME [--prefix PREFIX] [--dry-run] [OPTIONS]",
      "       martlet restore [ACCOUNT/]BUCKET --undo [NUMBER] [--dry-run] [OPTIONS]",
      "       martlet restore [ACCOUNT/]BUCKET --status | --report [NUMBER]",
      "       martlet restore [ACCOUNT/]BUCKET --cancel | --resume-lifecycle"
    },
    description = {
      "Put a bucket with versioning back to an earlier time, or undo that.",
      "A restore copies no data and removes no version. The proxies do the work, and continue even if this command ends."
    },
    footer = {
      "",
      "Exit code: 0 done; 1 refused, or some objects were not restored; 2 the command line is wrong, or no answer."
    })
public final class RestoreBucketCommand extends ApiCommand {

  private static final String LAST = "last";
  private static final String PAUSED =
      "The bucket's lifecycle rules are paused, since restored objects keep their old dates.\nCheck the rules. Then save them again, or use --resume-lifecycle.";

  @Parameters(
      paramLabel = GivenBucket.LABEL,
      description = "The bucket to restore. It must have versioning.")
  private String bucket = "";

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description =
          "Such as 2030-01-31T13:00+01:00 or \"2030-01-31 12:00:00 UTC\"; or how long ago, such as 2h.")
  private @Nullable String to;

  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      description =
          "Only restore objects whose names begin with this prefix. Without --to: only consider restores of this prefix.")
  private String prefix = "";

  @Option(
      names = "--undo",
      arity = "0..1",
      fallbackValue = LAST,
      paramLabel = "NUMBER",
      description = "Undo a restore; default: the last one that was not itself an undo.")
  private @Nullable String undo;

  @Option(names = "--dry-run", description = "List what would change, and change nothing.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Begin at once, without showing the plan or asking.")
  private boolean yes;

  @Option(names = "--no-wait", description = "Return as soon as the restore has begun.")
  private boolean noWait;

  @Option(names = "--status", description = "Show the bucket's last restores.")
  private boolean status;

  @Option(
      names = "--report",
      arity = "0..1",
      fallbackValue = LAST,
      paramLabel = "NUMBER",
      description = "List what a restore has done; default: the last one.")
  private @Nullable String report;

  @Option(names = "--cancel", description = "End the running restore. Its changes stay.")
  private boolean cancel;

  @Option(
      names = "--resume-lifecycle",
      description = "Resume the lifecycle rules that a restore has paused.")
  private boolean resumeLifecycle;

  @Option(names = "--json", description = "Print each name or restore as a line of JSON.")
  private boolean json;

  @Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      description = "The account of the bucket; default: your own, or the only one.")
  private @Nullable String account;

  @Mixin private NamedLogin login = new NamedLogin();

  @Override
  protected void run(PrintWriter out) throws Refused {
    if (Booleans.countTrue(
            to != null, undo != null, status, report != null, cancel, resumeLifecycle)
        != 1) {
      throw new UserMistake(
          "give one of --to, --undo, --status, --report, --cancel and --resume-lifecycle");
    }
    if (dryRun && to == null && undo == null) {
      throw new UserMistake("--dry-run goes with --to or --undo");
    }
    if (resumeLifecycle && !prefix.isEmpty()) {
      throw new UserMistake("lifecycle rules resume for the whole bucket: leave out --prefix");
    }
    Optional<Instant> time = Optional.ofNullable(to).map(RestoreBucketCommand::time);
    GivenBucket name = GivenBucket.parse(bucket, account);
    try (UserApi proxy = login.open()) {
      RestoreApi api = new RestoreApi(proxy, new DefaultAccount(proxy).of(name), name.bucket());
      if (time.isPresent()) {
        restore(api, time.get(), out);
      } else if (undo != null) {
        undo(api, find(api, undo, one -> one.order().undoes().isEmpty()), out);
      } else if (report != null) {
        api.steps(RestoreRequests.REPORT, find(api, report, any -> true))
            .each(step -> print(step, out));
      } else if (cancel) {
        follow(api, api.call(RestoreRequests.CANCEL, find(api, LAST, any -> true)), out);
      } else if (resumeLifecycle) {
        api.resumeLifecycle();
        err().println("The bucket's lifecycle rules apply again.");
      } else {
        showStatus(api, out);
      }
    }
  }

  private void restore(RestoreApi api, Instant time, PrintWriter out) throws Refused {
    Instant known = api.overview(prefix).removalsKnownSince();
    if (time.isBefore(known)) {
      err()
          .println(
              "Martlet no longer knows which versions were removed before %s.\nFor such objects, the restore uses the preceding version or hides the object."
                  .formatted(Words.date(known)));
    }
    if (isAgreed(api, "Plan for " + RestoreLines.of(time), api.plan(time, prefix), out)) {
      follow(api, api.start(time, prefix), out);
    }
  }

  private void undo(RestoreApi api, int number, PrintWriter out) throws Refused {
    if (isAgreed(
        api, "Plan to undo restore " + number, api.steps(RestoreRequests.PLAN_UNDO, number), out)) {
      follow(api, api.call(RestoreRequests.UNDO, number), out);
    }
  }

  private boolean isAgreed(RestoreApi api, String title, RestoreApi.Steps plan, PrintWriter out)
      throws Refused {
    if (yes && !dryRun) {
      return true;
    }
    RestoreTally tally = plan.each(dryRun ? step -> print(step, out) : step -> {});
    out.flush();
    err().println(title + ": " + RestoreLines.of(tally));
    if (to != null && tally.hidden() > 0 && tally.hidden() == tally.examined()) {
      err().println("warning: this hides every object, since none existed at that time.");
    }
    if (api.overview(prefix).lifecycle() == BucketRestores.Lifecycle.ACTIVE) {
      err().println("It pauses the bucket's lifecycle rules until you resume them.");
    }
    if (dryRun || tally.restored() + tally.left() == 0) {
      err().println("Nothing was changed.");
      return false;
    }
    err().flush();
    Confirmation.ask();
    return true;
  }

  private void follow(RestoreApi api, Restore begun, PrintWriter out) throws Refused {
    Restore restore = noWait ? begun : api.awaitEnd(begun, err());
    print(restore, out);
    RestoreTally tally = restore.progress().tally();
    if (restore.hasEnded() && tally.restored() > 0) {
      err().println("--undo " + restore.number() + " takes it back.");
    }
    remind(api.overview(prefix));
    if (!cancel && restore.state() == Restore.State.CANCELLED) {
      throw new Refused(409, "The restore was cancelled.");
    }
    if (!cancel && tally.left() > 0) {
      throw new Refused(
          409, "Some objects were not restored: --report " + restore.number() + " lists them.");
    }
  }

  private void showStatus(RestoreApi api, PrintWriter out) throws Refused {
    RestoreRequests.Overview overview = api.overview(prefix);
    List<Restore> all = selected(overview).toList();
    all.forEach(one -> print(one, out));
    if (all.isEmpty()) {
      err().println("There is no recent restore.");
    }
    remind(overview);
  }

  private void remind(RestoreRequests.Overview overview) {
    if (overview.lifecycle() == BucketRestores.Lifecycle.PAUSED) {
      err().println(PAUSED);
    }
  }

  /// @param usual which restores can be the last one
  private int find(RestoreApi api, String number, Predicate<Restore> usual) throws Refused {
    return selected(api.overview(prefix))
        .filter(number.equals(LAST) ? usual : one -> number.equals(Integer.toString(one.number())))
        .findFirst()
        .orElseThrow(
            () ->
                new Refused(
                    404,
                    "There is no such restore"
                        + (prefix.isEmpty() ? "" : " of this prefix")
                        + ". --status lists them."))
        .number();
  }

  private Stream<Restore> selected(RestoreRequests.Overview overview) {
    return overview.restores().stream()
        .filter(one -> prefix.isEmpty() || one.order().prefix().equals(prefix));
  }

  private void print(RestoreStep step, PrintWriter out) {
    out.println(json ? Json.text(step) : RestoreLines.of(step));
  }

  private void print(Restore restore, PrintWriter out) {
    out.println(json ? Json.text(restore) : RestoreLines.of(restore));
    out.flush();
  }

  private static Instant time(String text) {
    try {
      return TimeText.before(Instant.now().truncatedTo(ChronoUnit.SECONDS), text);
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--to: " + e.getMessage(), e);
    }
  }
}
