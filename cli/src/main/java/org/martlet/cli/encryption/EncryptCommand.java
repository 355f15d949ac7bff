package org.martlet.cli.encryption;

import com.google.common.primitives.Booleans;
import java.io.PrintWriter;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.move.JobReport;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.DefaultAccount;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.StorageAccounts;
import org.martlet.cli.user.UserApi;
import org.martlet.common.model.ByteSize;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.jobs.BackfillRequests;
import org.martlet.proxyserver.jobs.JobView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet encryption encrypt`.
@Command(
    name = "encrypt",
    mixinStandardHelpOptions = true,
    description = {
      "Encrypt the objects that are already stored, in the background; or show the progress.",
      "ETags, dates, versions, tags and locks do not change. You cannot undo the encryption: back up the master key first."
    },
    footer = {
      "",
      "Exit code: 0 done; 1 refused, or objects have failed; 2 the command line is wrong, or no answer."
    })
final class EncryptCommand extends ApiCommand {
  private static final String RATE = "32MiB";
  private static final long OBJECTS = 200;

  @Mixin private NamedLogin login = new NamedLogin();

  @Option(names = "--all", description = "Start or continue the job for all accounts.")
  private boolean all;

  @Option(
      names = "--account",
      paramLabel = "ACCOUNT",
      description = "Start or continue the job for one account, such as main.")
  private @Nullable String account;

  @Option(
      names = "--bucket",
      paramLabel = GivenBucket.LABEL,
      description = "Start or continue the job for one bucket, such as main/photos.")
  private @Nullable String bucket;

  @Option(
      names = "--bytes-per-second",
      paramLabel = "SIZE",
      description = "The most bytes that the job handles per second; default: " + RATE + ".")
  private @Nullable String rate;

  @Option(
      names = "--objects-per-second",
      converter = Numbers.Count.class,
      paramLabel = "N",
      description = "The most objects that the job handles per second; default: " + OBJECTS + ".")
  private @Nullable Long objects;

  @Option(names = "--stop", description = "Stop the job. It can be continued.")
  private boolean stops;

  @Option(names = "--wait", description = "Show the progress until the job ends.")
  private boolean waits;

  @Option(names = "--json", description = "Print the job as one JSON object.")
  private boolean json;

  @Override
  protected void run(PrintWriter out) throws UserApi.Refused {
    OptionalLong bytes = bytesPerSecond();
    try (UserApi proxy = login.open()) {
      JobReport job =
          bytes.isPresent()
              ? EncryptJob.ask(proxy, BackfillRequests.START, start(proxy, bytes.getAsLong()))
              : EncryptJob.ask(
                  proxy, stops ? BackfillRequests.STOP : BackfillRequests.SHOW, None.NONE);
      if (bytes.isPresent() && !job.job().map(JobView::encryptsNewObjects).orElse(true)) {
        err()
            .println(
                "warning: new objects need a bucket's default, or objects = \"all\" in [encryption]");
        err().flush();
      }
      AccountNames accounts = StorageAccounts.ifTold(proxy);
      if (waits) {
        job = job.awaitEnd(proxy, BackfillRequests.SHOW, None.NONE, accounts, json ? err() : out);
      }
      out.print(json ? job.fields() + "\n" : job.addTo(new Sheet(), accounts));
      out.flush();
      conclude(job, json ? err() : out);
    }
  }

  private void conclude(JobReport job, PrintWriter out) throws UserApi.Refused {
    if (job.is("done") && job.failed() > 0) {
      throw new UserApi.Refused(
          409,
          "objects have failed; the proxies' logs name all. Remove the cause, and start the job again");
    }
    if (job.is("done")) {
      out.println("'martlet encryption compact' removes the old plaintext from the devices.");
    } else if (waits && !stops) {
      throw new UserApi.Refused(409, "no job has come to its end");
    }
  }

  private BackfillRequests.Start start(UserApi proxy, long bytes) throws UserApi.Refused {
    GivenBucket name = bucket == null ? null : GivenBucket.parse(bucket, account);
    String whose = name == null ? account : new DefaultAccount(proxy).of(name);
    return new BackfillRequests.Start(
        name == null ? null : name.bucket(),
        bytes,
        objects == null ? OBJECTS : objects,
        whose == null ? null : StorageAccounts.named(proxy, whose));
  }

  /// Checks the options; empty if no job is to start.
  private OptionalLong bytesPerSecond() {
    boolean isNamed = account != null || bucket != null;
    if (Booleans.countTrue(all, isNamed, stops) > 1) {
      throw new UserMistake("give only one of --all, --account or --bucket, and --stop");
    }
    if (!all && !isNamed) {
      if (rate != null || objects != null) {
        throw new UserMistake(
            "a rate needs --all, --account or --bucket, also for a job that is running");
      }
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(ByteSize.parse(rate == null ? RATE : rate).bytes());
    } catch (IllegalArgumentException e) {
      throw new UserMistake("--bytes-per-second: " + e.getMessage(), e);
    }
  }
}
