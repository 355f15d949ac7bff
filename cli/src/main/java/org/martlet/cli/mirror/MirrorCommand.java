package org.martlet.cli.mirror;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.options.CommandGroup;
import org.martlet.cli.options.GivenBucket;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.mirror.InflowStatus;
import org.martlet.control.operator.UserMistake;
import org.martlet.jobs.mirror.Verification;
import org.martlet.proxyserver.jobs.MirrorRequests;
import org.martlet.proxyserver.jobs.MirrorRequests.MirroredBucket;
import org.martlet.proxyserver.jobs.MirrorRequests.OneMirror;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet mirror`.
@Command(
    name = "mirror",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Watch, verify and repair the replication of buckets to other sites.",
    subcommands = {
      MirrorStatusCommand.class,
      MirrorVerifyCommand.class,
      MirrorCommand.Retry.class,
      MirrorCommand.Break.class,
      MirrorCommand.Resync.class,
      MirrorCommand.Dismiss.class,
      MirrorCommand.AcceptRemovals.class
    })
public final class MirrorCommand extends CommandGroup {
  private static final String BEGUN =
      "A walk has begun. 'martlet mirror status --wait' follows it.";

  @Command(
      name = "retry",
      mixinStandardHelpOptions = true,
      description = {"Send the versions that are pending or have failed, without further delay."},
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Retry extends MirrorSubcommand {
    @Mixin private MirrorChoice choice = new MirrorChoice();

    @Override
    void run(UserApi api, PrintWriter out) throws Refused {
      api.call(MirrorRequests.RETRY, choice.find(api));
      out.println(BEGUN);
    }
  }

  @Command(
      name = "break",
      mixinStandardHelpOptions = true,
      description = {
        "Stop a mirror whose destination is down for a long time, so that tombstones can be removed.",
        "It never resumes by itself."
      },
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Break extends MirrorSubcommand {
    @Mixin private MirrorChoice choice = new MirrorChoice();

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask.")
    private boolean yes;

    @Override
    void run(UserApi api, PrintWriter out) throws Refused {
      OneMirror mirror = choice.find(api);
      confirm(
          yes,
          out,
          "Nothing is sent until a resync. What is removed here meanwhile may stay at the destination for good, and lifecycle rules no longer wait for it.");
      api.call(MirrorRequests.BREAK, mirror);
      out.println("The mirror is broken.");
    }
  }

  @Command(
      name = "resync",
      mixinStandardHelpOptions = true,
      description = {
        "Send every version that the destination lacks.",
        "Use it after 'mirror break', or if the destination has lost data. It also brings back versions that were deleted at the destination."
      },
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Resync extends MirrorSubcommand {
    @Mixin private MirrorChoice choice = new MirrorChoice();

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Only compare, and show what the destination lacks.")
    private boolean dryRun;

    @Override
    void run(UserApi api, PrintWriter out) throws Refused {
      OneMirror mirror = choice.find(api);
      if (dryRun) {
        Verification result = MirrorVerifyCommand.await(api, mirror);
        MirrorVerifyCommand.show(api, mirror, result, out);
        MirrorVerifyCommand.requireDone(result);
        return;
      }
      confirm(
          yes,
          out,
          "This also brings back the versions and delete markers that were removed at the destination. --dry-run shows what it lacks.");
      api.call(MirrorRequests.RESYNC, mirror);
      out.println(BEGUN);
    }
  }

  @Command(
      name = "dismiss",
      mixinStandardHelpOptions = true,
      description = {
        "Stop accepting copies from a source that is lost.",
        "Run it at the destination. Versions that have already arrived are kept."
      },
      footer = {"", ApiCommand.EXIT_CODES})
  static final class Dismiss extends MirrorSubcommand {
    @Parameters(paramLabel = GivenBucket.LABEL, description = BUCKET)
    private String bucket = "";

    @Option(
        names = "--from",
        paramLabel = "ID",
        description = "If the bucket has several sources: the id of one.")
    private Optional<String> from = Optional.empty();

    @Option(
        names = {"-y", "--yes"},
        description = "Do not ask.")
    private boolean yes;

    @Override
    void run(UserApi api, PrintWriter out) throws Refused {
      MirroredBucket named = parse(bucket);
      List<String> ids =
          api.call(MirrorRequests.SHOW, named).receiving().stream().map(InflowStatus::id).toList();
      if (ids.isEmpty()) {
        throw new Refused(404, "nothing is replicated to " + bucket);
      }
      if (from.isEmpty() && ids.size() > 1) {
        throw new UserMistake("--from must name one of: " + String.join(", ", ids));
      }
      confirm(yes, out, "If the source comes back, it sends nothing until it resyncs.");
      api.call(MirrorRequests.DISMISS, named.mirror(from.orElse(ids.getFirst())));
      out.println("The source is dismissed.");
    }
  }

  @Command(
      name = "accept-removals",
      mixinStandardHelpOptions = true,
      description = {
        "Let sources delete versions permanently and weaken locks.",
        "Run it at the destination. An attacker who takes over a source can then destroy the copies."
      },
      footer = {"", ApiCommand.EXIT_CODES})
  static final class AcceptRemovals extends MirrorSubcommand {
    @Parameters(paramLabel = GivenBucket.LABEL, description = BUCKET)
    private String bucket = "";

    @Option(names = "--off", description = "Refuse permanent deletions and weaker locks again.")
    private boolean off;

    @Override
    void run(UserApi api, PrintWriter out) throws Refused {
      api.call(MirrorRequests.ACCEPT_REMOVALS, parse(bucket), new MirrorRequests.Removals(!off));
      out.println(
          off
              ? "Sources cannot remove versions here."
              : "Sources may remove versions here. 'martlet mirror retry' at a source sends what was refused.");
    }
  }
}
