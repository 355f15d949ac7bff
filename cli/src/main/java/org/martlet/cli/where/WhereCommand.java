package org.martlet.cli.where;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.Numbers;
import org.martlet.cli.status.ApiSource;
import org.martlet.cli.user.NamedLogin;
import org.martlet.cli.user.ProxyAccounts;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.where.Asking;
import org.martlet.control.where.Search;
import org.martlet.control.where.Wanted;
import org.martlet.control.where.WhereReport;
import org.martlet.ringbuilder.cli.Paint;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `martlet where`: shows which devices have something, and whether that is right.
@Command(
    name = "where",
    mixinStandardHelpOptions = true,
    description = {
      "Find an object, a bucket or an account: ask every replica, and the same number of"
          + " handoffs, what they have. Show their timestamps, which replica is the newest, whether"
          + " all checksums are right and whether it is listed, and explain the result.",
      "Each device reads and verifies the whole object, or its fragment, and so with the parts or segments of a large object. Nothing is changed."
    },
    footer = {
      "",
      "Exit code: 0 all is well; 1 something is wrong, or no device has it; 2 no device answers, or"
          + " the command line is wrong."
    })
public final class WhereCommand implements Callable<Integer> {
  private static final int WELL = 0;
  private static final int UNWELL = 1;
  private static final int NO_ANSWER = 2;

  @Parameters(
      paramLabel = "PATH",
      description = Wanted.FORMS + "; or only a bucket, or an account.")
  private String name = "";

  @Mixin private NamedLogin login = new NamedLogin();

  @Option(
      names = "--policy-index",
      paramLabel = "INDEX",
      description = "The object's storage policy; default: its bucket's.")
  private @Nullable Integer policyIndex;

  @Option(
      names = "--handoffs",
      paramLabel = "N",
      description = "How many handoffs to ask; default: as many as there are primaries.")
  private @Nullable Integer handoffs;

  @Option(names = "--all", description = "Ask all devices of the ring.")
  private boolean all;

  @Option(
      names = "--timeout",
      converter = Numbers.WholeSeconds.class,
      paramLabel = "DURATION",
      defaultValue = "60",
      description =
          "How long to wait for a device, which reads the whole object; ${DEFAULT-VALUE} s.")
  private int timeout = 60;

  @Option(names = "--json", description = "Print one JSON object (docs/reference/status.md).")
  private boolean json;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    Logging.quiet();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    try {
      WhereReport report =
          login
              .localCluster()
              .map(file -> report(ServerFiles.cluster(file)))
              .orElseGet(this::byProxy);
      out.println(
          json
              ? Json.indented(report)
              : new WhereSheet(report, Paint.of(spec.commandLine())).text().stripTrailing());
      return report.healthy() ? WELL : UNWELL;
    } catch (UserMistake e) {
      err.println("martlet: " + e.getMessage());
      return NO_ANSWER;
    } finally {
      out.flush();
      err.flush();
    }
  }

  private WhereReport byProxy() {
    for (String option : List.of("--policy-index", "--handoffs", "--all", "--timeout")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new UserMistake(option + " needs the cluster's files in place of a log-in");
      }
    }
    try (ApiSource proxy = new ApiSource(login)) {
      return proxy.where(name);
    }
  }

  private WhereReport report(Cluster known) {
    if (timeout < 1 || timeout > 86_400 || (handoffs != null && handoffs < 0)) {
      throw new UserMistake("--timeout is from 1 to 86400 seconds, --handoffs 0 or more");
    }
    @Nullable Integer asked = all ? (Integer) Integer.MAX_VALUE : handoffs;
    try (Asking asking = new Asking(known, Duration.ofSeconds(timeout))) {
      return new Search(known, asking, asked).find(name, ProxyAccounts.of(known), policyIndex);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }
}
